// The line of Markdown for a picture that `markdown.js` replaces with the live figure, and its part of *Export*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { engine } from '../../engine/engine.ts';
import { localWarning } from '../../panels/share/copy-box.ts';
import { isLocalUrl, markdownText, scriptTag } from '../../panels/share/snippets.ts';
import { LinkMaker } from '../../scenario/links.ts';
import { figureLinkOf } from '../../scene/figure-link.ts';
import { joinUrl, urlOf } from '../../scene/url.ts';
import { figureSnippet, publishedText } from './publish.ts';

const playgroundUrl = (): string => location.href.replace(/[?#].*$/s, '');

/** The link has the moment and the theme of the picture, as that of `raft markdown --live` does. */
export async function livePictureLine(
  text: string,
  file: string,
  { atUs, theme }: { readonly atUs: number; readonly theme: 'light' | 'dark' },
): Promise<string> {
  const { run, scene } = figureLinkOf(publishedText(text), { seenUs: atUs });
  const url = await urlOf({ run, scene: { ...scene, theme } }, new LinkMaker(await engine()), true);
  if (url === null) throw new Error('This figure is too long for a link. Choose Embed instead.');
  const { alt, title } = await figureSnippet(text, true, false);
  const description = markdownText((alt ?? title).replace(/\s+/g, ' '));
  return `[![${description}](${file})](${joinUrl(playgroundUrl(), url)}/live=1)`;
}

export const aboutLivePictures = (): TemplateResult =>
  html`<p class="soft">A live picture is an SVG inside a link. It shows at once, also on GitHub and in feeds. On a site with this script, it becomes the live figure:
      <code class="mono share-script">${scriptTag('markdown.js', playgroundUrl())}</code></p>
    ${isLocalUrl(playgroundUrl()) ? localWarning('block') : nothing}`;

export const lineField = (line: string): TemplateResult =>
  html`<textarea class="mono share-text" aria-label="Line of Markdown" readonly rows="2" .value=${line}></textarea>`;
