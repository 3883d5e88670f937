// Distances between groups of servers: the commands, the picture, and what the page says about them, compared with simulations.

import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { sitesOf, siteWith } from '../../../diagrams/cluster/sites.ts';
import { measure, type Question, questionAt, unanswered } from '../../../features/placement/placement.ts';
import { warningOn } from '../../../features/placement/tables.ts';
import { divisionReport } from '../../../run/scenario/site-report.ts';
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
  { name: 'far', members: ['S4', 'S5'] },
  { name: 'near', members: ['S1', 'S2', 'S3', 'C1'] },
];

const placementOf = (session: Session) =>
  finish(measure(unanswered(questionAt(session.frame(1, 0), SITES, undefined, ['write']) as Question)));

/** A cluster like etcd whose two sites are 80 ms apart. */
function twoSites(leader: string): Session {
  const session = likeEtcd(leader);
  session.give(distanceCommands(sidesOf(['S4', 'S5'], runTo(session, 1_500_000)), 80_000));
  return session;
}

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

test.each(['S1', 'S4'])('with %s as leader, a write takes as long as the table says', (leader) => {
  const session = likeEtcd(leader, `via ${leader}`);
  session.give(distanceCommands(sidesOf(['S4', 'S5'], runTo(session, 1_500_000)), 80_000));
  const said = (placementOf(session).latencies.get('write')?.get('near')?.us ?? 0) / 1000;
  const measured = measuredMs(session);
  expect(Math.abs(said / measured - 1), `says ${said} ms, takes ${measured} ms`).toBeLessThan(0.15);
});

test('the page warns if the round trip is too long for the election timeout', () => {
  const session = ENGINE.open('raft 1\n@0ms timeout S4\n@1s heal\n');
  session.give(distanceCommands(sidesOf(['S4', 'S5'], runTo(session, 500_000)), 200_000));
  expect(warningOn(placementOf(session))).toContain('election timeout');
  expect(warningOn(placementOf(twoSites('S1')))).toBe('');
});

test.each([
  ['S1', 'far', true],
  ['S4', 'far', true],
  ['S4', 'near', false],
])('with %s as leader, the %s site goes dark as the table says', (leader, site, goesOn) => {
  const session = twoSites(leader);
  const loss = placementOf(session).losses.get(site);
  expect([loss?.survives, loss?.outage.median.us === 0]).toEqual([goesOn, leader === 'S1']);
  const members = SITES.find(({ name }) => name === site)?.members ?? [];
  session.command(`crash ${members.filter((id) => id !== 'C1').join(' ')}`);
  const committedAt = (us: number) => Math.max(...runTo(session, us).servers.map((one) => one.commitIndex));
  expect(committedAt(8_000_000) < committedAt(10_000_000)).toBe(goesOn);
});

test('while the sites are cut off, the page says who can commit', () => {
  const session = twoSites('S4');
  const said = () => divisionReport(session.frame(1, 0))?.text;
  expect(said()).toBeUndefined();
  session.command('partition S4 S5 | S1 S2 S3');
  expect(said()).toBe('Only S1, S2 and S3 reach a majority now. S4 and S5 cannot commit writes.');
  session.command('crash S1');
  expect(said()).toBe('No server reaches a majority, so no write can be committed.');
});
