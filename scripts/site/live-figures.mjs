// The live figures of the article and the manual.

import { existsSync, readdirSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { figureWords } from './figure-translation.mjs';
import { escaped, upFrom } from './html.mjs';

export const FIGURE_STYLES = 'start/figures.css';

/** What the `head` of a page with figures needs. Unlike the element's own script, markdown.js decodes the engine while it arrives. */
export function figuresHead(site, path) {
  const up = upFrom(path);
  const tags = [
    `<link rel="preload" as="style" href="${up}${FIGURE_STYLES}" />`,
    `<script type="module" src="${up}embed/markdown.js"></script>`,
  ];
  // The script asks for these only when the page is parsed, which takes a phone more than a second.
  const assets = `${site}/embed/assets`;
  for (const name of existsSync(assets) ? readdirSync(assets) : []) {
    const file = `fetchpriority="low" href="${up}embed/assets/${name}"`;
    if (name.endsWith('.bin')) tags.push(`<link rel="preload" as="fetch" crossorigin ${file} />`);
    if (/^(first|xz)-.{8}\.js$/.test(name)) tags.push(`<link rel="modulepreload" ${file} />`);
  }
  return tags.join('\n    ');
}

/**
 * A prerendered figure.
 *
 * @param {string} text
 * @param {number} number of the figure on its page, from 1
 * @param {{ source: string, path: string, lang?: string }} page
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 * @param {number} textSize
 * @param {Record<string, string>} fields override those of the text
 */
export async function liveFigure(text, number, page, prerenderer, textSize = 16, fields = {}) {
  const picture = await prerendered({ ...fields, text, textSize }, `figure ${number}`, page, prerenderer);
  const attributes = Object.entries(fields).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  // What is copied opens at the same moment.
  const links = figureLinks(
    fields.at ? `${text.trimEnd()}\n#| at: ${fields.at}\n` : text,
    page.path,
    page.lang,
  );
  return `<figure><raft-playground id="fig-${number}"${attributes.join('')}><pre hidden>${escaped(text)}</pre>${picture}</raft-playground>${links}</figure>\n`;
}

/**
 * *Embed* and *Edit*, which every figure on the website has.
 *
 * @type {(text: string, path: string, lang?: string) => string}
 */
export function figureLinks(text, path, lang = 'en') {
  const t = figureWords(lang);
  const [editor, fragment] = [`${upFrom(path)}?editor`, fragmentOf(text)];
  return `<p class="figure-links"><a href="${editor}&amp;export=embed${fragment}">${t('Embed')}</a> <a href="${editor}${fragment}">${t('Edit')}</a></p>`;
}

/** The HTML of a figure's first picture. It needs no script. `name` says in an error which figure is wrong. */
export function prerendered(options, name, { source, path }, { firstPicture }) {
  return firstPicture({ ...options, stylesheet: upFrom(path) + FIGURE_STYLES }).catch((cause) => {
    throw new Error(`${source}, ${name}: ${cause.message}`, { cause });
  });
}

/** Only the deflated form of a link (docs/SCENARIO.md) keeps a text's comments and spacing. */
function fragmentOf(text) {
  const deflated = deflateRawSync(text).toString('base64url').replaceAll('_', '=');
  return `#raft+1/deflate=${deflated}/length=${Buffer.byteLength(text)}`;
}

/** Opens a text in the editor. */
export const editorUrl = (text, path) => `${upFrom(path)}?editor${fragmentOf(text)}`;

/** Plays a text. */
export const runUrl = (text, path) => `${upFrom(path)}${fragmentOf(text)}`;
