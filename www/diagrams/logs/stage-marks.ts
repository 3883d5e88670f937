// What the spotlight adds to a log on the stage: entries that were removed, and the label of a nextIndex. Each gets a line of its own, so
// it covers nothing.

import { svg, type TemplateResult } from 'lit-html';
import { shortened } from '../../explain/operation-result.ts';
import type { ProgressFrame, ServerFrame } from '../../generated/engine.ts';
import { round } from '../geometry.ts';
import type { RemovedEntry } from '../spotlight.ts';
import { textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';
import { columnAt, GAP, LETTER, type LogsLayout } from './entries.ts';

/** The height of the line below a log for removed entries, and of the line above it for the label. */
export const [REMOVED_LINE, LABEL_LINE] = [18, 18];

/** Whether other entries stand where these stood. */
export const areReplaced = (removed: readonly RemovedEntry[], { lastIndex }: ServerFrame): boolean =>
  removed.some(({ index }) => index <= lastIndex);

/** A removed entry, struck out in its empty place, or below the entry that replaced it. */
export function removedEntry(
  { server, index, term, text }: RemovedEntry,
  isBelow: boolean,
  layout: LogsLayout,
): TemplateResult {
  const { row, cell, column, isNarrow, isPlain } = layout;
  const [width, height] = [round(column - GAP), isBelow ? REMOVED_LINE - 2 : cell];
  const y = isBelow ? (row + cell) / 2 + (isPlain ? 2 : 5.5) : (row - cell) / 2;
  return svg`<g class="removed" role="img" aria-label="${server} has removed entry ${index}: ${text}, term ${term}"
      transform="translate(${round(columnAt(index, layout) + GAP / 2)} ${round(y)})">
    <rect width=${width} height=${height} rx="4" />
    <text x=${round(width / 2)} y=${round(height / 2 + 4)}>${isNarrow ? term : shortened(text, Math.floor((width - 4) / LETTER))}</text>
  </g>`;
}

/** The label stands above the triangle, as far as the edges allow. */
export function nextIndexLabel(
  { server, nextIndex }: ProgressFrame,
  leader: ServerFrame,
  layout: LogsLayout,
): TemplateResult {
  const text = `nextIndex ${nextIndex}`;
  const half = textWidth(text, 11, true) / 2;
  const x = Math.min(
    Math.max(columnAt(nextIndex, layout) + layout.column / 2, half),
    layout.count * layout.column - half,
  );
  return svg`<text class="next-index ${termClass(leader.term)}" role="img" aria-label="The nextIndex of ${leader.id} for ${server} is ${nextIndex}"
    x=${round(x)} y=${round((layout.row - layout.cell) / 2 - 9)}>${text}</text>`;
}
