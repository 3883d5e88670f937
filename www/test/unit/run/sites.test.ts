// Distances between groups of servers: the commands, the picture, and what the page says about them, compared with simulations.

import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { sitesOf, siteWith } from '../../../diagrams/cluster/sites.ts';
import { siteReport } from '../../../run/scenario/site-report.ts';
import { systemPresets } from '../../../run/scenario/system-presets.ts';
import { distanceCommands, sidesOf } from '../../../stage/panels/stage/site.ts';
import { ENGINE, linesOf, startEngine } from '../../engine.ts';
import { aClient, aFrame, aServer } from '../../frames.ts';

beforeAll(startEngine);

const five = aFrame([1, 2, 3, 4, 5].map((n) => aServer(n)));

const runTo = (session: Session, us: number) => {
  while (session.playTo(us, 100) < us) {}
  return session.frame(1, 0);
};

/** Five servers like etcd, with this leader. C1 writes. */
function likeEtcd(leader: string, via = ''): Session {
  const settings = systemPresets().find(({ name }) => name === 'etcd')?.settings ?? [];
  // A server that starts with leader stickiness refuses its vote at first.
  const lines = settings.map((setting) => `@200ms ${linesOf([{ type: 'set', setting }])}\n`).join('');
  return ENGINE.open(`raft 1\n@0ms timeout ${leader}\n${lines}@1s load C1 put after 10ms ${via}\n`);
}

/** How long the writes of C1 take on average from now on, in ms. */
function measuredMs(session: Session): number {
  const { atUs } = session.frame(1, 0);
  runTo(session, atUs + 8_000_000);
  const writes = session
    .lanes(atUs + 1_000_000, atUs + 8_000_000)
    .ops.filter(({ returnedUs }) => returnedUs !== null);
  expect(writes.length).toBeGreaterThan(10);
  return writes.reduce((sum, op) => sum + (op.returnedUs ?? 0) - op.invokedUs, 0) / writes.length / 1000;
}

const SITES = [
  ['S4', 'S5'],
  ['S1', 'S2', 'S3'],
];

function reportOf(session: Session, sites = SITES) {
  const frame = session.frame(1, 0);
  return siteReport(frame, sites);
}

/** A cluster like etcd whose two sites are 80 ms apart. */
function twoSites(leader: string): Session {
  const session = likeEtcd(leader);
  session.give(distanceCommands(sidesOf(['S4', 'S5'], runTo(session, 1_500_000)), 80_000));
  return session;
}

const numbers = (text = ''): number[] => [...text.matchAll(/([\d.]+) ms/g)].map(([, n]) => Number(n));

test('a client is with the larger part of the servers, unless the reader places one', () => {
  const frame = { ...five, clients: [aClient(1), aClient(2)] };
  expect(sidesOf(['S4', 'S5'], frame)).toEqual({
    inside: ['S4', 'S5'],
    outside: ['S1', 'S2', 'S3', 'C1', 'C2'],
  });
  expect(sidesOf(['S1', 'S2', 'S3'], frame).inside).toEqual(['S1', 'S2', 'S3', 'C1', 'C2']);
  expect(sidesOf(['S4', 'C2'], frame)).toEqual({
    inside: ['S4', 'C2'],
    outside: ['S1', 'S2', 'S3', 'S5', 'C1'],
  });
});

test('a distance applies to both directions of all links between the groups, and the picture shows the sites', () => {
  const session = ENGINE.open('raft 1\nclients 2\n@1s heal\n');
  const sides = sidesOf(['S4', 'S5', 'C2'], session.frame(1, 0));
  const commands = distanceCommands(sides, 80_000);
  expect(commands.length).toBe(2 * (2 * 3 + 2 + 3)); // between servers, from S4 and S5 to C1, and from C2 to the others
  expect(linesOf(commands)).not.toContain('C2->C1');
  session.give(commands);
  const frame = session.frame(1, 0);
  expect(sitesOf(frame)).toEqual({
    groups: [
      ['S1', 'S2', 'S3'],
      ['S4', 'S5'],
    ],
    clients: [['C1'], ['C2']],
    latency: '80 ms',
  });
  expect(siteWith('S5', frame)).toEqual(['S4', 'S5']);
  session.give(distanceCommands(sidesOf(['S3'], frame), 200_000));
  expect(sitesOf(session.frame(1, 0))).toEqual({
    groups: [['S1', 'S2'], ['S3'], ['S4', 'S5']],
    clients: [['C1'], [], ['C2']],
    latency: '80 ms to 200 ms',
  });
  session.command('set latency 10ms..15ms');
  expect(sitesOf(session.frame(1, 0))).toBeNull();
  expect(siteWith('S5', session.frame(1, 0))).toEqual(['S5']);
});

