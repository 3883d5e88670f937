// The warnings about timing agree with simulations. Each group of settings runs with twenty seeds.

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import type { Frame } from '../../../generated/engine.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { checkTiming } from '../../../run/scenario/timing-checks.ts';
import { settingsOf } from '../../engine.ts';
import { aConfiguration } from '../../frames.ts';

initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });

const SEEDS = 20;
const FIVE = aConfiguration(['S1', 'S2', 'S3', 'S4', 'S5']);
vi.setConfig({ testTimeout: 30_000 });

function at(session: Session, us: number): Frame {
  while (session.playTo(us, 10) < us) {}
  return session.frame(1, 0);
}

/** The leader with the highest term, and that term. */
function leaderOf({ servers }: Frame): string {
  const leader = servers.filter(({ up, role }) => up && role === 'leader').sort((a, b) => b.term - a.term)[0];
  return leader ? `${leader.id} in term ${leader.term}` : 'nobody';
}

/** The number of runs in which the leader after 5 s still leads the same term after 10 s. */
function stableRuns(lines: string): number {
  const runs = Array.from({ length: SEEDS }, (_, seed) => {
    const session = Session.open(`raft 1\nservers 5\nclients 0\nseed ${seed}\n${lines}`);
    const first = leaderOf(at(session, 5_000_000));
    const stays = first !== 'nobody' && first === leaderOf(at(session, 10_000_000));
    session.free();
    return stays;
  });
  return runs.filter(Boolean).length;
}

const warningsFor = (lines: string) => checkTiming(settingsOf(`raft 1\n${lines}`), FIVE).warnings;

test.each([
  '',
  'set election-timeout 1000ms..2000ms\nset heartbeat 100ms\nset latency 50ms..100ms\nset client-timeout 5s',
  'set election-timeout 500ms..1000ms\nset heartbeat 250ms',
  'set fsync 10ms..20ms',
  'set loss 5%',
])('without a warning, leaders last: %s', (lines) => {
  expect(warningsFor(lines)).toEqual([]);
  expect(stableRuns(lines)).toBeGreaterThanOrEqual(SEEDS * 0.9);
});

test.each([
  'set heartbeat 300ms',
  'set heartbeat 145ms\nset latency 1ms..40ms',
  'set latency 150ms..200ms',
  'set fsync 200ms..300ms',
  'set loss 60%',
])('with a warning, leaders seldom last: %s', (lines) => {
  expect(warningsFor(lines)).not.toEqual([]);
  expect(stableRuns(lines)).toBeLessThan(SEEDS / 2);
});

/** The average number of elections until there is a leader. */
function electionsNeeded(lines: string): number {
  const terms = Array.from({ length: SEEDS }, (_, seed) => {
    const session = Session.open(`raft 1\nservers 5\nclients 0\nseed ${seed}\n${lines}`);
    let us = 0;
    while (leaderOf(at(session, us)) === 'nobody' && us < 10_000_000) us += 10_000;
    return Math.max(...session.frame(1, 0).servers.map(({ term }) => term));
  });
  return terms.reduce((sum, term) => sum + term, 0) / SEEDS;
}

test.each(['set election-timeout 150ms..160ms', 'set latency 60ms..70ms'])(
  'a warning about split votes is right: %s',
  (lines) => {
    expect(warningsFor(lines)).toHaveLength(1);
    expect(electionsNeeded(lines)).toBeGreaterThan(electionsNeeded('') * 1.3);
  },
);

/** The time from the leader’s crash to the election of a new one, in µs. */
function failover(lines: string, seed: number): number {
  const session = Session.open(`raft 1\nservers 5\nclients 0\nseed ${seed}\n${lines}`);
  const leader = at(session, 3_000_000).servers.find(({ role }) => role === 'leader')?.id;
  session.command(`crash ${leader}`);
  const crashed = session.frame(1, 0).atUs;
  for (let us = crashed; ; us += 5_000) if (leaderOf(at(session, us)) !== 'nobody') return us - crashed;
}

test('most failovers take as long as predicted', () => {
  for (const lines of [
    '',
    'set election-timeout 1000ms..2000ms\nset heartbeat 100ms\nset latency 50ms..100ms',
    'set follower-timer polling\nset sticky-until own-timeout\nset pre-vote on',
  ]) {
    const [least, most] = checkTiming(settingsOf(`raft 1\n${lines}`), FIVE).failover;
    const took = Array.from({ length: SEEDS }, (_, seed) => failover(lines, seed));
    expect(Math.min(...took)).toBeGreaterThan(least);
    expect(took.filter((us) => us <= most).length).toBeGreaterThanOrEqual(SEEDS * 0.8);
  }
});

