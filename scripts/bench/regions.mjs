// Compares the tables of *Compare reads*, with the preset `etcd`, with a real etcd whose links are delayed. `etcd` must be on the PATH.
//
// `--crashes N`   how often the leader's region is killed (40)

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { DistantEtcd } from './distant-etcd.mjs';
import { pageModules } from './page-modules.mjs';

const LAYOUTS = ['around-the-world', 'one-continent', 'tie-breaker'];
const REQUESTS = 31;
/** A restarted member first has to become an ordinary follower. */
const SETTLE_MS = 2000;
/** The fields of a protocol buffer: the key `x`, the value `1`, and `serializable`. */
const [KEY, VALUE, SERIALIZABLE] = [
  [0x0a, 1, 0x78],
  [0x12, 1, 0x31],
  [0x38, 1],
];
const OPERATIONS = {
  write: ['Put', [...KEY, ...VALUE]],
  'read-index': ['Range', KEY],
  stale: ['Range', [...KEY, ...SERIALIZABLE]],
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
await compareLatencies('around-the-world', false);
for (const name of LAYOUTS) clusters.push(await compareLatencies(name));
// The clusters are idle most of the time, so they do not disturb each other.
if (crashes > 0) await Promise.all(clusters.map(compareFailover));
process.exit();

/** @param {number[]} all */
function medianOf(all) {
  return all.toSorted((a, b) => a - b)[all.length >> 1];
}

/** @param {string[]} words @param {number} realMs @param {number} simulatedUs */
function printRow(words, realMs, simulatedUs) {
  console.log(`| ${words.join(' | ')} | ${realMs.toFixed(1)} | ${(simulatedUs / 1000).toFixed(1)} |`);
}

/** The tables for a built-in layout, with a client in each region. @param {string} name @param {boolean} hasDistances */
function simulated(name, hasDistances) {
  const frameOf = (/** @type {string} */ text) => page.Session.open(text).frame(1, 0);
  const layout = page.layoutIn(frameOf(readFileSync(`scenarios/${name}.raft`, 'utf8')));
  const regions = layout.regions.map((region) => ({ ...region, clients: 1 }));
  const { settings } = page.systemPresets().find(({ id }) => id === 'etcd');
  const frame = frameOf(
    page.newClusterText({ regions, roundTripUs: hasDistances ? layout.roundTripUs : () => 500 }, settings),
  );
  return {
    frame,
    placement: page.finish(page.measure(page.unanswered(page.questionAt(frame, frame.regions)))),
  };
}

/** Without distances, it shows the time that etcd and the proxies themselves take. @param {string} name */
async function compareLatencies(name, hasDistances = true) {
  const { frame, placement } = simulated(name, hasDistances);
  const etcd = new DistantEtcd();
  await etcd.begin(placement.cluster.voters, (from, to) => {
    const { minUs, maxUs } = page.settingValue(frame.settings, 'latency', { from, to });
    return (minUs + maxUs) / 2000;
  });
  await etcd.lead(etcd.members[0]);
  await sleep(SETTLE_MS);
  for (const [kind, [method, message]] of Object.entries(OPERATIONS))
    for (const place of placement.cluster.places) {
      const member = etcd.members.find((one) => one.name === place.servers[0]);
      const [connection, times] = [connect(`http://${member.client}`), []];
      while (times.length < REQUESTS) {
        const began = performance.now();
        await etcd.request(connection, method, message);
        times.push(performance.now() - began);
        await sleep(20 * Math.random());
      }
      connection.close();
      printRow(
        [hasDistances ? name : 'no distances', kind, place.name],
        medianOf(times),
        placement.latencies.get(kind).get(place.name).us,
      );
    }
  // The next cluster gets the whole machine.
  for (const member of etcd.members) etcd.kill(member);
  return { name, etcd, placement };
}

/** From the kill of the leader's region until a write at the new leader returns. */
async function compareFailover({ name, etcd, placement: { leaderPlace, losses } }) {
  const victims = etcd.members.filter((member) => leaderPlace.servers.includes(member.name));
  for (const member of etcd.members) etcd.start(member);
  const times = [];
  while (times.length < crashes) {
    await etcd.lead(etcd.members[0]);
    await sleep(SETTLE_MS + 100 * Math.random());
    const [elected, killed] = [etcd.nextLeader(), performance.now()];
    for (const member of victims) etcd.kill(member);
    await etcd.call(await elected, 'kv/put', { key: btoa('x'), value: btoa('2') });
    times.push(performance.now() - killed);
    for (const member of victims) etcd.start(member);
  }
  printRow(
    [name, 'outage', leaderPlace.name],
    medianOf(times),
    losses.get(leaderPlace.name).outage.median.us,
  );
}
