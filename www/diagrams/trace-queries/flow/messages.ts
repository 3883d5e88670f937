// Groups messages into rounds, follows each to its end, and decides which heartbeats deserve a row.

import { packetOf } from '../../../base/engine/causes.ts';
import type { SessionView } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { IgnoredBecause, LostBecause, MessageFacts, TraceEvent } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import {
  type FlowMark,
  type FlowRound,
  hasReplies,
  isElection,
  isHeld,
  isSuccess,
  markState,
  type RoundKind,
  type Trip,
} from '../../flow/types.ts';
import type { Link } from '../../past.ts';
import {
  bodyOf,
  isClient,
  isRefusal,
  isReply,
  isRoutine,
  namesNoLeader,
  opOf,
  type Transmission,
  termOf,
} from '../../transmission.ts';
import type { Name } from '../../types.ts';
import { carriedOperation, endsOf } from '../excerpt.ts';
import type { FlowResults } from './results.ts';
import type { FlowRows } from './rows.ts';

interface Place {
  readonly round: FlowRound;
  readonly mark: FlowMark;
  readonly trip: Trip;
}

/** A request can join one of its sender's latest rounds. A slow follower that is further behind gets rows of its own. */
const OPEN_ROUNDS = 16;
const NEVER_HELD: readonly number[] = [];

export class FlowMessages {
  readonly #source: SessionView;
  readonly #rows: FlowRows;
  readonly #results: FlowResults;
  /** By the id of the message. */
  readonly #inFlight = new Map<number, Place>();
  /** The requests without a reply, by the event of their arrival. */
  readonly #unanswered = new Map<number, Place>();
  readonly #recent = new Map<Name, FlowRound[]>();
  /** For each link, what has become of its latest request, and of all since the band `bandSeq`. */
  readonly #links = new Map<string, { latest: string; all: Set<string>; bandSeq: number }>();
  /** The operations whose clients still wait. */
  readonly #awaited = new Set<number | null>();
  /** For each link, the latest row whose reply has arrived. */
  readonly #answered = new Map<string, FlowRound>();
  #arrived: Place | null = null;

  constructor(source: SessionView, rows: FlowRows, results: FlowResults) {
    this.#source = source;
    this.#rows = rows;
    this.#results = results;
  }

  /** The round whose message has caused this event. */
  triggerOf({ cause }: TraceEvent): FlowRound | null {
    return this.#arrived?.trip.endSeq === cause ? this.#arrived.round : null;
  }

