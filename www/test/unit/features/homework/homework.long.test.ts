// The links of homework, and marking one of them. submissions.test.ts has a whole class, and browser/assignment.spec.ts plays it through.

import { beforeEach, describe, expect, test, vi } from 'vitest';
import { NO_SOLUTION } from '../../../../features/figures/export/unsolved-link.ts';
import {
  type AssignmentKey,
  forStudents,
  idOf,
  readFragment,
  type StudentAnswer,
  writeFragment,
} from '../../../../features/homework/links.ts';
import { isRight, Marker } from '../../../../features/homework/marking.ts';
import { pastedPuzzle } from '../../../../features/homework/own-puzzle.ts';
import { keyPuzzle, playable } from '../../../../features/homework/puzzles.ts';
import { readHomework } from '../../../../features/homework/student/work.ts';
import { BUILT_IN_PUZZLES, PUZZLE_GROUPS, readBuiltIn } from '../../../../features/puzzles/catalog.ts';
import { puzzleMistakes } from '../../../../features/puzzles/mistakes.ts';
import { type Puzzle, readPuzzleText } from '../../../../features/puzzles/puzzle.ts';
import { solutionOf } from '../../../../features/puzzles/solution.ts';
import { puzzleOnStage } from '../../../../features/puzzles/view/stage-link.ts';
import { snippetText } from '../../../../features/share/snippets.ts';
import { hashOf } from '../../../../run/scenario/hash.ts';
import { compress } from '../../../../run/scenario/link-compression.ts';
import { LinkMaker } from '../../../../run/scenario/links.ts';
import { urlOf } from '../../../../stage/scene/url.ts';
import { addressOf } from '../../../../tools/editor/address.ts';
import { figureSnippet } from '../../../../tools/editor/publish.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { SAFE_WRITE, TWO_LEADERS } from '../../../homework.ts';
import released from '../../../released-homework.json' with { type: 'json' };

startEngine();

const KEY: AssignmentKey = {
  title: 'Week 3',
  puzzles: [await pastedPuzzle(ENGINE, TWO_LEADERS), await pastedPuzzle(ENGINE, SAFE_WRITE)],
};
const moving = (...moves: string[]): StudentAnswer => ({ moves, rule: null });
const claiming = (rule: string): StudentAnswer => ({ moves: [], rule });
const RIGHT = [moving('electBy S2 S3'), claiming('up-to-date-vote')];

const handIn = (name: string, answers: readonly StudentAnswer[] = RIGHT, edits = {}): Promise<string> =>
  writeFragment({
    kind: 'hand-in',
    content: { name, assignment: idOf(KEY), nonce: 'a', at: 0, answers, ...edits },
  });
const mark = async (fragment: string | Promise<string>, key = KEY) =>
  new Marker(ENGINE, key).mark(await fragment);
const outcomes = async (fragment: string | Promise<string>, key = KEY) =>
  (await mark(fragment, key)).answers.map(({ outcome }) => outcome);

