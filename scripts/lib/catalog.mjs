// The lessons and scenarios of the website. www/scenario/catalog-titles.ts and www/lessons read the same files.

import { readFileSync } from 'node:fs';

/** The scenarios by question. */
export const scenarioGroups = () =>
  readFileSync('scenarios/order', 'utf8')
    .trim()
    .split(/^# /m)
    .slice(1)
    .map((group) => {
      const [question, ...lines] = group.trim().split('\n');
      const entries = lines.map((line) => {
        const [name] = line.split(' ', 1);
        return { name, title: line.slice(name.length).trim() };
      });
      return { question, entries };
    });

/** The lessons in their order. */
export const lessons = () =>
  readFileSync('lessons/order', 'utf8')
    .trim()
    .split('\n')
    .map((line, n) => {
      const [name, minutes, steps, ...title] = line.split(/\s+/);
      return { name, title: `${n + 1}. ${title.join(' ')}`, length: `${minutes} min, ${steps} steps` };
    });
