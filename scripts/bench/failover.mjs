// Measures how long three real servers have no leader after `kill -9`. They listen on the loopback interface only.
//
// `etcd` or `vault`   the system (etcd). Its program must be on the PATH.
// `--crashes N`       how often the leader is killed (40)

import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { etcdArguments, freeAddress } from './local-servers.mjs';

/**
 * @typedef {import('./local-servers.mjs').Member} Member
 * @typedef {object} System
 * @property {(member: Member) => string[]} configure returns the arguments of the program
 * @property {(member: Member) => Promise<void>} [afterStart]
 * @property {string} elected what a new leader logs
 * @property {number} settleMs how long a restarted server needs to become an ordinary follower
 * @property {number} periodMs a random wait of up to this time keeps the kill independent of the servers' timers
 */

/** @type {Record<string, System>} */
const SYSTEMS = {
  etcd: {
    configure: (member) => etcdArguments(member, members),
    elected: 'became leader at term',
    settleMs: 2000,
    periodMs: 100,
  },
  // A restarted Vault begins with a longer election timeout.
  vault: {
    configure: configureVault,
    afterStart: unseal,
    elected: 'entering leader state',
    settleMs: 35_000,
    periodMs: 7500,
  },
};
/** Long enough for several of Vault's elections. */
const TIMEOUT_MS = 120_000;
/** The servers inherit no ETCD_* or VAULT_* variables. These turn off update checks and the probes of libraries in Vault. */
const ENVIRONMENT = {
  PATH: process.env.PATH,
  CHECKPOINT_DISABLE: '1',
  AWS_EC2_METADATA_DISABLED: 'true',
  SNOWFLAKE_DISABLE_PLATFORM_DETECTION: 'true',
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
};

const { values, positionals } = parseArgs({
  options: { crashes: { type: 'string', default: '40' } },
  allowPositionals: true,
});
const [program = 'etcd'] = positionals;
const crashes = Number(values.crashes);
if (!Object.hasOwn(SYSTEMS, program) || !Number.isInteger(crashes) || crashes < 1)
  fail('Usage: node scripts/bench/failover.mjs [etcd|vault] [--crashes N]');
const system = SYSTEMS[program];
const version = spawnSync(program, ['--version'], { encoding: 'utf8', env: ENVIRONMENT });
if (version.error) fail(`Cannot run ${program}. Is it on the PATH? conda-forge has a package.`);
console.log(version.stdout.split('\n')[0]);

const root = mkdtempSync(join(tmpdir(), `${program}-`));
/** @type {Map<Member, import('node:child_process').ChildProcess>} */
const processes = new Map();
process.on('exit', () => {
  for (const server of processes.values()) server.kill('SIGKILL');
  rmSync(root, { recursive: true, maxRetries: 5 });
});
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM']))
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

/** @type {Member[]} */
const members = [];
for (const name of ['S1', 'S2', 'S3'])
  members.push({ name, directory: join(root, name), peer: await freeAddress(), client: await freeAddress() });
/** Emits `elected` when `leader` has won an election. */
const cluster = new EventEmitter();
let leader = members[0];
let unsealKey = '';

const firstElection = nextElection();
for (const member of members) await start(member);
await firstElection;
/** @type {number[]} */
const times = [];
while (times.length < crashes) {
  await sleep(system.settleMs + Math.random() * system.periodMs);
  const [victim, killed] = [leader, performance.now()];
  processes.get(victim)?.kill('SIGKILL');
  await nextElection();
  times.push(Math.round(performance.now() - killed));
  console.error(`crash ${times.length} of ${crashes}: ${times.at(-1)} ms`);
  await start(victim);
}
times.sort((a, b) => a - b);
const [p10, p50, p90] = [10, 50, 90].map((percent) => times[Math.ceil((percent * times.length) / 100) - 1]);
console.log(`ms without a leader: 10 % ${p10}, median ${p50}, 90 % ${p90}`);
process.exit();

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @param {Member} member */
async function start(member) {
  mkdirSync(member.directory, { recursive: true, mode: 0o700 });
  const env = { ...ENVIRONMENT, HOME: root };
  const server = spawn(program, system.configure(member), { env, stdio: ['ignore', 'ignore', 'pipe'] });
  processes.set(member, server);
  let lastLine = '';
  createInterface(server.stderr).on('line', (line) => {
    lastLine = line;
    if (!line.includes(system.elected)) return;
    leader = member;
    cluster.emit('elected');
  });
  server.on('close', () => {
    if (!server.killed) fail(`${member.name} stopped: ${lastLine}`);
  });
  await system.afterStart?.(member);
}

function nextElection() {
  return once(cluster, 'elected', { signal: AbortSignal.timeout(TIMEOUT_MS) });
}

/** @param {Member} member */
function configureVault({ name, directory, peer, client }) {
  const config = {
    storage: { raft: { path: directory, node_id: name } },
    listener: { tcp: { address: client, cluster_address: peer, tls_disable: true } },
    api_addr: `http://${client}`,
    cluster_addr: `https://${peer}`,
    disable_mlock: true,
  };
  const file = join(directory, 'config.json');
  writeFileSync(file, JSON.stringify(config));
  return ['server', `-config=${file}`];
}

/**
 * Vault starts Raft only when it is unsealed. The first server creates the cluster, and the others join it.
 * @param {Member} member
 */
async function unseal(member) {
  const { initialized } = await callVault(member, 'init');
  if (!unsealKey)
    [unsealKey] = (await callVault(member, 'init', { secret_shares: 1, secret_threshold: 1 })).keys;
  else if (!initialized)
    await callVault(member, 'storage/raft/join', { leader_api_addr: `http://${leader.client}` });
  await callVault(member, 'unseal', { key: unsealKey });
}

/**
 * Retries until the server is ready for the request.
 * @param {Member} member
 * @param {string} path
 * @param {object} [body]
 * @returns {Promise<any>}
 */
async function callVault(member, path, body) {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const request = body ? { method: 'PUT', body: JSON.stringify(body), signal } : { signal };
  let problem = 'no response';
  while (!signal.aborted) {
    const response = await fetch(`http://${member.client}/v1/sys/${path}`, request).catch(() => null);
    if (response?.ok) return response.json();
    if (response) problem = await response.text();
    await sleep(500);
  }
  fail(`${member.name}, sys/${path}: ${problem}`);
}
