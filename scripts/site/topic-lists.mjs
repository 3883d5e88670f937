// @ts-check
// Gives the page the lists of catalog.mjs, as modules such as `virtual:topics/lessons`. Each list is a module of its own, so that a
// screen downloads only what it shows. www/run/scenario/topic-lists.d.ts has their types.

import { resolve } from 'node:path';
import { readAnswers } from './answers.mjs';
import * as catalog from './catalog.mjs';

/** @type {Record<string, () => unknown>} */
const LISTS = {
  figures: catalog.figureGroups,
  lessons: catalog.lessonGroups,
  puzzles: catalog.puzzleGroups,
  evening: catalog.eveningChapters,
  answers: catalog.answerGroups,
  rules: catalog.ruleGroups,
  scenarios: catalog.scenarioGroups,
  experiments: catalog.experimentGroups,
  // These two are for figures, which need no groups.
  'answer-slugs': () => catalog.itemsOf(catalog.answerGroups()).sort(),
  'answer-titles': () => Object.fromEntries(readAnswers().map(({ slug, title }) => [slug, title])),
};

const PREFIX = 'virtual:topics/';

/** @type {import('vite').Plugin} */
export const topicLists = {
  name: 'topic-lists',
  resolveId: { filter: { id: new RegExp(`^${PREFIX}`) }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: new RegExp(`^\0${PREFIX}`) },
    handler(id) {
      const list = LISTS[id.slice(1 + PREFIX.length)];
      if (!list) return null;
      this.addWatchFile(resolve(catalog.TABLE));
      return `export default ${JSON.stringify(list(), null, 2)};`;
    },
  },
};
