// Runs a continuation with the built-in Raft, and tells the result with the names, indices and commands of the trace.

import { clusterState } from '../../base/engine/cluster-state.ts';
import { type Engine, isRefusal } from '../../base/engine/engine.ts';
import type { Name } from '../../diagrams/types.ts';
import {
  type Frame,
  type Note,
  ONE_BY_ONE,
  type ServerFrame,
  type TraceEvent,
} from '../../generated/engine.ts';
import type { LinkedEntry, RecordedState } from '../../generated/recording.ts';
import { list } from '../../run/explain/format.ts';
import { CANDIDATE_CLAUSES } from '../../run/explain/refusals.ts';
import type { Continuation } from './continuation.ts';
import type { Moment } from './frames.ts';
import { lastOf, logUpTo, NEW_SERVER, type Replay } from './replay.ts';

/** What the built-in Raft does until all voters have the same committed log. */
export interface Answer extends Moment {
  /** Its elections, one sentence for each thing that happens. */
  readonly story: readonly string[];
}

/** How long the cluster may take, and how often it is looked at, in µs of simulated time. */
const [LONGEST_US, LOOK_US] = [10_000_000, 50_000];
/** No log of a continuation gets longer. */
const LOG_COUNT = 200;

/** The answer, or why the engine refuses the scenario. */
export function answerTo(
  engine: Pick<Engine, 'open'>,
  replay: Replay,
  continuation: Continuation,
): Answer | string {
  try {
    const session = engine.open(continuation.text);
    for (let atUs = 0; atUs < LONGEST_US && !isSettled(clusterState(session)); atUs += LOOK_US)
      session.seek(atUs);
    const [{ servers }, events] = [session.frame(1, LOG_COUNT), session.events(0, session.seq())];
    session.free();
    const entries = [...replay.run.entries];
    const stateOf = (name: Name) =>
      recorded(servers[continuation.order.indexOf(name)] as ServerFrame, continuation, entries);
    return {
      story: storyOf(events, continuation.order),
      entries,
      majority: replay.run.majority,
      cluster: new Map(replay.names.map((name) => [name, stateOf(name)])),
    };
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return `The built-in Raft cannot start from this state: ${thrown.message}`;
  }
}

function isSettled({ servers }: Frame): boolean {
  const leader = servers.find(({ role }) => role === 'leader');
  const voters = servers.filter(({ id }) => leader?.configuration.voters.includes(id));
  return leader !== undefined && voters.every(({ commitIndex }) => commitIndex === leader.lastIndex);
}

/** A simulated server as the trace would show it. Its new entries are added to `entries`. */
function recorded(
  server: ServerFrame,
  { cluster, order, indices }: Continuation,
  entries: LinkedEntry[],
): RecordedState {
  const nameOf = (id: Name) => order[Number(id.slice(1)) - 1] as Name;
  let [log, commit]: [number | null, number] = [null, 0];
  for (const { index, term, kind, text } of server.log) {
    if (kind === 'command') {
      const original = indices[index - 1] ?? 0;
      const logs = [...cluster.values()].map((state) => logUpTo(entries, state.log, original));
      log =
        logs.find((one) => lastOf(entries, one).index === original && lastOf(entries, one).term === term) ??
        null;
    } else log = entries.push({ before: log, index: lastOf(entries, log).index + 1, term, text }) - 1;
    if (index <= server.commitIndex) commit = lastOf(entries, log).index;
  }
  const { role, term, votedFor, configuration } = server;
  return {
    ...NEW_SERVER,
    role,
    term,
    log,
    commit,
    vote: votedFor && nameOf(votedFor),
    voters: configuration.voters.map(nameOf),
    majority: configuration.needed?.majority[0] ?? configuration.voters.length,
  };
}

function storyOf(events: readonly TraceEvent[], order: readonly Name[]): string[] {
  /** Servers that do the same in the same term share a sentence. */
  const told = new Map<string, { servers: Set<Name>; verb: string; rest: string }>();
  let term = 0;
  for (const { event } of events) {
    if (event.type !== 'Noted') continue;
    if (event.note.type === 'Became') term = Math.max(term, event.note.term);
    const [verb, rest] = wordsFor(event.note, event.server, order) ?? [];
    if (verb === undefined || rest === undefined) continue;
    const key = `${term} ${verb} ${rest}`;
    const servers = told.get(key)?.servers ?? new Set();
    told.set(key, { servers: servers.add(order[event.server - 1] as Name), verb, rest });
  }
  return [...told.values()].map(
    ({ servers, verb, rest }) =>
      `${servers.size > ONE_BY_ONE ? `${servers.size} servers` : list(order.filter((name) => servers.has(name)))} ${verb}${servers.size === 1 ? 's' : ''} ${rest}.`,
  );
}

function wordsFor(note: Note, server: number, order: readonly Name[]): [verb: string, rest: string] | null {
  switch (note.type) {
    case 'Became':
      if (note.role === 'leader') return ['become', `leader of term ${note.term}`];
      return note.role === 'candidate' ? ['ask', `for votes in term ${note.term}`] : null;
    case 'VoteGranted':
      return note.candidate === server ? null : ['vote', `for ${order[note.candidate - 1]}`];
    case 'VoteRefused':
      return ['refuse', `to vote for ${order[note.candidate - 1]}${CANDIDATE_CLAUSES[note.because.type]}`];
    case 'Truncated':
      return ['replace', 'entries that conflict with the leader’s log (§5.3)'];
    default:
      return null;
  }
}
