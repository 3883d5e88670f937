// Notes on a client's lifeline, where a write that it was told is done gets lost.

import type { SequenceNote } from '../../sequence/types.ts';
import type { TraceExcerpt } from '../excerpt.ts';
import { lostOperations } from '../lost-writes.ts';

/** Each write takes several rows, so a diagram has room for no more. */
const MOST_NOTES = 12;

export function lossNotes({ source, events }: TraceExcerpt): SequenceNote[] {
  const [first, last] = [events[0], events.at(-1)];
  if (!first || !last) return [];
  return lostOperations(source, first.atUs, last.atUs)
    .slice(0, MOST_NOTES)
    .map(({ op, operation, client, invokedUs }) => {
      let [keptUs, atUs] = [Math.max(first.atUs, invokedUs) - 1, last.atUs];
      while (atUs - keptUs > 1) {
        const middleUs = Math.floor((keptUs + atUs) / 2);
        if (lostOperations(source, invokedUs, middleUs).some((one) => one.op === op)) atUs = middleUs;
        else keptUs = middleUs;
      }
      // After the other notes of that instant, such as the one of a crash.
      const { seq } = events.findLast((event) => event.atUs <= atUs) ?? last;
      return { kind: 'write-lost', operation, on: client, seq: seq + 0.75, atUs };
    });
}
