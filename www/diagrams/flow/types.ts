// What the message flow shows. `trace-queries/flow/` reads it from a run.
//
// Each fact carries the number of its event, so one reading serves every playhead. A fact is known at the playhead `seq` if its number
// is smaller. What has not happened has the number `Infinity`.

import type {
  Configuration,
  Entry,
  Event,
  LogCell,
  Majority,
  ProgressState,
  Refusal,
  WordedOperation,
} from '../../generated/engine.ts';
import { bodyOf, type Transmission } from '../transmission.ts';
import type { Name } from '../types.ts';

/** One message. A long run has 100,000 of them, so their packets are not kept. */
export interface Trip {
  readonly id: number;
  readonly seq: number;
  readonly sentUs: number;
  /** When it arrived or was lost; until then, when it is due. */
  endUs: number;
  endSeq: number;
  /** When it was held and released, in turn. */
  holds: readonly number[];
  isLost: boolean;
}

/** One receiver of a round. */
export interface FlowMark {
  readonly to: Name;
  readonly request: Trip;
  reply: Trip | null;
  isRefused: boolean;
  refusal: Refusal | null;
  /** When the receiver ignored the request, or the sender a reply that it would otherwise have counted. */
  ignoredSeq: number;
  /** When the receiver crashed with its reply unsent. */
  silencedSeq: number;
  /** When the request or its reply arrived after being held, after a later band, or after the reply to a later row. */
  lateSeq: number;
}

/** The kinds whose marks stand for a request and its reply. */
const WITH_REPLY = [
  'vote',
  'pre-vote',
  'append',
  'probe',
  'heartbeat',
  'read',
  'snapshot',
  'read-index',
] as const;

/** `request` and `answer` belong to a client's operation. `other` is a TimeoutNow, or a duplicate of a reply. */
export type RoundKind = (typeof WITH_REPLY)[number] | 'request' | 'answer' | 'other';

/** A change of the members among the entries of a commit. */
export interface CommittedChange {
  readonly index: number;
  readonly configuration: Configuration;
  readonly removed: readonly Name[];
}

export type RoundResult =
  | { readonly kind: 'leads' | 'steps-down' | 'withdraws'; readonly server: Name }
  | { readonly kind: 'wins-pre-vote' | 'committed' | 'still-leader' | 'stale' | 'failed' }
  | {
      readonly kind: 'commits';
      readonly server: Name;
      readonly index: number;
      readonly change: CommittedChange | null;
    }
  /** `cells` are the first few of the removed entries. */
  | { readonly kind: 'replaces'; readonly cells: readonly LogCell[]; readonly count: number };

/** A number is the term in which the server leads. Other running servers are missing. */
export type Lifelines = ReadonlyMap<Name, number | 'down' | 'paused'>;

interface RowBase {
  /** The event with which it began. No other row of its type has the same. */
  readonly id: number;
  /** When it appeared. A heartbeat appears only once it shows something new. */
  seq: number;
  atUs: number;
  lifelines: Lifelines;
}

export interface FlowRound extends RowBase {
  readonly type: 'round';
  readonly kind: RoundKind;
  /** The first request as it was sent, for the row's sender and label. */
  readonly first: Transmission;
  /** For an answer to a client: the operation that it answers. */
  readonly operation: WordedOperation | null;
  readonly marks: FlowMark[];
  /** The followers to which the leader could not send new entries yet. */
  unsent: ReadonlyMap<Name, ProgressState> | null;
  /** The sender's voters, and when it counted each server; `null` if it needs no majority. */
  tally: { readonly sets: readonly Majority[]; readonly counted: Map<Name, number> } | null;
  readonly results: (RoundResult & { readonly seq: number })[];
  /** When a bracket joined it to the row above, because rounds of different servers overlap there. */
  joinedSeq: number;
  /** Whether it left before the band above it. */
  isEarlier: boolean;
  /** The last event that changed it. */
  changedSeq: number;
}

/** Faults or repairs of one type at one instant. */
export interface FlowBand extends RowBase {
  readonly type: 'band';
  readonly events: Event[];
}

