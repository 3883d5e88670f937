// What the benchmarks of real systems share. Their servers listen on the loopback interface only.

import { once } from 'node:events';
import { createServer } from 'node:net';

/** @typedef {{ name: string, directory: string, peer: string, client: string }} Member `peer` and `client` are host:port. */

export async function freeAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  server.close();
  return `127.0.0.1:${port}`;
}

/**
 * @param {Member} member
 * @param {readonly Member[]} members
 * @param {string} listening where it listens for its peers, if a proxy has the address `peer`
 */
export function etcdArguments(member, members, listening = member.peer) {
  const flags = {
    name: member.name,
    'data-dir': member.directory,
    'listen-peer-urls': `http://${listening}`,
    'initial-advertise-peer-urls': `http://${member.peer}`,
    'listen-client-urls': `http://${member.client}`,
    'advertise-client-urls': `http://${member.client}`,
    'initial-cluster': members.map(({ name, peer }) => `${name}=http://${peer}`).join(','),
    'pre-vote': true,
  };
  return Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
}
