// @vitest-environment happy-dom
// Results and pictures agree on which writes are lost. The oracle reads only the logs and what the clients saw.

import { beforeAll, expect, test } from 'vitest';
import { lostWritesIn } from '../../../diagrams/trace-queries/lost-writes.ts';
import type { Frame, LogCell, OpFrame, ServerFrame } from '../../../generated/engine.ts';
import { RULES } from '../../../generated/rules.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { figure } from '../../painted-figure.ts';
import { picker } from '../../sample.ts';

beforeAll(startEngine);

const BEHIND = 'servers A B C; set no-op off; off up-to-date-vote; leader A; put x=1 to B; crash A; leader C';

/** Whether the logs show a loss after the last step, and how many results report one. */
function lossesOf(text: string): [boolean, number] {
  const { draw, session } = figure(text, { show: 'logs' });
  const results = session.scenario().steps.flatMap(({ result }) => result ?? []);
  const { spoken } = draw((results.at(-1)?.toUs ?? 0) / 1000);
  const reports = results.filter(({ asides }) => asides.includes('C1’s write x=1 is lost.'));
  return [spoken.includes('acknowledged, then lost'), reports.length];
}

test.each([
  ['an election alone loses nothing', BEHIND, false, 0],
  ['its winner can be deposed', `${BEHIND}; crash C; restart A; leader B; get x`, false, 0],
  ['a commit in its place loses a write', `${BEHIND}; put y=1`, true, 1],
  [
    'so does a commit of a later term at a lower index',
    'servers A B C; off one-change-at-a-time; leader A; isolate A; remove C; remove B; put x=1; leader B',
    true,
    1,
  ],
  ['it stays lost without a leader', `${BEHIND}; put y=1; crash C`, true, 1],
  ['and behind a snapshot', `${BEHIND}; put y=1; put y=2; snapshot C`, true, 1],
  ['it is reported once', `${BEHIND}; put y=1; crash C; restart C; leader C; put y=2`, true, 1],
  ['a later leader can bring it back', `${BEHIND}; put y=1; crash C; restart A; elect A`, false, 1],
  [
    'a wiped leader can reuse its term',
    'servers A B C; leader A by B; put x=1 to B; wipe A; leader A by C; put x=2 to C',
    true,
    1,
  ],
])('%s', (_, text, isDrawn, reports) => {
  expect(lossesOf(text)).toEqual([isDrawn, reports]);
});

/** `$` is a server, `#` a new key, and `?` an earlier one. */
const MOVES =
  `put #=1, put #=1 to $, put #=1 to nobody, leader $, leader $ by $, elect $, elect $; put #=1, elect $; get ?, replicate,
  crash leader; elect $, power-off $, restart A B C, restart A B C, isolate leader; elect $, heal, get ? leader-local, snapshot $, wait 100ms`.split(
    /,\s+/,
  );
const RULES_THAT_KEEP_WRITES = ['up-to-date-vote', 'up-to-date-vote', 'election-majority', 'commit-majority'];

/** Odd seeds switch a rule off, and some of them also wipe disks. Each write has a key of its own. */
function randomText(seed: number): string {
  const pick = picker(seed);
  const lines = ['servers A B C', `set no-op ${pick(['on', 'off'])}`];
  if (seed % 2 === 1) lines.push(`off ${pick(pick([RULES_THAT_KEEP_WRITES, RULES.map(([name]) => name)]))}`);
  lines.push('leader A by B', 'put k0=1 to B');
  const moves = seed % 4 === 1 ? [...MOVES, 'wipe $; wipe $', 'wipe leader; elect $'] : MOVES;
  const keys = ['k0'];
  for (let i = 0; i < 10; i++) {
    const move = pick(moves).replaceAll('$', () => pick(['A', 'B', 'C']));
    if (move.includes('#')) keys.push(`k${keys.length}`);
    lines.push(
      `try ${move
        .replace('#', `k${keys.length - 1}`)
        .replace('?', pick(keys))
        .replace(';', '; try')}`,
    );
  }
  return lines.join('; ');
}

