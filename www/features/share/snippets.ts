// The texts with which something is shared: a link, a Markdown link, a code block, a live picture, an iframe or a tag.

import { escapeContent, escapeHtml } from '../../run/scenario/escape-html.ts';
import { expectedScene } from '../../stage/scene/request.ts';
import { type StatedScene, writeScene } from '../../stage/scene/scene.ts';
import { isDefaultFigure } from '../../stage/scene/screen.ts';
import { joinUrl, queryOf, splitUrl, type UrlParts } from '../../stage/scene/url.ts';
import { ARTICLE_HEIGHT, QUESTION_HEIGHT } from '../../stage/state/layout.ts';

/** The element's default height. */
const VIEW_HEIGHT = 580;

/** MDX refuses a `style` that is a string, but passes this spelling on. HTML ignores the case. */
const STYLE = 'Style';

export type ShareFormat = 'link' | 'markdown' | 'block' | 'picture' | 'frame' | 'tag' | 'svg';

export const isEmbedding = (format: ShareFormat): boolean => format !== 'link' && format !== 'markdown';

export interface Snippet {
  readonly title: string;
  /** `null` if it would be too long. */
  readonly url: UrlParts | null;
  /** A page that shows the same, such as an answer. Links then lead there. */
  readonly ownPage?: string;
  /** Whether the link has variations that a file or an embed would not have. */
  readonly hasOthers?: boolean;
  /** The rest is for embeds. */
  readonly scene: StatedScene;
  readonly text?: string | undefined;
  /** A figure as one text, with its `#|` lines, and without `expect` lines and unused sentences. */
  readonly figureText?: string;
  /** The same for a code block alone, if the tag has the fields as attributes. */
  readonly blockText?: string;
  /** What a figure shows, for readers who cannot see it. */
  readonly alt?: string;
  /** Without one, a tag follows the page around it. */
  readonly theme?: string;
  /** The room that a figure needs: in pixels, and as a `style` attribute that suits phones too. */
  readonly room?: { readonly height: number; readonly style: string };
  /** A chart is copied as its picture. A live one would make each reader download and run the experiment. */
  readonly svg?: string;
  /** The SVG that `markdown.js` replaces with the figure. */
  readonly livePicture?: { readonly file: string; draw(): Promise<string> };
}

/** Whether a URL works only on this computer. */
export function isLocalUrl(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'file:' || /(^|\.)localhost$|^127(\.\d+){3}$|^0\.0\.0\.0$|^\[::1?\]$/.test(hostname);
}

/** Whether an embed of this scene is the stage with one button. */
export const isArticle = (stated: StatedScene): boolean => {
  const scene = expectedScene({ url: splitUrl(''), attributes: writeScene(stated) }, true);
  return isDefaultFigure({ scene, isEmbedded: true });
};

/** The text to copy; `null` if it needs a URL or a figure, and has none. `page` is the URL of the playground. */
export function snippetText(format: ShareFormat, snippet: Snippet, page: string): string | null {
  const { title, url, alt, ownPage, livePicture, figureText, blockText = figureText } = snippet;
  if (format === 'block') return blockText === undefined ? null : codeBlock(blockText);
  if (format === 'svg') return snippet.svg ?? null;
  if (format === 'tag') return tag(snippet, page);
  if (url === null) return null;
  if (format === 'frame') return frame(snippet, url, page);
  if (format === 'picture')
    return livePicture
      ? livePictureLine(alt ?? title, USUAL_FOLDER + livePicture.file, joinUrl(ownPage ?? page, url))
      : null;
  const link = ownPage ?? joinUrl(page, url);
  return format === 'link' ? link : `[${markdownText(title)}](${link})`;
}

export const markdownText = (text: string): string => text.replace(/[\\[\]*_~`<!&{]/g, '\\$&');

/** A generator gives a post another URL than its file, and repeats it on the home page. Only a URL from the site's root works for both. */
export const USUAL_FOLDER = '/images/';

/** The Markdown for a picture that `markdown.js` replaces with the figure of its link. */
export const livePictureLine = (alt: string, image: string, link: string): string =>
  `[![${markdownText(alt.replace(/\s+/g, ' '))}](${image})](${link}/live=1)`;

/** The tag that loads one of the playground's scripts for other websites. */
export const scriptTag = (name: 'markdown.js' | 'raft-playground.js', page: string): string =>
  `<script type="module" src="${quoted(new URL(`embed/${name}`, page).href)}"></script>`;

export function codeBlock(text: string): string {
  let fence = '```';
  for (const [backticks] of text.matchAll(/`{3,}/g))
    if (backticks.length >= fence.length) fence = `${backticks}\``;
  return `${fence}raft\n${text.trim()}\n${fence}`;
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
  // Without scripts, the playground's own page would show its opening story. The playground as one file has none.
  const framePage = page.replace(/\/(index\.html)?$/, '/frame.html');
  const src = joinUrl(framePage, { ...url, query: queryOf(look) + (url.query && `&${url.query}`) });
  const all = {
    src,
    title,
    loading: 'lazy',
    width: '100%',
    height: String(heightOf(snippet)),
    ...(room && !scene.story && { [STYLE]: room.style }),
    ...((room || isArticle(scene)) && { frameborder: '0' }),
  };
  return `<iframe${attributes(Object.entries(all))}></iframe>\n<noscript>${fallback(snippet, page)}</noscript>`;
}

function tag(snippet: Snippet, page: string): string {
  const { room, figureText } = snippet;
  const fields = figureText === undefined ? sceneFields(snippet) : new Map([['figure', '']]);
  fields.set(STYLE, room?.style ?? `display:flex;height:${heightOf(snippet)}px`);
  const text = figureText ?? snippet.text;
  // Markdown parsers do not know the element, but they leave the content of a `div` alone.
  return [
    '<div>',
    scriptTag('raft-playground.js', page),
    `<raft-playground${attributes([...fields])}>`,
    ...(text ? [`<pre hidden>${escaped(text.trim())}</pre>`] : []),
    fallback(snippet, page),
    '</raft-playground>',
    '</div>',
  ].join('\n');
}

function sceneFields({ scene, theme, room }: Snippet): Map<string, string> {
  const fields = writeScene(scene);
  if (!scene.playing) fields.delete('playing');
  if (theme || !room) fields.set('theme', theme || 'page'); // the default of figures
  return fields;
}

/** What readers see without scripts, and in a feed. */
const fallback = ({ title, alt, url }: Snippet, page: string): string =>
  `<a href="${quoted(url ? joinUrl(page, url) : page)}">${escaped((alt || title).replace(/\s+/g, ' '))}</a>`;

/**
 * What MDX would read as Markdown even inside a tag: emphasis, code, links, maths and directives, and what begins a heading, quote or list.
 * In other Markdown an empty line ends the HTML, and in templates a brace starts code.
 */
const SPECIAL =
  /[{}*_`~[\\$]|:(?=[\w:])|\n(?=[ \t]*(?:\n|[->+=|]|#(?!\|)|\d+[.)]))|(?<=\n)[ \t]|[ \t](?=\n)/g;

const escaped = (text: string): string => escapeContent(text).replace(SPECIAL, entity);

const quoted = (text: string): string => escapeHtml(text).replace(/[{}\n]/g, entity);

const entity = (character: string): string => `&#${character.charCodeAt(0)};`;

const attributes = (pairs: readonly [name: string, value: string][]): string =>
  pairs.map(([name, value]) => (value === '' ? ` ${name}` : ` ${name}="${quoted(value)}"`)).join('');
