// Draws a snapshot in the logs: one block in place of all entries that it covers.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { ServerFrame, SnapshotFrame } from '../../generated/engine.ts';
import { round } from '../geometry.ts';
import { dispatching } from '../selectable.ts';
import { type Dispatch, termClass } from '../types.ts';
import { columnAt, durabilityMark, GAP, type LogsLayout } from './entries.ts';

/** The beginning of a log that a snapshot replaced. */
export const snapshotBlock = (
  { lastIndex, lastTerm }: SnapshotFrame,
  s: ServerFrame,
  layout: LogsLayout,
  dispatch: Dispatch,
): TemplateResult | typeof nothing => {
  const left = Math.max(0, columnAt(1, layout));
  const right = Math.min(layout.count * layout.column, columnAt(lastIndex + 1, layout)) - GAP;
  if (right - left < 3) return nothing;
  const width = round(right - left);
  const [long, short] = [`snapshot ≤ ${lastIndex}`, `≤ ${lastIndex}`];
  const fits = (text: string): boolean => text.length * 6.4 + 8 <= width;
  const select = dispatching(dispatch, { type: 'serverSelected', id: s.id });
  const top = (layout.row - layout.cell) / 2;
  return svg`<g class="snapshot ${termClass(lastTerm)}" transform="translate(${round(left + GAP / 2)} ${top})" @click=${select}>
    <rect class="body" width=${width} height=${layout.cell} rx="4" />
    <path class="pile" d="M3 -3H${round(width - 3)}M6 -5.5H${round(width - 6)}" />
    <text class="content" x=${round(width / 2)} y=${layout.cell / 2 + 4.5}>${fits(long) ? long : fits(short) ? short : ''}</text>
    ${layout.isPlain ? nothing : durabilityMark('on disk', width, layout.cell + 3)}
    <title>This snapshot replaces all entries up to ${lastIndex}, the last one of term ${lastTerm}</title>
  </g>`;
};
