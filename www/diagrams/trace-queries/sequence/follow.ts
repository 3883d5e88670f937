// Finds the messages of one client operation.
//
// The causes in the trace are not enough. They name only the last reply of a majority, and they lead to another operation wherever a
// server batches entries, reads or disk writes. So messages are matched by what they carry: the operation, its entry, or its round.

import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Entry } from '../../../generated/engine.ts';
import { serverNumber } from '../../../run/explain/format.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import { transactionName } from '../../../run/explain/two-phase-messages.ts';
import type { SequenceNote } from '../../sequence/types.ts';
import {
  arrivalOf,
  bodyOf,
  hasType,
  isClient,
  isReply,
  opOf,
  type Transmission,
  termOf,
  unwrapped,
} from '../../transmission.ts';
import type { Name } from '../../types.ts';
import { idOf, type TraceExcerpt } from '../excerpt.ts';
import { countAt } from './counts.ts';
import { commitOf, type QuorumDecision, quorumDecision, syncOf } from './notes.ts';

export class OperationMessages {
  readonly all = new Set<Transmission>();
  /** The messages that completed a majority or released the answer. They are never folded into earlier ones. */
  readonly decisive = new Set<Transmission>();
  /** The messages that the majority did not need. */
  readonly surplus = new Set<Transmission>();
  readonly notes: SequenceNote[] = [];
  readonly #trace: TraceExcerpt;
  readonly #hasDisks: boolean;

  constructor(trace: TraceExcerpt, hasDisks = false) {
    this.#trace = trace;
    this.#hasDisks = hasDisks;
  }

  /** Each retry searches the whole excerpt, and a patient client makes thousands. */
  *follow(op: number): Sliced<this> {
    const trace = this.#trace;
    const own = this.#add((message) => opOf(message) === op);
    const request = own.map(({ packet }) => unwrapped(packet)).find((packet) => !isReply(packet));
    const answers = own.filter(isAnswer);
    if (request?.type === 'Request') yield* this.#followWrite(idOf(request.command), answers);
    else if (request?.type === 'Query') {
      const lease = request.mode === 'lease';
      if (lease || request.mode === 'read-index') yield* this.#followRead(own);
      for (const { from, sent, request: query } of answers) {
        const isLocal = query !== null && sent.cause === arrivalOf(query);
        if (isLocal)
          this.notes.push({
            kind: lease ? 'lease-read' : 'local-read',
            on: from,
            seq: sent.seq - 0.5,
            atUs: sent.atUs,
          });
      }
    }
    // For example the heartbeat that tells a follower to apply the entries up to its read index.
    for (const answer of [...this.all].filter(isAnswer)) {
      const trigger = trace.triggerOf(answer.sent);
      if (trigger && !isClient(trigger.from)) this.#needs(trigger);
    }
    return this;
  }

