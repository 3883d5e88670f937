// @ts-check
// An answer's Markdown as HTML.

import { Marked } from 'marked';
import { escaped } from './html.mjs';

const PAPER = 'https://raft.github.io/raft.pdf';
const THESIS = 'https://github.com/ongardie/dissertation';

const markdown = new Marked({
  walkTokens(token) {
    if (token.type === 'link') token.href = token.href.replace(/^([\w-]+)\.md(?=#|$)/, '$1.html');
  },
});

/** @type {(text: string, paperTitle?: string) => string} */
export function proseHtml(text, paperTitle = 'The Raft paper') {
  const linked = text
    .replace(/§\d+(\.\d+)*/g, `[$&](${PAPER} "${paperTitle}")`)
    .replace(/thesis (\d+(\.\d+)*)/g, `[thesis\u00a0$1](${THESIS} "Diego Ongaro's thesis")`)
    .replace(/博士论文 \d+(\.\d+)*/g, `[$&](${THESIS})`);
  return markdown.parse(linked, { async: false });
}

/**
 * Markdown without its links and emphasis, for a page's description.
 *
 * @type {(text: string) => string}
 */
export const plainText = (text) => text.replace(/\[([^\]]+)\]\([^)]*\)/g, '$1').replace(/[*`]/g, '');

/**
 * The text below the story, with its follow-up questions.
 *
 * @type {(answer: import('./answers.mjs').Answer) => string}
 */
export function notesHtml({ notes, followUps }) {
  let html = proseHtml(notes);
  for (const { title, anchor, text } of followUps) {
    const heading = `<h2><a href="#${anchor}">${escaped(title)}</a></h2>`;
    html += `<section class="follow-up" id="${anchor}">${heading}\n${proseHtml(text)}</section>\n`;
  }
  // Reader mode keeps short notes only if a class marks them as content.
  return html && `<div class="notes story-content">${html}</div>`;
}
