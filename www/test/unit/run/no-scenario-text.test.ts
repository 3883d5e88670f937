// The page gets scenarios and gives commands as typed values. This test finds code that reads or writes their text instead.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMANDS, LINES } from '../../../generated/language.ts';

/** Completion has tables of the words, and an experiment is folded before the engine has loaded. */
const EDITORS = /^(app\/text-editor\/(grammar|puzzle-words|city-\w+)\.ts|tools\/experiments\/text\.ts)/;

const SOURCES = readdirSync('www', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts') && !/^(test|generated|pkg)\//.test(path) && !EDITORS.test(path))
  .sort()
  .map((path) => ({ path, code: readFileSync(`www/${path}`, 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, '') }));

const filesWith = (sign: RegExp): string[] =>
  SOURCES.filter(({ code }) => sign.test(code)).map(({ path }) => path);

const WORD = `(${[...LINES, ...COMMANDS].join('|')})`;
/** A pattern for a line that begins with a time or a word of the language, or a search for such a beginning. */
const READS_A_LINE = new RegExp(
  String.raw`/\^[(?:]*(@|${WORD}[ |)])|\.(startsWith|includes|split)\(['\x60](\\n)?(@|${WORD} |->|\.\.')`,
);
/** A pattern or a table with the units of time. */
const KNOWS_UNITS = /\b(us|ms)\|[mu]?s\b|\[mu\]\??\)?s|[+)]ms\$|\bms: \d/;

test('the signs of reading text are found', () => {
  for (const code of [
    '/^@(\\d+)/',
    '/^(?:@\\S+ +)?set /',
    '/^protocol own/m',
    "line.startsWith('expect ')",
    "value.split('..')",
  ])
    expect(code).toMatch(READS_A_LINE);
  for (const code of ['/(ms|us)/', '/([mu])s/', '{ us: 1, ms: 1e3 }', '/^\\d+ms$/'])
    expect(code).toMatch(KNOWS_UNITS);
});

test('the page reads the lines of a scenario only through the engine', () => {
  // The trace and the timeline have a changed setting only as text, which is reworded for display.
  // A button of a lesson has placeholders such as LEADER, so the engine can parse it only when the reader presses it.
  // A scene writes its ranges like the language.
  // The variations of a link are differences of canonical lines, because the engine would play the steps of each.
  // A puzzle compares canonical steps with its allowed moves, because the engine gives a step no other form.
  // The conditions of a puzzle's goal are a language of their own, which shares words with that of scenarios.
  expect(filesWith(READS_A_LINE)).toEqual([
    'features/lessons/lesson.ts',
    'features/puzzles/goal-conditions.ts',
    'features/puzzles/goal-words.ts',
    'features/puzzles/played-steps.ts',
    'run/explain/setting-text.ts',
    'run/scenario/linked-variations.ts',
    'stage/scene/formats.ts',
  ]);
});

test('only completion knows the units of the language', () => {
  // Lessons, the attributes of the element and the notes of a link have formats of their own, with times in them.
  expect(filesWith(KNOWS_UNITS)).toEqual([
    'features/lessons/lesson.ts',
    'run/conditions/conditions.ts',
    'stage/scene/formats.ts',
  ]);
});

test('only lessons, figures and the page around the element give commands as text', () => {
  expect(filesWith(/(?<!\.)\.command\(|type: 'commandsWritten',/)).toEqual([
    'embed/element.ts',
    'features/figures/controller/changes.ts',
    'features/lessons/controller/player.ts',
    'stage/controller/navigation.ts',
  ]);
});
