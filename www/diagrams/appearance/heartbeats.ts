// Hides heartbeats, and the replies that tell their leader nothing new.

import { type Frame, KINDS, type LostFrame, type MessageFrame } from '../../generated/engine.ts';
import { arrowAt, arrowCount, ROW_LENGTH } from '../message-rows.ts';

/** The fate of a message that has arrived. */
const ARRIVED = 1;

export function withoutHeartbeats(frame: Frame): Frame {
  const server = (name: string) => frame.servers.find(({ id }) => id === name);
  const isNews = (message: MessageFrame | LostFrame): boolean => {
    const { kind, from, to } = message;
    if (kind !== 'AppendEntriesReply') return kind !== 'Heartbeat';
    if ('success' in message && !message.success) return true;
    const known = server(to)?.progress.find((progress) => progress.server === from);
    return (known?.matchIndex ?? server(to)?.committedAtStop ?? Infinity) < (server(from)?.lastIndex ?? 0);
  };
  return { ...frame, messages: frame.messages.filter(isNews), lost: frame.lost.filter(isNews) };
}

/** The same for the rows of `Session.arrows`. A reply stays if entries have reached its sender and are not answered yet. */
export function arrowsWithoutHeartbeats(rows: Float64Array): Float64Array {
  const unanswered = new Map<string, number[]>(); // for each link, when its entries arrive
  const isKept = Array.from({ length: arrowCount(rows) }, (_, i) => {
    const { kind, from, to, sentUs, endUs, refused, fate } = arrowAt(rows, i);
    if (KINDS[kind] === 'AppendEntries' && fate === ARRIVED)
      unanswered.set(`${from} ${to}`, [...(unanswered.get(`${from} ${to}`) ?? []), endUs]);
    if (KINDS[kind] !== 'AppendEntriesReply') return KINDS[kind] !== 'Heartbeat';
    const arrivals = unanswered.get(`${to} ${from}`) ?? [];
    const answered = arrivals.findIndex((us) => us <= sentUs);
    if (answered >= 0) arrivals.splice(answered, 1);
    return refused || answered >= 0;
  });
  return rows.filter((_, i) => isKept[Math.floor(i / ROW_LENGTH)]);
}
