// Draws a leader's search for the last entry that it shares with a follower: the pair that was compared last, and the answers so far.

import { nothing, svg } from 'lit-html';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { round } from '../geometry.ts';
import type { LogCheck } from '../past.ts';
import { classes } from '../selectable.ts';
import { cellAt, columnCentre, isInView, label, sizedFor, translate } from './grid.ts';
import type { LogsLook } from './stage-logs.ts';

/** The height of the line with the answers. */
export const ANSWER_LINE = 26;
const ANSWER_SIZE = 13;
/** Between an entry and the outline around it. */
const MARGIN = 2.5;

const answerOf = ({ isMatch }: LogCheck, ui: Styled): string => labelOf(ui, isMatch ? 'match' : 'no');

export function repairLook(checks: readonly LogCheck[], ui: Styled): Pick<LogsLook, 'footer' | 'overlay'> {
  const overlay: LogsLook['overlay'] = (grid, rows) => {
    const latest = checks.at(-1);
    const pair = rows.filter(({ server }) => server.id === latest?.leader || server.id === latest?.follower);
    if (!latest || pair.length < 2) return nothing;
    const y = Math.max(...rows.map((row) => row.y)) + grid.row + ANSWER_LINE / 2;
    const earlier = new Set(checks.map(({ index }) => index).filter((index) => index !== latest.index));
    const refusals = [...earlier]
      .filter((index) => isInView(index, grid))
      .map((index) => label(labelOf(ui, 'no'), { x: columnCentre(index, grid), y }, ANSWER_SIZE, 'soft'));
    if (!isInView(latest.index, grid)) return refusals;

    const { width, height } = sizedFor(latest.index, grid).cell;
    const tops = pair.map((row) => row.y + cellAt(latest.index, grid).y - MARGIN).sort((a, b) => a - b);
    const [upper = 0, lower = 0] = tops;
    const outer = { width: round(width + 2 * MARGIN), height: round(height + 2 * MARGIN) };
    const outlines = tops.map(
      (top) =>
        svg`<rect x=${-outer.width / 2} y=${round(top)} width=${outer.width} height=${outer.height} rx="6" />`,
    );
    // A line joins only neighbours, because it would cross the entries and labels between other logs.
    const areNeighbours = lower - upper < 1.5 * grid.row;
    const line = areNeighbours
      ? svg`<path d="M0 ${round(upper + outer.height)}V${round(lower)}" />`
      : nothing;
    return svg`${refusals}<g class=${classes('compared', latest.isMatch && 'matches')} transform=${translate({ x: columnCentre(latest.index, grid), y: 0 })}>
      ${outlines}${line}
      ${label(answerOf(latest, ui), { x: 0, y }, ANSWER_SIZE, 'strong')}</g>`;
  };
  return { footer: ANSWER_LINE, overlay };
}

export const spokenChecks = (checks: readonly LogCheck[], ui: Styled): string[] =>
  checks
    .slice(-1)
    .map((check) =>
      labelOf(
        ui,
        '# and # compare entry #: #',
        nameOf(ui, check.leader),
        nameOf(ui, check.follower),
        check.index,
        answerOf(check, ui),
      ),
    );
