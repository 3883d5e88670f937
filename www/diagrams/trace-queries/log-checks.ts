// Finds the consistency checks (§5.3) with which a leader searches for the last entry that it shares with a follower.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Body, Frame, Message, ServerFrame, TraceEvent } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import type { LogCheck } from '../past.ts';
import { MAX_EVENTS } from './excerpt.ts';

const EVENTS_PER_READ = 1024;

const isSameSearch = (a: LogCheck, b: Omit<LogCheck, 'index' | 'isMatch' | 'seq'>): boolean =>
  a.leader === b.leader && a.follower === b.follower && a.term === b.term;

/** The checks of the latest search whose log is not repaired yet, from its first refusal on. */
export function logChecksIn(session: SessionView): (frame: Frame) => readonly LogCheck[] {
  const checks: LogCheck[] = [];
  let readUntil = 0;
  return (frame) => {
    readUntil = Math.max(readUntil, frame.seq - MAX_EVENTS);
    while (readUntil < frame.seq) {
      const count = Math.min(frame.seq - readUntil, EVENTS_PER_READ);
      for (const traced of session.events(readUntil, count)) addCheck(checks, traced, session);
      readUntil += count;
    }
    const past = checks.filter(({ seq }) => seq < frame.seq);
    const latest = past.findLast((check) => !check.isMatch && stillDiffers(check, frame));
    if (!latest) return [];
    // A follower can have fallen behind more than once in a term.
    const ofFollower = past.filter((check) => isSameSearch(check, latest));
    const earlierMatch = ofFollower.findLast(({ isMatch, seq }) => isMatch && seq < latest.seq);
    return ofFollower.filter(({ seq }) => seq > (earlierMatch?.seq ?? -1));
  };
}

/** Of the successful checks, only the first after a refusal belongs to a search. */
function addCheck(checks: LogCheck[], traced: TraceEvent, session: SessionView): void {
  const message = sentMessage(traced);
  if (message?.body.type !== 'AppendEntriesReply') return;
  const { from, to, term, body } = message;
  const { seq } = traced;
  const search = { leader: serverName(to), follower: serverName(from), term };
  if (!body.success) {
    // A request of an earlier term is refused with the index 0, and without a look at the log.
    if (body.index > 0) checks.push({ ...search, index: body.index, isMatch: false, seq });
    return;
  }
  if (checks.findLast((check) => isSameSearch(check, search))?.isMatch !== false) return;
  const request = requestOf(seq, session);
  if (request?.type === 'AppendEntries')
    checks.push({ ...search, index: request.prevLogIndex, isMatch: true, seq });
}

/** The message that the event `replySeq` answers. */
function requestOf(replySeq: number, session: SessionView): Body | null {
  let seq = session.messages(replySeq, 1)[0]?.answers ?? null;
  while (seq !== null) {
    const [traced] = session.events(seq, 1);
    const message = traced && sentMessage(traced);
    if (message) return message.body;
    seq = traced?.cause ?? null;
  }
  return null;
}

const sentMessage = ({ event }: TraceEvent): Message | null =>
  event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message : null;

function stillDiffers({ leader, follower, term, index }: LogCheck, { servers }: Frame): boolean {
  const [asker, asked] = [leader, follower].map((name) => servers.find(({ id }) => id === name));
  if (!asker?.up || asker.role !== 'leader' || asker.term !== term || !asked) return false;
  const termAt = ({ log }: ServerFrame) => log.find((cell) => cell.index === index)?.term;
  return termAt(asker) !== termAt(asked) && index > (asked.snapshot?.lastIndex ?? 0);
}
