// @ts-check
// Reads the answers in `questions/`.

import { readFileSync } from 'node:fs';
import { parseAnswerFile } from '../../www/run/scenario/answer-file.mjs';
import { Stop } from '../tasks/shell.mjs';
import { answerGroups } from './catalog.mjs';

/** @import { AnswerFile } from '../../www/run/scenario/answer-file.mjs' */
/** @import { Topic } from '../../www/run/scenario/topics.ts' */
/** @typedef {AnswerFile & { topic: Topic }} Answer */

/** @returns {Answer[]} in the order of the index */
export function readAnswers() {
  const answers = [];
  for (const { items, ...topic } of answerGroups())
    for (const slug of items)
      answers.push(parseAnswer(readFileSync(`questions/${slug}.md`, 'utf8'), slug, topic));
  return answers;
}

/** @type {(markdown: string, slug: string, topic: Topic) => Answer} */
export function parseAnswer(markdown, slug, topic) {
  try {
    return { ...parseAnswerFile(markdown, slug), topic };
  } catch (cause) {
    throw new Stop(/** @type {Error} */ (cause).message);
  }
}
