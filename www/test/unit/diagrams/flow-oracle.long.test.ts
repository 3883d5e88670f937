// The message flow of all built-in scenarios, and of seeded runs with faults, against an independent oracle.

import { beforeAll, expect, test } from 'vitest';
import { FlowReader } from '../../../diagrams/trace-queries/flow/reader.ts';
import { changesOfMark, changesOfRound } from '../../../stage/panels/flow/changes.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { readFlow, sentences, unfolded } from '../../flow.ts';
import { picker, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { FlowOracle } from '../../truth/flow-oracle.ts';

beforeAll(startEngine);

const PLAYHEADS = 6;

/** Returns the most rows that the column had at one of the playheads. */
function check(text: string): number {
  const [session, played] = [ENGINE.open(text), ENGINE.open(text)];
  const { endUs } = session.scenario();
  session.seek(endUs);
  const { lines } = readFlow(session).rows;
  const oracle = new FlowOracle(session);
  oracle.checkCoverage(lines);
  oracle.checkResults(lines);
  oracle.checkAnswers(lines);

  // Shortly after a row appears, its marks are in the most varied states.
  const pick = picker(text.length);
  const times = Array.from(
    { length: PLAYHEADS },
    () => (pick(unfolded(lines))?.atUs ?? 0) + pick([0, 6000, 13_000, 22_000]),
  );
  const reader = new FlowReader(played);
  let most = lines.length;
  for (const atUs of [...times.filter((us) => us < endUs).sort((a, b) => a - b), endUs]) {
    played.seek(atUs);
    session.seek(atUs);
    const playedLines = readFlow(played, reader).rows.lines;
    oracle.checkPlayhead(playedLines);
    oracle.checkCounts(playedLines);
    expect(sentences(unfolded(lines), session.seq())).toEqual(sentences(unfolded(playedLines)));
    most = Math.max(most, playedLines.length);
  }
  expect(sentences(reader.rows.lines)).toEqual(sentences(lines));
  session.free();
  played.free();
  return most;
}

const BUILT_IN = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ text }) => !/^protocol /m.test(text),
);

test.each(sample(BUILT_IN, 3))('$name agrees with its trace, in at most 60 rows', ({ text }) => {
  expect(check(text)).toBeLessThanOrEqual(60);
});

test.each(sample(BUILT_IN, 4))('in $name, each change of the past does what its button says', ({ text }) => {
  const session = ENGINE.open(text);
  const { endUs } = session.scenario();
  session.seek(endUs);
  const early = [...readFlow(session).rows.rounds.values()].filter(({ atUs }) => atUs < endUs).slice(0, 20);
  const pick = picker(text.length);
  const round = pick(early);
  const mark = pick(round.marks);
  const ofMark = changesOfMark(round, mark, mark.request, session.frame(1, 0).settings);
  for (const change of [...ofMark, ...changesOfRound(round)]) {
    const { label, atUs, commands } = change;
    session.seek(atUs);
    const [fromSeq, before] = [session.seq(), session.text()];
    session.branchWith(commands);
    const wait = commands.find((command) => command.type === 'wait');
    session.seek(Math.max(atUs, mark.request.endUs) + (wait?.us ?? 0) + 2000);
    const first = ofMark.includes(change)
      ? mark
      : round.marks.find(({ request }) => !request.isLost && request.sentUs === atUs);
    const trip = (label === 'The reply is lost' && mark.reply) || first?.request;
    const fates = session
      .events(fromSeq, 1e5)
      .flatMap(({ event }) => ('message' in event && event.message === trip?.id ? event.type : []));
    if (label.endsWith('after sending'))
      expect(session.frame(1, 0).servers.find(({ id }) => id === round.first.from)?.up).toBe(false);
    else expect(fates.join(), label).toMatch(wait ? /^Held,Hastened/ : /^Lost$/);
    session.changeTo(before);
  }
  session.free();
});

