// Every cell of *Compare reads* is held against the trace of a fresh run of its scenario, by an oracle that knows only what clients saw.

import { beforeAll, expect, test } from 'vitest';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { Session } from '../../../../base/engine/engine.ts';
import { finish } from '../../../../base/engine/sliced.ts';
import { playCases } from '../../../../features/reads/cases.ts';
import { askFiveWays, inCopy } from '../../../../features/reads/five-ways.ts';
import { goToColumn } from '../../../../features/reads/rehearsal.ts';
import type { CaseObstacle, ReadCase, ReadColumn } from '../../../../features/reads/state.ts';
import type { Outcome } from '../../../../generated/engine.ts';
import { type ReadRow, tookUs, verdictOf } from '../../../../run/explain/five-reads.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../../run/scenario/fresh-run.ts';
import { systemPresets } from '../../../../run/scenario/system-presets.ts';
import { actionOf, isPossible, mainActions } from '../../../../stage/panels/selection-actions.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { picker, sample } from '../../../sample.ts';
import { scenarioTexts } from '../../../scenarios.ts';

beforeAll(startEngine);

const RUNS = process.env.SWEEP ? 40 : 3;

/** The visitor's cluster after some clicks. */
function position(servers: number, seed: number, lines: string, clicks: number): Session {
  const pick = picker(100 * servers + seed);
  const session = ENGINE.open(
    FRESH_RUN.replace('servers 5', `servers ${servers}`).replace('seed 1', `seed ${seed};${lines}`),
  );
  session.seek(FRESH_RUN_US);
  for (let left = clicks; left > 0; left--) {
    const { write, crash, restart, split } = mainActions(clusterState(session));
    const action = actionOf(pick([write, crash, restart, split].filter(isPossible)));
    if (action.type === 'commandGiven') session.give(action.commands);
    session.seek(session.atUs() + 1000 * pick([0, 30, 110, 260, 700, 2000]));
  }
  return session;
}

function casesAt(session: Session, key = 'x'): (ReadCase | CaseObstacle)[] {
  const before = [session.text(), session.atUs(), session.fingerprint()];
  const results: (ReadCase | CaseObstacle)[] = [];
  finish(playCases(session, key, (_, result) => results.push(result)));
  expect([session.text(), session.atUs(), session.fingerprint()]).toEqual(before);
  return results;
}

/** What the last read of a scenario gets. It is stale if its value was replaced by a write that was acknowledged before it began. */
function oracle(text: string, { client, key }: ReadColumn['question'], untilUs: number) {
  const run = ENGINE.open(text);
  run.seek(untilUs);
  const operations = new Map<
    number,
    { client: number; value?: string; fromUs: number; toUs: number; outcome?: Outcome }
  >();
  for (const { atUs, event } of run.events(0, run.seq())) {
    if (event.type === 'Invoked' && event.operation.key === key) {
      const written = event.operation.type === 'Put' && { value: event.operation.value };
      operations.set(event.op, { client: event.client, fromUs: atUs, toUs: Infinity, ...written });
    }
    const returned = event.type === 'Returned' && operations.get(event.op);
    if (returned)
      Object.assign(returned, { outcome: event.outcome, ...(event.outcome.type === 'Ok' && { toUs: atUs }) });
  }
  run.free();
  const all = [...operations.values()];
  const read = all.findLast((one) => `C${one.client}` === client && one.value === undefined);
  if (read?.outcome?.type !== 'Ok') return read?.outcome?.type === 'Failed' ? 'refused' : 'waits';
  const { value } = read.outcome;
  const sources = all.filter((one) => one.value === value);
  const isStale = all.some(
    (later) =>
      later.value !== undefined &&
      later.toUs < read.fromUs &&
      sources.every(({ toUs }) => toUs < later.fromUs),
  );
  return `${isStale ? 'stale' : 'fresh'} ${value} ${read.toUs - read.fromUs}`;
}

function cellOf({ read }: ReadRow): string {
  if (read.outcome?.type !== 'Ok') return read.outcome?.type === 'Failed' ? 'refused' : 'waits';
  return `${verdictOf(read)} ${read.outcome.value} ${tookUs(read)}`;
}

/** Checks all cells, and returns how many are stale in each case. */
function checkTable(session: Session): (number | CaseObstacle)[] {
  const now = askFiveWays(session, {});
  const cases = casesAt(session, now.question.key);
  for (const column of [now, ...cases]) {
    if (typeof column === 'string') continue;
    for (const row of column.rows) {
      const text = inCopy(session, (copy) => {
        goToColumn(copy, column);
        copy.branchWith(row.commands);
        return copy.text();
      });
      expect(cellOf(row), `${row.way}\n${text}`).toBe(oracle(text, column.question, row.read.endedUs));
    }
  }
  return cases.map((one) =>
    typeof one === 'string' ? one : one.rows.filter(({ read }) => verdictOf(read) === 'stale').length,
  );
}

test.each([3, 4, 5, 6, 7, 8, 9])(
  'with %i servers, each case has one more stale mode, also after crashes and splits',
  (servers) => {
    for (let seed = 1; seed <= RUNS; seed++) {
      const session = position(servers, seed, seed % 2 ? '' : 'set pre-vote on', (seed + servers) % 5);
      expect.soft(checkTable(session), `${session.text()}at ${session.atUs()} µs`).toEqual([1, 2, 3]);
      session.free();
    }
  },
);

test('with every preset, the cells are right, and the safe modes are never stale', () => {
  for (const [i, { name, settings }] of systemPresets().entries()) {
    const session = position(3 + 2 * (i % 4), i + 1, '', 0);
    session.give(settings.map((setting) => ({ type: 'set', setting })));
    session.seek(session.atUs() + 1_000_000);
    const { crash, split } = mainActions(clusterState(session));
    const action = actionOf(i % 2 ? crash : split);
    if (i % 3 > 0 && action.type === 'commandGiven') session.give(action.commands);
    for (const stale of checkTable(session)) expect.soft([1, 2, 3], name).toContain(stale);
    session.free();
  }
});

test('CheckQuorum can depose the replaced leader, but not the frozen one', () => {
  const [follower, , frozen] = checkTable(position(5, 1, 'set check-quorum on', 0));
  expect([follower, frozen]).toEqual([1, 3]);
});

test('the cases write a first value if the key has none', () => {
  const session = ENGINE.open('raft 1');
  session.seek(1_000_000);
  expect(checkTable(session)).toEqual([1, 2, 3]);
  expect(casesAt(session)).toMatchObject([{ written: 'x=2' }, { written: 'x=2' }, { written: 'x=2' }]);
});

test('with nine clients, one of them moves to the asked server', () => {
  const session = ENGINE.open('raft 1;clients 9;@0ms timeout S1;@100ms C1 put x=1');
  session.seek(1_000_000);
  expect(checkTable(session)).toEqual([1, 2, 3]);
});

test.each([
  ['servers 2', 'size'],
  ['servers 11', 'size'],
  ['set loss 100%', 'noLeader'],
])('with “%s”, the obstacle is %s', (line, obstacle) => {
  const session = ENGINE.open(`raft 1;${line}`);
  session.seek(1_000_000);
  expect(casesAt(session)).toEqual([obstacle, obstacle, obstacle]);
});

test.each(sample(scenarioTexts(), 4))('$name: each case has five rows, or an obstacle', ({ text }) => {
  const session = ENGINE.open(text);
  session.playTo(1_500_000, Infinity);
  if (askFiveWays(session, {}).rows.length > 0)
    for (const one of casesAt(session)) expect(typeof one === 'string' || one.rows.length === 5).toBe(true);
  session.free();
});
