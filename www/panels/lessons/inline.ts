// Formats the text of a lesson.

import { html, type TemplateResult } from 'lit-html';

/** Keeps a number in one line with its noun or unit. */
const keepNumbers = (text: string): string =>
  text.replace(/(?<=entry|term|index|step) (?=\d)|(?<=\d) (?=ms)/g, '\u00a0');

/** Renders `**strong**`, `*emphasized*` and `` `code` `` parts of a text. */
export const formatInline = (text: string): (string | TemplateResult)[] =>
  keepNumbers(text)
    .split(/(\*\*.+?\*\*|\*.+?\*|`.+?`)/)
    .map((part) => {
      if (part.startsWith('**')) return html`<b>${part.slice(2, -2)}</b>`;
      if (part.startsWith('*')) return html`<em>${part.slice(1, -1)}</em>`;
      return part.startsWith('`') ? html`<span class="mono">${part.slice(1, -1)}</span>` : part;
    });
