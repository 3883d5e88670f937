// The buttons that save a figure as SVG, PNG or GIF, and the progress of a GIF.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, fileStemOf, kB } from '../../export/download.ts';
import { type FigureFormat, figureFile, GifTooLong } from '../../export/figure-files.ts';
import { figureSceneOf } from '../../scene/figure-link.ts';
import { withDefaults } from '../../scene/scene.ts';
import { isTimeless } from '../../state/figure/outline.ts';
import { choiceRow, exclusive } from './options/choices.ts';
import { changedText, type FigureDraft, isStill } from './options/draft.ts';
import { titleOf } from './publish.ts';
import { Thumbnails } from './thumbnails.ts';

const WIDTHS = [
  [390, 'Phone, 390 px'],
  [680, 'Blog, 680 px'],
  [860, 'Slide, 860 px'],
] as const;

const COLOURS = [
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;

export class FigureSaver {
  readonly #draft: FigureDraft;
  readonly #atUs: number;
  readonly #thumbnails: Thumbnails;
  readonly #redraw: () => void;
  #width = 680;
  #theme: 'light' | 'dark';
  #running: AbortController | null = null;
  /** From 0 to 1. */
  #progress = 0;
  #status = { text: '', isError: false };
  /** How much faster the refused GIF would have to play. */
  #speedUp: number | null = null;

  constructor(draft: FigureDraft, atUs: number, redraw: () => void, signal: AbortSignal) {
    this.#draft = draft;
    this.#atUs = atUs;
    this.#theme = draft.theme || 'light';
    this.#redraw = redraw;
    this.#thumbnails = new Thumbnails(redraw, signal);
    signal.addEventListener('abort', () => this.#running?.abort());
  }

  /** `moment` says in words what a still shows. */
  render(moment: string): TemplateResult {
    const draft = this.#draft;
    const look = { width: this.#width, theme: this.#theme, atUs: this.#atUs };
    const still = this.#thumbnails.image(JSON.stringify(look), () => ({
      text: draft.text,
      scene: figureSceneOf(draft.text),
      ...look,
    }));
    const chooseTheme = (theme: 'light' | 'dark') => {
      this.#theme = theme;
      this.#redraw();
    };
    const formats: FigureFormat[] = isStill(draft) ? ['png', 'svg'] : ['png', 'svg', 'gif'];
    const gifHint = isStill(draft)
      ? 'For a GIF, choose another playback in Options.'
      : 'A GIF plays the whole figure.';
    const button = (format: FigureFormat, i: number) =>
      html`<button type="button" class="share-button ${i === 0 ? 'primary' : ''}" aria-disabled=${this.#running !== null}
        @click=${() => this.#save(format)}>Save ${format.toUpperCase()}</button>`;
    const chooseWidth = (width: number) => {
      this.#width = width;
      this.#redraw();
    };
    const cancel = ({ target }: Event) => {
      (target as Element).closest('.share-copy')?.querySelector('button')?.focus(); // *Cancel* is about to go
      this.#running?.abort();
    };
    const speedUp = this.#speedUp;
    const fit = ({ target }: Event) => {
      (target as Element).closest('.share-copy')?.querySelector('button')?.focus(); // this button is about to go
      void this.#save('gif', speedUp ?? 1);
    };
    return html`<div class="export-still">${still}</div>
      ${isTimeless(withDefaults(draft.fields)) ? nothing : html`<p class="soft">A PNG or SVG shows the moment <b>${moment}</b>. ${gifHint}</p>`}
      ${choiceRow('Width', exclusive(WIDTHS, this.#width, chooseWidth))}
      ${choiceRow('Colours', exclusive(COLOURS, this.#theme, chooseTheme))}
      <div class="share-copy">
        <div class="share-buttons">${formats.map(button)}</div>
        ${this.#running ? html`<div class="share-buttons"><progress aria-label="Creating the file" value=${this.#progress}></progress><button type="button" class="share-button" @click=${cancel}>Cancel</button></div>` : nothing}
        <p class=${this.#status.isError ? 'share-warning' : 'soft'} role="status">${this.#status.text}</p>
        ${speedUp && html`<div class="share-buttons"><button type="button" class="share-button" @click=${fit}>Save it ${speedUp}× as fast</button></div>`}
      </div>`;
  }

  async #save(format: FigureFormat, speedUp = 1): Promise<void> {
    if (this.#running) return;
    const draft = this.#draft;
    this.#speedUp = null;
    this.#running = new AbortController();
    this.#status = { text: '', isError: false };
    const { signal } = this.#running;
    const report = (progress: number) => {
      this.#progress = progress;
      this.#redraw();
    };
    report(0);
    try {
      // A GIF needs an end.
      const text =
        format === 'gif' && draft.playback === 'endless'
          ? changedText(draft, { playback: 'loop' })
          : draft.text;
      const request = {
        format,
        width: this.#width,
        theme: this.#theme,
        atUs: this.#atUs,
        speedUp,
        signal,
        report,
      } as const;
      const content = await figureFile(text, figureSceneOf(text), request);
      signal.throwIfAborted();
      const name = `${fileStemOf(titleOf(text))}.${format}`;
      download(name, content);
      this.#status.text = `Saved ${name}, ${kB(content)}.`;
    } catch (thrown) {
      if (thrown instanceof GifTooLong) this.#speedUp = thrown.speedUp;
      this.#status = {
        text: signal.aborted ? 'Cancelled.' : (thrown as Error).message,
        isError: !signal.aborted,
      };
    }
    this.#running = null;
    this.#redraw();
  }
}
