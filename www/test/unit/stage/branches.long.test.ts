// @vitest-environment happy-dom

// The tree of branches, their names, and the comparison of two branches.

import { beforeAll, expect, test } from 'vitest';
import type { Frame } from '../../../generated/engine.ts';
import { differences, summarizeDifference } from '../../../stage/panels/branch-comparison.ts';
import { axisOf, nameOf, treeOrder } from '../../../stage/panels/branches.ts';
import type { VariationRow } from '../../../stage/panels/variation-rows.ts';
import { branchName } from '../../../stage/state/state.ts';
import { loadPage } from '../../drawn-page.ts';
import { commandsOf, ENGINE } from '../../engine.ts';
import { aClient, aFrame, anOp, aServer } from '../../frames.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

const aBranch = (
  id: number,
  parent: number | null,
  forkUs: number,
  given: Partial<VariationRow> = {},
): VariationRow => ({
  id,
  parent,
  forkUs,
  endUs: 2_000_000,
  command: parent === null ? null : `crash S${id}`,
  isUndo: false,
  current: false,
  name: null,
  canDelete: true,
  canCompare: true,
  ...given,
});

test('a branch is listed below its parent, the latest first', () => {
  const all = [
    aBranch(0, null, 0),
    aBranch(1, 0, 500),
    aBranch(2, 0, 900),
    aBranch(3, 2, 1500),
    aBranch(4, 2, 300),
  ];
  const rows = treeOrder(all).map(({ branch, parent }) => [branch.id, parent?.id ?? null]);
  expect(rows).toEqual([
    [0, null],
    [2, 0],
    [3, 2],
    [1, 0],
    [4, 0], // it began before branch 2, in the history that both share with the first branch
  ]);
});

test('the axis of the branch tree is monotonic and keeps close moments apart', () => {
  const x = axisOf([1_000, 1_100, 60_000_000]);
  expect([x(0), x(60_000_000)]).toEqual([0, 1]);
  expect(x(1_100) - x(1_000)).toBeGreaterThan(0.15);
  for (let us = 0; us < 3_000; us += 100) expect(x(us + 100)).toBeGreaterThan(x(us));
  expect(axisOf([0])(0)).toBe(0);
});

test('a branch is named after its first command until the reader renames it', () => {
  const named = (branch: VariationRow, name: string | null = null) => nameOf({ ...branch, name });
  expect(named(aBranch(0, null, 0))).toBe('main');
  expect(named(aBranch(1, 0, 1_200_000))).toBe('what if: crash S1 at 1 200.0 ms');
  expect(named(aBranch(2, 0, 1_200_000), 'the calm one')).toBe('the calm one');
  expect(named(aBranch(3, 0, 50_000, { command: 'crash S1', isUndo: true }))).toBe(
    'without crash S1 at 50.0 ms',
  );
  const long = named(aBranch(1, 0, 0, { command: 'partition S1 S2 S3 S4 | S5 S6 S7 S8 S9 C1 C2 C3' }));
  expect(long).toBe('what if: partition S1 S2 S3 S4 | S5 S6 S7 S8 S9 … at 0.0 ms');
});

test('a name has at most 40 characters, and an empty one is none', () => {
  expect([branchName(`  ${'x'.repeat(60)} `), branchName('  ')]).toEqual(['x'.repeat(40), null]);
});

const leads = (n: number, term: number, given = {}) => aServer(n, { role: 'leader', term, ...given });
const x = (value: string) => ({ state: [{ key: 'x', value }], lastApplied: 2 });

test('one sentence compares the leaders and the committed entries of two branches', () => {
  const of = (here: Frame, there: Frame) => summarizeDifference(here, there);
  expect(of(aFrame([aServer(1), leads(3, 3, x('2'))]), aFrame([leads(1, 2, x('1'))]))).toBe(
    'In this variation S3 leads term 3 and x=2 is committed. In the other one S1 still leads term 2 and x=1 is committed.',
  );
  expect(of(aFrame([aServer(1)]), aFrame([leads(1, 2)]))).toBe(
    'In this variation there is no leader. In the other one S1 leads term 2.',
  );
  expect(of(aFrame([leads(1, 2, x('2'))]), aFrame([leads(1, 2)]))).toBe(
    'In both variations S1 leads term 2. In this one x=2 is committed, in the other one x has no value.',
  );
  expect(of(aFrame([leads(1, 2)]), aFrame([leads(1, 2)]))).toBe(
    'In both variations S1 leads term 2, and the same data is committed.',
  );
  const broken: Partial<Frame> = { linearizable: { verdict: 'no', atUs: 1, seq: 1, text: '' } };
  expect(of(aFrame([leads(1, 2)], broken), aFrame([leads(1, 2)]))).toBe(
    'In both variations S1 leads term 2, but in this one the client history is not linearizable.',
  );
});

