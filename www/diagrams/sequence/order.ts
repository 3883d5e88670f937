// Puts arrows and notes in order from top to bottom.
//
// A message takes time, but a horizontal arrow is easier to read. So an arrow is drawn where it is sent or where it arrives, if that keeps
// cause and effect in order on both lifelines. Any other arrow takes two rows, and runs down from the first to the second.

import { arrivalOf, bodyOf, hasJustLeft, isReply, isVote, termOf } from '../transmission.ts';
import type { Name } from '../types.ts';
import { bySeq, isAuthors, type SequenceArrow, type SequenceNote } from './types.ts';

export type SequenceRow = {
  readonly seq: number;
  readonly atUs: number;
} /** An author's note on a link points at the message that is on it. */ & (
  | { readonly type: 'note'; readonly note: SequenceNote; readonly pointsAt?: SequenceArrow }
  | { readonly type: 'arrow' | 'departure' | 'arrival'; readonly arrow: SequenceArrow }
);

/** The events at which the ends of an arrow are drawn. */
interface ArrowEnds {
  readonly arrow: SequenceArrow;
  leaves: number;
  arrives: number;
}

export function rowsOf(arrows: readonly SequenceArrow[], allNotes: readonly SequenceNote[]): SequenceRow[] {
  // The author's words cause nothing, so no arrow needs to bend around them.
  const notes = allNotes.filter(
    (note) => !isAuthors(note) && note.kind !== 'repeats' && note.kind !== 'omitted',
  );
  const all = arrows.map((arrow) => ({
    arrow,
    leaves: arrow.message.sent.seq,
    arrives: arrivalOf(arrow.message),
  }));
  const rows: SequenceRow[] = [];
  for (const ends of all) {
    const { arrow } = ends;
    const { sent, end } = arrow.message;
    const won = electionWonDuring(ends, all, notes);
    if (won && end) {
      ends.leaves = ends.arrives = won.seq + 0.5;
      rows.push({ type: 'arrow', arrow, seq: ends.leaves, atUs: end.atUs });
      continue;
    }
    const place =
      end?.event.type === 'Delivered' ? flatten(ends, all, notes) : placeOfUndelivered(arrow, notes);
    if (place !== 'arrival')
      rows.push({ type: place ? 'arrow' : 'departure', arrow, seq: sent.seq, atUs: sent.atUs });
    if (place !== 'sending' && end)
      rows.push({ type: place ? 'arrow' : 'arrival', arrow, seq: end.seq, atUs: end.atUs });
  }
  return [...allNotes.map((note) => noteRow(note, rows)), ...rows].sort(bySeq);
}

/** A step can end just as messages leave, such as a new leader's heartbeats. They belong below the words that follow that step. */
export function withAuthorsFirst(rows: readonly SequenceRow[]): SequenceRow[] {
  const ordered: SequenceRow[] = [];
  for (const row of rows) {
    const movesUp = row.type === 'note' && isAuthors(row.note) && !row.pointsAt;
    const above = ordered.findLastIndex(
      (other) => !movesUp || other.type === 'note' || !hasJustLeft(other.arrow.message, row.atUs),
    );
    ordered.splice(above + 1, 0, row);
  }
  return ordered;
}

function noteRow(note: SequenceNote, arrows: readonly SequenceRow[]): SequenceRow {
  const row = { type: 'note', note, seq: note.seq, atUs: note.atUs } as const;
  if (note.kind !== 'annotation' || note.annotation.target.kind !== 'link') return row;
  const link = note.annotation.target;
  for (const other of arrows.toReversed()) {
    if (other.type !== 'arrow' && other.type !== 'departure') continue;
    const { from, to, sent, end } = other.arrow.message;
    if (
      from === link.from &&
      to === link.to &&
      sent.atUs <= note.atUs &&
      note.atUs <= (end?.atUs ?? Infinity)
    )
      return { ...row, seq: other.seq + 0.01, pointsAt: other.arrow };
  }
  return row;
}

/** Whether a note is about one end of an arrow, or about the network that it crosses. */
const concerns = (note: SequenceNote, id: Name, { from, to }: SequenceArrow): boolean =>
  'from' in note ? note.from === from && note.to === to : note.on === id || note.on === null;

/** A vote that is only just too late stands between the victory and the new leader's first messages. */
function electionWonDuring(
  { arrow, leaves, arrives }: ArrowEnds,
  all: readonly ArrowEnds[],
  notes: readonly SequenceNote[],
): SequenceNote | null {
  const { from, to, message, isOvertaken } = arrow;
  if (!isVote(message) || message.isHeld || isOvertaken || arrives === Infinity) return null;
  const isBetween = (seq: number) => seq > leaves && seq < arrives;
  const [won, other] = notes.filter(
    (note) => isBetween(note.seq) && (concerns(note, from, arrow) || note.on === to),
  );
  const hearsFirst = all.some((one) => one.arrow.to === from && isBetween(one.arrives));
  return won?.kind === 'elected' && won.on === to && !other && !hearsFirst ? won : null;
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
  const { from, to, message, isOvertaken } = ends.arrow;
  if (message.isHeld || isOvertaken) return null;
  // Nothing depends on a surplus message, so it is in nobody's way. But a vote must not seem to be cast after the leader is known.
  const matters = (arrow: SequenceArrow) => !arrow.isSurplus || isVote(arrow.message);
  const others = matters(ends.arrow) ? all.filter(({ arrow }) => matters(arrow)) : [];
  const isBetween = (seq: number) => seq > ends.leaves && seq < ends.arrives;
  const hasNote = (id: Name) => notes.some((note) => concerns(note, id, ends.arrow) && isBetween(note.seq));
  const receivedBy = (id: Name) =>
    others.filter(({ arrow, arrives }) => arrow.to === id && isBetween(arrives));
  const sends = (id: Name) => others.some(({ arrow, leaves }) => arrow.from === id && isBetween(leaves));
  const canArriveEarly = !hasNote(to) && receivedBy(to).length === 0 && !sends(to);
  // Messages of one term cross all the time. It matters only if the sender hears from a client or of another term meanwhile.
  const isHarmless = ({ arrow: { message: other } }: ArrowEnds) =>
    termOf(other) === termOf(message) && !(isVote(message) && bodyOf(other)?.type === 'AppendEntries');
  const canLeaveLate = !hasNote(from) && receivedBy(from).every(isHarmless);
  // What matters about a reply is when it arrives. Requests stay together as a broadcast.
  if (canLeaveLate && (isReply(message.packet) || !canArriveEarly)) {
    ends.leaves = ends.arrives;
    return 'arrival';
  }
  if (!canArriveEarly) return null;
  ends.arrives = ends.leaves;
  return 'sending';
}
