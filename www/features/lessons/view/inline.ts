// Formats the text of a lesson.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { hasChinese } from '../chinese.ts';
import { LESSON_LINK } from '../markup.ts';

/** Keeps a number in one line with its noun or unit. */
const keepNumbers = (text: string): string =>
  text.replace(/(?<=entry|term|index|step|条目|任期|索引) (?=\d)|(?<=\d) (?=ms)/g, '\u00a0');

/** Renders `**strong**`, `*emphasized*` and `` `code` `` parts of a text, and links to lessons of this playground. */
export const formatInline = (text: string, playgroundUrl = ''): (string | TemplateResult)[] =>
  keepNumbers(text)
    .split(/(\*\*.+?\*\*|\*.+?\*|`.+?`|\[[^\]]+\]\([\w-]+\))/)
    .map((part) => {
      const [, words, lesson] = LESSON_LINK.exec(part) ?? [];
      if (words && lesson)
        return html`<a class="link" href="${playgroundUrl}?lesson=${lesson}">${lessonName(lesson, words)}</a>`;
      if (part.startsWith('**')) return html`<b>${part.slice(2, -2)}</b>`;
      if (part.startsWith('*')) return html`<em>${part.slice(1, -1)}</em>`;
      return part.startsWith('`') ? html`<span class="mono">${part.slice(1, -1)}</span>` : part;
    });

/** Marks the words for a lesson that exists only in English. */
export const lessonName = (lesson: string, words: string): string =>
  hasChinese(lesson) ? words : t('#|english', words);
