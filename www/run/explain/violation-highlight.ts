// Converts what the engine reports about a violation into the form in which diagrams look it up.

import type { EventLookup } from '../../base/engine/causes.ts';
import type { Event, TraceEvent, ViolationContext } from '../../generated/engine.ts';
import { clientName, serverName } from './format.ts';
import type { Highlight, HighlightedEvent } from './violations.ts';

/** The servers, clients, entries, operations and events that are involved in a violation. */
export const highlightOf = (
  { names, entries, ops, stale, events }: ViolationContext,
  lookup: Pick<EventLookup, 'event'>,
): Highlight => ({
  names: new Set(names),
  entries: new Set(entries.map(({ server, index }) => `${server} ${index}`)),
  ops: new Set(ops),
  stale,
  events: new Set(events),
  places: events.flatMap((seq) => lookup.event(seq) ?? []).map(placeOf),
});

function placeOf({ seq, atUs, event }: TraceEvent): HighlightedEvent {
  return { seq, atUs, name: actorOf(event) };
}

/** The server or client where an event happened. For a message, its sender. */
function actorOf(event: Event): string | null {
  if ('server' in event) return serverName(event.server);
  if ('client' in event) return clientName(event.client);
  if (event.type !== 'Sent') return null;
  const { packet } = event;
  if ('message' in packet) return serverName(packet.message.from);
  return packet.type === 'Request' || packet.type === 'Query'
    ? clientName(packet.from)
    : serverName(packet.from);
}