test('the times include the links and the disks of single servers, and the position of the leader', () => {
  const far = ['S1->S5', 'S5->S1', 'S2->S5', 'S5->S2', 'S3->S5', 'S5->S3', 'S4->S5', 'S5->S4'];
  const text = `raft 1\nset latency 10ms\nset write 0ms\nset fsync 0ms\n${far.map((link) => `set latency ${link} 60ms\n`).join('')}`;
  const report = (leader: string | null) => checkTiming(settingsOf(text), FIVE, leader);
  expect(report('S1').roundTrip).toEqual([20_000, 20_000]);
  expect(report('S5').roundTrip).toEqual([120_000, 120_000]);
  expect(report(null).roundTrip).toEqual([20_000, 120_000]);
  expect(report('S5').failover, 'S5 is down, so the next leader is near the others').toEqual([
    120_000, 340_000,
  ]);
  const slowDisks = `${text}set fsync S2 100ms\nset fsync S3 100ms\nset fsync S4 100ms\n`;
  expect(checkTiming(settingsOf(slowDisks), FIVE, 'S1').roundTrip).toEqual([120_000, 120_000]);
});

const SLOW_LEADER = 'set fsync 20ms\nset fsync S1 100ms';

test.each([
  ['parallel', 'set fsync 100ms', 140_000],
  ['write-first', 'set fsync 100ms', 240_000],
  ['blocking', 'set fsync 100ms', 140_000],
  ['parallel', SLOW_LEADER, 60_000],
  ['write-first', SLOW_LEADER, 160_000],
  ['blocking', SLOW_LEADER, 100_000],
])('a commit takes as long as predicted with storage %s and %s', (storage, disks, us) => {
  const lines = `set latency 20ms\nset write 0ms\n${disks}\nset storage ${storage}\nset election-timeout 1s\n`;
  expect(checkTiming(settingsOf(`raft 1\n${lines}`), FIVE, 'S1').roundTrip).toEqual([us, us]);
  const session = Session.open(`raft 1\nservers 5\nclients 1\n${lines}@0ms timeout S1\n`);
  const leader = () => session.frame(1, 0).servers[0];
  at(session, 995_000);
  session.command('C1 put x=1 via S1');
  while (leader()?.lastIndex !== 2) at(session, session.frame(1, 0).atUs + 1_000);
  const { atUs } = session.frame(1, 0);
  while (leader()?.commitIndex !== 2) at(session, session.frame(1, 0).atUs + 1_000);
  expect(Math.abs(session.frame(1, 0).atUs - atUs - us)).toBeLessThanOrEqual(1_000);
  session.free();
});

test('a candidate writes its vote to disk before it asks for others', () => {
  const text = 'raft 1\nset latency 10ms\nset write 0ms\nset fsync 60ms\n'; // an election takes 140 ms
  expect(checkTiming(settingsOf(text), FIVE).failover).toEqual([240_000, 580_000]);
});

test('a warning names the servers that it is about', () => {
  const text = 'raft 1\nset latency S1->S5 10ms..120ms\n';
  const texts = (leader: string) =>
    checkTiming(settingsOf(text), FIVE, leader).warnings.map((warning) => warning.text);
  expect(texts('S1')).toEqual([expect.stringContaining('Heartbeats can arrive 160 ms apart at S5')]);
  expect(texts('S2')).toEqual([]);
});

test('the election timeout of a single server counts', () => {
  const report = (lines: string) =>
    checkTiming(settingsOf(`raft 1\nset reads lease\nset stickiness on\n${lines}`), FIVE);
  expect(report('').warnings).toEqual([]);
  const { timeout, warnings } = report('set election-timeout S2 500ms..600ms');
  expect(timeout).toEqual([150_000, 600_000]);
  expect(warnings.map(({ text }) => text)).toEqual([expect.stringMatching(/different election timeouts/)]);
});

test('a quorum timeout must outlast a heartbeat interval and a round trip', () => {
  const warns = (lines: string) =>
    checkTiming(settingsOf(`raft 1\nset quorum-timeout 75ms\n${lines}`), FIVE).warnings.some(({ text }) =>
      text.includes('quorum timeout'),
    );
  expect(warns('set check-quorum on')).toBe(false);
  expect(warns('set check-quorum on\nset latency 40ms')).toBe(true);
  expect(warns('set check-quorum on\nset heartbeat 80ms')).toBe(true);
  expect(warns('set heartbeat 80ms')).toBe(false);
});
