// The image of *Share*: its preview, the buttons that copy or save it, and their progress.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, kB, pngOf, pngRatioOf, svgBlob, svgUrl, TOO_LARGE } from '../../base/browser/download.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { t, tIfLabel, translatable } from '../../base/translations/t.ts';
import { phraseOf } from '../../run/explain/phrases.ts';
import { copyImage } from '../../stage/panels/clipboard.ts';
import { type PanelArea, panelAreasIn, panelTargets } from './panel-targets.ts';

export interface SharedImage {
  /** The image is drawn again when this changes. */
  readonly key: string;
  /** The name of its files, without the extension. */
  readonly stem: string;
  /** Resolves to an SVG document, or rejects with a message for the sender. `null` while the page still computes what it shows. */
  readonly draw: ((signal: AbortSignal) => Promise<string>) | null;
  /** The document for *Save SVG*, if that is another. */
  svgFile?(): Promise<string>;
  /** If the sender can click a panel of a story to lead with it. */
  readonly panels?: { readonly chosen: number; choose(number: number): void };
}

const REDUCED = translatable(
  'This image is very large, so its PNG has a lower resolution. The SVG stays sharp.',
);

/** Drawing blocks the page, so the progress bar must be on the screen first. */
const painted = (): Promise<void> =>
  new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

const progress = (label: string): TemplateResult =>
  html`<label class="share-progress soft"><progress></progress>${label}</label>`;

export class ImageBox {
  readonly #redraw: () => void;
  #key: string | null = null;
  #drawing = new AbortController();
  #svg = '';
  /** The preview keeps the last image while the next is being drawn. */
  #shown: { readonly url: string; readonly areas: readonly PanelArea[] } | null = null;
  #failure = '';
  #isBusy = false;
  #status: Phrase = '';

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  stop(): void {
    this.#drawing.abort();
    this.#key = null;
  }

  preview(image: SharedImage): TemplateResult {
    void this.#follow(image);
    const retry = () => {
      this.stop();
      this.#redraw();
    };
    let content = progress(t('Drawing the image…'));
    if (this.#shown)
      content = html`<div class="share-sheet" aria-busy=${this.#svg ? nothing : 'true'}>
        <img alt=${t('What the recipient sees')} src=${this.#shown.url} />${image.panels && panelTargets(this.#shown.areas, image.panels)}</div>`;
    else if (this.#failure)
      content = html`<p class="share-warning" role="alert">${tIfLabel(this.#failure)} <button type="button" class="link" @click=${retry}>${t('Try again')}</button></p>`;
    return html`<div class="share-preview share-image" role="group" aria-label=${t('Preview')} tabindex="0">${content}</div>`;
  }

  buttons(image: SharedImage, isFolded: boolean): TemplateResult {
    void this.#follow(image);
    const svg = this.#svg;
    const fit = pngRatioOf(svg);
    const png = () => painted().then(() => pngOf(svg));
    const save = (extension: string, file: Blob) => {
      download(`${image.stem}.${extension}`, file);
      return phraseOf('Saved #, #.', `${image.stem}.${extension}`, kB(file));
    };
    const copy = async () => {
      const making = png();
      const [isCopied, file] = await Promise.all([copyImage(making), making]);
      return isCopied
        ? phraseOf('Copied')
        : phraseOf('This browser cannot copy an image. #', save('png', file));
    };
    const button = (label: string, isPrimary: boolean, work: () => Promise<Phrase>) =>
      html`<button type="button" class="share-button ${isPrimary ? 'primary' : ''}" aria-disabled=${!svg || this.#isBusy} @click=${() => this.#run(work)}>${label}</button>`;
    return html`<div class="share-copy">
      ${!fit || fit.isReduced ? html`<p class="share-warning">${t(fit ? REDUCED : TOO_LARGE)}</p>` : nothing}
      <div class="share-buttons">
        ${fit ? button(t('Copy image'), true, copy) : nothing}
        ${fit && !isFolded ? button(t('Save PNG'), false, async () => save('png', await png())) : nothing}
        ${fit && isFolded ? nothing : button(t('Save SVG'), !fit, async () => save('svg', svgBlob((await image.svgFile?.()) ?? svg)))}
      </div>
      <div class="soft" role="status">${this.#isBusy ? progress(t('Creating the file…')) : t(this.#status)}</div>
    </div>`;
  }

  async #follow({ key, draw }: SharedImage): Promise<void> {
    if (key === this.#key) return;
    this.stop();
    this.#svg = this.#failure = this.#status = '';
    if (draw === null) return;
    this.#key = key;
    this.#drawing = new AbortController();
    const { signal } = this.#drawing;
    try {
      await painted();
      signal.throwIfAborted();
      const svg = await draw(signal);
      signal.throwIfAborted();
      this.#svg = svg;
      this.#shown = { url: svgUrl(svg), areas: panelAreasIn(svg) };
    } catch (thrown) {
      if (signal.aborted) return;
      this.#shown = null;
      this.#failure = (thrown as Error).message;
    }
    this.#redraw();
  }

  /** `work` starts within the click, as Safari requires for copying, and returns what to tell the sender. */
  async #run(work: () => Promise<Phrase>): Promise<void> {
    if (this.#isBusy || !this.#svg) return;
    this.#isBusy = true;
    this.#redraw();
    this.#status = await work().catch((thrown: Error) => thrown.message);
    this.#isBusy = false;
    this.#redraw();
  }
}

export function imageNotLoaded(): never {
  throw new Error(translatable('The image could not be loaded. Check your connection.'));
}
