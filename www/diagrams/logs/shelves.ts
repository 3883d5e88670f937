// Draws each log on two shelves: memory above, and the disk below. An entry drops when it is synced.

import { svg } from 'lit-html';
import type { ServerFrame } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { round } from '../geometry.ts';
import { repeat } from '../repeat.ts';
import { classes } from '../selectable.ts';
import { ENTRIES, entry, entryText, storageOf } from './entries.ts';
import { cellAt, isInView, type LogGrid, label, translate } from './grid.ts';
import { hasReplaced, REMOVED } from './removed.ts';
import { FONT_SIZE, type LogAside, type LogLayer } from './rows.ts';

export const SHELVES_ROW = 68;
/** The space between two servers. */
const SPACE = 10;

const shelfHeight = ({ row }: LogGrid): number => (row - SPACE) / 2;
const shelfTop = (isDisk: boolean, grid: LogGrid): number => SPACE / 2 + (isDisk ? shelfHeight(grid) : 0);

const isOnDisk = (index: number, server: ServerFrame): boolean => storageOf(index, server) === 'on-disk';

const ON_SHELVES: LogLayer = {
  draw(server, whole) {
    const row = shelfHeight(whole.grid);
    const grid = { ...whole.grid, row, cell: { ...whole.grid.cell, height: round(row - 7) } };
    const view = { ...whole, grid };
    const onShelf = (isDisk: boolean, content: unknown) =>
      svg`<g class="shelved" transform=${translate({ x: 0, y: shelfTop(isDisk, whole.grid) })}>${content}</g>`;
    // The commit index is in memory, so a stopped server knows of no committed entry.
    const shown = server.up ? server : { ...server, committedAtStop: 0 };
    // Each entry keeps its element, so that the browser animates its drop.
    const entries = repeat(
      server.log.filter(({ index }) => isInView(index, grid)),
      ({ index }) => index,
      (cell) =>
        onShelf(
          isOnDisk(cell.index, server),
          svg`<g transform=${translate(cellAt(cell.index, grid))}>${entry(cell, shown, view)}</g>`,
        ),
    );
    const snapshot = onShelf(true, ENTRIES.draw({ ...server, log: [] }, view));
    const removed = hasReplaced(server, view.ui)
      ? REMOVED.draw(server, whole)
      : onShelf(false, REMOVED.draw(server, view));
    return [snapshot, entries, removed];
  },
};

function shelves(labelWidth: number, diskText: (server: ServerFrame, ui: Styled) => string): LogAside {
  return {
    entries: ON_SHELVES,
    width: () => labelWidth,
    lowestRow: () => SHELVES_ROW,
    draw(server, left, width, { grid, ui }) {
      const height = shelfHeight(grid);
      const x = grid.left - 2;
      const shelf = (isDisk: boolean, text: string) => {
        const y = shelfTop(isDisk, grid);
        return svg`<g class=${classes('shelf', isDisk ? 'of-disk' : 'of-memory', !isDisk && server.unpowered && 'unpowered')}>
        <rect x=${round(x)} y=${round(y)} width=${round(left + width - x)} height=${round(height)} rx="4" />
        ${label(text, { x: left + width - 4, y: y + height / 2 }, FONT_SIZE, 'soft end')}</g>`;
      };
      return [
        shelf(false, labelOf(ui, server.unpowered ? 'no power' : 'memory')),
        shelf(true, diskText(server, ui)),
      ];
    },
  };
}

export const SHELVES = shelves(54, (_, ui) => labelOf(ui, 'disk'));

/** For a lesson, which also teaches that the term and the vote are on disk. */
export const SHELVES_WITH_VOTES = shelves(140, (server, ui) => {
  const { term, votedFor } = server.onDisk ?? server;
  const vote = votedFor ? `, ${labelOf(ui, 'vote')} ${nameOf(ui, votedFor)}` : '';
  return labelOf(ui, '#: #', labelOf(ui, 'disk'), labelOf(ui, 'term #', term) + vote);
});

/** The entries that a power failure would erase. */
export function spokenShelves(servers: readonly ServerFrame[], ui: Styled): string[] {
  const facts: string[] = [];
  for (const server of servers) {
    const texts = server.log.filter(({ index }) => !isOnDisk(index, server)).map((one) => entryText(one, ui));
    if (texts.length > 0)
      facts.push(
        labelOf(ui, '#: #', nameOf(ui, server.id), `${texts.join(', ')} ${labelOf(ui, 'not on disk')}`),
      );
  }
  return facts;
}
