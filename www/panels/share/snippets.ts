// The texts with which something is shared: a link, Markdown, an iframe or a tag.

import { type StatedScene, writeScene } from '../../scene/scene.ts';
import { joinUrl, queryOf, type UrlParts } from '../../scene/url.ts';
import { ARTICLE_HEIGHT, QUESTION_HEIGHT } from '../../state/layout.ts';

/** The element's default height. */
const VIEW_HEIGHT = 580;

export type ShareFormat = 'link' | 'markdown' | 'frame' | 'tag';

export const isEmbedding = (format: ShareFormat): boolean => format === 'frame' || format === 'tag';

export interface Snippet {
  readonly title: string;
  /** `null` if it would be too long. */
  readonly url: UrlParts | null;
  /** The rest is for embeds. */
  readonly scene: StatedScene;
  readonly text?: string | undefined;
  /** A figure as one text, with its `#|` lines, and without `expect` lines and unused sentences. */
  readonly figureText?: string;
  /** What a figure shows, for readers who cannot see it. */
  readonly alt?: string;
  /** Without one, a tag follows the page around it. */
  readonly theme?: string;
  /** The room that a figure needs: in pixels, and as a `style` attribute that suits phones too. */
  readonly room?: { readonly height: number; readonly style: string };
}

/** Whether a URL works only on this computer. */
export function isLocalUrl(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'file:' || /(^|\.)localhost$|^127(\.\d+){3}$|^0\.0\.0\.0$|^\[::1?\]$/.test(hostname);
}

/** Whether an embed of this scene is the stage with one button. */
export const isArticle = ({ view, controls, mode }: StatedScene): boolean =>
  view === 'stage' && controls === undefined && (mode?.type ?? 'play') === 'play';

/** The text to copy; `null` if it needs a URL and has none. `page` is the URL of the playground. */
export function snippetText(format: ShareFormat, snippet: Snippet, page: string): string | null {
  const { title, url } = snippet;
  if (format === 'tag') return tag(snippet, page);
  if (url === null) return null;
  if (format === 'frame') return frame(snippet, url, page);
  return format === 'link'
    ? joinUrl(page, url)
    : `[${title.replace(/[\\[\]*_~`<!&]/g, '\\$&')}](${joinUrl(page, url)})`;
}

function heightOf({ room, scene }: Snippet): number {
  if (room) return room.height;
  if (isArticle(scene)) return ARTICLE_HEIGHT;
  // The five controls, a lesson and a question need room for their panels.
  return scene.controls || (scene.mode?.type ?? 'play') !== 'play' ? QUESTION_HEIGHT : VIEW_HEIGHT;
}

function frame(snippet: Snippet, url: UrlParts, page: string): string {
  const { title, scene, theme, room } = snippet;
  // A frame chooses its look before it has read the fragment.
  const look = new Map([['embed', '']]);
  if (scene.view && url.query === '') look.set('view', scene.view);
  if (scene.narration) look.set('narration', scene.narration);
  if (scene.controls) look.set('controls', scene.controls);
  // An iframe cannot see the page around it. The system's setting would put a black box on a white blog.
  look.set('theme', theme || 'light');
  if (scene.playing) look.set('playing', '');
  const src = joinUrl(page, { ...url, query: queryOf(look) + (url.query && `&${url.query}`) });
  const all = {
    src,
    title,
    loading: 'lazy',
    width: '100%',
    height: String(heightOf(snippet)),
    ...(room && { style: room.style }),
    ...((room || isArticle(scene)) && { frameborder: '0' }),
  };
  return `<iframe${attributes(Object.entries(all))}></iframe>`;
}

function tag(snippet: Snippet, page: string): string {
  const { title, url, scene, text, theme, room } = snippet;
  const fields = writeScene(scene);
  if (!scene.playing) fields.delete('playing');
  if (theme || !room) fields.set('theme', theme || 'page'); // the default of figures
  fields.set('style', room?.style ?? `display:flex;height:${heightOf(snippet)}px`);
  return [
    `<script type="module" src="${quoted(new URL('embed/raft-playground.js', page).href)}"></script>`,
    `<raft-playground${attributes([...fields])}>`,
    ...(text ? [`<pre hidden>${escaped(text.trim())}</pre>`] : []),
    // Readers see the link if the script does not load.
    `<a href="${quoted(url ? joinUrl(page, url) : page)}">${quoted(title)}</a>`,
    '</raft-playground>',
  ].join('\n');
}

/** Snippets also go into Markdown, where an empty line ends the HTML, and into templates, where a brace starts code. */
const escaped = (text: string): string =>
  text
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/[{}]|\n(?=\s*\n)/g, entity);

const quoted = (text: string): string => escaped(text).replace(/"/g, '&quot;').replace(/[>\n]/g, entity);

const entity = (character: string): string => `&#${character.charCodeAt(0)};`;

const attributes = (pairs: readonly [name: string, value: string][]): string =>
  pairs.map(([name, value]) => (value === '' ? ` ${name}` : ` ${name}="${quoted(value)}"`)).join('');