/** What no round nearby explains, such as a leader that steps down by itself. */
export interface FlowAside extends RowBase {
  readonly type: 'aside';
  readonly content:
    | RoundResult
    | { readonly kind: 'loses-quorum'; readonly server: Name }
    | { readonly kind: 'gives-up'; readonly client: Name; readonly operation: WordedOperation | null }
    | { readonly kind: 'arrives'; readonly from: Name; readonly to: Name };
}

export type FlowRow = FlowRound | FlowBand | FlowAside;

export type Repeated = 'elections' | 'pre-votes' | 'writes' | 'reads' | 'rounds';

export interface FlowFold extends RowBase {
  readonly type: 'fold';
  readonly rows: FlowRow[];
  readonly counts: Record<Repeated, number>;
}

export type FlowLine = FlowRow | FlowFold;

export type MarkState =
  | 'on its way'
  | 'held'
  | 'request lost'
  | 'arrived'
  | 'no reply yet'
  | 'no reply'
  | 'ignored'
  | 'reply on its way'
  | 'reply held'
  | 'reply lost'
  | 'reply ignored'
  | 'accepted'
  | 'refused';

export const hasReplies = ({ kind }: FlowRound): boolean => WITH_REPLY.some((one) => one === kind);

export const isElection = ({ kind }: FlowRound): boolean => kind === 'vote' || kind === 'pre-vote';

const SUCCESSES: readonly RoundResult['kind'][] = [
  'leads',
  'wins-pre-vote',
  'committed',
  'commits',
  'still-leader',
];

export const isSuccess = ({ kind }: RoundResult): boolean => SUCCESSES.includes(kind);

export const isHeld = ({ holds }: Trip, seq = Infinity): boolean =>
  holds.filter((one) => one < seq).length % 2 === 1;

export function markState(round: FlowRound, mark: FlowMark, seq = Infinity): MarkState {
  const { request, reply } = mark;
  if (request.endSeq >= seq) return isHeld(request, seq) ? 'held' : 'on its way';
  if (request.isLost) return 'request lost';
  if (reply === null || reply.seq >= seq) {
    if (mark.ignoredSeq < seq) return 'ignored';
    if (!hasReplies(round)) return 'arrived';
    return mark.silencedSeq < seq ? 'no reply' : 'no reply yet';
  }
  if (reply.endSeq >= seq) return isHeld(reply, seq) ? 'reply held' : 'reply on its way';
  if (reply.isLost) return 'reply lost';
  if (mark.ignoredSeq < seq) return 'reply ignored';
  return mark.isRefused ? 'refused' : 'accepted';
}

export const isPending = (state: MarkState): boolean =>
  state === 'on its way' || state === 'no reply yet' || state === 'reply on its way';

/** Whether a mark is about to change. A held message may stay where it is. */
export const isUnderWay = (round: FlowRound, seq = Infinity): boolean =>
  round.marks.some((mark) => isPending(markState(round, mark, seq)));

/** The voters that the sender has counted, in one set, or in two during joint consensus. */
export function tallyAt({ tally }: Pick<FlowRound, 'tally'>, seq = Infinity): Majority[] {
  if (tally === null) return [];
  const isCounted = (voter: Name) => (tally.counted.get(voter) ?? Infinity) < seq;
  return tally.sets.map((set) => ({ ...set, counted: set.voters.filter(isCounted) }));
}

export const isMajority = (sets: readonly Majority[]): boolean =>
  sets.length > 0 && sets.every(({ counted, needed }) => counted.length >= needed);

export function entriesOf({ first }: FlowRound): readonly Entry[] {
  const body = bodyOf(first);
  return body?.type === 'AppendEntries' ? body.entries : [];
}

/** The indexes of the entries that a round carries. */
export function indexesOf(round: FlowRound): { first: number; last: number } {
  const body = bodyOf(round.first);
  const previous = body?.type === 'AppendEntries' ? body.prevLogIndex : 0;
  return { first: previous + 1, last: previous + entriesOf(round).length };
}
