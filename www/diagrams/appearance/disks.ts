// The layer `disks`: below each server, what it has in memory and what is on its disk.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { LogCell, ServerFrame } from '../../generated/engine.ts';
import { type ClusterLayer, isHidden, type LayerView, labelOf, nameOf, type Styled } from '../appearance.ts';
import type { Box } from '../geometry.ts';
import { entryTexts } from '../logs/entries.ts';
import { cellShapes, type LogGrid, label, translate } from '../logs/grid.ts';
import { classes } from '../selectable.ts';
import { fitted, wrapped } from '../text-size.ts';
import { termClass } from '../types.ts';
import { DISK_TOP, memoryTop, STORE } from './disk-box.ts';

const HEIGHT = DISK_TOP + STORE.height;
const LEGEND_WIDTH = 73;
/** The stage enlarges this to 16 px on a projector. */
const NOTE_SIZE = 11;
const CELL = { width: 37, height: 28 };
/** With one entry in a box, a longer log would look like other data. More than two do not fit on a phone. */
const COLUMNS = 2;
const COLUMN = CELL.width + 1;
const GRID: LogGrid = {
  left: 0,
  from: 1,
  count: COLUMNS,
  column: COLUMN,
  row: CELL.height,
  cell: CELL,
  fontSize: 11,
};

export const DISKS: ClusterLayer = {
  room: { below: HEIGHT + 6, width: STORE.width + 2, left: LEGEND_WIDTH },
  place({ frame, layout, ui }: LayerView) {
    const below = memoryTop(layout);
    const boxes = layout.servers.map(({ x, y }) => ({
      x: x - STORE.width / 2,
      y: y + below,
      width: STORE.width,
      height: HEIGHT,
    }));
    // Islands and regions have outlines, which the legend must stay out of.
    const outlines = layout.grounds
      .filter(({ title }) => title || layout.grounds.length > 1)
      .map(({ box }) => box);
    const left = Math.min(...[...boxes, ...outlines].map(({ x }) => x));
    const legendX = Math.max(2, left - LEGEND_WIDTH - 16);
    const legends = [...new Set(boxes.map(({ y }) => y))].map((y) => ({
      x: legendX,
      y,
      width: Math.min(LEGEND_WIDTH, left - 1),
      height: HEIGHT,
    }));
    return {
      boxes: [...boxes, ...legends],
      draw: () => [
        ...legends.map((box) => legend(box, ui)),
        ...frame.servers.map((s, i) => stores(s, boxes[i] as Box, ui)),
      ],
    };
  },
};

function legend(box: Box, ui: Styled): TemplateResult {
  const size = box.width < LEGEND_WIDTH ? NOTE_SIZE : 12;
  const item = (title: string, note: string, top: number) => {
    const lines = wrapped(note, box.width - 2, NOTE_SIZE).slice(0, 3);
    const y = top + STORE.height / 2 - 6.5 * lines.length;
    return [
      label(
        fitted([title, title.split(' ').at(-1) ?? ''], box.width + 2, size, true),
        { x: 0, y },
        size,
        'heading',
      ),
      lines.map((line, i) => label(line, { x: 0, y: y + 14 + 12 * i }, NOTE_SIZE, 'note')),
    ];
  };
  const volatile = item(labelOf(ui, 'memory'), labelOf(ui, 'lost without power'), 0);
  return svg`<g class="stores-legend" aria-hidden="true" transform=${translate(box)}>
    ${volatile}${item(labelOf(ui, 'disk'), labelOf(ui, 'survives'), DISK_TOP)}</g>`;
}

function stores(s: ServerFrame, box: Box, ui: Styled): TemplateResult {
  const isSyncing = s.lastIndex > s.syncedIndex || s.unsynced > 0;
  // The page cache outlives a crashed process, but not a power failure.
  const hasMemory = s.up || (!s.unpowered && isSyncing);
  const inMemory = hasMemory ? s.lastIndex : 0;
  const store = (kind: string, y: number, content: unknown) =>
    svg`<g transform="translate(0 ${y})"><rect class=${kind} width=${STORE.width} height=${STORE.height} rx="7" />${content}</g>`;
  return svg`<g class="stores" role="img" transform=${translate(box)}
      aria-label="Entries of ${nameOf(ui, s.id)}: ${inMemory} in memory, ${s.syncedIndex} on disk">
    ${store(classes('volatile', !hasMemory && 'wiped'), 0, hasMemory ? contents(s, inMemory, s, ui) : nothing)}
    ${label(fitted([`↓ ${labelOf(ui, 'fsync')}`], STORE.width, NOTE_SIZE, true), { x: STORE.width / 2, y: DISK_TOP - 9 }, NOTE_SIZE, isSyncing && s.up ? 'syncing' : 'note')}
    ${store('durable', DISK_TOP, contents(s, s.syncedIndex, s.onDisk ?? s, ui))}</g>`;
}

/** The last entries, the number of earlier ones, and the vote. Without term numbers, a vote would say nothing. */
function contents(
  s: ServerFrame,
  last: number,
  { term, votedFor }: Pick<ServerFrame, 'term' | 'votedFor'>,
  ui: Styled,
): TemplateResult {
  const hasTerm = !s.twoPhase && !isHidden(ui, 'term-numbers');
  const vote = votedFor ? `, ${labelOf(ui, 'vote')} ${nameOf(ui, votedFor)}` : '';
  const state = fitted(
    [
      labelOf(ui, 'term #', term) + vote,
      labelOf(ui, 't#', term) + vote,
      `${labelOf(ui, 't#', term)}${votedFor ? `, ${labelOf(ui, 'voted')}` : ''}`,
    ],
    STORE.width - 2,
    NOTE_SIZE,
  );
  const y = hasTerm ? 4 : (STORE.height - CELL.height) / 2;
  // An entry has the same column in memory and on disk.
  const first = Math.max(1, Math.max(s.lastIndex, s.syncedIndex) - COLUMNS + 1);
  const cells = s.log.filter(({ index }) => index >= first && index <= last);
  const earlier = last - cells.length;
  const spare = STORE.width - COLUMNS * COLUMN;
  const left = first > 1 ? spare - 1 : spare / 2;
  const count =
    cells.length > 0 ? fitted([`+${earlier}`, '…'], left, NOTE_SIZE) : labelOf(ui, '# entries', earlier);
  const countX = (cells.length > 0 ? left : STORE.width) / 2;
  // The commit index is not on disk, so a stopped server shows none.
  const committed = s.twoPhase ? s.syncedIndex : s.commitIndex;
  const entry = (cell: LogCell) =>
    svg`<g class=${classes('last-entry', termClass(cell.term), cell.index <= committed ? 'committed' : 'open')} transform=${translate({ x: left + (cell.index - first) * COLUMN, y })}>
      ${cellShapes({ term: hasTerm ? cell.term : undefined, texts: entryTexts(cell, ui) }, GRID)}</g>`;
  return svg`${earlier > 0 ? label(count, { x: countX, y: y + CELL.height / 2 }, NOTE_SIZE, 'note') : nothing}
    ${cells.map(entry)}
    ${hasTerm ? label(state, { x: STORE.width / 2, y: STORE.height - 9 }, NOTE_SIZE, 'note') : nothing}`;
}
