// Holds the data of the picture `timeline` against the trace, the frames and `raft run`, for random runs with faults.

import { spawnSync } from 'node:child_process';
import { beforeAll, expect, test } from 'vitest';
import { ENGINE, startEngine } from '../../www/test/engine.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../www/test/scenarios.ts';
import { cargoTarget } from '../tasks/cargo-target.mjs';

beforeAll(startEngine);

const END_US = 3_000_000;
const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const SEEDS = Array.from({ length: process.env.SWEEP ? 120 : 8 }, (_, i) => i + 1);

function raft(command, text) {
  const { stdout, stderr } = spawnSync(cargoTarget('debug/raft'), [command, '--json', '-'], { input: text });
  expect(String(stdout), String(stderr)).not.toBe('');
  return JSON.parse(String(stdout));
}

/** Each run has every kind of fault, in a random order. */
function scenarioOf(seed) {
  let state = seed;
  const below = (n) => {
    state = (state * 48271) % 2147483647;
    return (state >> 4) % n;
  };
  const server = () => SERVERS[below(4)];
  const others = (id) => SERVERS.filter((other) => other !== id).join(' ');
  const faults = [
    (id) => [`crash ${id}`, `restart ${id}`],
    () => ['crash leader', `restart ${SERVERS.join(' ')}`],
    (id) => [`partition ${id} | ${others(id)}`, 'heal'],
    () => ['partition S1 S2 | S3 S4 S5', 'heal'],
    (id) => [`${below(2) ? 'pause' : 'freeze'} ${id}`, `resume ${id}`],
    () => ['add S5', `remove ${server()}`],
    (id) => [`clock-jump ${id} ${below(2) ? '+' : '-'}80ms`, `timeout ${server()}`],
    () => ['set loss 100%', 'set loss 0%'],
  ];
  const lines = [];
  for (let ms = 250; faults.length > 0; ms += 310) {
    const [begin, end] = faults.splice(below(faults.length), 1)[0](server());
    lines.push(`@${ms}ms ${begin}`, `@${ms + 60 + below(240)}ms ${end}`);
  }
  return `raft 1
servers 5
voters 4
seed ${seed}
set stickiness on
set pre-vote ${seed % 2 ? 'on' : 'off'}
set drift ${server()} -${below(40)}%
@1ms load C1 mixed 50% every 130ms
${lines.join('\n')}
@3s end`;
}

/** The periods in which a server's election timer runs towards one deadline. */
function timersIn(events, id) {
  const timers = [];
  let running = null;
  for (const { atUs, event } of events) {
    const stops = event.type === 'Crashed' || event.type === 'PoweredOff';
    if (`S${event.server}` !== id || !(stops || event.timer === 'election')) continue;
    if (running) Object.assign(running, { toUs: atUs, fired: event.type === 'TimerFired' });
    const { deadlineUs } = event;
    running =
      deadlineUs === undefined ? null : { server: id, fromUs: atUs, toUs: END_US, deadlineUs, fired: false };
    if (running) timers.push(running);
  }
  return timers;
}

const at = (periods, us) => periods.filter(({ fromUs, toUs }) => fromUs <= us && us < toUs);
const lasting = (periods) =>
  periods.filter(({ fromUs, toUs }) => fromUs < toUs).sort((a, b) => a.fromUs - b.fromUs);

test.each(SEEDS)('roles, timers, leases and outages are those of the run with seed %i', (seed) => {
  const text = scenarioOf(seed);
  const session = ENGINE.open(text);
  session.seek(END_US);
  const data = session.timelineLanes(0, END_US, true);
  const events = session.events(0, session.eventCount());

  for (const id of SERVERS)
    expect(lasting(data.timers.filter(({ server }) => server === id))).toEqual(lasting(timersIn(events, id)));

  const elections = events.filter(
    ({ event }) => event.note?.type === 'Became' && event.note.role === 'leader',
  );
  for (const lease of data.leases.filter(({ successorUs }) => successorUs !== null)) {
    const next = elections.find(
      ({ event }) => event.note.term > lease.term && `S${event.server}` !== lease.server,
    );
    expect(lease.successorUs).toBe(next.atUs);
  }

  // Both sides of every edge of a band, and a grid for bands that might be missing.
  const edges = [...data.lanes.spans, ...data.leases, ...data.terms].flatMap(({ toUs }) => [toUs - 1, toUs]);
  const grid = Array.from({ length: 60 }, (_, i) => 50_000 * i);
  for (const us of [...new Set([...edges, ...grid])]
    .filter((us) => us >= 0 && us < END_US)
    .sort((a, b) => a - b)) {
    session.seek(us);
    const { servers } = session.frame(1, 0, true);
    const said = ({ up, role, term }, paused) => (up ? `${role} ${term} ${paused}` : 'down');
    expect(at(data.lanes.spans, us).map((span) => said(span, span.outage === 'paused'))).toEqual(
      servers.map((server) => said(server, server.paused)),
    );
    expect(
      at(data.leases, us).map(({ server }) => server),
      `leases at ${us}`,
    ).toEqual(servers.filter(({ leaseLeft }) => leaseLeft).map(({ id }) => id));
    const [{ leader, term }] = at(data.terms, us);
    expect(at(data.outages, us).length).toBe(leader === null ? 1 : 0);
    if (leader) expect(servers.find(({ id }) => id === leader)).toMatchObject({ role: 'leader', term });
  }

  const report = raft('run', text);
  expect(data.outages.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0)).toBe(
    report.without_working_leader_us,
  );
  const reported = report.problems
    .filter(({ effect }) => effect === 'no-leader')
    .flatMap(({ periods }) => periods);
  expect(reported.length).toBeGreaterThan(0);
  for (const { from_us, to_us } of reported)
    expect(data.outages).toContainEqual(expect.objectContaining({ fromUs: from_us, toUs: to_us }));
  expect(data.lanes.ops.filter(({ stale }) => stale).length).toBe(report.figures.stale_reads);
  expect(data.lanes.ops.map(({ nth }) => nth)).toEqual(data.lanes.ops.map((_, i) => i + 1));
  expect(data.lostWrites).toEqual([]);

  // A window has whole periods, with the same lengths.
  const touches = ({ fromUs, toUs }) => fromUs <= 1_700_000 && toUs >= 1_000_000;
  const part = session.timelineLanes(1_000_000, 1_700_000, true);
  for (const name of ['outages', 'leases', 'terms']) expect(part[name]).toEqual(data[name].filter(touches));
  expect(part.timers.length).toBe(data.timers.filter(touches).length);
  session.free();
});

const WRITING = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ name, text }) =>
    /^@.* put\b/m.test(text) &&
    !/^protocol two/m.test(text) &&
    (process.env.SWEEP || /acknowledged|power|backup|lost|figure-8/.test(name)),
);

test.each(WRITING)('$name loses as many writes as the metric `lost-writes` counts', ({ text }) => {
  const session = ENGINE.open(text);
  const { endUs } = session.scenario();
  session.seek(endUs);
  const sweep = raft('sweep', `${text.replace(/^expect .*/gm, '')}\nruns 1\nmeasure lost-writes`);
  expect(session.timelineLanes(0, endUs, false).lostWrites.length).toBe(sweep.values[0]);
  session.free();
});
