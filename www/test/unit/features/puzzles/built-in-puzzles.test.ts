// The built-in puzzles are complete, and their solutions work. `puzzle-search.long.test.ts` looks for other solutions.

import { readdirSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../../../base/translations/t.ts';
import { allowedText } from '../../../../features/puzzles/allowed.ts';
import { BUILT_IN_PUZZLES, PUZZLE_GROUPS, readBuiltIn } from '../../../../features/puzzles/catalog.ts';
import { ruleChoices } from '../../../../features/puzzles/claims.ts';
import { positionLines } from '../../../../features/puzzles/played-steps.ts';
import { solutionOf, twinOf } from '../../../../features/puzzles/solution.ts';
import { isAnswer } from '../../../../run/scenario/answer-list.ts';
import { eveningStop } from '../../../../run/scenario/evening.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(startEngine);

test('each file is in the list, or is a twin', () => {
  const files = readdirSync('puzzles').filter((file) => file !== 'README.md');
  expect(BUILT_IN_PUZZLES.map(({ name }) => `${name}.md`).sort()).toEqual(files.sort());
});

test.each(BUILT_IN_PUZZLES)('$name is complete', (entry) => {
  const puzzle = readBuiltIn(entry);
  const { task, clue, point } = puzzle.fields;
  for (const text of [task, clue, point]) expect(text).toMatch(/[.?]$/);
  expect(task?.match(/[.?](?: |$)/g)?.length).toBeLessThanOrEqual(2);
  // A condition without words of its own is quoted.
  for (const { text, words } of puzzle.goal.flat())
    expect([text, text.replace(/^not /, 'it is not true that ')]).not.toContain(t(words));
  expect(isAnswer(entry.answer)).toBe(true);
  expect(entry.twin !== null).toBe(puzzle.impossible !== null);
  const asIfPossible = { ...puzzle, impossible: null, fields: { ...puzzle.fields, solve: 'heal' } };
  if (entry.twin) expect(ruleChoices(puzzle)).toEqual(ruleChoices(asIfPossible));
  else expect(solutionOf(puzzle)).toHaveLength(entry.par ?? puzzle.fields.solve?.split(';').length ?? 0);
});

test('the evening offers only rules that it has taught', () => {
  for (const entry of BUILT_IN_PUZZLES) {
    const taught = eveningStop('puzzle', entry.name)?.taught;
    if (!taught) continue;
    const offered = ruleChoices(readBuiltIn(entry), taught).map(({ rule }) => rule);
    expect(taught, entry.name).toEqual(expect.arrayContaining(offered));
    expect(offered, entry.name).toHaveLength(Math.min(4, taught.length));
  }
  expect(eveningStop('puzzle', 'acknowledged-write')?.taught).not.toContain('own-term-commit');
});

const IMPOSSIBLE = BUILT_IN_PUZZLES.filter(({ twin }) => twin !== null);

test('about a quarter of the listed puzzles are impossible', () => {
  const share = IMPOSSIBLE.length / PUZZLE_GROUPS.flatMap(({ items }) => items).length;
  expect(share).toBeCloseTo(0.25, 1);
});

test.each(IMPOSSIBLE)('$name differs from its twin in one rule, and no other choice is as good', (entry) => {
  const puzzle = readBuiltIn(entry);
  const [twin] = BUILT_IN_PUZZLES.filter(({ name }) => name === entry.twin).map(readBuiltIn);
  const { goal, solve = null } = twin?.fields ?? {};
  expect([goal, allowedText(twin?.allowed ?? [])]).toEqual([puzzle.fields.goal, allowedText(puzzle.allowed)]);
  const lines = positionLines(twin?.position ?? '');
  expect(lines.filter((line) => line !== `off ${puzzle.impossible}`)).toEqual(positionLines(puzzle.position));
  const taught = eveningStop('puzzle', entry.name)?.taught;
  const offered = [...ruleChoices(puzzle), ...ruleChoices(puzzle, taught)].map(({ rule }) => rule);
  for (const rule of new Set(offered)) {
    const without = twinOf({ ...puzzle, impossible: rule, fields: { ...puzzle.fields, solve } });
    const play = () => without && solutionOf(without);
    if (rule === puzzle.impossible) expect(play()).toBeTruthy();
    else expect(play, rule).toThrow(/solution/);
  }
});
