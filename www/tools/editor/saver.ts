// The buttons that copy a figure as an image, or save it as files, and their progress.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, kB } from '../../base/browser/download.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import {
  type FigureFormat,
  type FigureRequest,
  figureFile,
  GifTooLong,
  stopPictures,
} from '../../features/figures/export/figure-files.ts';
import { isTimeless } from '../../features/figures/state/outline.ts';
import { checkbox } from '../../features/share/inputs.ts';
import { copyField, copyImage } from '../../stage/panels/clipboard.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
import { aboutLivePictures, folderRow, type LivePicture, lineField, livePictureOf } from './live-picture.ts';
import { choiceRow, exclusive } from './options/choices.ts';
import { changedText, type FigureDraft, isStill } from './options/draft.ts';
import { figureFileStem, publishedText } from './publish.ts';
import { Thumbnails } from './thumbnails.ts';

const ZIP = new Lazy(() => import('./zip.ts'));

const WIDTHS = [
  [390, 'Phone, 390 px'],
  [680, 'Blog, 680 px'],
  [860, 'Slide, 860 px'],
] as const;

const COLOURS = [
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;

type SaverAction = [label: string, act: (event: Event) => void];

interface SavedFigure {
  readonly draft: FigureDraft;
  /** The moment of a still. */
  readonly atUs: number;
  /** Where readers begin. A live picture shows this moment, unless its author prefers `atUs`. */
  readonly firstUs: number;
  /** The name of its files, without the extension. */
  readonly stem: string;
  readonly stopCount: number;
}

export class FigureSaver {
  readonly #figure: SavedFigure;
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
  /** The live picture that has just been saved. */
  #livePicture: LivePicture | null = null;
  #opensAtPlayhead = false;

  constructor(figure: SavedFigure, redraw: () => void, signal: AbortSignal) {
    this.#figure = figure;
    this.#theme = figure.draft.theme || 'light';
    this.#redraw = redraw;
    this.#thumbnails = new Thumbnails(redraw, signal);
    signal.addEventListener('abort', () => this.#running?.abort());
  }

  /** `moment` says in words what a still shows. With `isLive`, it offers only the picture that `markdown.js` brings to life. */
  render(moment: string, isLive: boolean): TemplateResult {
    const { draft } = this.#figure;
    const atUs = isLive ? this.#liveUs : this.#figure.atUs;
    const look = { width: this.#width, theme: this.#theme, atUs };
    const still = this.#thumbnails.image(JSON.stringify(look), () => ({
      text: draft.text,
      scene: figureSceneOf(draft.text),
      ...look,
    }));
    const chooseTheme = (theme: 'light' | 'dark') => {
      this.#theme = theme;
      this.#redraw();
    };
    const gifHint = isStill(draft)
      ? 'For a GIF, choose another playback in Options.'
      : 'A GIF plays the whole figure.';
    const chooseWidth = (width: number) => {
      this.#width = width;
      this.#redraw();
    };
    const shows = isLive
      ? this.#liveMoment(moment)
      : html`<p class="soft">A PNG or SVG shows the moment <b>${moment}</b>. ${gifHint}</p>`;
    return html`<div class="export-still">${still}</div>
      ${isTimeless(withDefaults(draft.fields)) ? nothing : shows}
      ${isLive ? aboutLivePictures() : html`<p class="soft">An SVG contains the figure’s text, with its comments. Drop it on the editor to edit it again.</p>`}
      ${choiceRow('Width', exclusive(WIDTHS, this.#width, chooseWidth))}
      ${choiceRow('Colours', exclusive(COLOURS, this.#theme, chooseTheme))}
      <div class="share-copy export-actions">
        <div class="share-buttons">${this.#buttons(isLive ? this.#liveActions() : this.#fileActions())}</div>
        ${this.#outcome()}
        ${isLive && this.#livePicture ? [folderRow(this.#redraw), lineField(this.#livePicture)] : nothing}
      </div>`;
  }

  get #liveUs(): number {
    return this.#opensAtPlayhead ? this.#figure.atUs : this.#figure.firstUs;
  }

  #liveMoment(moment: string): TemplateResult | typeof nothing {
    if (this.#figure.atUs === this.#figure.firstUs) return nothing;
    return checkbox(`Open at the moment ${moment}`, this.#opensAtPlayhead, (isOn) => {
      this.#opensAtPlayhead = isOn;
      this.#redraw();
    });
  }

  #fileActions(): SaverAction[] {
    const { draft, stopCount } = this.#figure;
    const actions: SaverAction[] = [
      ['Copy image', () => this.#copyImage()],
      ['Save PNG', () => this.#save('png')],
      ['Save SVG', () => this.#save('svg')],
    ];
    if (!isStill(draft)) actions.push(['Save GIF', () => this.#save('gif')]);
    if (stopCount > 1 && !isTimeless(withDefaults(draft.fields)))
      actions.push(['Save all stops', () => this.#saveStops()]);
    return actions;
  }

  #liveActions(): SaverAction[] {
    const actions: SaverAction[] = [['Save SVG', () => this.#saveLivePicture()]];
    if (this.#livePicture) actions.push(['Copy its line of Markdown', (event) => this.#copyLine(event)]);
    return actions;
  }

  async #copyLine({ target }: Event): Promise<void> {
    const field = (target as Element).closest('.share-copy')?.querySelector('textarea');
    if (field) this.#status = { text: await copyField(field), isError: false };
    this.#redraw();
  }

  #buttons(actions: readonly SaverAction[]): TemplateResult[] {
    return actions.map(
      ([label, act], i) =>
        html`<button type="button" class="share-button ${i === 0 ? 'primary' : ''}" aria-disabled=${this.#running !== null} @click=${act}>${label}</button>`,
    );
  }

  #outcome(): TemplateResult {
    // These buttons disappear when they are pressed, so the focus needs another place.
    const leaving =
      (act: () => void) =>
      ({ target }: Event) => {
        (target as Element).closest('.share-copy')?.querySelector('button')?.focus();
        act();
      };
    const speedUp = this.#speedUp;
    const cancel = leaving(() => this.#running?.abort());
    const fit = leaving(() => this.#save('gif', speedUp ?? 1));
    return html`${this.#running ? html`<div class="share-buttons"><progress aria-label="Creating the file" value=${this.#progress}></progress><button type="button" class="share-button" @click=${cancel}>Cancel</button></div>` : nothing}
      <p class=${this.#status.isError ? 'share-warning' : 'soft'} role="status">${this.#status.text}</p>
      ${speedUp && html`<div class="share-buttons"><button type="button" class="share-button" @click=${fit}>Save it ${speedUp}× as fast</button></div>`}`;
  }

  #save(format: FigureFormat, speedUp = 1): Promise<void> {
    return this.#run(async (request) => {
      const { draft, stem } = this.#figure;
      // A GIF needs an end.
      const needsEnd = format === 'gif' && draft.playback === 'endless';
      const text = needsEnd ? changedText(draft, { playback: 'loop' }) : draft.text;
      const carried = format === 'svg' ? { carriedText: publishedText(text) } : {};
      const content = await figureFile(text, figureSceneOf(text), {
        ...request,
        ...carried,
        format,
        speedUp,
      });
      request.signal.throwIfAborted();
      download(`${stem}.${format}`, content);
      return `Saved ${stem}.${format}, ${kB(content)}.`;
    });
  }

  #saveStops(): Promise<void> {
    return this.#run(async (request) => {
      const { draft, stem } = this.#figure;
      const pictures = await stopPictures(draft.text, figureSceneOf(draft.text), request);
      // With leading zeros, every program sorts the files in order.
      const digits = String(pictures.length).length;
      const files = pictures.map(
        (png, i) => new File([png], `${stem}-${String(i + 1).padStart(digits, '0')}.png`),
      );
      const zip = await (await ZIP.load()).zipOf(files);
      request.signal.throwIfAborted();
      download(`${stem}.zip`, zip);
      return `Saved ${stem}.zip, ${kB(zip)}, with a PNG for each of the ${files.length} stops.`;
    });
  }

  #saveLivePicture(): Promise<void> {
    return this.#run(async (still) => {
      const { draft } = this.#figure;
      const request = { ...still, atUs: this.#liveUs };
      // The pictures of all posts share one folder.
      const stem = figureFileStem(draft.text, [request.atUs, request.width, request.theme].join());
      const text = publishedText(draft.text);
      const content = await figureFile(text, figureSceneOf(text), {
        ...request,
        format: 'svg',
        carriedText: text,
        isLive: true,
      });
      const picture = await livePictureOf(draft.text, `${stem}.svg`, request);
      request.signal.throwIfAborted();
      download(`${stem}.svg`, content);
      this.#livePicture = picture;
      return `Saved ${stem}.svg, ${kB(content)}. Paste the line below into your post.`;
    });
  }

  #copyImage(): Promise<void> {
    return this.#run(async (request) => {
      const { text } = this.#figure.draft;
      const drawing = figureFile(text, figureSceneOf(text), { ...request, format: 'png' }).then((png) => {
        request.signal.throwIfAborted();
        return png;
      });
      const [isCopied] = await Promise.all([copyImage(drawing), drawing]);
      if (!isCopied) throw new Error('The browser did not allow copying. Choose Save PNG instead.');
      return 'Copied. Paste it into a post, a slide or a chat.';
    });
  }

  /** `work` starts within the click, and returns what to tell the author. */
  async #run(work: (request: Omit<FigureRequest, 'format'>) => Promise<string>): Promise<void> {
    if (this.#running) return;
    this.#speedUp = null;
    this.#livePicture = null;
    this.#running = new AbortController();
    this.#status = { text: '', isError: false };
    const { signal } = this.#running;
    const report = (progress: number) => {
      this.#progress = progress;
      this.#redraw();
    };
    report(0);
    try {
      const { atUs } = this.#figure;
      this.#status.text = await work({ width: this.#width, theme: this.#theme, atUs, signal, report });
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
