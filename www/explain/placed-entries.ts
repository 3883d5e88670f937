// Reads entries from the past of a log.

import type { SessionView } from '../engine/engine.ts';
import type { PlacedEntry } from './claims.ts';
import { isInitialEntry } from './operation.ts';

/** The entries of a server just before an event, as sentences name them. */
export const entriesAt = (
  session: SessionView,
  seq: number,
  server: number,
  from: number,
  through: number,
): PlacedEntry[] =>
  session.logAt(seq, server, from, through - from + 1).map((cell) => {
    const { index, term, kind, text } = cell;
    if (isInitialEntry(cell)) return { index, term, text: `entry ${index}` };
    return { index, term, text: kind === 'configuration' ? 'a configuration' : text };
  });
