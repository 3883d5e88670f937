// Measures how long three real etcd servers on this machine have no leader after `kill -9`. `etcd` must be on the PATH.
//
// `--crashes N`   how often the leader is killed (40)

import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

const { values: options } = parseArgs({ options: { crashes: { type: 'string', default: '40' } } });
/** A restarted server needs some time to follow the leader. */
const SETTLE_MS = 2000;
const HEARTBEAT_MS = 100;

const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
const members = await Promise.all(
  ['S1', 'S2', 'S3'].map(async (name) => ({ name, peer: await freeAddress(), client: await freeAddress() })),
);
/** Emits `leader` with the member that has won an election, and `error` if etcd does not start. */
const cluster = new EventEmitter();
const processes = new Map();

try {
  members.forEach(start);
  let leader = await nextLeader();
  cluster.on('leader', (member) => {
    leader = member;
  });
  const times = [];
  while (times.length < Number(options.crashes)) {
    await sleep(SETTLE_MS + Math.random() * HEARTBEAT_MS);
    const [victim, killed] = [leader, performance.now()];
    processes.get(victim).kill('SIGKILL');
    await nextLeader();
    times.push(performance.now() - killed);
    start(victim);
  }
  times.sort((a, b) => a - b);
  const percentile = (share) => Math.round(times[Math.ceil(share * times.length) - 1]);
  console.log(`ms without a leader: median ${percentile(0.5)}, 90 % ${percentile(0.9)}`);
} finally {
  for (const etcd of processes.values()) etcd.kill('SIGKILL');
  rmSync(folder, { recursive: true, maxRetries: 5 });
}

async function freeAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  server.close();
  return `http://127.0.0.1:${port}`;
}

function start(member) {
  const flags = {
    name: member.name,
    'data-dir': join(folder, member.name),
    'listen-peer-urls': member.peer,
    'initial-advertise-peer-urls': member.peer,
    'listen-client-urls': member.client,
    'advertise-client-urls': member.client,
    'initial-cluster': members.map(({ name, peer }) => `${name}=${peer}`).join(','),
    'pre-vote': true,
  };
  const words = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
  const etcd = spawn('etcd', words, { stdio: ['ignore', 'ignore', 'pipe'] });
  etcd.on('error', (error) => cluster.emit('error', error));
  createInterface(etcd.stderr).on('line', (line) => {
    if (line.includes('became leader at term')) cluster.emit('leader', member);
  });
  processes.set(member, etcd);
}

async function nextLeader() {
  const [leader] = await once(cluster, 'leader', { signal: AbortSignal.timeout(30_000) });
  return leader;
}
