// Notes on a client's lifeline, where a write that it was told is done gets lost.

import type { SessionView } from '../../engine/engine.ts';
import { isAcknowledgedWrite, LostWrites } from '../history/lost-writes.ts';
import { MAX_ROWS } from './model.ts';
import type { SequenceNote } from './notes.ts';
import type { TraceExcerpt } from './trace.ts';

export function lossNotes(session: SessionView, trace: TraceExcerpt): SequenceNote[] {
  const [first, last] = [trace.events[0], trace.events.at(-1)];
  if (!first || !last) return [];
  const writes = new LostWrites(session);
  const notes: SequenceNote[] = [];
  // Each write takes several rows, so the diagram has no later ones.
  for (const op of session.lanes(first.atUs, last.atUs).ops.filter(isAcknowledgedWrite).slice(0, MAX_ROWS)) {
    let [kept, lost] = [first.seq, last.seq + 1];
    if (!writes.positionOf(op, lost)) continue;
    while (lost - kept > 1) {
      const middle = (kept + lost) >> 1;
      if (writes.positionOf(op, middle)) lost = middle;
      else kept = middle;
    }
    const { atUs } = trace.event(kept) ?? last;
    // After the other notes of that instant, such as the one of the truncation.
    const end = trace.events.findLast((event) => event.atUs === atUs)?.seq ?? kept;
    notes.push({ kind: 'write-lost', operation: op.operation, on: op.client, seq: end + 0.75, atUs });
  }
  return notes;
}
