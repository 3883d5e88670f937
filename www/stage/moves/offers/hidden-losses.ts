// A step loses the messages in flight that are no part of it. A move's label does not say so, and so such a move is not suggested.

import { packetOf } from '../../../base/engine/causes.ts';
import { isRefusal, type Session } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { Frame } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { openAfter, type SharedPast } from '../typed/append.ts';
import { type Continued, MOVES, type MoveKind } from '../typed/kinds.ts';
import { canArrive, hasTraffic, type MoveOffer, suggested } from './offers.ts';

/** Only the engine knows what a step loses, so this plays the best move of each suggested kind. */
export function withoutHiddenLosses(
  offers: readonly MoveOffer[],
  continued: Continued,
  frame: Frame,
  base?: SharedPast,
): readonly MoveOffer[] {
  if (!hasTraffic(frame)) return offers;
  const checked = new Set<MoveKind>(['run', 'continue']);
  for (;;) {
    const next = suggested(offers).find(({ move: [kind] }) => !checked.has(kind) && !MOVES[kind].isFault);
    if (!next) return offers;
    const [kind] = next.move;
    checked.add(kind);
    if (losesMessage(() => openAfter(continued([next.move]), base), frame))
      offers = offers.map((offer) => (offer.move[0] === kind ? { ...offer, rank: 0 } : offer));
  }
}

/** Whether a step after this frame loses a message that could have arrived, other than a heartbeat. */
function losesMessage(open: () => Session, frame: Frame): boolean {
  let session: Session | undefined;
  try {
    session = open();
    session.seek(session.scenario().endUs);
    const trace = new TraceReader(session);
    const first = frame.seq - 1; // the move takes the place of the event `Ended`
    for (const { seq, stepLoss, isHeartbeat } of session.messages(first, session.eventCount() - first)) {
      if (stepLoss !== 'leftOut' || isHeartbeat) continue;
      const packet = packetOf(trace.event(seq)?.cause ?? null, trace);
      if (packet?.type !== 'Raft') return true;
      const { from, to } = packet.message;
      if (canArrive(frame, serverName(from), serverName(to))) return true;
    }
    return false;
  } catch (thrown) {
    if (isRefusal(thrown)) return false; // the run is full, and making the move says so
    throw thrown;
  } finally {
    session?.free();
  }
}