class Oracle {
  /** The keys of the lost writes, each with the latest term whose leader has lacked it. */
  readonly lost = new Map<string, number>();
  /** Every log that was seen, so that a snapshot can be expanded. */
  readonly #logs: LogCell[][] = [];

  /** `ops` are the operations that have succeeded, and `fromUs` is when the last step began. */
  look({ servers }: Frame, ops: readonly OpFrame[], fromUs: number): void {
    const logs = new Map(
      servers.map((server, i) => [server, this.#wholeLog(server, this.#logs.at(i - servers.length))]),
    );
    this.#logs.push(...logs.values());
    const leaders = servers.filter(({ up, role }) => up && role === 'leader');
    const latest = leaders.filter(({ term }) => servers.every((other) => other.term <= term));
    for (const { operation } of ops.filter((op) => op.operation.type === 'Put')) {
      const { key } = operation;
      const isIt = (cell: LogCell) => cell.operation?.type === 'Put' && cell.operation.key === key;
      const hasIt = (server: ServerFrame) => logs.get(server)?.some(isIt);
      const own = this.#logs.flat().findLast(isIt) ?? { index: 0, term: 0 };
      const rulesOut = (one: ServerFrame) =>
        one.commitIndex >= own.index || (logs.get(one)?.[one.commitIndex - 1]?.term ?? 0) > own.term;
      const isMissed = ops.some(
        (op) => op.stale && op.operation.key === key && (op.returnedUs ?? 0) >= fromUs,
      );
      const isReplaced = !latest.some(hasIt) && latest.some((one) => isMissed || rulesOut(one));
      if (!isReplaced && servers.some(hasIt) && !this.lost.has(key)) continue;
      const lacking = leaders.filter((one) => !hasIt(one)).map(({ term }) => term);
      const term = Math.max(this.lost.get(key) ?? 0, ...lacking);
      if (leaders.some((one) => hasIt(one) && one.term >= term)) this.lost.delete(key);
      else this.lost.set(key, term);
    }
  }

  #wholeLog({ snapshot, log }: ServerFrame, previous: LogCell[] = []): LogCell[] {
    if (!snapshot) return log;
    const source = [...this.#logs, previous].findLast(
      (one) => one[snapshot.lastIndex - 1]?.term === snapshot.lastTerm,
    );
    return [...(source ?? []).slice(0, snapshot.lastIndex), ...log];
  }
}

/** Returns whether the text has lost a write. */
function check(text: string): boolean {
  const session = ENGINE.open(text);
  const [oracle, drawnIn] = [new Oracle(), lostWritesIn(session)];
  let hasLoss = false;
  for (const [i, { result }] of session.scenario().steps.entries()) {
    if (!result) break;
    session.seek(result.toUs);
    const frame = session.frame(1, 100);
    const { ops } = session.lanes(0, result.toUs);
    const done = ops.filter(
      ({ outcome, returnedUs }) => outcome === 'ok' && (returnedUs ?? 0) <= result.toUs,
    );
    const before = new Set(oracle.lost.keys());
    oracle.look(frame, done, result.fromUs);
    const lost = [...oracle.lost.keys()].sort();
    const where = `step ${i + 1} of ${text}`;
    expect(
      drawnIn(frame)
        .map(({ operation }) => operation.key)
        .sort(),
      where,
    ).toEqual(lost);
    const reported = result.asides.flatMap((aside) => /write (\w+)=1 is lost/.exec(aside)?.[1] ?? []);
    expect(lost, where).toEqual(expect.arrayContaining(reported));
    // A result names at most three writes.
    if (reported.length < 3)
      expect(reported, where).toEqual(expect.arrayContaining(lost.filter((key) => !before.has(key))));
    hasLoss ||= lost.length > 0;
  }
  session.free();
  return hasLoss;
}

test('after each random step, picture and result agree with the logs', { timeout: 600_000 }, () => {
  const seeds = Array.from({ length: process.env.SWEEP ? 2000 : 40 }, (_, seed) => seed);
  const losing = seeds.filter((seed) => check(randomText(seed)));
  expect(losing.filter((seed) => seed % 2 === 0)).toEqual([]);
  expect(losing.length).toBeGreaterThan(seeds.length / 40);
});