  /** Gives the latest heartbeat on a link a row, unless the link has had one since `fromSeq`. */
  showLatest({ from, to }: Link, fromSeq: number): void {
    const rounds = (this.#recent.get(from) ?? []).filter(
      ({ changedSeq, marks }) => changedSeq >= fromSeq && marks.some((mark) => mark.to === to),
    );
    const latest = rounds.at(-1);
    if (latest && !rounds.some((round) => this.#rows.isShown(round))) this.#rows.show(latest);
  }

  follow(traced: TraceEvent, facts: MessageFacts | undefined): void {
    const { event, seq, atUs } = traced;
    switch (event.type) {
      case 'Sent':
      case 'Duplicated': {
        const trip = { id: event.message, seq, sentUs: atUs, endUs: event.arrivesUs };
        if (facts)
          this.#send(traced, facts, {
            ...trip,
            endSeq: Infinity,
            holds: NEVER_HELD,
            isLost: false,
          });
        break;
      }
      case 'Held':
      case 'Hastened':
      case 'Delivered':
      case 'Lost': {
        const place = this.#inFlight.get(event.message);
        if (!place) break;
        if (event.type === 'Held' || event.type === 'Hastened') {
          if (isHeld(place.trip) !== (event.type === 'Held')) place.trip.holds = [...place.trip.holds, seq];
          if (event.type === 'Held') this.#showIfNew(place);
        } else {
          this.#inFlight.delete(event.message);
          Object.assign(place.trip, { endSeq: seq, endUs: atUs, isLost: event.type === 'Lost' });
          if (event.type === 'Delivered') this.#deliver(place, seq);
          else if (!facts?.stepLoss && !goesWithoutSaying(place, event.because)) this.#showIfNew(place);
        }
        this.#rows.touch(place.round);
        break;
      }
      case 'Invoked':
        this.#awaited.add(event.op);
        break;
      case 'Returned':
        this.#awaited.delete(event.op);
        break;
      case 'Crashed':
      case 'PoweredOff':
        this.#silence(serverName(event.server), seq);
        break;
      case 'Noted':
        if (event.note.type === 'Ignored' && this.#arrived && this.triggerOf(traced))
          this.#ignore(this.#arrived, event.note.because, seq);
        break;
    }
  }

  #send(sent: TraceEvent, facts: MessageFacts, trip: Trip): void {
    const packet =
      sent.event.type === 'Sent' ? sent.event.packet : packetOf(sent.cause, new TraceReader(this.#source, 1));
    if (packet === null) return;
    const [from, to] = endsOf(packet);
    const asked = sent.event.type === 'Sent' ? this.#unanswered.get(facts.answers ?? -1) : undefined;
    const request = asked?.round.first ?? null;
    const message: Transmission = { ...facts, packet, from, to, sent, end: null, isHeld: false, request };
    if (namesNoLeader(message) && sent.cause === facts.answers)
      message.isHandingOver = typeof this.#rows.lifelines.get(from) === 'number';
    if (asked) this.#unanswered.delete(asked.trip.endSeq);
    const place =
      asked && hasReplies(asked.round)
        ? this.#addReply(asked, message, trip)
        : this.#addRequest(message, trip);
    this.#inFlight.set(trip.id, place);
    this.#rows.touch(place.round);
  }

  #addReply({ round, mark }: Place, reply: Transmission, trip: Trip): Place {
    const body = bodyOf(reply);
    mark.reply = trip;
    mark.refusal = reply.refusal;
    mark.isRefused = isRefusal(reply) || (body?.type === 'ReadIndexReply' && body.index === null);
    if (mark.isRefused) this.#rows.show(round);
    return { round, mark, trip };
  }

  #addRequest(message: Transmission, trip: Trip): Place {
    const mark: FlowMark = {
      to: message.to,
      request: trip,
      reply: null,
      isRefused: false,
      refusal: null,
      ignoredSeq: Infinity,
      silencedSeq: Infinity,
      lateSeq: Infinity,
    };
    const recent = this.#recent.get(message.from) ?? [];
    const open = recent.findLast((round) => isSameRound(round, message));
    if (open && this.#canJoin(open, message, recent)) {
      open.marks.push(mark);
      return { round: open, mark, trip };
    }
    const op = carriedOperation(message.packet);
    if (op !== undefined) message.words = this.#source.operation(op)?.words;
    const kind = kindOf(message);
    const round: FlowRound = {
      type: 'round',
      kind,
      id: trip.seq,
      seq: Infinity,
      atUs: Infinity,
      lifelines: this.#rows.lifelines,
      first: message,
      operation: kind === 'answer' ? (this.#source.operation(opOf(message) ?? 0) ?? null) : null,
      marks: [mark],
      unsent: null,
      tally: null,
      results: [],
      joinedSeq: Infinity,
      isEarlier: false,
      changedSeq: trip.seq,
    };
    this.#recent.set(message.from, [...recent.slice(1 - OPEN_ROUNDS), round]);
    this.#results.begin(round);
    if (round.kind === 'read' || !isRoutine(message)) this.#rows.show(round);
    return { round, mark, trip };
  }

  /** In an older row, a request would seem to precede the band, the result or the probe that has led to it. */
  #canJoin(round: FlowRound, { to, sent }: Transmission, recent: readonly FlowRound[]): boolean {
    if (round.id < this.#rows.bandSeq || round.results.length > 0) return false;
    // A heartbeat can get its row long after it has left. The earlier replies would then seem to follow the rows in between.
    const isOvertaken = recent.some((one) => one.id > round.id && this.#rows.isShown(one));
    if (round.kind === 'heartbeat' && isOvertaken && sent.atUs > round.first.sent.atUs) return false;
    const since = recent.filter((one) => one === round || (this.#rows.isShown(one) && one.seq > round.seq));
    return !since.some(({ marks }) => marks.some((mark) => mark.to === to));
  }

  #deliver(place: Place, seq: number): void {
    const { round, mark, trip } = place;
    this.#arrived = place;
    if (isClient(mark.to) && !this.#awaited.has(opOf(round.first))) mark.ignoredSeq = seq;
    const wasHeld = trip.holds.length > 0;
    if (wasHeld || this.#rows.isAboveBand(round)) mark.lateSeq = Math.min(mark.lateSeq, seq);
    // The round may have begun before a figure's clip.
    if (wasHeld && !isRoutine(round.first)) this.#rows.show(round);
    if (wasHeld && round.seq < seq) {
      const [from, to] = trip === mark.request ? [round.first.from, mark.to] : [mark.to, round.first.from];
      this.#rows.addAside({ kind: 'arrives', from, to });
    }
    if (trip === mark.reply) {
      this.#showIfNew(place);
      this.#markIfOvertaken(place, seq);
      this.#results.receiveReply(round, mark, seq);
    } else if (hasReplies(round) || round.kind === 'request') this.#unanswered.set(seq, place);
  }

  /** Without the mark, a slow reply would seem to precede the replies in the rows below it. */
  #markIfOvertaken({ round, mark }: Place, seq: number): void {
    if (!this.#rows.isShown(round)) return;
    const link = `${round.first.from} ${mark.to}`;
    const latest = this.#answered.get(link);
    if (!latest || latest.id < round.id) this.#answered.set(link, round);
    else if (latest.seq > round.seq) mark.lateSeq = Math.min(mark.lateSeq, seq);
  }

  #ignore(place: Place, because: IgnoredBecause, seq: number): void {
    const { round, mark, trip } = place;
    // A reply that arrives after the majority is not needed, but it is still a yes.
    const wouldCount = round.tally !== null && !round.results.some(isSuccess) && !mark.isRefused;
    if (trip === mark.reply && !wouldCount) return;
    // A snapshot that brings nothing new is still acknowledged.
    if (because === 'nothingNew' && hasReplies(round)) return;
    mark.ignoredSeq = seq;
    if (this.#unanswered.delete(trip.endSeq)) this.#showIfNew(place);
    this.#rows.touch(round);
  }

  #silence(server: Name, seq: number): void {
    for (const [arrival, { round, mark }] of this.#unanswered) {
      if (mark.to !== server) continue;
      mark.silencedSeq = seq;
      this.#unanswered.delete(arrival);
      this.#rows.touch(round);
    }
  }

  /** Shows a round whose fate is a first for this link since the last band, unless the link already behaved so before that band. */
  #showIfNew({ round, mark }: Place): void {
    const { bandSeq } = this.#rows;
    // Below a partition's band, a heartbeat that left before it would seem to cross it. The next one shows the loss.
    if (!hasReplies(round) || round.id < bandSeq) return;
    const key = `${round.first.from} ${mark.to}`;
    const link = this.#links.get(key) ?? { latest: 'accepted', all: new Set(), bandSeq: -Infinity };
    if (link.bandSeq !== bandSeq) Object.assign(link, { all: new Set([link.latest]), bandSeq });
    const state = markState(round, mark);
    link.latest = state === 'refused' ? 'accepted' : state; // either shows that the link works
    if (!link.all.has(link.latest)) this.#rows.show(round);
    link.all.add(link.latest);
    this.#links.set(key, link);
  }
}

/** Whether a loss is no news: a step has skipped the heartbeat, or the reply goes to a leader that has just crashed. */
const goesWithoutSaying = ({ mark, trip }: Place, because: LostBecause): boolean =>
  because === 'suppressed' || (because === 'receiverDown' && trip === mark.reply);

function kindOf(message: Transmission): RoundKind {
  if (opOf(message) !== null) return isReply(message.packet) ? 'answer' : 'request';
  switch (bodyOf(message)?.type) {
    case 'RequestVote':
      return 'vote';
    case 'PreVote':
      return 'pre-vote';
    case 'InstallSnapshot':
      return 'snapshot';
    case 'ReadIndex':
      return 'read-index';
    case 'AppendEntries':
      if (message.purpose === 'entries') return 'append';
      if (message.purpose === 'probe') return 'probe';
      return message.purpose === 'readRound' ? 'read' : 'heartbeat';
    default:
      return 'other';
  }
}

/** Whether a request has the kind, the term and the purpose of a round. */
function isSameRound(round: FlowRound, message: Transmission): boolean {
  const { first, kind } = round;
  if (kind !== kindOf(message) || termOf(first) !== termOf(message)) return false;
  if (first.sent.event.type !== message.sent.event.type) return false;
  const [body, firstBody] = [bodyOf(message), bodyOf(first)];
  if (body?.type === 'InstallSnapshot' && firstBody?.type === 'InstallSnapshot')
    return body.snapshot.lastIndex === firstBody.snapshot.lastIndex;
  if (body?.type !== 'AppendEntries' || firstBody?.type !== 'AppendEntries') return isElection(round);
  if (kind === 'heartbeat' || kind === 'read') return body.round === firstBody.round;
  return body.prevLogIndex === firstBody.prevLogIndex && body.entries.length === firstBody.entries.length;
}
