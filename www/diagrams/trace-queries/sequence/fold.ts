// Shortens a long sequence diagram, so that it reaches its end. Each way of folding applies only if the gentler ones are not enough.

import { bySeq, isAuthors, type SequenceArrow, type SequenceNote } from '../../sequence/types.ts';
import {
  arrivalOf,
  bodyOf,
  hasType,
  isClient,
  isLost,
  isRefusal,
  isReply,
  isRoutine,
  opOf,
  signature,
  type Transmission,
} from '../../transmission.ts';

/** Both are in the order of events. */
export interface Rows {
  readonly arrows: readonly SequenceArrow[];
  readonly notes: readonly SequenceNote[];
}

/** This many arrows and notes fill about two screens. */
export const MAX_ROWS = 70;
/** What does not repeat may take more room, before its middle is left out. */
export const MAX_FOLDED_ROWS = 2 * MAX_ROWS;

const lengthOf = ({ arrows, notes }: Rows): number =>
  arrows.length + notes.filter((one) => !isAuthors(one)).length;

export function folded(all: Rows): Rows {
  let rows = withCatchUps(all, isOfNewMember);
  for (const fold of [withCatchUps, withoutRepeatedRounds, withRepeatedLosses, withRoundTrips])
    if (lengthOf(rows) > MAX_ROWS) rows = fold(rows);
  return lengthOf(rows) > MAX_FOLDED_ROWS ? withoutMiddle(rows) : rows;
}

/** The notes that occur in every round of an election, of replication or of a client's load. */
// biome-ignore format: a list of names
const ROUTINE = new Set<SequenceNote['kind']>([
  'starts-election', 'backs-up', 'commits', 'learns-commit', 'applies', 'synced', 'unsynced', 'snapshot',
  'lease', 'still-leader', 'local-read', 'lease-read', 'gives-up', 'omitted', 'repeats',
]);

/** Nothing is folded across a fault, a new leader, a change of members, or the author's words. */
export const isLandmark = ({ kind }: SequenceNote): boolean => !ROUTINE.has(kind);

const isCandidacy = (note: SequenceNote): note is Extract<SequenceNote, { term: number }> =>
  note.kind === 'starts-election';

/** Extends a choice of notes to all candidates of each term that it shows. Otherwise a contested election would look uncontested. */
function withWholeTerms(
  notes: readonly SequenceNote[],
  isKept: (note: SequenceNote) => boolean,
): SequenceNote[] {
  const terms = new Set(
    notes
      .filter(isCandidacy)
      .filter(isKept)
      .map(({ term }) => term),
  );
  return notes.filter((note) => isKept(note) || (isCandidacy(note) && terms.has(note.term)));
}

const resultsIn = (arrows: readonly SequenceArrow[]) =>
  arrows.filter(({ isResult }) => isResult).map(({ message }) => message.sent);

const repliesIn = (arrows: readonly SequenceArrow[]) =>
  new Map(arrows.map((arrow) => [arrow.message.request, arrow]));

/** A new member has no log, so it refuses the entry that adds it. */
function isOfNewMember(request: Transmission): boolean {
  const body = bodyOf(request);
  return (
    body?.type === 'AppendEntries' && body.entries.some(({ payload }) => payload.type === 'configuration')
  );
}

