// The texts with which something is shared: a link, Markdown, an iframe or a tag.

import { type StatedScene, writeScene } from '../../scene/scene.ts';
import { joinUrl, queryOf, type UrlParts } from '../../scene/url.ts';
import { ARTICLE_HEIGHT, QUESTION_HEIGHT } from '../../state/layout.ts';

export type ShareFormat = 'link' | 'markdown' | 'frame' | 'tag';

export const isEmbedding = (format: ShareFormat): boolean => format === 'frame' || format === 'tag';

export interface Snippet {
  readonly title: string;
  /** `null` if it would be too long. */
  readonly url: UrlParts | null;
  /** The rest is for embeds. */
  readonly scene: StatedScene;
  readonly text?: string | undefined;
  readonly theme?: string;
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
    : `[${title.replace(/[\\[\]*_~`<!]/g, '\\$&')}](${joinUrl(page, url)})`;
}

function frame({ title, scene, theme }: Snippet, url: UrlParts, page: string): string {
  // A frame chooses its look before it has read the fragment.
  const look = new Map([['embed', '']]);
  if (scene.view && url.query === '') look.set('view', scene.view);
  if (scene.controls) look.set('controls', scene.controls);
  if (theme) look.set('theme', theme);
  if (scene.playing) look.set('playing', '');
  const src = joinUrl(page, { ...url, query: queryOf(look) + (url.query && `&${url.query}`) });
  // The five controls, a lesson and a question need room for their panels.
  const height = isArticle(scene) ? ARTICLE_HEIGHT : scene.controls || url.query ? QUESTION_HEIGHT : 480;
  const all = {
    src,
    title,
    loading: 'lazy',
    width: '100%',
    height: String(height),
    ...(isArticle(scene) && { frameborder: '0' }),
  };
  return `<iframe${attributes(Object.entries(all))}></iframe>`;
}

function tag({ title, url, scene, text, theme }: Snippet, page: string): string {
  const fields = writeScene(scene);
  if (!scene.playing) fields.delete('playing');
  if (theme) fields.set('theme', theme);
  return [
    `<script type="module" src="${quoted(new URL('embed/raft-playground.js', page).href)}"></script>`,
    `<raft-playground${attributes([...fields])}>`,
    ...(text ? [`<pre hidden>${quoted(text.trim())}</pre>`] : []),
    // Readers see the link if the script does not load.
    `<a href="${quoted(url ? joinUrl(page, url) : page)}">${quoted(title)}</a>`,
    '</raft-playground>',
  ].join('\n');
}

const quoted = (text: string): string =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/"/g, '&quot;');

const attributes = (pairs: readonly [name: string, value: string][]): string =>
  pairs.map(([name, value]) => (value === '' ? ` ${name}` : ` ${name}="${quoted(value)}"`)).join('');
