// @ts-check
// Reads the article's Markdown. In a figure, the line `# include questions/SLUG.md` stands for the story of that answer.

import { readFileSync } from 'node:fs';
import { parseAnswerFile } from '../../www/run/scenario/answer-file.mjs';

/** @type {(source: string) => string} */
export const articleText = (source) =>
  readFileSync(source, 'utf8').replace(/^# include (questions\/(\S+)\.md)\n/gm, (_, file, slug) => {
    const { story } = parseAnswerFile(readFileSync(file, 'utf8'), slug);
    return story.replace(/^(raft 1|#\|.*)\n/gm, ''); // the article chooses its own pictures
  });
