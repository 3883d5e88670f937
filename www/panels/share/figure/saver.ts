// The buttons that save a figure as SVG, PNG or GIF, and the progress of a GIF.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, fileStemOf, kB } from '../../../export/download.ts';
import { type FigureFormat, figureFile, GifTooLong } from '../../../export/figure-files.ts';
import { figureSceneOf } from '../../../scene/figure-link.ts';
import { withDefaults } from '../../../scene/scene.ts';
import { isTimeless } from '../../../state/figure/outline.ts';
import { choiceRow, exclusive } from './choices.ts';
import { changedText, type FigureDraft, isStill } from './draft.ts';
import type { FigurePreview } from './preview.ts';
import { titleOf } from './publish.ts';

const WIDTHS = [
  [390, 'Phone, 390 px'],
  [680, 'Blog, 680 px'],
  [860, 'Slide, 860 px'],
] as const;

export class FigureSaver {
  readonly #preview: FigurePreview;
  readonly #redraw: () => void;
  #width = 680;
  #running: AbortController | null = null;
  /** From 0 to 1. */
  #progress = 0;
  #status = { text: '', isError: false };
  /** How much faster the refused GIF of this text would have to play. */
  #tooLong: { readonly text: string; readonly speedUp: number } | null = null;

  constructor(preview: FigurePreview, redraw: () => void) {
    this.#preview = preview;
    this.#redraw = redraw;
  }

  render(draft: FigureDraft): TemplateResult {
    const formats: FigureFormat[] = isStill(draft) ? ['png', 'svg'] : ['gif', 'png', 'svg'];
    const gifHint = isTimeless(withDefaults(draft.fields))
      ? ''
      : isStill(draft)
        ? 'For a GIF, choose Once or Loop.'
        : 'A GIF plays the clip.';
    const button = (format: FigureFormat, i: number) =>
      html`<button type="button" class="share-button ${i === 0 ? 'primary' : ''}" aria-disabled=${this.#running !== null}
        @click=${() => this.#save(format, draft)}>Save ${format.toUpperCase()}</button>`;
    const chooseWidth = (width: number) => {
      this.#width = width;
      this.#redraw();
    };
    const cancel = ({ target }: Event) => {
      (target as Element).closest('.share-copy')?.querySelector('button')?.focus(); // *Cancel* is about to go
      this.cancel();
    };
    const speedUp = this.#tooLong?.text === draft.text ? this.#tooLong.speedUp : null;
    const fit = ({ target }: Event) => {
      (target as Element).closest('.share-copy')?.querySelector('button')?.focus(); // this button is about to go
      void this.#save('gif', draft, speedUp ?? 1);
    };
    return html`${choiceRow('Width', exclusive(WIDTHS, this.#width, chooseWidth))}
      <div class="share-copy">
        <p class="soft">For Medium, Substack, slides and READMEs. ${gifHint} A PNG or SVG shows the moment that you see in the preview.</p>
        <div class="share-buttons">${formats.map(button)}</div>
        ${this.#running ? html`<div class="share-buttons"><progress aria-label="Creating the file" value=${this.#progress}></progress><button type="button" class="share-button" @click=${cancel}>Cancel</button></div>` : nothing}
        <p class=${this.#status.isError ? 'share-warning' : 'soft'} role="status">${this.#status.text}</p>
        ${speedUp && html`<div class="share-buttons"><button type="button" class="share-button" @click=${fit}>Save it ${speedUp}× as fast</button></div>`}
      </div>`;
  }

  cancel(): void {
    this.#running?.abort();
  }

  async #save(format: FigureFormat, draft: FigureDraft, speedUp = 1): Promise<void> {
    if (this.#running) return;
    this.#tooLong = null;
    this.#running = new AbortController();
    this.#status = { text: '', isError: false };
    const { signal } = this.#running;
    const report = (progress: number) => {
      this.#progress = progress;
      this.#redraw();
    };
    report(0);
    try {
      await this.#preview.element.pause();
      // A file needs an end.
      const text = draft.playback === 'endless' ? changedText(draft, { playback: 'loop' }) : draft.text;
      const request = {
        format,
        width: this.#width,
        theme: draft.theme || 'light',
        atUs: this.#preview.atUs,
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
      if (thrown instanceof GifTooLong) this.#tooLong = { text: draft.text, speedUp: thrown.speedUp };
      this.#status = {
        text: signal.aborted ? 'Cancelled.' : (thrown as Error).message,
        isError: !signal.aborted,
      };
    }
    this.#running = null;
    this.#redraw();
  }
}
