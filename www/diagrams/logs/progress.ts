// The layer for what a leader knows about its followers: nextIndex above a log, and matchIndex below it.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { labelOf, nameOf, withNames } from '../appearance.ts';
import { isBlocked } from '../cluster/partition-sides.ts';
import { clamp } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';
import {
  cellAt,
  columnAt,
  columnCentre,
  isInView,
  type LogGrid,
  label,
  STACKED_CELL,
  sizedFor,
  translate,
} from './grid.ts';
import type { LogLayer } from './rows.ts';

const TRIANGLES = { next: 'M-5.5 -4.5H5.5L0 4Z', match: 'M-5.5 4.5H5.5L0 -4Z' };

/** `isShown` chooses the followers. Those in the spotlight also get a label. */
export const progressLayer = (
  leader: ServerFrame | undefined,
  isShown: (server: string) => boolean,
  { hasMatch = true } = {},
): LogLayer => ({
  draw({ id, lastIndex }, { grid, ui }) {
    const progress = leader?.progress.find(({ server }) => server === id);
    if (!leader || !progress || !isShown(id)) return nothing;
    const { nextIndex, matchIndex } = progress;
    const { height } = grid.cell;
    // Two lines of text fill such a cell to its edges.
    const isFull = height >= STACKED_CELL && height < STACKED_CELL + 8;
    // One line fills such a cell, so the triangles are flat and stay outside it.
    const isLow = height < 19 && (grid.scrolls || grid.row - height < 4);
    let top = cellAt(1, grid).y - (grid.scrolls && !isFull ? 1 : 2.5); // a clipped row has less room
    let scale = height > 20 && !isFull ? '' : ' scale(0.72)';
    if (isLow) {
      top += grid.scrolls ? -1 : 2;
      scale = ' scale(0.72 0.5)';
    }
    // Between close rows, a triangle would cover the text above it. So it moves down, beside the term.
    // A narrow cell has no text at its edge, and there the triangle would point between two entries.
    const isCrowded = isFull && !hasMatch && grid.row - height < 6;
    const shift = isCrowded && sizedFor(nextIndex, grid).cell.width > 30 ? { x: -13, y: 3 } : { x: 0, y: 0 };
    const mark = (index: number, look: keyof typeof TRIANGLES, y: number, description: string) => {
      if (!isInView(index, grid)) return nothing;
      const x = columnCentre(index, grid) + shift.x;
      return svg`<path class=${look} d=${TRIANGLES[look]} transform="${translate({ x, y: y + shift.y })}${scale}"><title>${withNames(ui, description)}</title></path>`;
    };
    return svg`<g class="progress ${termClass(leader.term)}">
      ${nextIndex > lastIndex && !grid.scrolls && isInView(nextIndex, grid) ? emptyPlace(nextIndex, grid) : nothing}
      ${mark(nextIndex, 'next', top, t('Next index: # sends entry # to # next', leader.id, nextIndex, id))}
      ${!hasMatch ? nothing : mark(matchIndex, 'match', grid.row - top, t('Match index: # knows that the log of # matches its own up to entry #', leader.id, id, matchIndex))}
      ${ui.spotlight?.nextIndexOf?.includes(id) ? svg`<g role="img" aria-label=${t('The nextIndex of # for # is #', nameOf(ui, leader.id), nameOf(ui, id), nextIndex)}>${nextIndexLabel(labelOf(ui, 'nextIndex'), nextIndex, top, grid)}</g>` : nothing}
    </g>`;
  },
  legend: () => [
    { mark: svg`<path class="next" d=${TRIANGLES.next} />`, texts: ['nextIndex'] },
    ...(hasMatch ? [{ mark: svg`<path class="match" d=${TRIANGLES.match} />`, texts: ['matchIndex'] }] : []),
  ],
});

/** Gives a nextIndex beyond the end of a log something to point at. */
function emptyPlace(index: number, grid: LogGrid): TemplateResult {
  const { width, height } = sizedFor(index, grid).cell;
  return svg`<rect class="empty" transform=${translate(cellAt(index, grid))} width=${width} height=${height} rx="4" />`;
}

/** Whether the leader is searching for the last entry that it shares with this follower, or sending what follows it. */
export function isBeingRepaired(follower: ServerFrame, leader: ServerFrame, frame: Frame): boolean {
  const progress = leader.progress.find(({ server }) => server === follower.id);
  if (!progress || !follower.up || follower.term > leader.term) return false;
  if (progress.state === 'replicate' || isBlocked(leader.id, follower.id, frame)) return false;
  // A new leader probes all followers, including those that lack only its latest entry.
  const shared = leader.log.find(({ index }) => index === follower.lastIndex);
  const isPrefix = follower.lastIndex <= leader.lastIndex && (!shared || shared.term === follower.lastTerm);
  return !isPrefix || Math.min(progress.nextIndex, follower.lastIndex + 1) < leader.lastIndex;
}

/** The label stands above the triangle, as far as the edges allow. */
function nextIndexLabel(word: string, index: number, top: number, grid: LogGrid): TemplateResult {
  const { left, from, count, fontSize } = grid;
  const text = `${word} ${index}`;
  const half = textWidth(text, fontSize, true) / 2;
  const x = clamp(columnCentre(index, grid), left + half, columnAt(from + count, grid) - half);
  return label(text, { x, y: top - 10.5 }, fontSize, 'next-index');
}
