// Chooses who asks whom for what when the ways to read are compared, and writes the commands that ask.

import { exceptions, settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { leaderOf } from '../explain/quorum.ts';
import type { ReadQuestion } from '../explain/read-reasons.ts';
import type { Way } from '../explain/ways-to-read.ts';
import { ask, partition, set } from './commands.ts';
import { grow } from './regions.ts';

const MOST_CLIENTS = 9;

const exists = ({ clients }: Frame, client: string): boolean => clients.some(({ id }) => id === client);

/** A new client joins the run, and the picture, only when a row is played. Until then its name would mean nothing to the reader. */
export const isNewClient = (frame: Frame, client: string): boolean => !exists(frame, client);

/** The question for sentences, which describe a new client instead of naming it. */
export const wordedQuestion = (frame: Frame, question: ReadQuestion): ReadQuestion =>
  isNewClient(frame, question.client) ? { ...question, client: t('the new client') } : question;

/** The clients that can ask at once: those that wait for nothing, and a new one. Without any, the read has to queue. */
export function askers({ clients }: Frame): readonly string[] {
  const idle = clients.filter(({ current }) => current === null).map(({ id }) => id);
  if (clients.length < MOST_CLIENTS) return [...idle, `C${clients.length + 1}`];
  return idle.length > 0 ? idle : clients.map(({ id }) => id);
}

/** The keys that clients have used last, the latest first, and then those that servers store. */
export function keysOf({ clients, servers }: Frame): readonly string[] {
  const used = clients
    .flatMap(({ current, last }) => [current ?? [], last ?? []].flat())
    .sort((a, b) => b.seq - a.seq)
    .map(({ operation }) => operation.key);
  const keys = [...new Set([...used, ...servers.flatMap(({ state }) => state.map(({ key }) => key))])];
  return keys.length > 0 ? keys : ['x'];
}

/**
 * The question to ask at this moment: what the reader wishes, as far as that is possible. Otherwise a client asks on its own side of the
 * network, and it asks the leader of the oldest term, whose answers differ most.
 */
export function questionAt(frame: Frame, wish: Partial<ReadQuestion>): ReadQuestion {
  const running = frame.servers.filter(({ up }) => up);
  const leaders = running.filter(({ role }) => role === 'leader').sort((a, b) => a.term - b.term);
  const wished = frame.servers.find(({ id }) => id === wish.server);
  const server = (wished ?? leaders[0] ?? running[0])?.id ?? 'S1';
  const side = frame.groups?.find((group) => group.includes(server));
  const possible = askers(frame);
  const client =
    possible.find((id) => id === wish.client) ??
    possible.find((id) => !side || side.includes(id) || !exists(frame, id)) ??
    possible[0] ??
    'C1';
  const key = wish.key !== undefined && /^[\w.-]{1,32}$/.test(wish.key) ? wish.key : keysOf(frame)[0];
  return { client, server, key: key ?? 'x' };
}

/** The time in which a leader sends a heartbeat and gets the replies, rounded up to milliseconds. */
export function roundUs({ settings, regions }: Frame): number {
  const latencies = [settingValue(settings, 'latency')];
  if (regions) latencies.push(...exceptions(settings, 'latency').map(({ value }) => value));
  const us = settingValue(settings, 'heartbeat') + 2 * Math.max(...latencies.map(({ maxUs }) => maxUs));
  return Math.ceil(us / 1000) * 1000;
}

/** The commands that ask a question in one way. */
export function readCommands(frame: Frame, question: ReadQuestion, way: Way): readonly Command[] {
  const { client, server, key } = question;
  const setup = clientSetup(frame, question);
  if (way === 'log' && settingValue(frame.settings, 'reads') !== 'log') setup.push(set('reads', 'log'));
  if (way === 'lease' && settingValue(frame.settings, 'stickiness') === 'off') {
    setup.push(set('stickiness', 'on'));
    // A leader gets its first lease with the next round of heartbeats.
    if (leaderOf(frame)) setup.push({ type: 'wait', us: roundUs(frame) });
  }
  return [
    ...setup,
    ask(client, way === 'log' ? { type: 'Get', key } : { type: 'Read', key, mode: way }, server),
  ];
}

/** Adds the client on the side of the server, unless it exists. */
export function clientSetup(frame: Frame, { client, server }: ReadQuestion): Command[] {
  if (exists(frame, client)) return [];
  const { groups, clients } = frame;
  const add = grow('clients', clients.length + 1, frame, server);
  if (!groups?.some((group) => group.includes(server))) return [add];
  return [add, partition(...groups.map((group) => (group.includes(server) ? [...group, client] : group)))];
}
