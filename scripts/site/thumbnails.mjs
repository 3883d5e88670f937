// On the website, the reference's tables of pictures and layers become cards with thumbnails.

import { Parser } from 'marked';
import { escaped } from './html.mjs';
import { figureLinks, prerendered } from './live-figures.mjs';
import { pictureExample } from './picture-examples.mjs';

const inline = (cell) => Parser.parseInline(cell.tokens);
const firstWord = (cell) => cell.tokens[0].text;

/** What a card shows, by the title of the table's first column. scene-reference.test.mjs writes the tables. */
const CARDS = {
  picture: ([name, about, layers]) => ({
    show: firstWord(name),
    title: inline(name),
    paragraphs: [inline(about), ...(layers.text ? [`Layers: ${inline(layers)}`] : [])],
  }),
  layer: ([name, pictures, about]) => ({
    show: `${firstWord(pictures)} ${firstWord(name)}`,
    title: `${inline(name)} of ${inline(pictures)}`,
    paragraphs: [inline(about)],
  }),
};

/**
 * Replaces those tables among the tokens of a page.
 *
 * @param {import('marked').Token[]} tokens
 * @param {{ source: string, path: string }} page
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function addThumbnails(tokens, page, prerenderer) {
  for (const token of tokens) {
    const cardOf = token.type === 'table' && CARDS[token.header[0].text];
    if (!cardOf) continue;
    let items = '';
    for (const { show, title, paragraphs } of token.rows.map(cardOf)) {
      const text = paragraphs.map((paragraph) => `<p>${paragraph}</p>\n`).join('');
      items += `<li><p class="name">${title}</p>\n${await thumbnail(show, page, prerenderer)}<div>${text}</div></li>\n`;
    }
    Object.assign(token, { type: 'html', text: `<ul class="cards">\n${items}</ul>\n` });
  }
}

/** A prerendered figure that no element replaces. Its styles follow the page's colours. */
async function thumbnail(show, page, prerenderer) {
  const { text, alt } = pictureExample(show);
  const picture = await prerendered({ text, controls: 'none' }, show, page, prerenderer);
  return `<div class="thumbnail"><div role="img" aria-label="${escaped(alt)}">${picture}</div>${figureLinks(`${text}#| controls: none\n`, page.path)}</div>\n`;
}
