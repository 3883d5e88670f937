// The numbers of the two tables, against arithmetic that shares no code with them.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import { openSession, parseScenario } from '../../../../base/engine/engine.ts';
import { finish } from '../../../../base/engine/sliced.ts';
import { experimentText } from '../../../../features/placement/experiment.ts';
import { latencyTrials, OPERATIONS } from '../../../../features/placement/latency-trials.ts';
import { lossTrials } from '../../../../features/placement/loss-trials.ts';
import {
  leaderIn,
  measure,
  type Question,
  questionAt,
  unanswered,
} from '../../../../features/placement/placement.ts';
import { latencyTable, lossTable, markdownOf, warningOn } from '../../../../features/placement/tables.ts';
import { newClusterText } from '../../../../features/regions/new-cluster.ts';
import { systemPresets } from '../../../../run/scenario/system-presets.ts';
import { startEngine } from '../../../engine.ts';
import { randomLayout } from '../../../random-layouts.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(startEngine);

function questionOf(text: string, atUs = 0, wished?: string): Question {
  using session = openSession(text);
  session.seek(atUs);
  const frame = clusterState(session);
  return questionAt(frame, frame.regions ?? [], wished) as Question;
}

const builtIn = (name: string) => readFileSync(`scenarios/${name}.raft`, 'utf8');
const measured = (question: Question) => finish(measure(unanswered(question)));

const SEEDS = Array.from({ length: 500 }, (_, i) => i + 1);
/** The means of the default settings. */
const [WITHIN_REGION_US, DISK_US] = [500, 2100];

test.each(sample(SEEDS, 100))(
  'the layout of seed %i has the latencies and the survivals of the oracle',
  (seed) => {
    const pick = picker(seed + 1000);
    const { layout } = randomLayout(seed);
    const homes = layout.regions.flatMap(({ name, servers }) => Array<string>(servers).fill(name));
    const voters = homes.slice(0, Math.max(2, homes.length - pick([0, 0, 1, 2])));
    const learners = homes
      .slice(voters.length)
      .map((_, i) => `@${(i + 2) * 2}s learner S${voters.length + i + 1}`);
    const text =
      newClusterText(layout, []).replace(/^clients/m, `voters ${voters.length}\nclients`) +
      learners.join('\n');
    const home = pick(voters);
    const question = questionOf(text, 9_000_000, `S${voters.indexOf(home) + 1}`);
    const { cluster } = question;
    expect([question.leaderPlace.name, cluster.learners.length]).toEqual([home, learners.length]);

    const trip = (one: string, other: string) =>
      one === other ? WITHIN_REGION_US : (layout.roundTripUs(one, other) ?? NaN);
    const followers = voters.toSpliced(voters.indexOf(home), 1).map((region) => trip(home, region));
    const majorityUs = followers.sort((a, b) => a - b)[Math.floor(voters.length / 2) - 1] ?? NaN;
    const latencies = finish(latencyTrials(cluster, leaderIn(question), OPERATIONS));
    for (const place of cluster.places.filter(({ client }) => client)) {
      const toLeader = trip(place.name, home);
      const oracle = {
        stale: Math.min(...homes.map((region) => trip(place.name, region))),
        'leader-local': toLeader,
        lease: toLeader,
        'read-index': toLeader + majorityUs,
        log: toLeader + majorityUs + DISK_US,
        write: toLeader + majorityUs + DISK_US,
      };
      for (const kind of OPERATIONS) {
        const us = latencies.get(kind)?.get(place.name)?.us ?? NaN;
        expect(Math.abs(us - oracle[kind]), `${kind} in ${place.name}: ${us}`).toBeLessThanOrEqual(
          Math.max(3000, 0.03 * oracle[kind]),
        );
      }
    }
    for (const { name, servers } of cluster.places.filter((place) => place.servers.length > 0)) {
      const { survives, outage } = finish(lossTrials(cluster, leaderIn(question), servers));
      expect(survives, name).toBe(voters.filter((region) => region !== name).length > voters.length / 2);
      if (survives) expect(outage.median.us > 0, name).toBe(name === home);
    }
  },
);

test('two data centres, as Markdown', () => {
  const placement = measured(questionOf(builtIn('two-data-centres')));
  const markdown = markdownOf([latencyTable(placement, String), lossTable(placement, String)], []);
  expect(markdown).toMatch(/^\| Any server \(stale if a follower is cut off\) \| 0\.\d ms \| 0\.\d ms \|$/m);
  expect(markdown).toMatch(/^\| Lease \(stale if the leader freezes\) /m);
  expect(markdown).toMatch(/^\| ReadIndex \(never stale in these cases\) \| [01](\.\d)? ms \| 2[89] ms \|$/m);
  expect(markdown).toContain('| frankfurt | the cluster stops | – | Any server |');
  expect(markdown).toMatch(/^\| dublin \| no outage \| .* \| all \|$/m);
  expect(warningOn(placement)).toBe('');
});

test('the numbers depend on the layout and the settings, but not on the playhead', () => {
  const [start, afterLoss] = [0, 1_300_000].map((atUs) => questionOf(builtIn('around-the-world'), atUs));
  expect(afterLoss?.cluster.header).toEqual(start?.cluster.header);
});

test('the run of a number has that number', () => {
  const { latencies, losses } = measured(questionOf(builtIn('around-the-world')));
  for (const trial of [latencies.get('lease')?.get('tokyo'), losses.get('virginia')?.write.worst]) {
    using session = openSession(trial?.text ?? '');
    session.seek((trial?.fromUs ?? 0) + 1_000_000);
    const op = session.lanes(0, session.atUs()).ops.at(-1);
    expect((op?.returnedUs ?? 0) - (op?.invokedUs ?? 0)).toBe(trial?.us);
  }
});

test('timeouts that are too short for the distances cause needless elections', () => {
  const text = builtIn('around-the-world')
    .replace('1000ms..2000ms', '150ms..300ms')
    .replace('heartbeat 100ms', 'heartbeat 50ms');
  expect(warningOn(measured(questionOf(text)))).toMatch(/too short for these distances.*: [1-9]\d+\./);
});

test('a read that takes seconds still counts as answered', () => {
  const regions = ['west', 'north', 'east'].map((name) => ({ name, servers: 1, clients: 1 }));
  const question = questionOf(newClusterText({ regions, roundTripUs: () => 2_000_000 }, []));
  expect(finish(lossTrials(question.cluster, 'S1', ['S2'])).reads).toHaveLength(5);
});

test('each preset has numbers, and the modes that its system lacks are marked', () => {
  const { layout } = randomLayout(3);
  for (const { name, settings } of [...systemPresets().slice(0, 1), ...sample(systemPresets().slice(1), 6)]) {
    const question = questionOf(newClusterText({ ...layout, roundTripUs: () => 20_000 }, settings));
    const { rows } = latencyTable(measured(question), String);
    expect(
      rows.flat().filter(({ text }) => text === '–' || text === ''),
      name,
    ).toEqual([]);
    if (name === 'etcd')
      expect(rows.map(([head]) => head?.text)).toEqual([
        'Any server',
        'Leader alone (not in etcd)',
        'Lease (not in etcd)',
        'ReadIndex',
        'Through the log (not in etcd)',
        'A write',
      ]);
    expect(parseScenario(experimentText(question)).title).toMatch(/failover/);
  }
});
