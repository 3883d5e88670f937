// @vitest-environment happy-dom

// However a text is spelled, each result, warning and error stands on the line of its own statement.

import { beforeAll, expect, test } from 'vitest';
import { finishInSlices } from '../../../base/browser/time-slices.ts';
import { outlineOf, partOf } from '../../../base/engine/outline.ts';
import { errorsOf, readingOf } from '../../../tools/editor/reading.ts';
import { resultsOf } from '../../../tools/editor/results.ts';
import { startEngine } from '../../engine.ts';
import { type Pick, picker, sample } from '../../sample.ts';

beforeAll(startEngine);

const SEEDS = sample(
  Array.from({ length: 400 }, (_, n) => n + 1),
  10,
);

const STEPS = [
  'put x=1',
  'try put y=2 to 乙',
  'try get x.',
  'try elect C',
  'try crash 乙',
  'try restart 乙',
  'try cut A->C',
  'try partition A | 乙 C',
  'try heal',
  'wait 150ms',
  'set pre-vote off',
  'say "宕机；了 😀; # // 1. **no**"',
  'note A "👨‍👩‍👧; x"',
  'expect role leader on A',
];
const COMMANDS = ['C1 put x=1', 'get x', 'crash 乙', 'restart 乙', 'cut A<->C', 'isolate C', 'say "😀; #；"'];
const MISTAKES = ['dance', 'crsh A', 'crash 丁 S9', 'put x', 'say "😀;" oops', 'A crashes'];

/** A valid text in its plain spelling, as a list of statements. */
function statementsFor(seed: number, pick: Pick): string[] {
  const header = ['raft 1', 'title 选举 😀', 'servers A 乙 C', 'set election-timeout 150ms..300ms'];
  const body = Array.from({ length: 8 }, (_, n) =>
    seed % 2 === 0 ? pick(STEPS) : `@${pick([300, 400, 400 + 50 * n])}ms ${pick(COMMANDS)}`,
  );
  if (seed % 2 === 0) return [...header, 'leader A', ...body, 'seed 1'];
  return [...header, '@0ms timeout A', ...body, 'expect leader C at 200ms', 'seed 1', '@1000ms end'];
}

/** What the manual tolerates outside quotations and titles, each with what may stand in its place. */
const SPELLINGS: readonly [RegExp, readonly string[]][] = [
  [/^@/, ['@', 'at ', '＠', '@ ', '']],
  [/(?<=\d)ms\b(?!\.)/g, ['ms', ' ms', ' msec']],
  [/\.\./, ['..', '-', '…', '～']],
  [/<->/, ['<->', ' ↔ ', '<=>']],
  [/(?<!<)->/, ['->', ' → ', '=>']],
  [/(?<=[xy])=/, ['=', ' = ', '＝', '←']],
  [/ \| /, [' | ', '｜', ' || ']],
  [/election-timeout/, ['electionTimeout', 'Election_Timeout', 'election timeout']],
  [/\bcrash\b/, ['Crash', 'CRASH', 'cra\u200bsh', '**crash**', '`crash`', 'crash:']],
  [/(?<= )A(?= |$)/, ['A', 'a', 'S1', '**A**', '_A_', 'Ａ']],
  [/乙 C/, ['乙 C', '乙、C', '乙, C', '乙 and C']],
  [/(?<=[a-z]{3}) (?=[A-Z乙])/, [' ', '\t', '\u00a0', '\u3000']],
];

function respelled(statement: string, pick: Pick): string {
  if (/^(title|servers)/.test(statement)) return statement;
  const [before = '', quoted, after] = statement.split('"');
  let words = before;
  for (const [pattern, others] of SPELLINGS) words = words.replace(pattern, pick(others));
  if (quoted === undefined) return words;
  const [open, close] = pick(['""', '“”', '「」', '„“']);
  return `${words}${open}${quoted}${close}${after}`;
}

/** Writes the statements with random markers, separators and comments. Returns the line and the offset of each. */
function written(statements: readonly string[], pick: Pick) {
  let text = pick(['', '```raft\n', '\ufeff', '// 😀; leader A\n']);
  const places: { line: number; from: number; to: number }[] = [];
  for (const [n, statement] of statements.entries()) {
    text += pick(['', '', '- ', '•\t', `${n + 1}. `, '> ', '  ']);
    const from = text.length;
    text += respelled(statement, pick);
    places.push({ line: text.slice(0, from).split('\n').length, from, to: text.length });
    const inTitles = [
      '\n',
      '\r\n',
      '\n\n',
      '; ',
      ' # 好; crash A 😀\n',
      '\n// so; "it\n',
      '\n#| loop: true\n',
    ];
    text += pick(statement.startsWith('title') ? inTitles : [...inTitles, '；', ' // 甲；乙\n', '\u2028']);
  }
  return { text, places };
}

