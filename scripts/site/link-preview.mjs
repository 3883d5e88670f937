// @ts-check
// The picture that chats show beside the link to an answer.

import { escaped } from './html.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { Drawer } from './question-pages.mjs' */

/** Without a font on this machine, every letter is drawn as the same box. */
export async function canDrawText() {
  /** @param {string} letter */
  const draw = (letter) =>
    pngOf(
      `<svg width="40" height="40"><text y="30" font-size="30" font-family="sans-serif">${letter}</text></svg>`,
    );
  return !(await draw('i')).equals(await draw('W'));
}

/** @param {string} svg */
async function pngOf(svg) {
  const { default: sharp } = await import('sharp'); // `npm start` draws answers before this package is installed
  return sharp(Buffer.from(svg)).flatten({ background: 'white' }).png().toBuffer();
}

/**
 * The question above one still, in the size that chats expect.
 *
 * @type {(title: string, still: DrawnStill, drawer: Drawer) => Promise<Buffer>}
 */
export function previewOf(title, still, { balanced }) {
  const [width, height, margin] = [1200, 630, 48];
  let y = 20;
  let texts = '';
  for (const { text, size, weight } of [
    { text: title, size: 42, weight: 700 },
    { text: still.caption, size: 24, weight: 400 },
  ]) {
    const measuredSize = weight === 700 ? size * 1.15 : size; // bold letters are wider
    for (const line of balanced(text, width - 2 * margin, measuredSize)) {
      y += size * 1.25;
      texts += `<text x="${margin}" y="${y}" font-size="${size}" font-weight="${weight}">${escaped(line)}</text>`;
    }
    y += 16;
  }
  const box = `x="${margin}" y="${y}" width="${width - 2 * margin}" height="${height - y - 20}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
    <g font-family="sans-serif" fill="#1f1e1b">${texts}</g>${still.file().replace(/width="\d+" height="\d+"/, box)}</svg>`;
  return pngOf(svg);
}
