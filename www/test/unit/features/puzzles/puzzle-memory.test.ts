// @vitest-environment happy-dom

// What a puzzle remembers after its page was closed.

import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { eveningProgress } from '../../../../app/evening/progress.ts';
import { solutionOf } from '../../../../features/puzzles/solution.ts';
import { PUZZLE_PLACES } from '../../../../features/puzzles/storage/places.ts';
import type { Move } from '../../../../stage/moves/typed/kinds.ts';
import { startEngine } from '../../../engine.ts';
import { FakeStorage } from '../../../fake-storage.ts';
import { type PuzzleTab, puzzleTab } from '../../../puzzle-tab.ts';

beforeAll(startEngine);
beforeEach(() => void vi.stubGlobal('localStorage', new FakeStorage()));
afterAll(() => vi.unstubAllGlobals());

const GHOST = '?puzzle=ghost';
const move = (tab: PuzzleTab, choice = 0) => tab.move(tab.offered()[choice] as Move);
const reopened = async (link = GHOST) => (await puzzleTab(link)).attempts();

test.each([
  [GHOST, `${GHOST}&evening`],
  [`${GHOST}&evening`, GHOST],
  ['?puzzle=careless-voters&evening', '?puzzle=careless-voters'],
  ['?puzzle=mixed-log', '?puzzle=mixed-log'],
])('a move in %s comes back in %s', async (first, second) => {
  const tab = await puzzleTab(first);
  expect({ ...localStorage }).toEqual({});
  await move(tab);
  const stored = { ...localStorage };
  expect(tab.attempts()).not.toEqual(['']);
  expect(await reopened(second)).toEqual(tab.attempts());
  expect({ ...localStorage }).toEqual(stored);
});

test('somebody else’s moves, an embed and a talk neither show nor change the stored ones', async () => {
  const sender = await puzzleTab(GHOST);
  await move(sender, 1);
  const link = await sender.url();
  vi.stubGlobal('localStorage', new FakeStorage());
  await move(await puzzleTab(GHOST));
  const stored = { ...localStorage };
  expect(await reopened(link)).toEqual(sender.attempts());
  expect(await reopened(`${GHOST}&present=1`)).toEqual(['']);
  const embed = await puzzleTab(GHOST, true);
  expect(embed.attempts()).toEqual(['']);
  await move(embed, 2);
  expect({ ...localStorage }).toEqual(stored);
});

test('different moves in two tabs come back as variations, until Start over', async () => {
  const [one, other] = [await puzzleTab(GHOST), await puzzleTab(GHOST)];
  await move(one);
  await move(other, 1);
  await move(one);
  const later = await puzzleTab(GHOST);
  expect(later.attempts()).toEqual([...one.attempts(), ...other.attempts()]);
  await later.act({ type: 'runEdited', edit: { type: 'startOver' } });
  expect(await reopened()).toEqual(['']);
});

test('a solved puzzle opens at its start, and then keeps new moves', async () => {
  const tab = await puzzleTab('?puzzle=lost-write');
  for (const one of solutionOf(tab.standing().puzzle) ?? []) await tab.move(one);
  const again = await puzzleTab('?puzzle=lost-write');
  expect(again.attempts()).toEqual(['']);
  await move(again);
  expect(await reopened('?puzzle=lost-write')).toEqual(again.attempts());
});

test('a solution that is only shown does not replace the visitor’s moves', async () => {
  const tab = await puzzleTab(GHOST);
  await move(tab);
  const own = tab.attempts();
  await tab.act({ type: 'puzzleCommanded', command: { type: 'showSolution' } });
  expect(await reopened()).toEqual(own);
});

test('naming the rule moves Continue on, without any move', async () => {
  const tab = await puzzleTab('?puzzle=acknowledged-write');
  await tab.act({ type: 'puzzleCommanded', command: { type: 'claim', rule: 'up-to-date-vote' } });
  expect(eveningProgress().current?.name).toBe('longest-log');
});

test('a record of release 0.15.0 opens with its move', async () => {
  const text =
    'raft 1\nservers 5\nclients 1\nseed 1\nleader S1\nput x=1 to S2\nstart\nmove-by-move\nmove electBy S2 S3\ntry elect S2 by S3\n';
  PUZZLE_PLACES.write(JSON.stringify({ 'lost-write': { text, at: 1_799_000_000_000 } }));
  expect((await puzzleTab('?puzzle=lost-write&evening')).text()).toBe(text);
});

test('attempts that no longer fit the puzzle are passed over', async () => {
  const tab = await puzzleTab(GHOST);
  await move(tab);
  const others = ['raft 1\nservers 3\nmove-by-move\ncrash S1\n', tab.text()];
  PUZZLE_PLACES.write(JSON.stringify({ ghost: { text: 'no scenario', at: 1, others } }));
  expect(await reopened()).toEqual(tab.attempts());
});
