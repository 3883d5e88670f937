// The buttons that save a figure as SVG, PNG or GIF, and the progress of a GIF.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, fileStemOf, kB } from '../../../export/download.ts';
import { type FigureFormat, figureFile } from '../../../export/figure-files.ts';
import { withDefaults } from '../../../scene/scene.ts';
import { isTimeless } from '../../../state/figure/outline.ts';
import { choiceRow, exclusive } from './choices.ts';
import { draftScene, draftText, type FigureDraft, isStill } from './draft.ts';
import type { FigurePreview } from './preview.ts';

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

  constructor(preview: FigurePreview, redraw: () => void) {
    this.#preview = preview;
    this.#redraw = redraw;
  }

  render(draft: FigureDraft, title: string): TemplateResult {
    const formats: FigureFormat[] = isStill(draft) ? ['png', 'svg'] : ['gif', 'png', 'svg'];
    const gifHint = isTimeless(withDefaults(draft.fields))
      ? ''
      : isStill(draft)
        ? 'For a GIF, choose Once or Loop.'
        : 'A GIF plays the clip.';
    const button = (format: FigureFormat, i: number) =>
      html`<button type="button" class="share-button ${i === 0 ? 'primary' : ''}" aria-disabled=${this.#running !== null}
        @click=${() => this.#save(format, draft, title)}>Save ${format.toUpperCase()}</button>`;
    const chooseWidth = (width: number) => {
      this.#width = width;
      this.#redraw();
    };
    const cancel = ({ target }: Event) => {
      (target as Element).closest('.share-copy')?.querySelector('button')?.focus(); // *Cancel* is about to go
      this.cancel();
    };
    return html`${choiceRow('Width', exclusive(WIDTHS, this.#width, chooseWidth))}
      <div class="share-copy">
        <p class="soft">For Medium, Substack, slides and READMEs. ${gifHint} A PNG or SVG shows the moment that you see in the preview.</p>
        <div class="share-buttons">${formats.map(button)}</div>
        ${this.#running ? html`<div class="share-buttons"><progress aria-label="Creating the file" value=${this.#progress}></progress><button type="button" class="share-button" @click=${cancel}>Cancel</button></div>` : nothing}
        <p class=${this.#status.isError ? 'share-warning' : 'soft'} role="status">${this.#status.text}</p>
      </div>`;
  }

  cancel(): void {
    this.#running?.abort();
  }

  async #save(format: FigureFormat, draft: FigureDraft, title: string): Promise<void> {
    if (this.#running) return;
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
      const finite: FigureDraft = draft.playback === 'endless' ? { ...draft, playback: 'loop' } : draft;
      const request = {
        format,
        width: this.#width,
        theme: draft.theme || 'light',
        atUs: this.#preview.atUs,
        signal,
        report,
      } as const;
      const content = await figureFile(draftText(finite), draftScene(finite), request);
      signal.throwIfAborted();
      const name = `${fileStemOf(title)}.${format}`;
      download(name, content);
      this.#status.text = `Saved ${name}, ${kB(content)}.`;
    } catch (thrown) {
      this.#status = {
        text: signal.aborted ? 'Cancelled.' : (thrown as Error).message,
        isError: !signal.aborted,
      };
    }
    this.#running = null;
    this.#redraw();
  }
}
