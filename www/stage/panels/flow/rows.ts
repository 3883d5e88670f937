// Arranges the rows of the column: each move, its alternatives, and then its lines of the message flow, unless it is folded.

import { type FlowLayout, FOOT_HEIGHT, heightOf } from '../../../diagrams/flow/layout.ts';
import type { FlowLine } from '../../../diagrams/flow/types.ts';
import type { PlacedHeading } from '../../../diagrams/moves/heading.ts';
import { LANES_HEIGHT, linesHeight, type MoveContent, PADDING } from '../../../diagrams/moves/rounds.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { isSameRow, type RowKey } from './cells.ts';

export interface AlternativeRow {
  readonly type: 'alternative';
  /** The variation's id. */
  readonly id: number;
  readonly title: readonly string[];
  /** How many moves follow. It is left out where it would need a line of its own. */
  readonly more: string;
  readonly label: string;
  readonly width: number;
  readonly height: number;
}

export interface MoveRow {
  readonly type: 'move';
  /** The number of the move. */
  readonly id: number;
  readonly heading: PlacedHeading;
  readonly alternatives: readonly AlternativeRow[];
  /** The rules behind its outcome. The first call can take some milliseconds. */
  rules(): readonly RuleFact[];
  readonly hasLines: boolean;
  /** Empty while the move is folded. */
  readonly lines: readonly FlowLine[];
  /** The row's position among all rows. */
  readonly index: number;
  readonly top: number;
  /** Where its lines begin, below the heading, the alternatives and the names of the servers. */
  readonly linesTop: number;
  readonly bottom: number;
}

export type ColumnRow = MoveRow | AlternativeRow | FlowLine;

export interface RowContent extends MoveContent, Pick<MoveRow, 'alternatives' | 'rules'> {}

export interface Arrangement {
  readonly moves: readonly MoveRow[];
  readonly rows: readonly ColumnRow[];
  /** The top of each row. */
  readonly tops: readonly number[];
  readonly height: number;
}

export const indexOf = (row: RowKey | undefined, { rows }: Arrangement): number =>
  row ? rows.findLastIndex((one) => isSameRow(one, row)) : -1;

/** The last line of the move `current` before the event `seq`, or else its heading. */
export function newestRow({ moves }: Arrangement, current: number, seq: number): ColumnRow | undefined {
  const move = moves[current];
  return move?.lines.findLast((line) => line.seq < seq) ?? move;
}

/** Whether the lines of one move fit into the column together with all headings. */
export function fitsWithHeadings(
  contents: readonly RowContent[],
  number: number,
  layout: FlowLayout,
  viewport: number,
): boolean {
  let height = FOOT_HEIGHT + linesHeight(contents[number]?.lines ?? [], layout);
  for (const { heading, alternatives } of contents)
    for (const row of [heading, ...alternatives]) height += row.height;
  return height <= viewport;
}

/** A round has at most a change for each follower, and is among the last lines of its move when it is changed. */
const REACH = 9;

/** The current move, and those with a round that was still under way at its moment. Dropping a message must not fold that message away. */
export function activeMoves(
  moves: readonly ListedMove[],
  linesOfMoves: readonly (readonly FlowLine[])[],
  current: number,
): number[] {
  const atUs = moves[current]?.atUs ?? 0;
  const isUnderWay = (line: FlowLine) =>
    line.type === 'round' && line.marks.some(({ request, reply }) => (reply ?? request).endUs >= atUs);
  const earlier = moves.slice(Math.max(0, current - REACH), current).map(({ number }) => number);
  return [...earlier.filter((number) => linesOfMoves[number]?.slice(-REACH).some(isUnderWay)), current];
}

/** The move `withFoot` has room for a remark below its lines. */
export function arrange(
  contents: readonly RowContent[],
  isOpen: (number: number) => boolean,
  layout: FlowLayout,
  withFoot: number,
): Arrangement {
  const moves: MoveRow[] = [];
  const tops: number[] = [];
  let y = 0;
  for (const [id, { heading, alternatives, rules, lines: all }] of contents.entries()) {
    const lines = isOpen(id) ? all : [];
    const [index, top] = [tops.length, y];
    tops.push(top);
    y += heading.height;
    for (const { height } of alternatives) {
      tops.push(y);
      y += height;
    }
    if (lines.length > 0) y += LANES_HEIGHT;
    const linesTop = y;
    for (const line of lines) {
      tops.push(y);
      y += heightOf(line, layout);
    }
    if (lines.length > 0) y += id === withFoot ? FOOT_HEIGHT : PADDING;
    moves.push({
      type: 'move',
      id,
      heading,
      alternatives,
      rules,
      hasLines: all.length > 0,
      lines,
      index,
      top,
      linesTop,
      bottom: y,
    });
  }
  return {
    moves,
    rows: moves.flatMap((move) => [move, ...move.alternatives, ...move.lines]),
    tops,
    height: y,
  };
}