test.each(SEEDS)('each result is on the line of its statement, seed %i', async (seed) => {
  const pick = picker(seed);
  const statements = statementsFor(seed, pick);
  const { text, places } = written(statements, pick);
  expect(errorsOf(text)?.places, text).toBeUndefined();

  // In the plain spelling, statement n is line n.
  const plain = readingOf(statements.join('\n'));
  const reading = readingOf(text);
  const lineOf = (line: number) => places[line - 1]?.line;
  expect(reading.lines, text).toEqual(plain.lines.map((one) => ({ ...one, line: lineOf(one.line) })));

  const [expected, found] = [
    await finishInSlices(resultsOf(plain)),
    await finishInSlices(resultsOf(reading)),
  ];
  const isOfStatement = (line: number) => places.some((place) => place.line === line);
  expect(new Set([...found.keys()].filter(isOfStatement)), text).toEqual(
    new Set([...expected.keys()].map(lineOf)),
  );
  const isAlone = (line: number) => places.filter((place) => place.line === lineOf(line)).length === 1;
  for (const [line, result] of expected) {
    // A note's result names the last line that shows it, and a line with several statements shows the moment after all of them.
    const until = /^shows until line (\d+)$/.exec(result.text)?.[1];
    if (!isAlone(line) || (until && !isAlone(Number(until)))) continue;
    const words = until ? `shows until line ${lineOf(Number(until))}` : result.text;
    expect(found.get(lineOf(line) ?? 0), text).toMatchObject({ text: words, look: result.look });
  }
});

test.each(SEEDS)('each error and its correction are on the wrong statement, seed %i', (seed) => {
  const pick = picker(seed);
  const statements = statementsFor(seed, pick);
  const wrong = [pick([5, 6, 7]), pick([8, 9]), pick([10, 11, 12])];
  for (const at of wrong) statements[at] = `${seed % 2 === 0 ? '' : '@300ms '}${pick(MISTAKES)}`;
  const { text, places } = written(statements, pick);
  const outline = outlineOf(text);

  expect(outline.statements.length, text).toBe(statements.length);
  for (const [n, statement] of outline.statements.entries()) {
    const place = places[n] ?? { from: 0, to: 0 };
    // Emphasis and backticks around the first and the last word are not part of it.
    const core = (part: string) => part.replace(/^[*_` ]+|[*_` ]+$/g, '');
    expect(core(partOf(text, statement)), text).toBe(core(partOf(text, place)));
  }

  const errors = errorsOf(text)?.places ?? [];
  expect(
    errors.map(({ line }) => line),
    text,
  ).toEqual(wrong.map((at) => places[at]?.line));
  for (const [n, { line, column, found, correction }] of errors.entries()) {
    const { from, to } = places[wrong[n] ?? 0] ?? { from: 0, to: 0 };
    const lines = text.split('\n');
    const before = [...lines.slice(0, line - 1), [...(lines[line - 1] ?? '')].slice(0, column - 1).join('')];
    const offset = before.join('\n').length;
    expect([from <= offset && offset < to, text.startsWith(found, offset)], text).toEqual([true, true]);
    if (!correction) continue;
    const corrected = text.slice(0, correction.from) + correction.text + text.slice(correction.to);
    expect([from <= correction.from, correction.to <= to], text).toEqual([true, true]);
    expect(outlineOf(corrected).errors, corrected).toHaveLength(wrong.length - 1);
  }
});

test.each([
  ['#| show: sequnce', '#| show: sequence'],
  ['#| shwo: cluster lgos', '#| show: cluster logs'],
  ['#| loop: ture', '#| loop: true'],
  ['#| controls steps', '#| controls: steps'],
  ['#| show: everything', undefined],
])('the error in “%s” offers the line “%s”', (typed, meant) => {
  const text = `say "😀"\n${typed}\nleader S1`;
  const { look, correction } = errorsOf(text)?.results.get(2) ?? {};
  expect([look, correction?.text]).toEqual(['failed', meant]);
  if (correction)
    expect(errorsOf(text.slice(0, correction.from) + correction.text + text.slice(correction.to))).toBeNull();
});
