// The rows into which a step unfolds: its messages in the order of their arrival, and the changes between them.

import { type Sliced, simulate } from '../../base/engine/sliced.ts';
import { nameOf, type Styled } from '../../diagrams/appearance.ts';
import { noteText } from '../../diagrams/sequence/item-words.ts';
import { entryText, messageText } from '../../diagrams/sequence/words.ts';
import { type SequenceSource, TraceExcerpt } from '../../diagrams/trace-queries/excerpt.ts';
import { catchUpOf, commitOf, noteOf } from '../../diagrams/trace-queries/sequence/notes.ts';
import { isClient, isRefusal, isReply, type Transmission } from '../../diagrams/transmission.ts';
import type { Selection, Ui } from '../../diagrams/types.ts';
import { type LostBecause, ONE_BY_ONE, type TraceEvent } from '../../generated/engine.ts';
import { clientName, serverName, serverNumber } from '../../run/explain/format.ts';
import { FoldedRows, type Happening, type StepRow } from './folded-rows.ts';

const EVENTS_PER_SLICE = 64;

/** `range` includes both of its ends. */
export function* stepRows(source: SequenceSource, range: Ui['window'], ui: Styled): Sliced<StepRow[]> {
  yield* simulate(source, range.toUs);
  const trace = yield* TraceExcerpt.between(source, range).read(Infinity);
  const reader = new StepReader(trace, range, ui);
  const receivers = new Set(trace.messages.map(({ to }) => to).filter((to) => !isClient(to)));
  const rows = new FoldedRows(receivers.size > ONE_BY_ONE);
  for (const traced of trace.events) {
    if (traced.seq % EVENTS_PER_SLICE === 0) yield trace.progressAt(traced);
    const happening = reader.happeningAt(traced);
    if (happening) rows.add(happening);
  }
  return rows.finish();
}

class StepReader {
  readonly #trace: TraceExcerpt;
  readonly #range: Ui['window'];
  readonly #ui: Styled;
  /** By the event that sent them. */
  readonly #messages: ReadonlyMap<number | null, Transmission>;

  constructor(trace: TraceExcerpt, range: Ui['window'], ui: Styled) {
    this.#trace = trace;
    this.#range = range;
    this.#ui = ui;
    this.#messages = new Map(trace.messages.map((one) => [one.sent.seq, one]));
  }

  /** A message has one row: where it arrives or is lost, or else where it is held or sent. */
  happeningAt(traced: TraceEvent): Happening | null {
    const { seq, cause, event } = traced;
    const isSending = event.type === 'Sent' || event.type === 'Duplicated';
    if (!isSending && event.type !== 'Held' && event.type !== 'Delivered' && event.type !== 'Lost')
      return this.#change(traced);
    const message = this.#messages.get(isSending ? seq : cause);
    if (!message) return null;
    const isItsPlace = message.end ? message.end.seq === seq : !isSending || !message.isHeld;
    return isItsPlace ? this.#message(message, traced) : null;
  }

  #message(message: Transmission, place: TraceEvent): Happening {
    const { sent, end, packet } = message;
    const { fromUs, toUs } = this.#range;
    const effects = end?.event.type === 'Delivered' ? this.#effectsOf(end) : [];
    const lostBecause = this.#whyLost(message);
    const isHeld = !end && message.isHeld;
    let text = messageText(this.#ui, message);
    if (sent.event.type === 'Duplicated') text += ' (duplicate)';
    else if (sent.atUs < fromUs) text += ' (sent earlier)';
    // Halfway, the picture shows the message, and the state that its receiver will check. A loss shows as a cross.
    const shownUs =
      isHeld || lostBecause ? place.atUs : Math.floor((sent.atUs + (end?.atUs ?? 2 * toUs)) / 2);
    const id = 'message' in sent.event ? sent.event.message : 0;
    const detail = (receiver: string) => {
      if (lostBecause) return this.#lossText(message, lostBecause, receiver);
      if (!end) return isHeld ? 'Held by a “hold” step' : 'Still in flight';
      return effects.length > 0 ? `${receiver} ${effects.join(', and ')}` : '';
    };
    return {
      from: nameOf(this.#ui, message.from),
      to: nameOf(this.#ui, message.to),
      isReply: isReply(packet),
      isRoutine: message.isHeartbeat && !isHeld && !effects.length,
      text,
      detail,
      lostBecause,
      look: lostBecause || isHeld ? 'undelivered' : isRefusal(message) ? 'refusal' : 'message',
      atUs: Math.min(Math.max(shownUs, fromUs), toUs),
      selection: { type: 'message', id, seq: sent.seq },
    };
  }

  /** The trace says "dropped" of all that a step leaves out, also if it leaves out a server because that is down. */
  #whyLost(message: Transmission): LostBecause | null {
    const { end, to } = message;
    if (end?.event.type !== 'Lost') return null;
    if (message.stepLoss !== 'leftOut') return end.event.because;
    const isDown = !isClient(to) && this.#trace.source.roleAt(end.seq, serverNumber(to))?.isUp === false;
    return isDown ? 'receiverDown' : 'suppressed';
  }

  #lossText(message: Transmission, because: LostBecause, receiver: string): string {
    switch (because) {
      case 'receiverDown':
        return `Lost, because ${receiver} is down`;
      case 'cut':
        return 'Lost, because the link is cut';
      case 'loss':
        return 'Lost at random';
      case 'linkFull':
        return 'Lost, because the link is full';
      case 'suppressed':
        return 'Lost, because this step leaves it out';
      case 'dropped':
        return message.stepLoss === 'senderStopped'
          ? `Lost, because ${nameOf(this.#ui, message.from)} crashes`
          : 'Dropped by a “drop” step';
    }
  }