test('the comparison names each server, also one that only one branch has', () => {
  const session = ENGINE.open('raft 1;@0ms timeout S1;@100ms crash S2 S4');
  const grown = session.reopen(session.text());
  grown.seek(200_000);
  grown.branchWith(commandsOf('servers 6\njoin S6'));
  session.seek(600_000);
  const comparison = session.compare(grown);
  const rows = differences(session.frame(1, 9), comparison).rows;
  expect(rows.map(([what, here]) => [what, here])).toEqual(
    expect.arrayContaining([
      ['S6', '–'],
      ['entry 1 of S6', 'no entry'],
      ['entry 2 of S1, S3 and S5', 'no entry'],
    ]),
  );
});

test('the comparison lists differences in a table and equal facts in one line', () => {
  const cell = (text: string) => ({ index: 4, term: 2, kind: 'command', text }) as const;
  const clients = (value: string) => [aClient(1, { last: anOp('C1', `put x=${value}`, { outcome: 'ok' }) })];
  const here = aFrame([leads(1, 2, { ...x('2'), commitIndex: 4, lastIndex: 4 }), aServer(2, { term: 2 })], {
    clients: clients('2'),
  });
  const there = aFrame([leads(1, 2, { ...x('1'), commitIndex: 3, lastIndex: 4 }), aServer(2, { term: 2 })], {
    clients: clients('1'),
  });
  const log = { index: 4, here: cell('x=2'), there: null };
  const { rows, same } = differences(here, {
    frame: there,
    logs: [
      { server: 'S1', ...log },
      { server: 'S2', ...log },
    ],
  });
  expect(rows).toEqual([
    ['S1', 'leader, term 2, commit 4 of 4', 'leader, term 2, commit 3 of 4'],
    ['entry 4 of S1 and S2', 'x=2, term 2', 'no entry'],
    ['x', '2', '1'],
    ['C1', 'put x=2 ✓', 'put x=1 ✓'],
  ]);
  expect(same).toEqual(['the leader', 'properties', 'the client history']);
});

/** An embed with two variations, at 1.5 s in the second one, and their dialog open. */
async function openBranchesDialog() {
  const page = await usedPage(
    '#raft+1/servers+3/seed+7/@100ms+timeout+S1/@400ms+C1+put+x=1/@2s+C1+get+x/@3s+end',
    true,
  );
  const { dispatch } = page.drawn;
  dispatch({ type: 'scrubbed', atUs: 700_000 });
  dispatch({ type: 'commandGiven', commands: commandsOf('crash S1') });
  dispatch({ type: 'scrubbed', atUs: 1_500_000 });
  await page.press('b');
  return page;
}

test('the reader renames a variation in the tree', async () => {
  const page = await openBranchesDialog();
  await page.click(/^Rename: what if: crash/i);
  const field = page.drawn.root.querySelector('dialog input') as HTMLInputElement;
  expect(field.value).toMatch(/^what if: crash .*S1 at 700.0 ms$/i);
  field.value = 'no leader';
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  await page.drawn.settle();
  expect(page.names(/^Rename/)).toEqual(['Rename: main', 'Rename: no leader']);
});

test('removing a variation needs a confirmation', async () => {
  const page = await openBranchesDialog();
  await page.click(/^Delete: what if/);
  await page.click(/^Keep it/);
  expect(page.names(/^Delete it/)).toEqual([]);
  await page.click(/^Delete: what if/);
  await page.click(/^Delete it/);
  expect(page.scenario()).not.toContain('crash');
});

test('two variations are compared at the same simulated time', async () => {
  const page = await openBranchesDialog();
  expect(page.names(/^Compare with the current variation: what if/)).toEqual([]); // it is the current one
  await page.click(/^Compare with the current variation: main/);
  expect(page.drawn.root.querySelectorAll('.pair svg.cluster')).toHaveLength(2);
  expect(page.texts('dialog .says')).toEqual([
    expect.stringMatching(
      /^In this variation S[23] leads term 2\. In the other one S1 still leads term 1\.$/,
    ),
  ]);
  const rows = [...page.drawn.root.querySelectorAll('dialog tbody tr')].map((row) =>
    [...row.children].map((cell) => cell.textContent),
  );
  expect(rows[0]).toEqual(['leader', expect.stringMatching(/^S[23]$/), 'S1']);
  expect(rows[1]).toEqual(['S1', 'down, term 1, commit 0 of 2', 'leader, term 1, commit 2 of 2']);
});
