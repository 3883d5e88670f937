// The text to copy, with a button for each of its formats.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download, fileName, svgBlob } from '../../base/browser/download.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { t, tParts, translatable } from '../../base/translations/t.ts';
import { sentences } from '../../run/explain/in-language.ts';
import { phraseOf } from '../../run/explain/phrases.ts';
import { COPIED, copyField } from '../../stage/panels/clipboard.ts';
import {
  isEmbedding,
  isLocalUrl,
  type ShareFormat,
  type Snippet,
  scriptTag,
  snippetText,
  USUAL_FOLDER,
} from './snippets.ts';

const LABELS: Readonly<Record<ShareFormat, string>> = {
  link: translatable('Copy link'),
  markdown: translatable('Copy Markdown link'),
  block: translatable('Copy Markdown'),
  picture: translatable('Copy live picture'),
  tag: translatable('Copy HTML'),
  frame: translatable('Copy iframe'),
  svg: translatable('Copy SVG'),
};

/** Where each way to embed belongs. */
const PLACES: Readonly<Partial<Record<ShareFormat, string>>> = {
  block: translatable('For Hugo, Jekyll, MkDocs and the like'),
  tag: translatable('For a page whose HTML you write'),
  frame: translatable('For a site that takes no scripts'),
};

/** Discord's limit, in characters. */
const LONGEST_MESSAGE = 2000;

const ONE_VARIATION = translatable('A file or an embed has only the current variation.');

interface Copyable {
  /** The snippet is made again when this changes. */
  readonly key: unknown;
  /** Whether the key is about to change again. */
  readonly isWaiting?: boolean;
  readonly formats: readonly ShareFormat[];
  /** Shows only the main button, or the three usual ways to embed. The text still appears if it has to be copied by hand. */
  readonly isFolded?: boolean;
  readonly ifTooLong: string;
  /** As in the state. */
  readonly playgroundUrl: string | null;
  /** A fingerprint takes time, so the snippet is first made without one. */
  snippet(withFingerprint: boolean): Promise<Snippet>;
}

export class CopyBox {
  readonly #redraw: () => void;
  #key: unknown;
  #format: ShareFormat | null = null;
  #made: { readonly key: unknown; readonly snippet: Snippet } | null = null;
  #copied: { text: string; status: Phrase } = { text: '', status: '' };

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  /** The latest one. It stays while the next is being made. */
  get snippet(): Snippet | undefined {
    return this.#made?.snippet;
  }

