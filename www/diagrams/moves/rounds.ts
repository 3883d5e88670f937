// Puts the lines of the message flow below their moves.

import { type FlowLayout, heightOf } from '../flow/layout.ts';
import type { FlowLine } from '../flow/types.ts';
import type { PlacedHeading } from './heading.ts';
import type { ListedMove } from './types.ts';

/** The height of the servers' names, which stand between a heading and its lines. */
export const LANES_HEIGHT = 20;
/** Below the last line of a move. */
export const PADDING = 6;

export interface MoveContent {
  readonly heading: PlacedHeading;
  readonly lines: readonly FlowLine[];
}

/** What these lines add to the height of their move. */
export function linesHeight(lines: readonly FlowLine[], layout: FlowLayout): number {
  if (lines.length === 0) return 0;
  return lines.reduce((sum, line) => sum + heightOf(line, layout), LANES_HEIGHT + PADDING);
}

/** The lines of each move. A band at the instant of a move would only repeat its heading. */
export function linesByMove(moves: readonly ListedMove[], lines: readonly FlowLine[]): FlowLine[][] {
  const groups = moves.map((): FlowLine[] => []);
  let at = 0;
  for (const line of lines) {
    if (line.atUs < (moves[0]?.atUs ?? 0)) continue; // the list leaves out the line's move
    while ((moves[at + 1]?.atUs ?? Infinity) <= line.atUs) at += 1;
    const repeatsHeading = line.type === 'band' && line.atUs > 0 && line.atUs === moves[at]?.atUs;
    if (!repeatsHeading) groups[at]?.push(line);
  }
  return groups;
}
