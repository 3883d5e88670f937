// The line of Markdown for a picture that `markdown.js` replaces with the live figure, and its part of *Export*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { engine } from '../../base/engine/engine.ts';
import { localWarning } from '../../features/share/copy-box.ts';
import { isLocalUrl, livePictureLine, scriptTag, USUAL_FOLDER } from '../../features/share/snippets.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { joinUrl, urlOf } from '../../stage/scene/url.ts';
import { authorsLinkOf } from './address.ts';
import { figureSnippet, publishedText } from './publish.ts';

const playgroundUrl = (): string => location.href.replace(/[?#].*$/s, '');

/** The URL of the pictures' folder, as it was typed. The author's next figure goes there too. */
let folder = USUAL_FOLDER;

export interface LivePicture {
  readonly file: string;
  readonly alt: string;
  readonly link: string;
}

/** The link has the moment of the picture. Unless the author chose a theme, the figure follows its page. */
export async function livePictureOf(
  text: string,
  file: string,
  { atUs, theme }: { readonly atUs: number; readonly theme: 'light' | 'dark' },
): Promise<LivePicture> {
  const { run, scene } = authorsLinkOf(publishedText(text), { seenUs: atUs });
  const url = await urlOf(
    { run, scene: theme === 'dark' || scene.theme === 'dark' ? { ...scene, theme } : scene },
    new LinkMaker(await engine()),
    true,
  );
  if (url === null) throw new Error('This figure is too long for a link. Choose Embed instead.');
  const { alt, title } = await figureSnippet(text, true, false);
  return { file, alt: alt ?? title, link: joinUrl(playgroundUrl(), url) };
}

function lineOf({ file, alt, link }: LivePicture): string {
  // These characters would end the URL in Markdown.
  const prefix = folder.trim().replace(/[ ()<>]/g, (one) => `%${one.charCodeAt(0).toString(16)}`);
  const slash = prefix === '' || prefix.endsWith('/') ? '' : '/';
  return livePictureLine(alt, prefix + slash + file, link);
}

function whereToPut(): TemplateResult {
  const url = folder.trim();
  if (url === '')
    return html`Put the SVG beside your Markdown file. This suits GitHub, but not most site generators.`;
  if (url !== USUAL_FOLDER) return html`Put the SVG in the folder that your site serves at this URL.`;
  return html`Put the SVG in <code class="mono">static/images</code> for Hugo, or <code class="mono">source/images</code> for Hexo.
    For Eleventy, use <code class="mono">images</code> and <code class="mono">addPassthroughCopy('images')</code>.`;
}

export function folderRow(redraw: () => void): TemplateResult {
  const typed = ({ target }: Event) => {
    folder = (target as HTMLInputElement).value;
    redraw();
  };
  return html`<label class="share-row"><span class="soft">Folder URL</span>
      <input type="text" class="field" inputmode="url" autocapitalize="off" spellcheck="false" aria-describedby="where-to-put" .value=${folder} @input=${typed} /></label>
    <p class="soft" id="where-to-put">${whereToPut()}</p>`;
}

export const aboutLivePictures = (): TemplateResult =>
  html`<p class="soft">A live picture is an SVG inside a link. It shows at once, also on GitHub and in feeds. On a site with this script, it becomes the live figure:
      <code class="mono share-script">${scriptTag('markdown.js', playgroundUrl())}</code></p>
    ${isLocalUrl(playgroundUrl()) ? localWarning('block') : nothing}`;

export const lineField = (picture: LivePicture): TemplateResult =>
  html`<textarea class="mono share-text" aria-label="Line of Markdown" readonly rows="2" .value=${lineOf(picture)}></textarea>`;
