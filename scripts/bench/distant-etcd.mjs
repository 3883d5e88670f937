// A real etcd cluster on the loopback interface, in which a proxy before each member delays the traffic of its peers.

import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { etcdArguments, freeAddress } from './local-servers.mjs';

/** @typedef {import('./local-servers.mjs').Member & { listening: string }} Member */

const TIMEOUT_MS = 60_000;
/** A timer can be late by this much. */
const TIMER_SLACK_MS = 1.5;

/** @param {string} address */
const portOf = (address) => Number(address.split(':')[1]);

/** Timers are too coarse, so the last moments are spent in a loop. @param {number} ms @param {() => void} act */
function after(ms, act) {
  const due = performance.now() + ms;
  function finish() {
    while (performance.now() < due);
    act();
  }
  if (ms < 1 + TIMER_SLACK_MS) finish();
  else setTimeout(finish, ms - TIMER_SLACK_MS);
}

/** Emits `elected` with the member that has won an election. */
export class DistantEtcd extends EventEmitter {
  /** @type {Member[]} */
  members = [];
  /** @type {Map<Member, import('node:child_process').ChildProcess>} */
  #processes = new Map();
  #root = mkdtempSync(join(tmpdir(), 'etcd-'));

  /**
   * @param {readonly string[]} names
   * @param {(from: string, to: string) => number} delayMs one way
   */
  async begin(names, delayMs) {
    process.on('exit', () => {
      for (const member of this.members) this.kill(member);
      rmSync(this.#root, { recursive: true, maxRetries: 5 });
    });
    for (const name of names) {
      const [peer, listening, client] = [await freeAddress(), await freeAddress(), await freeAddress()];
      const member = { name, directory: join(this.#root, name), peer, listening, client };
      this.members.push(member);
      createServer({ noDelay: true }, (socket) => this.#relay(socket, member, delayMs)).listen(
        portOf(peer),
        '127.0.0.1',
      );
    }
    const elected = this.nextLeader();
    for (const member of this.members) this.start(member);
    await elected;
  }

  /**
   * A peer names itself in its first request.
   * @param {import('node:net').Socket} socket @param {Member} member @param {(from: string, to: string) => number} delayMs
   */
  #relay(socket, member, delayMs) {
    const upstream = connect({ host: '127.0.0.1', port: portOf(member.listening), noDelay: true });
    let ms = 0;
    socket.once('data', (first) => {
      const [, peer] = /^X-Peerurls: http:\/\/(\S+)/im.exec(String(first)) ?? [];
      const sender = this.members.find((one) => one.peer === peer);
      ms = sender ? delayMs(sender.name, member.name) : 0;
    });
    for (const [from, to] of [
      [socket, upstream],
      [upstream, socket],
    ]) {
      from.on('data', (chunk) => after(ms, () => to.write(chunk)));
      from.on('close', () => after(ms, () => to.destroy()));
      from.on('error', () => {}); // a killed member resets its connections
    }
  }

  /** @param {Member} member */
  start(member) {
    const env = { PATH: process.env.PATH, HOME: this.#root };
    const server = spawn('etcd', etcdArguments(member, this.members, member.listening), {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#processes.set(member, server);
    createInterface(server.stderr).on('line', (line) => {
      if (line.includes('became leader at term')) this.emit('elected', member);
    });
  }

  /** @param {Member} member */
  kill(member) {
    this.#processes.get(member)?.kill('SIGKILL');
  }

  /** @returns {Promise<Member>} */
  async nextLeader() {
    const [member] = await once(this, 'elected', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    return member;
  }

  /** @param {Member} member @param {string} path @param {object} body @returns {Promise<any>} */
  async call(member, path, body) {
    const sent = request(`http://${member.client}/v3/${path}`, {
      method: 'POST',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const [response] = await once(sent.end(JSON.stringify(body)), 'response');
    const answer = await json(response);
    if (response.statusCode !== 200) throw new Error(`${member.name}, ${path}: ${JSON.stringify(answer)}`);
    return answer;
  }

  /**
   * Makes a gRPC call, as etcd's clients do. The JSON gateway of `call` would add milliseconds.
   * @param {import('node:http2').ClientHttp2Session} connection @param {string} method @param {readonly number[]} message as a protocol buffer
   */
  async request(connection, method, message) {
    const headers = {
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    };
    const stream = connection.request(headers).end(Buffer.from([0, 0, 0, 0, message.length, ...message]));
    const [trailers] = await once(stream.resume(), 'trailers', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (trailers['grpc-status'] !== '0') throw new Error(`${method}: ${trailers['grpc-message']}`);
  }

  /** Waits until all members run and follow this one. @param {Member} wanted */
  async lead(wanted) {
    for (const deadline = AbortSignal.timeout(TIMEOUT_MS); ; await sleep(300)) {
      deadline.throwIfAborted();
      const all = await Promise.all(
        this.members.map((one) => this.call(one, 'maintenance/status', {})),
      ).catch(() => null);
      if (!all) continue;
      const targetID = all[this.members.indexOf(wanted)].header.member_id;
      if (all.every(({ leader }) => leader === targetID)) return;
      const leader = this.members[all.findIndex(({ header, leader }) => header.member_id === leader)];
      if (leader) await this.call(leader, 'maintenance/transfer-leadership', { targetID }).catch(() => {});
    }
  }
}