describe('the students’ link', () => {
  test('is the same whether or not a puzzle is impossible', async () => {
    const bare = SAFE_WRITE.replace(/^(#\| (impossible|solve|point)|note|expect).*\n/gm, '');
    const puzzles = [SAFE_WRITE, bare].map((text) => keyPuzzle('A', readPuzzleText(text).puzzle as Puzzle));
    expect(puzzles.map(({ impossible }) => impossible)).toEqual(['up-to-date-vote', null]);
    const keys = puzzles.map((puzzle) => ({ title: 'T', puzzles: [puzzle] }));
    const links = keys.map((key) => writeFragment({ kind: 'assignment', content: forStudents(key) }));
    expect(await links[0]).toBe(await links[1]);
    expect(new Set(keys.map(idOf)).size).toBe(1);
  });

  test('holds any twelve neighbours among the built-in puzzles', async () => {
    const all = PUZZLE_GROUPS.flatMap(({ items }) => items).map((one) =>
      keyPuzzle(one.title, readBuiltIn(one)),
    );
    for (let first = 0; first + 12 <= all.length; first++) {
      const content = forStudents({ title: 'T', puzzles: all.slice(first, first + 12) });
      const fragment = await writeFragment({ kind: 'assignment', content });
      expect(fragment.length).toBeLessThan(3000);
      expect(await readFragment(fragment)).toEqual({ kind: 'assignment', content });
      expect(JSON.stringify(content)).not.toMatch(/#\||"(solve|point|impossible)"/);
    }
  });
});

describe('a link', () => {
  test('says that it was cut short, wherever the cut is', async () => {
    const fragment = await handIn('Ada');
    for (let end = 0; end < fragment.length; end++)
      await expect(readFragment(fragment.slice(0, end))).rejects.toThrow('cut short');
  });

  test('never opens with other content after a letter has changed', async () => {
    const fragment = await handIn('Ada');
    const whole = await readFragment(fragment);
    for (let i = 0; i < fragment.length; i++) {
      const changed = fragment.slice(0, i) + (fragment[i] === 'A' ? 'B' : 'A') + fragment.slice(i + 1);
      expect(await readFragment(changed).catch(() => whole)).toEqual(whole);
    }
  });

  test.each([
    ['key', { title: 'T', puzzles: [] }],
    ['key', { title: 'T', puzzles: Array(13).fill(KEY.puzzles[0]) }],
    ['key', forStudents(KEY)],
    ['assignment', { ...KEY, title: 'T'.repeat(101) }],
    ['assignment', null],
    ['hand-in', { name: 'Ada', assignment: 'a', at: 1e300, answers: [] }],
    ['hand-in', { name: ' ', assignment: 'a', answers: [] }],
    ['hand-in', { name: 'Ada', assignment: 'a', answers: [moving(...Array(201).fill('heal'))] }],
    ['hand-in', { name: 'Ada', assignment: 'a', answers: [{ moves: [1], rule: null }] }],
  ])('is refused if its content is wrong: %s %#', async (kind, content) => {
    const text = JSON.stringify(content);
    const fragment = `${kind}=1/is=${hashOf(text).toString(16).padStart(8, '0')}/${await compress(text)}`;
    await expect(readFragment(fragment)).rejects.toThrow('damaged');
  });

  test('of a later format says so, and one that is too long is not written', async () => {
    await expect(readFragment('key=3/anything')).rejects.toThrow('later release');
    await expect(handIn('Ada', [moving('x'.repeat(70_000))])).rejects.toThrow('too much');
  });
});

describe('a pasted puzzle', () => {
  const sharedLink = async (puzzle: Puzzle) =>
    `https://example.org/#${(await urlOf(puzzleOnStage(puzzle, {}), new LinkMaker(ENGINE), true))?.fragment}`;
  const own = readPuzzleText(SAFE_WRITE).puzzle as Puzzle;

  test('is the same as a link and as a text', async () => {
    expect(await pastedPuzzle(ENGINE, await sharedLink(own))).toEqual(KEY.puzzles[1]);
    expect(await pastedPuzzle(ENGINE, 'https://example.org/?puzzle=three-leaders')).toMatchObject({
      title: 'Three leaders',
    });
  });

  test('is refused if the key could not mark it', async () => {
    const unsolved = { ...own, fields: { ...own.fields, ...NO_SOLUTION } };
    await expect(pastedPuzzle(ENGINE, await sharedLink(unsolved))).rejects.toThrow('leaves out the solution');
    await expect(pastedPuzzle(ENGINE, TWO_LEADERS.replace(/#\| solve.*\n/, ''))).rejects.toThrow(
      'Add a line',
    );
    await expect(pastedPuzzle(ENGINE, (await sharedLink(own)).slice(0, -9))).rejects.toThrow('cut short');
    await expect(pastedPuzzle(ENGINE, TWO_LEADERS.replace('B by C', 'B'))).rejects.toThrow('does not reach');
    await expect(pastedPuzzle(ENGINE, 'Hello')).rejects.toThrow('not a puzzle');
  });

  test.each([
    ['is possible', SAFE_WRITE.replace('A B C', 'A B C D E').replace('C by B', 'C by D E')],
    ['already meets this goal', SAFE_WRITE.replace('copies x=1 0', 'leaders 1')],
    ['Did you mean “Truncated”', SAFE_WRITE.replace('copies x=1 0', 'seen Truncatd')],
  ])('gets the error of `raft check`: %s', async (words, text) => {
    const [mistake] = puzzleMistakes(text);
    expect(mistake?.message).toContain(words);
    await expect(pastedPuzzle(ENGINE, text)).rejects.toThrow(mistake?.message);
    const link = await sharedLink(readPuzzleText(text).puzzle as Puzzle);
    await expect(pastedPuzzle(ENGINE, link)).rejects.toThrow(mistake?.message);
  });

  test('is refused with a misspelt field, which would change its answer', async () => {
    await expect(pastedPuzzle(ENGINE, SAFE_WRITE.replace('impossible', 'imposible'))).rejects.toThrow(
      'Did you mean “impossible”',
    );
  });

  test('from the editor’s Copy link gets advice that works', async () => {
    const copied = async (format: 'link' | 'block') =>
      snippetText(
        format,
        await figureSnippet(SAFE_WRITE, format === 'block', false),
        'https://example.org/',
      ) ?? '';
    await expect(pastedPuzzle(ENGINE, await copied('link'))).rejects.toThrow('press “Copy Markdown”');
    expect(await pastedPuzzle(ENGINE, await copied('block'))).toEqual(KEY.puzzles[1]);
    expect(await pastedPuzzle(ENGINE, `https://example.org/${await addressOf(SAFE_WRITE)}`)).toEqual(
      KEY.puzzles[1],
    );
  });
});

describe('marking', () => {
  test('accepts the answer of each built-in puzzle', async () => {
    for (const builtIn of BUILT_IN_PUZZLES) {
      const puzzle = readBuiltIn(builtIn);
      const key = { title: 'T', puzzles: [keyPuzzle(builtIn.title, puzzle)] };
      const moves = solutionOf(puzzle)?.map((move) => move.join(' ')) ?? [];
      const row = await mark(
        handIn('Ada', [{ moves, rule: puzzle.impossible }], { assignment: idOf(key) }),
        key,
      );
      expect(row.answers.map(isRight), builtIn.name).toEqual([true]);
      expect(key.puzzles.map((one) => playable(one).code)).toEqual([puzzle.code]);
    }
  });

  test('tells the kinds of wrong answers apart', async () => {
    expect(await outcomes(handIn('Ada'))).toEqual(['solved', 'rightRule']);
    expect(await outcomes(handIn('Ada', [claiming('up-to-date-vote'), claiming('log-check')]))).toEqual([
      'possible',
      'undecided',
    ]);
    expect(await outcomes(handIn('Ada', [moving(), claiming('no-such-rule')]))).toEqual([
      'blank',
      'wrongRule',
    ]);
    expect(await outcomes(handIn('Ada', [moving('elect S2')]))).toEqual(['unsolved', 'blank']);
  });

  test('calls another rule wrong only if the student chose among a built-in puzzle’s four', async () => {
    const key = {
      title: 'T',
      puzzles: [await pastedPuzzle(ENGINE, '?puzzle=acknowledged-write'), ...KEY.puzzles.slice(1)],
    };
    const marks = (answer: StudentAnswer) =>
      outcomes(handIn('Ada', [answer, answer], { assignment: idOf(key) }), key);
    expect(await marks({ ...claiming('log-check'), isAmongFour: true })).toEqual(['wrongRule', 'undecided']);
    expect(await marks(claiming('election-majority'))).toEqual(['undecided', 'undecided']);
  });

  test('accepts a solution with more steps than an author’s may have', async () => {
    const moves = [...Array(15).fill(['elect S2', 'elect S1']).flat(), 'electBy S2 S3'];
    expect((await mark(handIn('Ada', [moving(...moves)]))).answers[0]).toMatchObject({
      outcome: 'solved',
      moves: 31,
    });
  });

  test.each([
    ['goal', { moves: ['elect S1'], goal: 'leaders 1', isSolved: true }],
    [
      'position',
      {
        moves: ['elect S3', 'replicate S3'],
        position: 'raft 1\nservers 3\nleader S1\nput x=1 to nobody\nmove-by-move',
      },
    ],
    ['rule', { moves: ['electBy S3 S2', 'replicate S3'], impossible: 'log-check', rule: 'log-check' }],
    ['rule as a move', { moves: ['off up-to-date-vote', 'electBy S3 S2', 'replicate S3'] }],
    [
      'rule within a move',
      { moves: ['electBy S3 S2\noff up-to-date-vote', 'electBy S3 S2', 'replicate S3'] },
    ],
    ['forbidden move', { moves: ['wipe S1', 'wipe S2'], allow: 'wipe' }],
    ['forbidden move and the right rule', { moves: ['wipe S1'], rule: 'up-to-date-vote' }],
    ['server', { moves: ['elect S9'] }],
  ])('does not count an edited %s', async (_, edited) => {
    const row = await mark(handIn('Eve', [moving(), { rule: null, ...edited }]));
    expect(row.answers.map(isRight)).toEqual([false, false]);
  });
});

describe('stored work', () => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  beforeEach(() => items.clear());

  // Never regenerate this file: people keep what it has.
  test('and the links of release 0.15.0 keep their meaning', async () => {
    const key = (await readFragment(released.key)).content as AssignmentKey;
    expect(await readFragment(released.assignment)).toEqual({
      kind: 'assignment',
      content: forStudents(key),
    });
    expect(await outcomes(released.handIn, key)).toEqual(['solved', 'unsolved', 'rightRule']);
    items.set(released.stored.key, released.stored.value);
    const { answers } = (await readFragment(released.handIn)).content as {
      answers: readonly StudentAnswer[];
    };
    expect(readHomework('21d8a438')).toMatchObject({ link: released.assignment, name: 'Ada', answers });
  });
});
