// The sentence, the cluster, the timeline and `raft run` must give the same answers about random runs.

import { spawnSync } from 'node:child_process';
import { beforeAll, expect, test } from 'vitest';
import { cargoTarget } from '../../../../scripts/tasks/cargo-target.mjs';
import { openSession } from '../../../base/engine/engine.ts';
import { censusOf } from '../../../diagrams/cluster/islands.ts';
import type { Frame, TimelineLanes } from '../../../generated/engine.ts';
import { analysisLines } from '../../../run/explain/analysis/lines.ts';
import { serverName } from '../../../run/explain/format.ts';
import { outcome } from '../../../run/explain/outcome.ts';
import { reachedBy, reachOf } from '../../../run/explain/quorum.ts';
import { startEngine } from '../../engine.ts';
import { narrationOf, sentence } from '../../stories.ts';

beforeAll(startEngine);

interface Report {
  voters: { ids: string[]; may_fail: number | null; missing: { id: string; because: string }[] };
  problems: { effect: string; periods: { from_us: number; to_us: number }[] }[];
  without_working_leader_us: number;
}

function raftRun(text: string): Report {
  const { stdout, stderr } = spawnSync(cargoTarget('debug/raft'), ['run', '--json', '-'], { input: text });
  expect(String(stdout), String(stderr)).not.toBe('');
  return JSON.parse(String(stdout));
}

const RULES = ['commit-majority', 'election-majority', 'both-majorities', 'up-to-date-vote'];

/** A short run that ends while its faults are active, often in the middle of a membership change. */
function randomRun(seed: number): { text: string; hasAllRules: boolean } {
  let state = seed * 7919;
  const below = (n: number) => {
    state = (state * 48271) % 2147483647;
    return (state >> 4) % n;
  };
  const pick = <T>(all: readonly T[]) => all[below(all.length)] as T;
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
  const shuffled = () => {
    const left = [...servers];
    return servers.flatMap(() => left.splice(below(left.length), 1));
  };
  const changes = [
    () => `add ${pick(servers.slice(3))}`,
    () => `learner ${pick(servers.slice(3))}`,
    () => `remove ${pick(servers)}`,
    () => `voters ${shuffled().slice(0, 3).join(' ')}`,
    () => `servers ${servers.push(serverName(servers.length + 1))}`,
  ];
  const faults = [
    () =>
      `partition ${shuffled()
        .toSpliced(1 + below(2), 0, '|')
        .join(' ')}`,
    () => `set loss ${pick(servers)} 100%`,
    () =>
      `cut ${shuffled()
        .slice(0, 2)
        .join(pick(['->', '<->']))}`,
    () => `${pick(['crash', 'crash', 'pause'])} ${pick([pick(servers), 'leader'])}`,
    () => pick(['heal', 'set loss 0%', `restart ${servers.join(' ')}`]),
  ];
  const hasAllRules = seed % 3 !== 0;
  const lines = ['raft 1', 'servers 5', `voters ${3 + below(2)}`, `seed ${seed}`];
  if (!hasAllRules) lines.push(`off ${pick(RULES)}`);
  lines.push('@0ms timeout S1');
  let ms = 100;
  for (let rounds = 1 + below(4); rounds > 0; rounds -= 1) {
    lines.push(`@${ms}ms ${pick(changes)()}`);
    ms += pick([1, 20, 150]);
    lines.push(`@${ms}ms ${pick(faults)()}`);
    ms += pick([5, 100, 400]);
  }
  return { text: [...lines, `@${ms}ms end`].join(';'), hasAllRules };
}

function compareCutOff({ voters }: Report, frame: Frame, { isolations }: TimelineLanes): void {
  const missing = (...reasons: string[]) =>
    voters.missing.filter(({ because }) => reasons.includes(because)).map(({ id }) => id);
  const absent = missing('down', 'paused', 'cut-off');
  const present = [...voters.ids, ...frame.configuration.outgoing].filter((id) => !absent.includes(id));
  // If a voter has lost only some of its links to the others, the timeline names the links.
  const isolated = missing('cut-off').filter(
    (id) => !reachedBy(frame, id).some((other) => present.includes(other)),
  );
  expect(isolations.find(({ toUs }) => toUs >= frame.atUs)?.servers ?? []).toEqual(isolated.sort());
}