/** The last of the rounds that follow a failed consistency check stands for all of them. */
function withCatchUps({ arrows, notes }: Rows, isWanted = (_last: Transmission) => true): Rows {
  const replies = repliesIn(arrows);
  const replyTo = (arrow: SequenceArrow) => replies.get(arrow.message)?.message;
  const chains: SequenceArrow[][] = [];
  const open = new Map<string, SequenceArrow[]>();
  for (const arrow of arrows) {
    const { from, to, message } = arrow;
    if (hasType(message, 'InstallSnapshot')) open.delete(from + to);
    if (!hasType(message, 'AppendEntries')) continue;
    const chain = open.get(from + to) ?? [];
    const last = chain.at(-1);
    const reply = last && replyTo(last);
    const follows =
      reply &&
      (isRefusal(reply) || last.message.purpose === 'probe' || message.sent.cause === arrivalOf(reply));
    const isInterrupted = (note: SequenceNote) =>
      note.seq > (last?.message.sent.seq ?? 0) &&
      note.seq < message.sent.seq &&
      note.kind !== 'banner' &&
      (note.on === to || note.on === null || (note.on === from && isLandmark(note)));
    if (follows && replyTo(arrow) && !message.isHeld && !notes.some(isInterrupted)) chain.push(arrow);
    else if (replyTo(arrow)?.refusal && !message.isHeld) {
      const started = [arrow];
      chains.push(started);
      open.set(from + to, started);
    } else open.delete(from + to);
  }
  const gone = new Set<SequenceArrow | SequenceNote | undefined>();
  const rounds = new Map<SequenceArrow, number>();
  for (const chain of chains) {
    const [first, last] = [chain[0], chain.at(-1)];
    if (!first || !last || first === last || replyTo(last)?.refusal || !isWanted(last.message)) continue;
    const total = chain.reduce((sum, { count }) => sum + count, 0);
    rounds.set(last, total);
    for (const arrow of chain.slice(0, -1)) gone.add(arrow).add(replies.get(arrow.message));
    for (const note of notes)
      if (
        note.kind === 'backs-up' &&
        note.follower === last.to &&
        note.seq > first.message.sent.seq &&
        note.seq < last.message.sent.seq
      )
        gone.add(note);
  }
  return {
    arrows: arrows
      .filter((one) => !gone.has(one))
      .map((one) => ({ ...one, rounds: rounds.get(one) ?? one.rounds })),
    notes: notes.filter((one) => !gone.has(one)),
  };
}

/** Replaces what lies between two events by a note. A reply goes with its request. */
function replaced({ arrows, notes }: Rows, fromSeq: number, toSeq: number, note: SequenceNote): Rows {
  const isKept = ({ seq }: { seq: number }) => seq < fromSeq || seq >= toSeq;
  return {
    arrows: arrows.filter(({ message }) => isKept(message.sent) && isKept((message.request ?? message).sent)),
    notes: [...notes.filter(isKept), note].sort(bySeq),
  };
}

/** Of the elections, or of the operations, between two landmarks, only the first and the last stay. */
function withoutRepeatedRounds(all: Rows): Rows {
  const requests = new Map(
    all.arrows
      .filter(({ from }) => isClient(from))
      .toReversed()
      .map(({ message }) => [opOf(message), message.sent]),
  );
  const starts = {
    operations: [...requests.values()].sort(bySeq),
    candidacies: all.notes.filter(isCandidacy),
  };
  const landmarks = [...all.notes.filter(isLandmark), ...resultsIn(all.arrows)].sort(bySeq);
  const bounds = [-1, ...landmarks.map(({ seq }) => seq)];
  let rows = all;
  for (const [i, bound] of bounds.entries()) {
    const isInside = ({ seq }: { seq: number }) => seq > bound && seq < (bounds[i + 1] ?? Infinity);
    const [operations, candidacies] = [
      starts.operations.filter(isInside),
      starts.candidacies.filter(isInside),
    ];
    // All candidates of a term are in one election, which begins with the first of them.
    const firstOfTerm = new Map(candidacies.toReversed().map((note) => [note.term, note]));
    const elections = [...firstOfTerm.values()].sort(bySeq);
    const what = operations.length > elections.length ? 'operations' : 'elections';
    const rounds = what === 'operations' ? operations : elections;
    // The winner of an election need not be the last to stand.
    const winner = all.notes.find(({ kind, seq }) => kind === 'elected' && seq === bounds[i + 1])?.on;
    const winningTerm = candidacies.findLast(({ on }) => on === winner)?.term;
    const winningSeq = elections.find(({ term }) => term === winningTerm)?.seq ?? Infinity;
    const toSeq = Math.min(rounds.at(-1)?.seq ?? 0, winningSeq);
    const skipped = rounds.slice(1).filter(({ seq }) => seq < toSeq);
    const [first] = skipped;
    if (!first || skipped.length < 2) continue;
    const isUnread = all.notes.some(({ kind, seq }) => kind === 'omitted' && seq > first.seq && seq < toSeq);
    const place = { on: null, seq: toSeq - 0.25, atUs: first.atUs };
    rows = replaced(
      rows,
      first.seq,
      toSeq,
      isUnread ? { kind: 'omitted', ...place } : { kind: 'repeats', what, times: skipped.length, ...place },
    );
  }
  return rows;
}

