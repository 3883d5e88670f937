// Finds earlier events. Explanations need them, because an event names a message or an operation only by its number.

import type {
  Event,
  MessagePurpose,
  Packet,
  Scenario,
  TraceEvent,
  WordedOperation,
} from '../../generated/engine.ts';

export interface EventLookup {
  /** The event with this number; `null` if it is not known. */
  event(seq: number): TraceEvent | null;
  /** The client operation with this number. */
  operation(op: number): WordedOperation | null;
  /** What the message that this event sent is for. */
  purpose(seq: number): MessagePurpose | undefined;
  /** The scenario as it runs. It names the rules that are off. */
  scenario(): Scenario;
}

type SentEvent = TraceEvent & { readonly event: Extract<Event, { type: 'Sent' }> };

/** Follows causes back to the event that sent a message. The network may have duplicated the message, and its copies, in between. */
export function sendingOf(cause: number | null, lookup: EventLookup): SentEvent | null {
  for (let seq = cause; seq !== null;) {
    const earlier = lookup.event(seq);
    if (earlier?.event.type === 'Sent') return earlier as SentEvent;
    const isSameMessage = earlier?.event.type === 'Delivered' || earlier?.event.type === 'Duplicated';
    seq = isSameMessage ? earlier.cause : null;
  }
  return null;
}

/** The packet that an event is about, found by the event's cause. */
export const packetOf = (cause: number | null, lookup: EventLookup): Packet | null =>
  sendingOf(cause, lookup)?.event.packet ?? null;
