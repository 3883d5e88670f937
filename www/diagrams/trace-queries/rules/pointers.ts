// Says which event a sentence of the narrator is about. A story has that sentence only as text, so it keeps the pointer in its field `rule`.

import { packetOf, sendingOf } from '../../../base/engine/causes.ts';
import type { TraceEvent } from '../../../generated/engine.ts';
import { valuesIn } from '../../../run/explain/caption.ts';
import { type Statement, subjectsOf } from '../../../run/explain/claims.ts';
import { serverName } from '../../../run/explain/format.ts';
import { isRead } from '../../../run/explain/operation.ts';
import type { NarrationStep } from '../../../run/explain/steps.ts';
import type { RuleEvidence } from './evidence.ts';

/** A sentence of the stage or of a panel, as `chooseSentence` returns it. */
export type ToldSentence = Statement & Partial<Pick<NarrationStep, 'seq' | 'atUs' | 'kind' | 'expiresUs'>>;

/** Links contain these words, so none can change. */
// biome-ignore format: a list of words
export const POINTED_SUBJECTS = [
  'timeout', 'vote-refused', 'split-vote', 'win', 'step-down', 'transfer', 'append-refused', 'overwritten', 'snapshot', 'commit',
  'open-entry', 'lost-forward', 'waiting-read', 'stale-read',
] as const;

export interface RulePointer {
  readonly about: (typeof POINTED_SUBJECTS)[number];
  /** When the event happened. For something that waits, the moment of the sentence. */
  readonly atUs: number;
  readonly server?: string;
  /** An index in the log. */
  readonly entry?: number;
  readonly op?: number;
}

/** How far back a sentence can be about a stale read. */
const RECENT_US = 2_000_000;

/** What a sentence that is shown at `atUs` can be about, the most important first. */
export function* pointersOf(run: RuleEvidence, said: ToldSentence, atUs: number): Generator<RulePointer> {
  const { kind, seq, claims = [] } = said;
  // These kinds have no event of their own. Any event can complete the sentence that an entry is stuck.
  const hasEvent = kind !== 'outcome' && kind !== 'start' && kind !== 'opening' && kind !== 'written';
  const event =
    hasEvent && seq !== undefined && atUs < (said.expiresUs ?? Infinity) ? run.trace.event(seq) : null;
  if (event && event.atUs === said.atUs) yield* ofNarrated(run, event, said, atUs);
  if (said.way && said.explainedIn) yield* latestStaleRead(run, atUs);
  for (const claim of claims) {
    const [server] = claim.names;
    if (claim.type === 'entry' && claim.is === 'open' && server)
      yield { about: 'open-entry', atUs, server, entry: claim.index };
    // “S2 now leads, and x=1 survives.”
    if (kind === 'outcome' && said.explainedIn && claim.type === 'role' && server)
      yield* latestWin(run, server, atUs);
  }
}

/** `traceEvent` has completed a step of the narration. */
function* ofNarrated(
  run: RuleEvidence,
  traceEvent: TraceEvent,
  said: ToldSentence,
  nowUs: number,
): Generator<RulePointer> {
  const { event, atUs, seq, cause } = traceEvent;
  const { kind, claims = [], actors = [], asideActors = [] } = said;
  const [headline] = said.phrases?.clauses ?? [];
  if (Array.isArray(headline) && headline[2] === 'split-vote') yield { about: 'split-vote', atUs };
  if (kind === 'stalemate') return;
  if (kind === 'lost') {
    yield* ofDefeat(run, traceEvent);
    return;
  }
  if (event.type === 'Committed')
    for (const claim of claims.toReversed())
      if (claim.type === 'entry' && claim.is === 'committed')
        yield { about: 'commit', atUs, entry: claim.index };
  if (event.type === 'Returned') yield* ofResult(run, traceEvent, event.op);
  const packet = event.type === 'Lost' ? packetOf(cause, run.trace) : null;
  if (packet?.type === 'Forwarded' && packet.packet.type === 'Request')
    yield { about: 'lost-forward', atUs, op: packet.packet.op };
  const isWaiting = claims.some((claim) => claim.type === 'client' && claim.is === 'waiting');
  if (
    isWaiting &&
    event.type === 'Sent' &&
    (event.packet.type === 'Query' || event.packet.type === 'Request')
  )
    yield {
      about: event.packet.type === 'Query' ? 'waiting-read' : 'lost-forward',
      atUs: nowUs,
      op: event.packet.op,
    };

  const named = [
    ...actors,
    ...asideActors,
    ...subjectsOf(claims),
    ...valuesIn(said).map(({ words }) => words),
  ];
  const own = ofServerEvent(traceEvent);
  if (own && named.includes(own.server)) yield own.about === 'transfer' ? { ...own, atUs: nowUs } : own;
  if (!said.explainedIn) return;
  // Two steps of one instant can share a sentence: “S1 resumed. It learns of term 2 and steps down.”
  for (const later of run.between(seq + 1, Infinity)) {
    if (later.atUs > atUs) break;
    const aside = ofServerEvent(later);
    if (aside && asideActors.includes(aside.server)) yield aside;
  }
}

