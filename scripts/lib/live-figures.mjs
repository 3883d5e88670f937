// The live figures of the article and the manual.

import { deflateRawSync } from 'node:zlib';
import { escaped, upFrom } from './html.mjs';

export const FIGURE_STYLES = 'start/figures.css';

/** What the `head` of a page with figures needs. */
export const figuresHead = (path) => `<link rel="preload" as="style" href="${upFrom(path)}${FIGURE_STYLES}" />
    <script type="module" src="${upFrom(path)}embed/raft-playground.js"></script>`;

/**
 * A prerendered figure.
 *
 * @param {string} text
 * @param {number} number of the figure on its page, from 1
 * @param {{ source: string, path: string }} page
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function liveFigure(text, number, { source, path }, { firstPicture }, textSize = 16) {
  const picture = await firstPicture({ text, textSize, stylesheet: upFrom(path) + FIGURE_STYLES }).catch(
    (cause) => {
      throw new Error(`${source}, figure ${number}: ${cause.message}`, { cause });
    },
  );
  return `<figure><raft-playground id="fig-${number}"><pre hidden>${escaped(text)}</pre>${picture}</raft-playground></figure>\n`;
}

/** Opens a text in the editor. Only the deflated form of a link (docs/SCENARIO.md) keeps its comments and spacing. */
export function editorUrl(text, path) {
  const deflated = deflateRawSync(text).toString('base64url').replaceAll('_', '=');
  return `${upFrom(path)}?editor#raft+1/deflate=${deflated}/length=${Buffer.byteLength(text)}`;
}
