// @vitest-environment happy-dom

// A student's side of homework, from the students' link to the hand-in. homework-walks.long.test.ts tries random orders.

import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { choseAmongFour } from '../../../../features/homework/built-in.ts';
import {
  type AssignmentKey,
  forStudents,
  idOf,
  type KeyPuzzle,
  readFragment,
  writeFragment,
} from '../../../../features/homework/links.ts';
import { pastedPuzzle } from '../../../../features/homework/own-puzzle.ts';
import { runOf, stageFragment } from '../../../../features/homework/puzzles.ts';
import { HOMEWORK } from '../../../../features/homework/series.ts';
import { answerAt, readHomework, UNANSWERED } from '../../../../features/homework/student/work.ts';
import { loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { FakeStorage } from '../../../fake-storage.ts';
import { TWO_LEADERS } from '../../../homework.ts';
import released from '../../../released-homework.json' with { type: 'json' };
import { StudentTab } from '../../../student-tab.ts';
import { usedPage } from '../../../used-page.ts';

const VOTING_RULE = /^A server does not vote for a candidate/;
const CLAIMED = { moves: [], rule: 'up-to-date-vote' };
const SOLVED = { moves: ['electBy S2 S3'], rule: null };

const linkOf = async (key: AssignmentKey): Promise<string> =>
  `?homework#${await writeFragment({ kind: 'assignment', content: forStudents(key) })}`;

let own: KeyPuzzle;
let twoWinners: KeyPuzzle;
let link: string;

beforeAll(async () => {
  await loadPage();
  own = await pastedPuzzle(ENGINE, TWO_LEADERS);
  twoWinners = await pastedPuzzle(ENGINE, 'https://example.org/?puzzle=same-term');
  link = await linkOf({ title: 'Week 3', puzzles: [own, twoWinners] });
});
afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  document.body.replaceChildren();
});

async function firstPuzzle(address = link): Promise<StudentTab> {
  const tab = await StudentTab.open(address);
  await tab.click(/^(Start with the first one|Continue)$/);
  return tab;
}

async function handIn(tab: StudentTab, name = 'Ada') {
  await tab.click('Hand in');
  await tab.typeName(name);
  return tab.handIn();
}

test('a built-in puzzle offers four rules, a lecturer’s own offers all, and the hand-in says which', async () => {
  const tab = await firstPuzzle();
  await tab.click('It cannot be done');
  expect(tab.texts('.task-options button').length).toBeGreaterThan(17);
  await tab.click(VOTING_RULE);
  expect(tab.text()).toContain('This stays your answer');
  expect(tab.text()).not.toContain('no solution');
  await tab.click('Next puzzle', 'It cannot be done');
  expect(tab.texts('.task-options button')).toHaveLength(4);
  await tab.click(VOTING_RULE);
  const { answers } = await handIn(tab);
  expect(answers).toEqual([CLAIMED, { ...CLAIMED, isAmongFour: true }]);
  expect([own, twoWinners].map((puzzle, place) => choseAmongFour(puzzle, answers[place] ?? CLAIMED))).toEqual(
    [false, true],
  );
});

describe('an answer stays until another replaces it', () => {
  test('a rule outlasts a move, Undo and Start over, also in another tab', async () => {
    const [tab, other] = [await firstPuzzle(), await firstPuzzle()];
    await tab.claim(VOTING_RULE);
    await tab.elect('B', 'A');
    await tab.click('Undo');
    await other.elect('C', 'A');
    await other.click('Start over');
    for (const one of [tab, other])
      expect(one.text()).toMatch(/Answer: it cannot be done\. A server does not vote/);
    expect((await handIn(tab)).answers[0]).toEqual(CLAIMED);
  });

  test('a solution outlasts Start over, and a rule replaces it, also after Back', async () => {
    const tab = await firstPuzzle();
    await tab.elect('B', 'C');
    const solved = await tab.address();
    await tab.click('Start over');
    expect(tab.text()).toContain('Answer: your solution in 1 move.');
    await tab.claim(VOTING_RULE);
    expect(tab.text()).not.toContain('your solution');
    await tab.go(solved);
    expect(tab.text()).toContain('Answer: it cannot be done.');
    expect(tab.text()).not.toContain('Solved');
    expect((await handIn(tab)).answers[0]).toEqual(CLAIMED);
  });
});