function ofServerEvent({ event, atUs }: TraceEvent): (RulePointer & { readonly server: string }) | null {
  if (event.type === 'Restored') return { about: 'snapshot', atUs, server: serverName(event.server) };
  if (event.type !== 'Noted') return null;
  const { note } = event;
  const where = { atUs, server: serverName(event.server) };
  switch (note.type) {
    case 'Became':
      if (note.role === 'follower') return { about: 'step-down', ...where };
      return { about: note.role === 'leader' ? 'win' : 'timeout', ...where };
    case 'QuorumLost':
      return { about: 'step-down', ...where };
    case 'VoteRefused':
      return { about: 'vote-refused', ...where };
    case 'AppendRefused':
      return { about: 'append-refused', ...where };
    case 'Truncated':
      return { about: 'overwritten', ...where };
    case 'TransferStarted':
    case 'TransferAborted':
      return { about: 'transfer', ...where };
    default:
      return null;
  }
}

/** A client has got its answer, or has given up. */
function* ofResult(
  run: RuleEvidence,
  { event, atUs, cause }: TraceEvent,
  op: number,
): Generator<RulePointer> {
  const outcome = event.type === 'Returned' && event.outcome.type;
  if (outcome === 'Unknown')
    for (const about of ['waiting-read', 'open-entry', 'lost-forward'] as const) yield { about, atUs, op };
  const operation = run.trace.operation(op);
  if (outcome !== 'Ok' || !operation || operation.type === 'LeaderWrite' || isRead(operation)) return;
  // A leader answers in the instant in which it commits.
  yield { about: 'commit', atUs: sendingOf(cause, run.trace)?.atUs ?? atUs, op };
}

function* latestStaleRead({ session }: RuleEvidence, atUs: number): Generator<RulePointer> {
  const reads = session.lanes(Math.max(0, atUs - RECENT_US), atUs).ops;
  const [read] = reads
    .filter(({ stale, returnedUs }) => stale && (returnedUs ?? Infinity) <= atUs)
    .sort((a, b) => (b.returnedUs ?? 0) - (a.returnedUs ?? 0));
  if (read?.returnedUs) yield { about: 'stale-read', atUs: read.returnedUs, op: read.op };
}

function* latestWin(run: RuleEvidence, server: string, atUs: number): Generator<RulePointer> {
  for (const earlier of run.before(run.stretch(atUs, atUs).endSeq)) {
    const pointer = ofServerEvent(earlier);
    if (pointer?.about !== 'win' || pointer.server !== server) continue;
    yield pointer;
    return;
  }
}

/** A candidate has received one refusal too many, or has heard of the winner. If any voter had a better log, the sentence says that. */
function* ofDefeat(run: RuleEvidence, { event: last, cause, seq, atUs }: TraceEvent): Generator<RulePointer> {
  const packet = packetOf(cause, run.trace);
  if (packet?.type !== 'Raft') return;
  const { from, to: candidate, term } = packet.message;
  if (last.type !== 'Delivered') {
    // If a later term has begun, the sentence says only that.
    if (run.session.roleAt(seq, candidate)?.term === term) yield* latestWin(run, serverName(from), atUs);
    return;
  }
  const replied = new Set([from]);
  let chosen: TraceEvent | null = null;
  for (const earlier of run.before(seq)) {
    const { event } = earlier;
    const arrived = event.type === 'Delivered' ? packetOf(earlier.cause, run.trace) : null;
    if (
      arrived?.type === 'Raft' &&
      arrived.message.to === candidate &&
      arrived.message.body.type === 'RequestVoteReply'
    )
      replied.add(arrived.message.from);
    if (event.type !== 'Noted') continue;
    const { server, note } = event;
    if (server === candidate && note.type === 'Became') break;
    if (note.type !== 'VoteRefused' || note.candidate !== candidate || !replied.has(server)) continue;
    if (!chosen || note.because.type === 'AlreadyVoted' || note.because.type === 'LogBehind')
      chosen = earlier;
    if (note.because.type === 'LogBehind') break;
  }
  const pointer = chosen && ofServerEvent(chosen);
  if (pointer) yield pointer;
}
