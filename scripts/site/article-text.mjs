// @ts-check
// Resolves `# include` in the article and in the figures. `# include figures/NAME.raft` stands for that figure, and
// `# include questions/SLUG.md` for the story of that answer.

import { readFileSync } from 'node:fs';
import { normalized, parseAnswerFile } from '../../www/run/scenario/answer-file.mjs';

/** @param {string} file */
const read = (file) => normalized(readFileSync(file, 'utf8'));

/**
 * The text that readers get: without the comments, which are for the search and the tests.
 *
 * @param {string} file
 */
export function figureText(file) {
  const text = read(file).replace(/^# include (questions\/(\S+)\.md)\n/gm, (_, answer, slug) => {
    const { story } = parseAnswerFile(read(answer), slug);
    return story.replace(/^(raft 1|#\|.*)\n/gm, ''); // the figure chooses its own pictures
  });
  return text.replace(/^# .*\n/gm, '');
}

/**
 * The `#|` lines below an include replace the figure's own, and `null` only removes one. Buttons are added.
 *
 * @param {string} source
 */
export const articleText = (source) =>
  read(source).replace(
    /^# include (figures\/\S+)\n((?:#\|.*\n)*)/gm,
    (_, file, /** @type {string} */ fields) => {
      let text = figureText(file);
      for (const [, name] of fields.matchAll(/^#\| (?!buttons)([\w-]+):/gm))
        text = text.replace(new RegExp(`^#\\| ${name}:.*\\n`, 'm'), '');
      const added = fields.replace(/^.*: null\n/gm, '');
      return text.replace(/(?:^#\|.*\n)+/m, (own) => own + added);
    },
  );