  render(given: Copyable): TemplateResult {
    const { key, formats, isFolded = false } = given;
    if (key !== this.#key && !given.isWaiting) void this.#make(given);
    const format = formats.find((one) => one === this.#format) ?? formats[0] ?? 'link';
    const page = given.playgroundUrl ?? location.href.replace(/[?#].*$/s, '');
    const made = this.#made;
    if (page === '')
      return html`<p class="share-warning">${t('This page does not name a playground that links could open. Share an image or a file instead.')}</p>`;
    const textOf = (one: ShareFormat) =>
      made && made.key === key ? snippetText(one, made.snippet, page) : '';
    const text = textOf(format);
    const ifTooLong = made?.snippet.hasOthers
      ? sentences(given.ifTooLong, t(ONE_VARIATION))
      : given.ifTooLong;
    const status = text && this.#copied.text === text ? this.#copied.status : '';
    const isHidden = isFolded && (status === '' || status === COPIED);
    const button = (one: ShareFormat) =>
      html`<button type="button" class="share-button ${one === format ? 'primary' : ''}" ?disabled=${!textOf(one)}
        @click=${(event: Event) => this.#copy(one, textOf(one) ?? '', event.target as HTMLElement)}>${t(LABELS[one])}</button>`;
    const ways = formats.filter((one) => one in PLACES);
    const others = formats.filter((one) => !ways.includes(one) && (!isFolded || one === format));
    const way = (one: ShareFormat) => html`<div>${button(one)}<small>${t(PLACES[one] ?? '')}</small></div>`;
    return html`<div class="share-copy">
      ${ways.length > 0 ? html`<div class="share-ways">${ways.map(way)}</div>` : nothing}
      <textarea class="mono share-text ${isHidden ? 'folded' : ''}" tabindex=${isHidden ? -1 : nothing} ?hidden=${text === null} aria-label=${t('Text to copy')} readonly rows=${isEmbedding(format) ? 7 : 4} .value=${text ?? ''} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>
      <div class="share-buttons">${others.map(button)}
        <span class="soft" role="status">${t(status) || (formats.map(textOf).includes(null) ? ifTooLong : '')}</span></div>
      ${made && text && !isEmbedding(format) && text.length > LONGEST_MESSAGE ? lengthWarning(text, made.snippet) : nothing}
      ${text && made?.snippet.url?.omitted ? omissionWarning(made.snippet.url.omitted) : nothing}
      ${text && format === 'picture' && made?.snippet.livePicture ? this.#saveHint(made.snippet.livePicture, text) : nothing}
      ${made && isEmbedding(format) ? hints(format, made.snippet, page, given).map((hint) => html`<p class="soft aside">${hint}</p>`) : nothing}
      ${isEmbedding(format) ? html`<p class="soft aside">${t('You may publish and change it, under the MIT or the Apache 2.0 licence.')}</p>` : nothing}
      ${isLocalUrl(page) && format !== 'svg' ? localWarning(format) : nothing}
    </div>`;
  }

  async #copy(format: ShareFormat, text: string, button: HTMLElement): Promise<void> {
    this.#format = format;
    this.#redraw();
    const field = button.closest('.share-copy')?.querySelector('textarea') as HTMLTextAreaElement;
    field.value = text; // the redraw may wait for a frame, but Safari copies only within the click
    this.#copied = { text, status: await copyField(field) };
    // The older way to copy has moved the focus into the field.
    if (this.#copied.status === COPIED && field.matches('.folded')) button.focus();
    this.#redraw();
  }

  async #make({ key, snippet: make }: Copyable): Promise<void> {
    this.#key = key;
    for (const withFingerprint of [false, true]) {
      const snippet = await make(withFingerprint);
      if (key !== this.#key) return;
      this.#made = { key, snippet };
      this.#redraw();
    }
  }

  #saveHint({ file, draw }: NonNullable<Snippet['livePicture']>, text: string): TemplateResult {
    const save = async () => {
      try {
        download(file, svgBlob(await draw()));
        this.#copied = { text, status: phraseOf('Saved #.', file) };
      } catch (thrown) {
        this.#copied = { text, status: (thrown as Error).message };
      }
      this.#redraw();
    };
    const button = html`<button type="button" class="link" @click=${save}>${t('Save the SVG')}</button>`;
    return html`<p>${tParts('This line needs its picture, which also shows on GitHub and in feeds. #, and put it where your site serves #.', button, html`<code class="mono">${USUAL_FOLDER}</code>`)}</p>`;
  }
}

const code = (text: string): TemplateResult => html`<code>${text}</code>`;

/** What an author must know before they paste an embed. */
function hints(
  format: ShareFormat,
  { figureText, theme }: Snippet,
  page: string,
  { formats, isFolded }: Copyable,
): unknown[] {
  const all: unknown[] = [];
  if (format === 'svg') return all;
  if (format === 'block' || format === 'picture') {
    const guide = new URL('docs/embedding.html#where-the-script-goes', page).href;
    const link = html`<a class="link" target="_blank" rel="noopener" href=${guide} hreflang="en">${t('where it goes')}</a>`;
    all.push(html`${tParts('Add this script to your site once (#):', link)}
      <code class="mono share-script">${scriptTag('markdown.js', page)}</code>`);
    if (format === 'block' && /\{[{%]/.test(figureText ?? ''))
      all.push(
        tParts(
          'In Jekyll, put the block between # and #, because it contains template syntax.',
          code('{% raw %}'),
          code('{% endraw %}'),
        ),
      );
  } else if (figureText !== undefined && !isFolded)
    all.push(
      t('For #, copy the Markdown instead.', format === 'tag' ? t('Hugo, VitePress or Slidev') : 'Hugo'),
    );
  if (format !== 'frame' && !isLocalUrl(page) && !isFolded)
    all.push(
      t(
        'If your page is on another host, the script needs this host to allow CORS, as GitHub Pages does. The iframe does not.',
      ),
    );
  if (format === 'frame' && !theme)
    all.push(
      tParts(
        'An iframe cannot see your page’s colours. On a dark page, change # to #.',
        code('theme=light'),
        code('theme=dark'),
      ),
    );
  if (format === 'frame' && formats.includes('tag'))
    all.push(
      t('On a slide, copy the HTML instead. Once you click an iframe, a clicker cannot change the slide.'),
    );
  return all;
}

export function localWarning(format: ShareFormat): TemplateResult {
  if (format === 'block')
    return html`<p class="share-warning">${tParts('Others cannot load this script, because the playground is running on your computer. Run #, copy # to your host, and load the script from there.', code('npm run build'), code('dist/'))}</p>`;
  return html`<p class="share-warning">${tParts('Others cannot open this URL, because the playground is running on your computer. Share an image or a file instead, or publish the playground: run #, deploy it as the manual’s “Publish a release” describes, and share from there.', code('npm run build'))}</p>`;
}

function lengthWarning({ length }: string, { title, text, hasOthers }: Snippet): TemplateResult {
  const file = html`<a class="link" download=${fileName(title)} href="data:text/plain;charset=utf-8,${encodeURIComponent(text ?? '')}">${t('Download the scenario file')}</a>`;
  return html`<p class="share-warning">${t('This link has # characters, which is too long for Discord (at most #).', length, LONGEST_MESSAGE)}
    ${text && tParts('# and attach it instead.', file)}
    ${hasOthers ? t(ONE_VARIATION) : nothing}</p>`;
}

const omissionWarning = (count: number): TemplateResult =>
  html`<p class="share-warning">${t(count === 1 ? 'Not all variations fit into a link, so it leaves out the one that you used longest ago.' : 'Not all variations fit into a link, so it leaves out the # that you used longest ago.', count)}</p>`;