test.each([
  ['S1', 'as before'],
  ['S4', 'instead of'],
])('with %s as leader, a write takes as long as the page says, %s', (leader, comparison) => {
  const session = likeEtcd(leader, `via ${leader}`);
  const before = measuredMs(session);
  session.give(distanceCommands(sidesOf(['S4', 'S5'], session.frame(1, 0)), 80_000));
  const [writes, elections] = reportOf(session);
  expect(writes?.text).toContain(comparison);
  expect(writes?.text).toContain('via a follower');
  const [now = 0, other = 0] = numbers(writes?.text);
  const measured = measuredMs(session);
  expect(Math.abs(now / measured - 1), `says ${now} ms, takes ${measured} ms`).toBeLessThan(0.15);
  if (comparison === 'instead of')
    expect(Math.abs(other / before - 1), `says ${other} ms, took ${before} ms`).toBeLessThan(0.15);
  expect(elections?.isWarning).toBe(false);
  expect(session.frame(1, 0).servers.find(({ role }) => role === 'leader')).toMatchObject({
    id: leader,
    term: 1,
  });
});

test('the page warns if the round trip is too long for the election timeout', () => {
  const session = ENGINE.open('raft 1\nservers 3\n@0ms timeout S1\n@1s heal\n');
  runTo(session, 500_000);
  session.give(distanceCommands(sidesOf(['S1'], session.frame(1, 0)), 200_000));
  const [, elections] = reportOf(session, [['S1'], ['S2', 'S3']]);
  expect(elections?.isWarning).toBe(true);
  expect(elections?.text).toContain('election timeout');
});

test.each([
  ['S1', 0, 'If S4 and S5 go dark, writes go on with 3 of 5 servers.'],
  ['S4', 0, 'If S4 and S5 go dark, writes go on after an election with 3 of 5 servers.'],
  ['S4', 1, 'If S1, S2 and S3 go dark, writes stop: 2 of 5 servers is not a majority.'],
])('with %s as leader, site %i goes dark as the page says', (leader, site, text) => {
  const session = twoSites(leader);
  expect(reportOf(session)[2 + site]?.text).toBe(text);
  for (const id of SITES[site] ?? []) session.command(`crash ${id}`);
  const committedAt = (us: number) => Math.max(...runTo(session, us).servers.map((one) => one.commitIndex));
  expect(committedAt(8_000_000) < committedAt(10_000_000)).toBe(text.includes('go on'));
});

test('while the sites are cut off, the page says who can commit, and promises no times', () => {
  const session = twoSites('S4');
  session.command('partition S4 S5 | S1 S2 S3');
  const said = () =>
    reportOf(session)
      .map(({ text }) => text)
      .join(' ');
  expect(said()).toMatch(/^Only S1, S2 and S3 reach a majority now\. S4 and S5 cannot commit writes\. If /);
  session.command('crash S1');
  expect(said()).toBe('No server reaches a majority, so no write can be committed.');
});

test('if a server near the leader is down, a write waits for the other site', () => {
  const session = twoSites('S1');
  session.command('crash S2');
  const [writes, , outage] = reportOf(session);
  expect(outage?.text).toContain('If S4 and S5 go dark, writes stop');
  expect(Math.abs((numbers(writes?.text)[0] ?? 0) / measuredMs(session) - 1)).toBeLessThan(0.15);
});