  /** Adds the messages that match, and the replies to them. */
  #add(matches: (message: Transmission) => boolean): Transmission[] {
    const found = this.#trace.messages.filter(
      (one) => matches(one) || (one.request !== null && matches(one.request)),
    );
    for (const message of found) this.all.add(message);
    return found;
  }

  #needs(message: Transmission): void {
    this.all.add(message);
    this.decisive.add(message);
    this.surplus.delete(message);
    if (message.request && this.#trace.has(message.request)) this.#needs(message.request);
  }

  /** Earlier attempts to reach a server that was counted are not surplus: they explain the wait. */
  #decide({ note, replies }: QuorumDecision, attempts: readonly Transmission[]): void {
    if (!this.notes.some(({ seq }) => seq === note.seq)) this.notes.push(note);
    for (const reply of replies) this.#needs(reply);
    for (const message of attempts) {
      const request = message.request ?? message;
      if (request.from !== note.on || this.decisive.has(message)) continue;
      const counted = replies.find(({ from }) => from === request.to);
      if (!counted || request.sent.seq >= (counted.request ?? counted).sent.seq) this.surplus.add(message);
    }
  }

  *#followWrite(id: string | undefined, answers: readonly Transmission[]): Sliced {
    const trace = this.#trace;
    const attempts = this.#add((message) => carries(message, id));
    for (const traced of trace.events) {
      if (traced.event.type !== 'Written' || !includesCommand(traced.event.write.append?.entries ?? [], id))
        continue;
      yield trace.progressAt(traced);
      const note = syncOf(trace, traced, this.#hasDisks);
      if (note && !this.notes.some(({ seq }) => seq === note.seq)) this.notes.push(note);
    }
    for (const { sent, from } of answers) {
      yield trace.progressAt(sent);
      const applied = trace.event(sent.cause);
      const committed = applied && trace.event(applied.cause);
      if (applied?.event.type !== 'Applied' || !committed) continue;
      const { index } = applied.event;
      const commit = commitOf(trace, committed, index);
      if (commit) this.#decide(commit, attempts);
      else
        this.notes.push({ kind: 'learns-commit', index, on: from, seq: committed.seq, atUs: committed.atUs });
    }
  }

  *#followRead(own: readonly Transmission[]): Sliced {
    const trace = this.#trace;
    const forwards = trace.messages.filter((one) => bodyOf(one)?.type === 'ReadIndex');
    for (const query of own.filter(({ packet }) => !isReply(packet))) {
      yield trace.progressAt(query.sent);
      const forwarded = forwards.find((one) => one.sent.cause === arrivalOf(query));
      if (forwarded) this.#add((one) => readIdOf(one) === readIdOf(forwarded));
    }
    const related = [...this.all].sort((a, b) => a.sent.seq - b.sent.seq);
    for (const request of related.filter(({ packet }) => !isReply(packet))) {
      yield trace.progressAt(request.sent);
      // Each reply ends the wait of the requests before it, so a retry adds no round of its own.
      const reply = related.find(
        (one) => isReply(one.packet) && one.from === request.to && one.sent.seq > arrivalOf(request),
      );
      const isConfirmed = this.notes.some(({ on, seq }) => on === request.to && seq > arrivalOf(request));
      if (!isConfirmed) this.#followRounds(request, reply?.sent.seq ?? Infinity);
    }
  }

  /** The rounds of heartbeats that a leader starts after a read has arrived, until a majority has answered one (thesis 6.4). */
  #followRounds({ to: leader, end }: Transmission, repliedSeq: number): void {
    if (end?.event.type !== 'Delivered') return;
    const trace = this.#trace;
    const appends = trace.messages.filter(
      (one) =>
        one.from === leader &&
        hasType(one, 'AppendEntries') &&
        one.sent.seq > end.seq &&
        one.sent.seq < repliedSeq,
    );
    const [first] = appends;
    if (first === undefined) return;
    const oldRound = roundBefore(trace, first);
    const fresh = new Set(appends.filter((one) => termOf(one) === termOf(first) && roundOf(one) > oldRound));
    const replies = trace.messages
      .filter(
        (one) =>
          one.request &&
          fresh.has(one.request) &&
          termOf(one) === termOf(first) &&
          arrivalOf(one) < repliedSeq,
      )
      .sort((a, b) => arrivalOf(a) - arrivalOf(b));
    const confirmation = confirmationBy(trace, replies);
    // The leader also replicates other clients' entries meanwhile. Those matter only if their replies were counted.
    const lastRound = confirmation ? Math.max(...confirmation.replies.map(roundOf)) : Infinity;
    const attempts = this.#add(
      (one) => fresh.has(one) && one.purpose !== 'entries' && roundOf(one) <= lastRound,
    );
    if (confirmation) this.#decide(confirmation, attempts);
  }
}

/** The first of these replies that make a majority with their receiver, while it still leads. */
function confirmationBy(trace: TraceExcerpt, replies: readonly Transmission[]): QuorumDecision | null {
  const counted = new Map<Name, Transmission>();
  for (const reply of replies) {
    const { from, to, end } = reply;
    if (end === null || counted.has(from)) continue;
    if (trace.source.roleAt(end.seq, serverNumber(to))?.role !== 'leader') break;
    counted.set(from, reply);
    const count = countAt(trace, end.seq, to, [to, ...counted.keys()]);
    if (isMajority(count))
      return quorumDecision(
        { kind: 'still-leader', count, on: to, seq: end.seq + 0.5, atUs: end.atUs },
        counted,
      );
  }
  return null;
}

/** The round of the AppendEntries that the same leader sent before this one; -1 if this is its first. */
function roundBefore(trace: TraceExcerpt, append: Transmission): number {
  const leader = serverNumber(append.from);
  for (const { event } of trace.before(append.sent)) {
    if (event.type === 'Noted' && event.server === leader && event.note.type === 'Became') break;
    if (event.type !== 'Sent' || event.packet.type !== 'Raft') continue;
    const { from, body } = event.packet.message;
    if (from === leader && body.type === 'AppendEntries') return body.round;
  }
  return -1;
}

export function roundOf(message: Transmission | undefined): number {
  const body = message && bodyOf(message);
  return body && 'round' in body ? body.round : 0;
}

/** Identifies a read that a follower has forwarded. Each follower numbers its own. */
function readIdOf(message: Transmission): string | null {
  const body = bodyOf(message);
  return body?.type === 'ReadIndex' ? `${message.from} ${body.id}` : null;
}

const includesCommand = (entries: readonly Entry[], id: string | undefined): boolean =>
  entries.some(({ payload }) => payload.type === 'command' && idOf(payload.text) === id);

function carries(message: Transmission, id: string | undefined): boolean {
  if (message.packet.type === 'TwoPhase') return transactionName(message.packet.message.transaction) === id;
  const body = bodyOf(message);
  return body?.type === 'AppendEntries' && includesCommand(body.entries, id);
}

/** Whether a message has the result of an operation, or its read index. */
function isAnswer(message: Transmission): boolean {
  const [packet, body] = [unwrapped(message.packet), bodyOf(message)];
  if (packet.type === 'Response') return packet.reply.type === 'Done';
  return body?.type === 'ReadIndexReply' && body.index !== null;
}