test('unchanged work gives the same link, and a change gives a later one', async () => {
  const tab = await StudentTab.open(link);
  await tab.typeName('Ada');
  const first = await tab.handIn();
  await tab.click('Start with the first one', 'Hand in');
  expect(await tab.handIn()).toEqual(first);
  await tab.click('Start with the first one');
  await tab.elect('B', 'C');
  await tab.click('Hand in');
  const second = await tab.handIn();
  expect(second.at).toBeGreaterThan(first.at ?? Infinity);
  expect(second.nonce).toBe(first.nonce);
});

test('a second student starts afresh, and the first one’s link restores their work', async () => {
  const tab = await firstPuzzle();
  await tab.elect('B', 'C');
  const solved = await tab.address();
  const ada = await handIn(tab);
  expect(tab.text()).toContain('Not Ada?');
  await tab.click('Start afresh', 'Remove the answers');
  expect([tab.name(), tab.texts('.homework-status')]).toEqual(['', []]);
  await tab.go(solved);
  expect(tab.text()).not.toContain('Solved');
  const bob = await handIn(tab, 'Bob');
  expect(bob.answers[0]).toEqual({ moves: [], rule: null });
  expect(bob.nonce).not.toBe(ada.nonce);

  await tab.go(ada.link);
  expect(tab.text()).toContain('That removes the work of Bob.');
  await tab.click('Restore my answers', 'Continue');
  expect(tab.texts('.homework-status')).toEqual(['Solved']);
  expect(await tab.handIn()).toEqual(ada);
});

describe('a hand-in’s link', () => {
  test('restores the answers in an empty browser, but only when asked', async () => {
    const tab = await StudentTab.open(`?homework#${released.handIn}`);
    expect(localStorage.length).toBe(0);
    await tab.click('Restore my answers');
    expect(tab.text()).toContain('open your lecturer’s link');
    await tab.go(`?homework#${released.assignment}`);
    expect(tab.texts('.homework-status')).toEqual(['Solved', 'Started', 'Your answer: impossible']);
    expect(tab.name()).toBe('Ada');
  });

  test('keeps the student’s later work on a puzzle that it leaves blank, and drops moves that cannot be played', async () => {
    const tab = await firstPuzzle();
    await tab.elect('B', 'C');
    const answers = [
      { moves: [], rule: null },
      { moves: ['elect S9'], rule: 'log-check' },
    ];
    const content = {
      name: 'Ada',
      assignment: idOf({ title: '', puzzles: [own, twoWinners] }),
      nonce: 'a',
      at: 1,
      answers,
    };
    await tab.go(`?homework#${await writeFragment({ kind: 'hand-in', content })}`);
    await tab.click('Restore my answers', 'Continue');
    expect((await tab.handIn()).answers).toEqual([SOLVED, { moves: [], rule: 'log-check' }]);
  });
});

describe('the work of release 0.15.0', () => {
  const key = async () => (await readFragment(released.key)).content as AssignmentKey;
  const { answers } = JSON.parse(released.stored.value);

  test('opens with its own link, and with a new one that has another title', async () => {
    for (const address of [
      `?homework#${released.assignment}`,
      await linkOf({ ...(await key()), title: 'Other' }),
    ]) {
      localStorage.clear();
      localStorage.setItem(released.stored.key, released.stored.value);
      const tab = await StudentTab.open(address);
      expect(readHomework(idOf(await key()))).toMatchObject({ name: 'Ada', answers });
      await tab.click('Start afresh', 'Remove the answers');
      await tab.go(address);
      expect(tab.name()).toBe('');
    }
  });

  test('continues from the address of a puzzle', async () => {
    localStorage.setItem(released.stored.key, released.stored.value);
    const [puzzle = own] = (await key()).puzzles;
    const tab = await StudentTab.open(
      `?assignment=21d8a438.1#${stageFragment(ENGINE, puzzle, puzzle.position, null)}`,
    );
    await tab.claim(VOTING_RULE);
    await tab.click('Hand in');
    expect((await tab.handIn()).answers).toEqual([CLAIMED, { moves: ['elect S3'], rule: null }, CLAIMED]);
  });
});