// biome-ignore format: a list of lines
const SETTINGS = [
  'pre-vote on', 'check-quorum on', 'stickiness on', 'no-op off', 'loss 10%', 'duplicate 10%', 'latency 1ms..60ms', 'fsync 5ms..80ms',
  'storage write-first', 'storage blocking', 'snapshot-every 3', 'max-entries 1', 'reads read-index', 'reads leader-local', 'forwarding on', 'membership when-applied', 'read-forwarding on',
];

function randomRun(seed: number): string {
  const pick = picker(seed);
  const count = pick([2, 3, 3, 4, 5, 5, 7]);
  const servers = Array.from({ length: count }, (_, i) => `S${i + 1}`);
  const settings = new Map([0, 1, 2].map(() => pick(SETTINGS).split(' ') as [string, string]));
  const lines = [
    'raft 1',
    `servers ${count}`,
    `voters ${count - pick([0, 0, 1])}`,
    'clients 2',
    `seed ${seed}`,
  ];
  for (const setting of settings) lines.push(`set ${setting.join(' ')}`);
  lines.push(
    '@0ms timeout S1',
    `@50ms load C1 put every ${pick([60, 200])}ms`,
    '@60ms load C2 get every 170ms',
  );
  for (let ms = 100; ms < 1300; ms += pick([3, 17, 90, 210])) {
    const one = pick(servers);
    const other = pick(servers.filter((id) => id !== one));
    const link = `${one}->${other}`;
    // biome-ignore format: a list of lines
    lines.push(`@${ms}ms ${pick([
      'crash leader', `crash ${one}`, `power-off ${one}`, `restart ${one}`, `restart S1..S${count}`, `pause ${one}`, `resume S1..S${count}`, `isolate ${one}`, 'heal', `cut ${link}`,
      'hold all S1->S2', 'deliver all S1->S2', `hold message ${link}`, `drop message ${link}`, `timeout ${one}`, `transfer ${other}`,
      `add S${count}`, `learner S${count}`, `remove ${one}`, `voters ${one} ${other}`,
    ])}`);
  }
  return [...lines, '@1600ms end'].join('\n');
}

const SEEDS = Array.from({ length: 500 }, (_, i) => i + 1);

test.each(sample(SEEDS, 13))('the random run %i agrees with its trace', (seed) => {
  expect(check(randomRun(seed))).toBeGreaterThan(0);
});

test('the oracle notices a missing row, a wrong mark, a wrong result and a wrong tally', () => {
  const session = ENGINE.open(
    'raft 1; @0ms timeout S1; @100ms isolate S1 S2; @110ms C1 put x=1 via S1; @200ms end',
  );
  session.seek(200_000);
  const oracle = new FlowOracle(session);
  const lines = readFlow(session).rows.lines;
  const [noOp, write] = lines.flatMap((line) =>
    line.type === 'round' && line.kind === 'append' ? [line] : [],
  );
  expect(() => oracle.checkCoverage(lines.filter((line) => line !== write))).toThrow('is missing');
  write?.tally?.counted.set('S3', 0);
  expect(() => oracle.checkPlayhead(lines)).toThrow('the copy of S3');
  for (const { request } of write?.marks ?? []) request.isLost = false;
  expect(() => oracle.checkPlayhead(lines)).toThrow('to S3');
  write?.results.push(...(noOp?.results ?? []));
  expect(() => oracle.checkResults(lines)).toThrow('is false');
});

test('the oracle notices a count without its mark, and an answer to another request', () => {
  const session = ENGINE.open('servers 5; leader S1 by S2 S3; put x=1; put x=2');
  session.seek(session.scenario().endUs);
  const oracle = new FlowOracle(session);
  const { lines, rounds } = readFlow(session).rows;
  const [first, second] = [...rounds.values()].filter(({ kind }) => kind === 'answer');
  Object.assign(first ?? {}, { operation: second?.operation });
  expect(() => oracle.checkAnswers(lines)).toThrow('does not name its request');
  const [election] = rounds.values();
  election?.results.pop();
  election?.marks.shift();
  expect(() => oracle.checkCounts(lines)).toThrow('the count disagrees');
});
