// What identifies an assignment, and what its links survive.

import { describe, expect, test } from 'vitest';
import { choseAmongFour, fourRules } from '../../../../features/homework/built-in.ts';
import {
  type AssignmentKey,
  forStudents,
  type HandIn,
  idOf,
  isHandInFor,
  type KeyPuzzle,
  nameInDamaged,
  readFragment,
  writeFragment,
} from '../../../../features/homework/links.ts';
import { keyPuzzle } from '../../../../features/homework/puzzles.ts';
import { BUILT_IN_PUZZLES, readBuiltIn } from '../../../../features/puzzles/catalog.ts';
import { hashOf } from '../../../../run/scenario/hash.ts';
import { compress } from '../../../../run/scenario/link-compression.ts';
import { startEngine } from '../../../engine.ts';
import released from '../../../released-homework.json' with { type: 'json' };
import releasedPuzzles from '../../../released-puzzles.json' with { type: 'json' };

startEngine();

const BUILT_IN = new Map(BUILT_IN_PUZZLES.map((one) => [one.name, keyPuzzle(one.title, readBuiltIn(one))]));
const builtIn = (name: string) => BUILT_IN.get(name) as KeyPuzzle;
const RELEASED_KEY = (await readFragment(released.key)).content as AssignmentKey;
const RELEASED_HAND_IN = (await readFragment(released.handIn)).content as HandIn;

describe('built-in puzzles', () => {
  test('make a short link, also twelve with hints, and come back whole', async () => {
    const all = [...BUILT_IN.values()];
    for (let first = 0; first < all.length; first += 12) {
      const key = { title: 'T'.repeat(100), puzzles: all.slice(first, first + 12) };
      for (const link of [
        { kind: 'key', content: key },
        { kind: 'assignment', content: forStudents(key) },
      ] as const) {
        const fragment = await writeFragment(link);
        expect(fragment.length).toBeLessThan(600);
        expect(await readFragment(fragment)).toEqual(link);
      }
    }
  });

  test.each([
    { clue: null },
    { clue: 'Mine.' },
    { task: 'Mine.' },
    { goal: 'leaders 2' },
    { names: 'A, B, C' },
  ])('keep a lecturer’s change: %j', async (change) => {
    const content = { title: 'T', puzzles: [{ ...builtIn('same-term'), ...change }] };
    expect((await readFragment(await writeFragment({ kind: 'key', content }))).content).toEqual(content);
  });

  test('that this release lacks ask for a later one', async () => {
    const text = JSON.stringify({ title: 'T', puzzles: [{ builtIn: 'of-next-year', hasClue: false }] });
    const fragment = `assignment=1/is=${hashOf(text).toString(16).padStart(8, '0')}/${await compress(text)}`;
    await expect(readFragment(fragment)).rejects.toThrow('later release');
  });

  // A link has only their names. If this fails, hand-ins no longer fit their key: give the changed puzzle a new name.
  test('keep the position, goal and moves that assignments were set with, letter for letter', () => {
    expect(idOf({ title: '', puzzles: Object.keys(releasedPuzzles).map(builtIn) })).toBe('20f1eb2c');
  });

  test('offer four rules, also from a link of release 0.15.0', () => {
    expect(RELEASED_KEY.puzzles.map((puzzle) => fourRules(puzzle)?.length)).toEqual([
      undefined,
      4,
      undefined,
    ]);
    for (const puzzle of BUILT_IN.values())
      if (puzzle.impossible) expect(fourRules(puzzle)?.map(({ rule }) => rule)).toContain(puzzle.impossible);
  });

  test('make another rule wrong only if the student had four, and the key has the searched one', () => {
    const puzzle = builtIn('same-term');
    const answer = { moves: [], rule: 'synced-ack', isAmongFour: true } as const;
    expect(choseAmongFour(puzzle, answer)).toBe(true);
    expect(choseAmongFour(puzzle, { moves: [], rule: 'one-vote' })).toBe(false);
    expect(choseAmongFour({ ...puzzle, impossible: 'one-vote' }, answer)).toBe(false);
    expect(choseAmongFour({ ...puzzle, allow: 'elect' }, answer)).toBe(false);
  });
});

describe('a hand-in', () => {
  test('belongs to the same puzzles under any title, and to no others', () => {
    const handIn = { assignment: idOf(RELEASED_KEY) };
    expect(isHandInFor({ ...RELEASED_KEY, title: 'Other' }, handIn)).toBe(true);
    expect(isHandInFor({ ...RELEASED_KEY, puzzles: RELEASED_KEY.puzzles.toReversed() }, handIn)).toBe(false);
  });

  test('of release 0.15.0 has no time, and fits its key, also if the title was typed later', () => {
    expect(RELEASED_HAND_IN.at).toBeNull();
    expect(isHandInFor(RELEASED_KEY, RELEASED_HAND_IN)).toBe(true);
    const puzzles = RELEASED_KEY.puzzles.map(({ position, goal, allow }) => [position, goal, allow]);
    const untitled = hashOf(JSON.stringify(['Raft homework', puzzles]))
      .toString(16)
      .padStart(8, '0');
    expect(isHandInFor(RELEASED_KEY, { assignment: untitled })).toBe(true);
  });

  // Moodle requires a sign in each emoticon. Of its defaults, `8-o` and `xx-P` fit into base64.
  test('has only letters and digits between its fixed parts, so no emoticon', async () => {
    for (let at = 0; at < 50; at++) {
      const content = { ...RELEASED_HAND_IN, at };
      const fragment = await writeFragment({ kind: 'hand-in', content });
      expect(fragment).toMatch(/^hand-in=2\/is=[\da-f]{8}\/deflate=[A-Za-z\d]+\/length=\d+$/);
      expect((await readFragment(fragment)).content).toEqual(content);
      expect(await nameInDamaged(fragment.slice(0, -30))).toBe('Ada');
    }
  });
});