/** One arrow for a message that is lost again and again. That heartbeats are lost too, or their replies, is no news. */
function withRepeatedLosses({ arrows, notes }: Rows): Rows {
  const replies = repliesIn(arrows);
  const kept: SequenceArrow[] = [];
  const lastOnLink = new Map<string, SequenceArrow>();
  for (const arrow of arrows) {
    const { from, to, message, count } = arrow;
    const reply = isReply(message.packet) ? message : replies.get(message)?.message;
    if (reply?.isHeartbeat && isLost(reply)) continue;
    const last = lastOnLink.get(from + to);
    if (last && isLost(last.message) && isLost(message)) {
      const isSame = signature(last.message) === signature(message);
      if (isSame) last.count += count;
      if (isSame || isRoutine(message)) continue;
    }
    const copy = { ...arrow };
    kept.push(copy);
    lastOnLink.set(from + to, copy);
  }
  return { arrows: kept, notes };
}

/** One arrow with two heads for a server's request and the consent that promptly comes back. */
function withRoundTrips({ arrows, notes }: Rows): Rows {
  const replies = repliesIn(arrows);
  const landmarks = notes.filter(
    (note) =>
      note.kind === 'starts-election' ||
      (isLandmark(note) && note.kind !== 'elected' && note.kind !== 'truncates'),
  );
  const gone = new Set<SequenceArrow>();
  const joined = arrows.map((arrow) => {
    const reply = replies.get(arrow.message);
    if (!reply || isClient(arrow.from) || reply.count !== arrow.count) return arrow;
    const [{ sent, isHeld }, answer] = [arrow.message, reply.message];
    if (isHeld || answer.isHeld || isRefusal(answer) || arrivalOf(answer) === Infinity) return arrow;
    const isMeanwhile = ({ seq, on }: SequenceNote) =>
      seq > sent.seq && seq < arrivalOf(answer) && [null, arrow.from, arrow.to].includes(on);
    if (landmarks.some(isMeanwhile)) return arrow;
    gone.add(reply);
    return { ...arrow, reply: answer };
  });
  return { arrows: joined.filter((one) => !gone.has(one)), notes };
}

/** More landmarks than this are a pattern themselves. */
const MOST_LANDMARKS = 16;
const CHANGES_ROLE = new Set<SequenceNote['kind']>(['elected', 'steps-down', 'crashes', 'restarts']);

/** Keeps the beginning and the end. Between them, only the author's words, the landmarks and the results of steps stay. */
export function withoutMiddle({ arrows, notes }: Rows): Rows {
  if (lengthOf({ arrows, notes }) <= MAX_ROWS) return { arrows, notes };
  const all = [...notes.filter((one) => !isAuthors(one)), ...arrows.map(({ message }) => message.sent)].sort(
    bySeq,
  );
  const [fromSeq = 0, toSeq = 0] = [all[MAX_ROWS / 2]?.seq, all.at(-MAX_ROWS / 2)?.seq];
  const isInMiddle = ({ seq }: { seq: number }) => seq >= fromSeq && seq < toSeq;
  let landmarks = notes.filter((note) => isInMiddle(note) && isLandmark(note) && !isAuthors(note));
  // The end must still show who leads and who is down.
  if (landmarks.length > MOST_LANDMARKS) {
    const changes = landmarks.filter(({ kind, on }) => on === null || CHANGES_ROLE.has(kind));
    landmarks = [...new Map(changes.map((note) => [note.on, note])).values()];
  }
  const kept = withWholeTerms(
    notes,
    (note) => !isInMiddle(note) || isAuthors(note) || landmarks.includes(note),
  );
  const staying = [...kept, ...resultsIn(arrows)].sort(bySeq);
  const gaps = new Map<number, SequenceNote>();
  for (const row of all.filter((one) => isInMiddle(one) && !staying.includes(one))) {
    const seq = Math.min(toSeq, staying.find((one) => one.seq > row.seq)?.seq ?? toSeq) - 0.01;
    if (!gaps.has(seq)) gaps.set(seq, { kind: 'omitted', on: null, seq, atUs: row.atUs });
  }
  // A client's answer is the point of its operation, whichever attempt it belongs to.
  const isKept = ({ to, isResult, message: { sent, request } }: SequenceArrow) =>
    isResult || (!isInMiddle(sent) && (isClient(to) || !request || !isInMiddle(request.sent)));
  return { arrows: arrows.filter(isKept), notes: [...kept, ...gaps.values()].sort(bySeq) };
}
