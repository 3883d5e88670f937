// One moment of a recording, in the form that the diagrams draw.

import type { Name } from '../../diagrams/types.ts';
import type { Frame, MessageFrame, Needed, ServerFrame } from '../../generated/engine.ts';
import type { LinkedEntry, RecordedState } from '../../generated/recording.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { withVisibleConflicts } from './conflicts.ts';
import { type Cluster, entriesOf, lastOf, type Replay } from './replay.ts';
import { conditionOf, faultAt, networkOf } from './world.ts';

/** Servers, and the entries of their logs. */
export interface Moment {
  readonly cluster: Cluster;
  readonly entries: readonly LinkedEntry[];
  /** How many of all servers are a majority. */
  readonly majority: number;
}

/** The part of the logs that is drawn. */
export interface LogPart {
  readonly logFrom: number;
  readonly logCount: number;
}

/** More messages than this would hide the cluster. */
const MOST_IN_FLIGHT = 100;

/** The kind that a message without one is drawn as. It has a plain arrow and a plain dot. */
export const PLAIN_KIND = 'AppendEntries';

/** What no line says about a server. */
const UNTOLD = {
  up: true,
  unpowered: false,
  torn: false,
  paused: false,
  stalled: false,
  leader: null,
  claimedIndex: null,
  electionTimer: null,
  heartbeatTimer: null,
  progress: [],
  transfer: null,
  unsynced: 0,
  clockAheadUs: 0,
  state: [],
  twoPhase: null,
} satisfies Partial<ServerFrame>;

/** A frame without servers. */
const EMPTY: Frame = {
  atUs: 0,
  seq: 0,
  endUs: 0,
  scenarioEndUs: null,
  live: false,
  ended: false,
  limit: null,
  title: '',
  protocol: 'raft',
  seed: '',
  settings: [],
  servers: [],
  clients: [],
  messages: [],
  lost: [],
  groups: null,
  cuts: [],
  reach: [],
  sides: [],
  configuration: { voters: [], outgoing: [], learners: [] },
  plans: [],
  violations: [],
  linearizable: { verdict: 'unknown' },
  said: null,
  saidHolds: null,
  branch: 0,
  version: 0,
};

export const momentAt = (replay: Replay, at: number): Moment => ({
  cluster: replay.clusterAt(at),
  entries: replay.run.entries,
  majority: replay.run.majority,
});

/** The first index to draw: the wanted one, or the one that shows the end of the logs if that is earlier. */
export function firstIndex({ cluster, entries }: Moment, wanted: number | null, count: number): number {
  const longest = Math.max(0, ...[...cluster.values()].map(({ log }) => lastOf(entries, log).index));
  return Math.max(1, Math.min(wanted ?? Infinity, longest + 2 - count));
}

/** A recording has one set of voters, and no rule is off in it. */
const neededOf = (majority: number): Needed => ({
  majority: [majority],
  election: [majority],
  commit: [majority],
});

/** The servers without their messages. */
export function stillFrame(moment: Moment, part: LogPart): Frame {
  const servers = [...moment.cluster].map(([name, state]) => serverFrame(name, state, moment, part));
  const [mostUpToDate] = servers.toSorted((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  const { configuration } = leaderOf({ servers }) ?? mostUpToDate ?? EMPTY;
  return { ...EMPTY, configuration, servers: withVisibleConflicts(servers) };
}

export function frameAt(replay: Replay, atUs: number, part: LogPart): Frame {
  const at = replay.stepAt(atUs);
  const still = stillFrame(momentAt(replay, at), part);
  return {
    ...still,
    ...networkOf(replay, faultAt(replay, atUs)),
    servers: still.servers.map((server) => ({ ...server, ...conditionOf(replay, server.id, atUs) })),
    atUs,
    seq: at + 1,
    endUs: replay.endUs,
    messages: inFlight(replay, atUs),
  };
}

function serverFrame(
  id: Name,
  state: RecordedState,
  { cluster, entries, majority }: Moment,
  { logFrom, logCount }: LogPart,
): ServerFrame {
  const { role, term, vote, commit, log, base, voters } = state;
  const { index: lastIndex, term: lastTerm } = lastOf(entries, log);
  const from = Math.max(Math.floor(logFrom), (base?.[0] ?? 0) + 1);
  const votes = [...cluster].filter(([, other]) => other.term === term && other.vote === id);
  return {
    ...UNTOLD,
    id,
    role,
    term,
    lastIndex,
    lastTerm,
    votedFor: vote,
    votes: role === 'preCandidate' ? [] : votes.map(([name]) => name),
    commitIndex: commit,
    lastApplied: commit,
    syncedIndex: lastIndex,
    writtenIndex: lastIndex,
    configuration: {
      voters: [...(voters ?? cluster.keys())],
      outgoing: [],
      learners: [],
      needed: neededOf(state.majority ?? majority),
    },
    snapshot: base && { lastIndex: base[0], lastTerm: base[1] },
    log: entriesOf(entries, log, from, logFrom + logCount).map((entry) => ({ ...entry, kind: 'command' })),
  };
}

/** The messages that have been sent and will arrive. Only a simulated world knows how far the others get. */
function inFlight(replay: Replay, atUs: number): MessageFrame[] {
  const found: MessageFrame[] = [];
  replay.run.messages.forEach((message, id) => {
    const { sent, received, fate, kind = PLAIN_KIND, label = '', original } = message;
    const [sentUs, endUs] = [replay.timeOf(sent), received === null ? fate?.atUs : replay.timeOf(received)];
    const isHeld = fate?.kind === 'held';
    if (sentUs > atUs || endUs === undefined || (endUs <= atUs && !isHeld)) return;
    const endsHalfWay = isHeld || fate?.kind === 'lost' || fate?.kind === 'cut';
    found.push({
      ...message,
      id,
      seq: sent,
      kind,
      sentUs,
      arrivesUs: endsHalfWay ? 2 * endUs - sentUs : endUs,
      heldUs: isHeld && endUs <= atUs ? endUs : null,
      copy: original !== undefined,
      text: label,
    });
  });
  return found.slice(-MOST_IN_FLIGHT);
}