  /** What a receiver does that is too common for a row of its own. */
  #effectsOf(delivered: TraceEvent): string[] {
    const effects: string[] = [];
    for (let seq = delivered.seq + 1; ; seq++) {
      const next = this.#trace.event(seq);
      if (next?.atUs !== delivered.atUs || next.event.type === 'Delivered') return effects;
      const { cause, event } = next;
      if (cause !== delivered.seq || !('server' in event)) continue;
      const before = () => this.#trace.source.roleAt(delivered.seq, event.server);
      if (event.type === 'Committed' && before()?.role !== 'leader')
        effects.push(`commits entry ${event.through}`);
      if (event.type !== 'Noted') continue;
      const { note } = event;
      if (note.type === 'Became' && note.role === 'follower' && note.term > (before()?.term ?? 0))
        effects.push(`moves to term ${note.term}`);
      if (note.type === 'Ignored' && note.because === 'staleTerm')
        effects.push('ignores it: its term is old');
    }
  }

  #change(traced: TraceEvent): Happening | null {
    const { event, atUs } = traced;
    const told = this.#entryChange(traced) ?? this.#otherChange(traced);
    if (!told) return null;
    const who =
      'server' in event ? serverName(event.server) : 'client' in event ? clientName(event.client) : '';
    return { ...told, from: nameOf(this.#ui, who), look: 'change', atUs };
  }

  /** A leader appends or commits. */
  #entryChange(traced: TraceEvent): ToldChange | null {
    const { seq, event } = traced;
    const append = event.type === 'Written' ? event.write.append : null;
    if (event.type !== 'Committed' && !(event.type === 'Written' && append?.entries.length)) return null;
    if (this.#trace.source.roleAt(seq, event.server)?.role !== 'leader') return null;
    const entry = (index: number): Selection => ({ type: 'entry', server: serverName(event.server), index });
    if (event.type === 'Committed') {
      const note = commitOf(this.#trace, traced, event.through)?.note;
      const text = note ? noteText(this.#ui, note) : `commits entry ${event.through}`;
      return { text, selection: entry(event.through) };
    }
    const [first, second] = append?.entries ?? [];
    if (!append || !first) return null;
    const words = this.#trace.triggerOf(traced)?.words;
    const text = second
      ? `appends ${append.entries.length} entries`
      : `appends ${words ? `“${words}”` : entryText(this.#ui, first)} as entry ${append.first}`;
    return { text, selection: entry(append.first) };
  }

  #otherChange(traced: TraceEvent): ToldChange | null {
    const trace = this.#trace;
    const { event, cause } = traced;
    const note = noteOf(trace, traced) ?? catchUpOf(trace, traced);
    const role = event.type === 'Noted' && event.note.type === 'Became' ? event.note.role : null;
    const isPreCandidate = role === 'preCandidate';
    if (!note && !isPreCandidate) return null;
    let text = note ? noteText(this.#ui, note) : 'pre-candidate';
    const stands = isPreCandidate || role === 'candidate';
    if (stands && trace.event(cause)?.event.type === 'TimerFired') text = `times out: ${text}`;
    if ('server' in event) return { text, selection: { type: 'server', id: serverName(event.server) } };
    // A client has no card, but the reply that it got has.
    const sent = trace.triggerOf(traced)?.sent;
    if (sent?.event.type !== 'Sent') return { text, selection: null };
    return { text, selection: { type: 'message', id: sent.event.message, seq: sent.seq } };
  }
}

type ToldChange = Pick<Happening, 'text' | 'selection'>;
