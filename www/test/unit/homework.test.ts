// The links of homework, finding them in exports, and marking. www/test/browser/assignment.spec.ts plays it through.

import { csvParseRows } from 'd3-dsv';
import { strToU8, zipSync } from 'fflate';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { resultsCsv } from '../../homework/csv.ts';
import { textsIn } from '../../homework/exported-files.ts';
import { findFragments } from '../../homework/find-links.ts';
import {
  type AssignmentKey,
  forStudents,
  idOf,
  readFragment,
  type StudentAnswer,
  writeFragment,
} from '../../homework/links.ts';
import { classRows, isRight, Marker } from '../../homework/marking.ts';
import { pastedPuzzle } from '../../homework/own-puzzle.ts';
import { keyPuzzle, playable } from '../../homework/puzzles.ts';
import { puzzleOnStage } from '../../panels/puzzle/stage-link.ts';
import { BUILT_IN_PUZZLES, PUZZLE_GROUPS, readBuiltIn } from '../../puzzles/catalog.ts';
import { type Puzzle, readPuzzleText, withoutSolution } from '../../puzzles/puzzle.ts';
import { solutionOf } from '../../puzzles/solution.ts';
import { hashOf } from '../../scenario/hash.ts';
import { compress } from '../../scenario/link-compression.ts';
import { LinkMaker } from '../../scenario/links.ts';
import { urlOf } from '../../scene/url.ts';
import { readHomework } from '../../shell/homework-work.ts';
import { ENGINE, startEngine } from '../engine.ts';
import { canvasText, canvasUrl, moodleText, moodleWorksheet, SAFE_WRITE, TWO_LEADERS } from '../homework.ts';
import released from '../released-homework.json' with { type: 'json' };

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
  new Marker(ENGINE, key).mark(await fragment, 'file');
const outcomes = async (fragment: string | Promise<string>, key = KEY) =>
  (await mark(fragment, key)).answers.map(({ outcome }) => outcome);
const url = (fragment: string): string => `https://example.org/raft/?homework#${fragment}`;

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
    await expect(pastedPuzzle(ENGINE, await sharedLink(withoutSolution(own)))).rejects.toThrow('no solution');
    await expect(pastedPuzzle(ENGINE, (await sharedLink(own)).slice(0, -9))).rejects.toThrow('cut short');
    await expect(pastedPuzzle(ENGINE, TWO_LEADERS.replace('B by C', 'B'))).rejects.toThrow('does not reach');
    await expect(pastedPuzzle(ENGINE, 'Hello')).rejects.toThrow('not a puzzle');
  });
});

describe('links are found', async () => {
  const [a, b] = [await handIn('Ada'), await handIn('王小明')];

  test.each<[string, (link: string) => string]>([
    ['Canvas, URL', (link) => canvasUrl('Ada', link)],
    ['Canvas, text', (link) => canvasText('Ada', link)],
    ['Moodle, online text', moodleText],
    ['Moodle, worksheet', (link) => moodleWorksheet([link])],
    ['HTML escapes', (link) => `<p>${link.replaceAll('/', '&#x2F;').replaceAll('=', '&#061;')}&nbsp;</p>`],
    ['HTML escaped twice', (link) => `&lt;p&gt;${link.replaceAll('=', '&amp;equals;')}&lt;/p&gt;`],
    ['places for a break', (link) => link.replace(/.{30}/g, '$&<wbr>')],
    ['JSON', (link) => JSON.stringify({ body: `<a href="${link}">x</a>` }).replaceAll('/', '\\/')],
    ['a mail filter', (link) => `https://filter.example/?url=${encodeURIComponent(link)}&data=1`],
    ['a wrapped mail', (link) => `${link.slice(0, 76)}\r\n${link.slice(76)}`],
    ['UTF-16', (link) => link.replace(/./g, '$&\0')],
  ])('in %s', (_, shape) => {
    expect(findFragments(`${shape(url(a))}\n${shape(url(b))}`)).toEqual([a, b]);
  });

  test('in an archive, whose folders and hidden files are left out', async () => {
    const files = {
      'Ada_1/onlinetext.html': strToU8(moodleText(url(a))),
      'Ada_1/': new Uint8Array(),
      '__MACOSX/._x': strToU8('x'),
    };
    const texts = await textsIn([new File([zipSync(files).slice()], 'all.zip'), new File([url(b)], 'b.txt')]);
    expect(texts.map(({ name, text }) => [name, findFragments(text)])).toEqual([
      ['Ada_1/onlinetext.html', [a]],
      ['b.txt', [b]],
    ]);
    await expect(textsIn([new File(['PK\x03\x04 and no more'], 'cut.zip')])).rejects.toThrow(
      '“cut.zip” cannot be read',
    );
  });

  test('also if they were cut short', () => {
    expect(findFragments(`${url(a.slice(0, 90))}\n${url(b)}`)).toEqual([a.slice(0, 90), b]);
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
      'wrongRule',
    ]);
    expect(await outcomes(handIn('Ada', [moving('elect S2')]))).toEqual(['unsolved', 'blank']);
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

  test('gives each link that it cannot mark a row, and notes a repeated name', async () => {
    const links = [
      await handIn('Ada Lee'),
      await handIn('ada  lee'),
      (await handIn('Bob')).slice(0, -40),
      await handIn('Cy', RIGHT, { assignment: idOf({ ...KEY, puzzles: KEY.puzzles.slice(1) }) }),
      await handIn('Dee'),
      await writeFragment({ kind: 'assignment', content: forStudents(KEY) }),
    ];
    const rows = classRows(await Promise.all(links.map((link) => mark(link))));
    expect(csvParseRows(resultsCsv(KEY, rows)).slice(1)).toEqual([
      ['ada  lee', '1', '1', '2', 'This name occurs more than once.'],
      ['Ada Lee', '1', '1', '2', 'This name occurs more than once.'],
      ['Bob', '', '', '', expect.stringContaining('cut short')],
      ['Cy', '', '', '', 'This hand-in is for another assignment.'],
      ['Dee', '1', '1', '2', ''],
      ['file', '', '', '', 'This is the link of an assignment, and has no answers.'],
    ]);
  });

  test.each(['=A1', '+1', '-1', '@a', '\t=1', '＝1'])('keeps the name %j text in the CSV', async (name) => {
    expect(csvParseRows(resultsCsv(KEY, [await mark(handIn(name))]))[1]?.[0]).toBe(`'${name}`);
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