function compareOutages(report: Report, { outages }: TimelineLanes): void {
  const total = outages.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0);
  expect(total).toBe(report.without_working_leader_us);
  for (const { periods } of report.problems.filter(({ effect }) => effect === 'no-leader'))
    for (const { from_us, to_us } of periods)
      expect(outages).toContainEqual(expect.objectContaining({ fromUs: from_us, toUs: to_us }));
}

function compareWhoCanWin({ voters }: Report, frame: Frame, hasAllRules: boolean): void {
  const hasMajority = voters.may_fail !== null;
  const canElect = frame.servers.some(
    ({ id, up, paused }) => up && !paused && reachOf(frame.reach, id).canElect,
  );
  if (hasAllRules || hasMajority) expect(canElect).toBe(hasMajority);
  const { text, aside } = outcome(frame);
  if (hasMajority) expect(`${text} ${aside}`).not.toMatch(/Nobody can be elected|can commit nothing/);
  else if (hasAllRules) expect(`${text} ${aside}`).not.toMatch(/no leader yet|still a majority/);
  if (frame.groups === null) return;
  const islands = frame.groups.map((group) => !censusOf(group, frame).isMinority);
  expect(islands).toEqual(frame.sides.map((side) => side.hasMajority));
  if (hasAllRules && hasMajority) expect(islands).toContain(true);
}

const RUNS = Array.from({ length: process.env.SWEEP ? 600 : 60 }, (_, i) => randomRun(i + 1));

test.each(RUNS.map(({ text, hasAllRules }) => [text, hasAllRules] as const))(
  'all parts agree about %s',
  (text, hasAllRules) => {
    const { narration, session, endUs } = narrationOf(text);
    session.seek(endUs);
    const [report, frame, lanes] = [
      raftRun(text),
      session.frame(1, 0),
      session.timelineLanes(0, endUs, false),
    ];

    expect(frame.configuration.voters).toEqual(report.voters.ids);
    expect(session.majoritiesAt(frame.seq, new Uint32Array(), 0)[0]?.voters).toEqual(report.voters.ids);
    compareCutOff(report, frame, lanes);
    compareOutages(report, lanes);
    compareWhoCanWin(report, frame, hasAllRules);

    // The outage goes on until a majority follows the winner, so its length is not known yet.
    for (const step of narration.steps.filter(({ kind }) => kind === 'elected'))
      expect(sentence(step)).not.toMatch(/\d m?s\b/);
    const terms = lanes.terms.map(({ term }) => term).filter((term) => term > 0);
    if (hasAllRules) expect(terms).toEqual(terms.toSorted((a, b) => a - b));
    session.free();
  },
);

test('if a blocked disk deposes the leader, `raft run` also counts the time since it blocked', () => {
  const text =
    'raft 1;servers 3;set storage blocking;@0ms timeout S1;@300ms stall S1 1s;@300ms C1 put x=1 via S1;@2s end';
  const { session, endUs } = narrationOf(text);
  const [, outage] = session.timelineLanes(0, endUs, false).outages;
  const write = session
    .events(0, session.eventCount())
    .find(({ atUs, event }) => atUs > 300_000 && event.type === 'Written');
  const reported = raftRun(text).problems.find(({ effect }) => effect === 'no-leader');
  expect(reported?.periods).toMatchObject([{ from_us: write?.atUs, to_us: outage?.toUs }]);
});

test('the trial gives the same words in WebAssembly and in `raft picture`, even where luck decides', () => {
  const headlines = new Set<string>();
  for (const seed of [1, 2, 3, 4]) {
    const text = `raft 1;seed ${seed};@0ms timeout S1;@1s set loss 55%;@2s end`;
    const session = openSession(text);
    session.seek(1_001_000);
    const analysis = session.analysis();
    session.free();
    const flags = ['--show', 'analysis', '--narration', 'none', '--at', '1001ms'];
    const { stdout, stderr } = spawnSync(cargoTarget('debug/raft'), ['picture', '-', ...flags], {
      input: text,
    });
    const [cluster, leader] = analysis ? analysisLines(analysis, {}) : [];
    for (const line of [cluster, leader])
      expect(String(stdout), String(stderr)).toContain(`${line?.label}: ${line?.text}`);
    headlines.add(cluster?.text ?? '');
  }
  expect(headlines.size).toBeGreaterThan(1);
});
