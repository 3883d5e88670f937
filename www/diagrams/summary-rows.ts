// The messages of a large cluster, for the diagrams that read them as rows.

import type { Frame } from '../generated/engine.ts';
import { placesOf } from './large-clusters.ts';
import { ROW_LENGTH } from './message-rows.ts';

/**
 * The rows of messages that are drawn, with the places of those that are drawn. Of the messages between servers, only
 * those of the servers that are drawn themselves remain.
 */
export const summarizeRows = (rows: Float64Array, frame: Frame, summary: Frame): Float64Array => {
  if (frame === summary) return rows;
  const { own, any } = placesOf(frame, summary);
  const kept = new Float64Array(rows.length);
  let length = 0;
  for (let i = 0; i < rows.length; i += ROW_LENGTH) {
    const [from, to] = [rows[i + 2] as number, rows[i + 3] as number];
    const places = Math.max(from, to) >= frame.servers.length ? any : own;
    const [a, b] = [places[from] ?? -1, places[to] ?? -1];
    if (a < 0 || b < 0) continue;
    kept.set(rows.subarray(i, i + ROW_LENGTH), length);
    kept[length + 2] = a;
    kept[length + 3] = b;
    length += ROW_LENGTH;
  }
  return kept.subarray(0, length);
};
