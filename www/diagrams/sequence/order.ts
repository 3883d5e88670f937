// Puts arrows and notes in order from top to bottom.
//
// A message takes time, but a horizontal arrow is easier to read. So an arrow is drawn where it is sent or where it arrives, if that keeps
// cause and effect in order on both lifelines. Any other arrow takes two rows, and runs down from the first to the second.

import type { Name } from '../types.ts';
import type { SequenceArrow } from './model.ts';
import type { SequenceNote } from './notes.ts';
import { arrivalOf, isReply, termOf } from './trace.ts';

export type SequenceRow = { readonly seq: number; readonly atUs: number } & (
  | { readonly type: 'note'; readonly note: SequenceNote }
  | { readonly type: 'arrow' | 'departure' | 'arrival'; readonly arrow: SequenceArrow }
);

/** The events at which the ends of an arrow are drawn. */
interface ArrowEnds {
  readonly arrow: SequenceArrow;
  leaves: number;
  arrives: number;
}

export function rowsOf(arrows: readonly SequenceArrow[], notes: readonly SequenceNote[]): SequenceRow[] {
  const all = arrows.map((arrow) => ({
    arrow,
    leaves: arrow.message.sent.seq,
    arrives: arrivalOf(arrow.message),
  }));
  const rows: SequenceRow[] = notes.map((note) => ({ type: 'note', note, seq: note.seq, atUs: note.atUs }));
  for (const ends of all) {
    const { arrow } = ends;
    const { sent, end } = arrow.message;
    const place =
      end?.event.type === 'Delivered' ? flatten(ends, all, notes) : placeOfUndelivered(arrow, notes);
    if (place !== 'arrival')
      rows.push({ type: place ? 'arrow' : 'departure', arrow, seq: sent.seq, atUs: sent.atUs });
    if (place !== 'sending' && end)
      rows.push({ type: place ? 'arrow' : 'arrival', arrow, seq: end.seq, atUs: end.atUs });
  }
  return rows.sort((a, b) => a.seq - b.seq);
}

/** A message that a crash or a cut destroys on its way is drawn below that fault, unless its sender has changed meanwhile. */
function placeOfUndelivered(
  { from, to, message: { sent, end } }: SequenceArrow,
  notes: readonly SequenceNote[],
): 'sending' | 'arrival' {
  const meanwhile = notes.filter(({ seq }) => seq > sent.seq && seq < (end?.seq ?? 0));
  const hasFault = meanwhile.some(
    ({ kind, on }) => kind === 'partition' || kind === 'link-cut' || (kind === 'crashes' && on === to),
  );
  return hasFault && meanwhile.every(({ on }) => on !== from) ? 'arrival' : 'sending';
}

/** Moves one end of an arrow to the other, and returns where both are. `null` if the arrow cannot be horizontal. */
function flatten(
  ends: ArrowEnds,
  all: readonly ArrowEnds[],
  notes: readonly SequenceNote[],
): 'sending' | 'arrival' | null {
  const { from, to, message, isOvertaken, isSurplus } = ends.arrow;
  if (message.isHeld || isOvertaken) return null;
  // Nothing depends on a surplus message, so it is in nobody's way.
  const others = isSurplus ? [] : all.filter(({ arrow }) => !arrow.isSurplus);
  const isBetween = (seq: number) => seq > ends.leaves && seq < ends.arrives;
  const hasNote = (id: Name) => notes.some(({ on, seq }) => (on === id || on === null) && isBetween(seq));
  const receivedBy = (id: Name) =>
    others.filter(({ arrow, arrives }) => arrow.to === id && isBetween(arrives));
  const sends = (id: Name) => others.some(({ arrow, leaves }) => arrow.from === id && isBetween(leaves));
  const canArriveEarly = !hasNote(to) && receivedBy(to).length === 0 && !sends(to);
  // Messages of one term cross all the time. It matters only if the sender hears from a client or of another term meanwhile.
  const canLeaveLate =
    !hasNote(from) && receivedBy(from).every(({ arrow }) => termOf(arrow.message) === termOf(message));
  // What matters about a reply is when it arrives. Requests stay together as a broadcast.
  if (canLeaveLate && (isReply(message.packet) || !canArriveEarly)) {
    ends.leaves = ends.arrives;
    return 'arrival';
  }
  if (!canArriveEarly) return null;
  ends.arrives = ends.leaves;
  return 'sending';
}
