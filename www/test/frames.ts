// Builds frames, and the parts of frames, with default values. For unit tests and the gallery.

import { COPY, REFUSED } from '../diagrams/message-rows.ts';
import type { Ui } from '../diagrams/types.ts';
import {
  type ClientFrame,
  type ConfigurationFrame,
  type Frame,
  KINDS,
  type LogCell,
  type MessageFrame,
  type Operation,
  type OpFrame,
  type PacketKind,
  type ReadMode,
  type ServerFrame,
} from '../generated/engine.ts';
import { leaderOf } from '../run/explain/quorum.ts';
import { NO_HIGHLIGHT } from '../run/explain/violations.ts';

/** A server's configuration with all rules on. */
export function aConfiguration(voters: string[], outgoing: string[] = []): Required<ConfigurationFrame> {
  const sets = outgoing.length > 0 ? [voters, outgoing] : [voters];
  const majority = sets.map(({ length }) => Math.floor(length / 2) + 1);
  return { voters, outgoing, learners: [], needed: { majority, election: majority, commit: majority } };
}

export const aServer = (n: number, given: Partial<ServerFrame> = {}): ServerFrame => ({
  id: `S${n}`,
  up: true,
  unpowered: false,
  torn: false,
  paused: false,
  stalled: false,
  role: 'follower',
  term: 0,
  votedFor: null,
  votes: [],
  leader: null,
  commitIndex: 0,
  lastApplied: 0,
  lastIndex: 0,
  lastTerm: 0,
  syncedIndex: 0,
  writtenIndex: 0,
  claimedIndex: null,
  electionTimer: null,
  heartbeatTimer: null,
  progress: [],
  configuration: aConfiguration(['S1', 'S2', 'S3', 'S4', 'S5']),
  transfer: null,
  snapshot: null,
  unsynced: 0,
  clockAheadUs: 0,
  state: [],
  log: [],
  twoPhase: null,
  ...given,
});

/** `put x=1`, `del x`, `get x` or `get x lease` */
function operationOf(text: string): Operation {
  const [verb, key = '', rest] = text.split(/[ =]/);
  if (verb === 'put') return { type: 'Put', key, value: rest ?? '' };
  if (verb === 'del') return { type: 'Del', key };
  return rest ? { type: 'Read', key, mode: rest as ReadMode } : { type: 'Get', key };
}

export const anOp = (client: string, text: string, given: Partial<OpFrame> = {}): OpFrame => ({
  op: 0,
  client,
  nth: 1,
  operation: operationOf(text),
  text,
  seq: 0,
  invokedUs: 0,
  returnedUs: null,
  outcome: 'waiting',
  value: null,
  stale: false,
  ...given,
});

export const aClient = (n: number, given: Partial<ClientFrame> = {}): ClientFrame => ({
  id: `C${n}`,
  current: null,
  waiting: 0,
  last: null,
  ...given,
});

let messages = 0;
export const aMessage = (
  kind: PacketKind,
  from: string,
  to: string,
  /** The share of its way that it has covered at 1 s, from 0 to 1. */
  progress: number,
  given: Partial<MessageFrame> = {},
): MessageFrame => {
  messages += 1;
  const sentUs = 1_000_000 - Math.round(progress * 12_000);
  return {
    id: messages,
    seq: messages,
    from,
    to,
    kind,
    term: 1,
    entries: 0,
    success: null,
    sentUs,
    arrivesUs: sentUs + 12_000,
    heldUs: null,
    copy: false,
    text: '',
    ...given,
  };
};

/** A log from a text such as `1:no-op 1:x=1 2:del_y`. Each word is the term, a colon and the command. */
export const aLog = (words: string): LogCell[] =>
  words
    .split(' ')
    .filter(Boolean)
    .map((word, i) => {
      const [term, text] = word.split(':') as [string, string];
      const kind = text === 'no-op' ? 'noop' : /^S\d(_|$)/.test(text) ? 'configuration' : 'command';
      const cell = { index: i + 1, term: Number(term), kind, text: text.replaceAll('_', ' ') } as const;
      return text.includes('=') ? { ...cell, operation: operationOf(`put ${text}`) } : cell;
    });

/** A frame at 1 s. */
export const aFrame = (servers: ServerFrame[], given: Partial<Frame> = {}): Frame => ({
  atUs: 1_000_000,
  seq: 1000,
  endUs: 1_000_000,
  scenarioEndUs: null,
  live: true,
  ended: false,
  limit: null,
  title: 'A test',
  protocol: 'raft',
  seed: '1',
  settings: [],
  servers,
  clients: [],
  messages: [],
  lost: [],
  groups: null,
  cuts: [],
  reach: [],
  sides: [],
  configuration:
    (leaderOf({ servers }) ?? servers.find(({ up }) => up))?.configuration ??
    aConfiguration(servers.map(({ id }) => id)),
  plans: [],
  violations: [],
  linearizable: { verdict: 'yes' },
  said: null,
  saidHolds: null,
  branch: 0,
  version: 1,
  ...given,
});

export const aUi = (width: number, height: number, given: Partial<Ui> = {}): Ui => {
  const size = { width, height };
  return {
    size: { cluster: size, logs: size, 'space-time': size, timeline: size },
    selection: null,
    atUs: 0,
    partitionChoice: null,
    site: null,
    gesture: null,
    window: { fromUs: 0, toUs: 1_000_000 },
    logFrom: 1,
    highlight: NO_HIGHLIGHT,
    logCount: 10,
    logFollows: true,
    isOnStage: false,
    ...given,
  };
};

/** The messages in flight of a frame, in the format of `Session.arrows`. */
export const flightsOf = ({ messages, servers, clients }: Frame): Float64Array => {
  const lanes = [...servers, ...clients].map(({ id }) => id);
  const rows = messages.map((m) => [
    ...[m.seq, m.id, lanes.indexOf(m.from), lanes.indexOf(m.to)],
    KINDS.indexOf(m.kind) + (m.success === false ? REFUSED : 0) + (m.copy ? COPY : 0),
    ...[m.term ?? 0, m.sentUs, m.arrivesUs, m.heldUs ?? -1, m.entries],
  ]);
  return new Float64Array(rows.flat());
};

/** An election timer with this share of its time left at 1 s, from 0 to 1. */
export const timer = (left: number): { electionTimer: { setUs: number; deadlineUs: number } } => ({
  electionTimer: { setUs: 1_000_000 - (1 - left) * 200_000, deadlineUs: 1_000_000 + left * 200_000 },
});
