// The outcomes of all built-in scenarios, and of seeded runs, against an independent oracle.
// The oracle works out the working leader, outages, commits and stale reads by itself, and must catch nine planted mistakes.

import { beforeAll, expect, test } from 'vitest';
import { finish } from '../../../base/engine/sliced.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { readOutcomes } from '../../../stage/moves/list/read-outcomes.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { picker, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { outcomeErrors } from '../../truth/outcome-oracle.ts';

beforeAll(startEngine);

function check(text: string): void {
  const session = ENGINE.open(text);
  const { endUs } = session.scenario();
  const { moves } = movesOf(session.scenario());
  const halfUs = Math.round(endUs / 2);
  const early = finish(readOutcomes(session, moves, halfUs));
  expect(outcomeErrors(session, moves, halfUs, early), text).toEqual([]);
  expect(outcomeErrors(session, moves, endUs), text).toEqual([]);
  // Knowing the future changes nothing.
  expect(finish(readOutcomes(session, moves, halfUs))).toEqual(early);
  session.free();
}

const BUILT_IN = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ text }) => !/^protocol /m.test(text),
);

test.each(sample(BUILT_IN, 8))('$name', ({ text }) => check(text));

function seededRun(seed: number): string {
  const pick = picker(seed);
  const rules = pick(['', 'set pre-vote on', 'set check-quorum on', 'set snapshot-every 2', 'set loss 20%']);
  const lines = [
    `raft 1\nservers ${pick([3, 4, 5])}\nclients 2\nseed ${seed}`,
    rules,
    pick(['', 'set client-retry never\nset client-window 100']),
  ];
  let ms = 400;
  for (let i = 1; i <= 14; i++) {
    const server = pick(['S1', 'S2', 'S3']);
    const fault = `${pick(['crash', 'power-off', 'pause', 'isolate', 'timeout', 'remove'])} ${pick([server, 'leader'])}`;
    const repair = pick(['heal', 'restart S1 S2 S3', 'resume S1 S2 S3']);
    const write = `${pick(['C1', 'C2'])} put x=${i} via ${pick([server, 'leader'])}`;
    lines.push(
      `@${ms}ms ${pick([fault, fault, repair, repair, write, write, `C2 get x stale via ${server}`])}`,
    );
    ms += pick([5, 12, 60, 400, 700]);
  }
  return `${lines.join('\n')}\n@${ms}ms end`;
}

test.each(sample([...Array(200).keys()], 20))('seeded run %i', (seed) => check(seededRun(seed)));

test.each([
  ['another winner', /"takes-over","server":"S\d"/, '"takes-over","server":"S2"'],
  ['a longer outage', /"us":/, '"us":1'],
  ['a missing outage', /,\{"kind":"outage".*?\}/, ''],
  ['a missing step down', /\{"kind":"steps-down".*?\},/, ''],
  ['a leader that stays', /takes-over/, 'stays'],
  ['too many copies', /"copies":2/, '"copies":3'],
  ['a lost write that commits', /overwritten/, 'committed'],
  ['a stale read that is fresh', /"is":"stale"/, '"is":"read"'],
  ['an effect that is none', /\{"kind":"no-effect"\},/, ''],
])('the oracle catches %s', (_, right, wrong) => {
  const session = ENGINE.open(`${FRESH_RUN}@300ms partition S2 S3 | S1 S4 S5; @900ms C1 put x=2 via S3
    @1000ms C1 put x=3 via leader; @1100ms C1 get x stale via S2; @1200ms heal; @1400ms heal`);
  const { moves } = movesOf(session.scenario());
  const truth = JSON.stringify(finish(readOutcomes(session, moves, 1_500_000)));
  expect(outcomeErrors(session, moves, 1_500_000, JSON.parse(truth))).toEqual([]);
  expect(outcomeErrors(session, moves, 1_500_000, JSON.parse(truth.replace(right, wrong)))).not.toEqual([]);
  session.free();
});
