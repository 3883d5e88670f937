// Compares the tables of *Compare reads*, with the preset `etcd`, with a real etcd whose links are delayed. `etcd` must be on the PATH.
//
// `--crashes N`   how often the leader's region is killed (40)

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { DistantEtcd } from './distant-etcd.mjs';
import { pageModules } from './page-modules.mjs';

const LAYOUTS = ['around-the-world', 'one-continent', 'tie-breaker'];
const REQUESTS = 31;
/** A restarted member first has to become an ordinary follower. */
const SETTLE_MS = 2000;
const [key, value] = [btoa('x'), btoa('1')];
const OPERATIONS = {
  write: ['kv/put', { key, value }],
  'read-index': ['kv/range', { key }],
  stale: ['kv/range', { key, serializable: true }],
};

const crashes = Number(parseArgs({ options: { crashes: { type: 'string', default: '40' } } }).values.crashes);
const version = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
if (version.error) throw new Error('Cannot run etcd. Is it on the PATH? conda-forge has a package.');
console.log(version.stdout.split('\n')[0]);
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM']))
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

const page = await pageModules(
  'pkg/raft_wasm.js',
  'base/engine/settings.ts',
  'base/engine/sliced.ts',
  'features/placement/placement.ts',
  'features/regions/new-cluster.ts',
  'run/scenario/system-presets.ts',
);
page.initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });

const clusters = [];
console.log('\n| layout | median of | in | etcd, ms | simulated, ms |\n|---|---|---|---:|---:|');
for (const name of LAYOUTS) clusters.push(await compareLatencies(name));
// The clusters are idle most of the time, so they do not disturb each other.
await Promise.all(clusters.map(compareFailover));
process.exit();

/** @param {number[]} all */
function medianOf(all) {
  return all.toSorted((a, b) => a - b)[all.length >> 1];
}

/** @param {string[]} words @param {number} realMs @param {number} simulatedUs */
function printRow(words, realMs, simulatedUs) {
  console.log(`| ${words.join(' | ')} | ${realMs.toFixed(1)} | ${(simulatedUs / 1000).toFixed(1)} |`);
}

/** The tables for a built-in layout, with a client in each region. @param {string} name */
function simulated(name) {
  const frameOf = (/** @type {string} */ text) => page.Session.open(text).frame(1, 0);
  const layout = page.layoutIn(frameOf(readFileSync(`scenarios/${name}.raft`, 'utf8')));
  const regions = layout.regions.map((region) => ({ ...region, clients: 1 }));
  const { settings } = page.systemPresets().find(({ id }) => id === 'etcd');
  const frame = frameOf(page.newClusterText({ ...layout, regions }, settings));
  return {
    frame,
    placement: page.finish(page.measure(page.unanswered(page.questionAt(frame, frame.regions)))),
  };
}

/** @param {string} name */
async function compareLatencies(name) {
  const { frame, placement } = simulated(name);
  const etcd = new DistantEtcd();
  await etcd.begin(placement.cluster.voters, (from, to) => {
    const { minUs, maxUs } = page.settingValue(frame.settings, 'latency', { from, to });
    return (minUs + maxUs) / 2000;
  });
  await etcd.lead(etcd.members[0]);
  await sleep(SETTLE_MS);
  for (const [kind, [path, body]] of Object.entries(OPERATIONS))
    for (const place of placement.cluster.places) {
      const member = etcd.members.find((one) => one.name === place.servers[0]);
      const times = [];
      while (times.length < REQUESTS) {
        const began = performance.now();
        await etcd.call(member, path, body);
        times.push(performance.now() - began);
        await sleep(20 * Math.random());
      }
      printRow([name, kind, place.name], medianOf(times), placement.latencies.get(kind).get(place.name).us);
    }
  return { name, etcd, placement };
}

/** From the kill of the leader's region until a write at the new leader returns. */
async function compareFailover({ name, etcd, placement: { leaderPlace, losses } }) {
  const victims = etcd.members.filter((member) => leaderPlace.servers.includes(member.name));
  const times = [];
  while (times.length < crashes) {
    await etcd.lead(etcd.members[0]);
    await sleep(SETTLE_MS + 100 * Math.random());
    const [elected, killed] = [etcd.nextLeader(), performance.now()];
    for (const member of victims) etcd.kill(member);
    await etcd.call(await elected, ...OPERATIONS.write);
    times.push(performance.now() - killed);
    for (const member of victims) etcd.start(member);
  }
  printRow(
    [name, 'outage', leaderPlace.name],
    medianOf(times),
    losses.get(leaderPlace.name).outage.median.us,
  );
}