test.each([
  '{',
  '7',
  '{"answers":[{"moves":["fly"],"rule":null}]}',
  '{"answers":[{"moves":7}],"name":1}',
  '{"answers":"text","at":"now"}',
])('stored work that is damaged reads as none: %s', (text) => {
  localStorage.setItem('raft-playground.homework.id', text);
  expect(readHomework('id')).toMatchObject({ name: '', at: null });
  expect(answerAt(readHomework('id'), 0)).toEqual(UNANSWERED);
});

test.each([
  ['SecurityError', 'does not let this page store'],
  ['QuotaExceededError', 'has no space'],
])('a student can finish and hand in after a %s', async (error, alert) => {
  const refuse = () => {
    throw new DOMException('Refused', error);
  };
  vi.stubGlobal('localStorage', {
    getItem: error === 'SecurityError' ? refuse : () => null,
    setItem: refuse,
  });
  const tab = await StudentTab.open(link);
  expect(tab.text('[role=alert]')).toContain(alert);
  expect(tab.text()).not.toContain('This browser stores');
  await tab.click('Start with the first one');
  await tab.elect('B', 'C');
  expect(tab.text()).toContain('Hand it in before you close this tab.');
  await tab.click('Next puzzle');
  await tab.claim(VOTING_RULE);
  const handedIn = await handIn(tab);
  expect(handedIn.answers).toMatchObject([SOLVED, CLAIMED]);

  // When there is room again, the tab stores all of it.
  vi.stubGlobal('localStorage', new FakeStorage());
  await tab.go(link);
  expect(await (await StudentTab.open(link)).handIn()).toEqual(handedIn);
});

test('a puzzle waits until the code that saves its answer has loaded', async () => {
  const load = vi.spyOn(HOMEWORK.code, 'load').mockRejectedValueOnce(new TypeError());
  onTestFinished(() => load.mockRestore());
  const tab = await firstPuzzle();
  expect(tab.text('[role=alert]')).toContain('Are you offline?');
  const position = tab.stage?.scenario();
  tab.stage?.drawn.dispatch({ type: 'movesMade', moves: [['electBy', 'S2', 'S3']] });
  await tab.look();
  expect(tab.stage?.scenario()).toBe(position);
  await tab.click('Try again');
  await vi.waitUntil(() => tab.look().then(() => tab.find('Hand in')), { timeout: 60_000 });
  await tab.elect('B', 'C');
  expect((await handIn(tab)).answers[0]).toEqual(SOLVED);
});

test('a puzzle whose assignment this browser lacks says that nothing is saved', async () => {
  const tab = await StudentTab.open(`?assignment=0.1#${stageFragment(ENGINE, own, own.position, null)}`);
  expect(tab.stage?.drawn.notice()).toContain('your answer is not saved');
});

test.each([
  ['its #', (fragment: string) => `%23${fragment}`],
  ['all its signs', (fragment: string) => encodeURIComponent(`#${fragment}`)],
])('an assignment opens after a program has encoded %s', async (_, encoded) => {
  const tab = await StudentTab.open(`?homework${encoded(released.assignment)}`);
  expect(tab.texts('li')).toHaveLength(3);
});

describe('a cell of the results', () => {
  const opened = (
    puzzle: KeyPuzzle,
    answer: typeof CLAIMED | typeof SOLVED,
    mark: 'right' | 'wrong' | 'undecided',
  ) =>
    usedPage(
      `#${stageFragment(ENGINE, puzzle, runOf(puzzle.position, answer), answer.rule, { student: 'Ada #1', mark })}`,
    );

  test('shows the student, the title and the mark, until the lecturer changes the answer', async () => {
    const page = await opened(twoWinners, CLAIMED, 'undecided');
    expect(page.texts('.page').join()).toMatch(
      /Ada #1: Two winners.*does not vote.*This answer is undecided/,
    );
    expect(page.texts('.page').join()).not.toContain('no solution');
    await page.click('Start over');
    expect(page.texts('.page').join()).not.toMatch(/Ada|undecided/);
  });

  test('takes any title', async () => {
    const title = 'A; "B" # c | d/e '.padEnd(100, '长');
    const page = await opened({ ...own, title }, SOLVED, 'right');
    const text = page.texts('.page').join();
    expect(text).toContain(`Ada #1: ${title}`);
    expect(text).toMatch(/Solved in 1 move.*This answer is marked right/);
  });
});
