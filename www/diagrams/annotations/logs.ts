// Draws the author's notes in the logs: a bracket along the entries, and a label beside it.

import { svg } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { type Annotation, annotationsAt } from '../../run/scenario/annotations.ts';
import { clamp, round } from '../geometry.ts';
import { columnAt, type LogGrid } from '../logs/grid.ts';
import { lastIndexOf, STAGE_COLUMNS } from '../logs/layout.ts';
import type { Ui } from '../types.ts';
import { LABEL_GAP } from './key.ts';
import { type AnnotationLabel, drawAnnotation, pointerPath } from './label.ts';
import { type Lane, type LogLanes, POINTER_ROOM, rangeOf } from './log-lanes.ts';
import { spokenAnnotation } from './spoken.ts';
import type { LogAnnotations, LogPlaces } from './types.ts';

const BRACKET = 5;

/** The logs draw `own`, and have room for each of `reserved` as well. */
export function annotateLogs(
  own: LogLanes,
  reserved: readonly LogLanes[],
  frame: Frame,
  ui: Ui,
): LogAnnotations {
  const all = [own, ...reserved];
  const lanes = all.flatMap((one) => one.lanes);
  const room = (server: string | null, side: Lane['side']) =>
    Math.max(
      0,
      ...lanes.filter((lane) => lane.server === server && lane.side === side).map(({ height }) => height),
    );
  const inLanes = annotationsAt(
    own.lanes.flatMap(({ labels }) => [...labels.keys()]),
    frame.atUs,
  );
  const inKey = annotationsAt([...own.key.labels.keys()], frame.atUs);

  function edgeOf({ server, side }: Lane, { rows }: LogPlaces): number {
    const row = rows.find(({ id }) => id === server);
    if (!row) return side === 'above' ? 0 : Math.max(...rows.map(({ bottom }) => bottom));
    return side === 'above' ? row.top + room(server, side) : row.bottom - room(server, side);
  }
  function drawKeyItem(note: Annotation, { left, bottom }: LogPlaces) {
    const label = own.key.labels.get(note);
    return (
      label &&
      svg`<g aria-hidden=${inLanes.includes(note)}>${drawAnnotation({ ...label, x: left + label.x, y: bottom + label.y }, spokenAnnotation(note, ui))}</g>`
    );
  }
  return {
    top: room(null, 'above'),
    beforeLegend: room(null, 'below'),
    bottom: room(null, 'below') + Math.max(...all.map(({ key }) => key.height)),
    above: (server) => room(server, 'above'),
    below: (server) => room(server, 'below'),
    subjects: notedIndexes([...inLanes, ...inKey], frame),
    draw: (places) => [
      own.lanes.map((lane) => drawLane(lane, frame.atUs, edgeOf(lane, places), places, ui)),
      inKey.map((note) => drawKeyItem(note, places)),
    ],
  };
}

export const addedHeight = (notes: LogAnnotations, { servers }: Frame): number =>
  servers.reduce((sum, { id }) => sum + notes.above(id) + notes.below(id), notes.top + notes.bottom);

/** The first and last index that should be in view. If the ranges are too long for that, their ends that face each other. */
export function notedIndexes(notes: readonly Annotation[], frame: Frame): number[] {
  const end = lastIndexOf(frame) + 1;
  const ranges = notes.map(rangeOf).filter(({ first }) => first > 0 && first <= end);
  if (ranges.length === 0) return [];
  const firsts = ranges.map(({ first }) => first);
  const lasts = ranges.map(({ last }) => Math.min(last, end));
  const [first, last] = [Math.min(...firsts), Math.max(...lasts)];
  if (last - first < STAGE_COLUMNS) return [first, last];
  return [Math.min(...lasts), Math.max(Math.min(...lasts), ...firsts)];
}

/** `edge` is the side of the lane that touches the entries. */
function drawLane(
  { labels, side }: Lane,
  atUs: number,
  edge: number,
  { grid, left, rows }: LogPlaces,
  ui: Ui,
) {
  const notes = annotationsAt([...labels.keys()], atUs).sort((a, b) => rangeOf(a).first - rangeOf(b).first);
  const items = notes.map((note) => {
    const label = labels.get(note) as AnnotationLabel;
    const [from, to] = spanOf(note, grid);
    return { ...label, note, from, to, x: (from + to - label.width) / 2 };
  });
  spread(items, left, left + ui.size.logs.width);
  const outwards = side === 'below' ? 1 : -1;
  return items.map(({ note, from, to, ...item }) => {
    const label = { ...item, y: side === 'below' ? edge + POINTER_ROOM : edge - POINTER_ROOM - item.height };
    const depth = from < to ? outwards * BRACKET : 0;
    const bracket = `M${round(from)} ${round(edge)}v${depth}H${round(to)}v${-depth}`;
    // There is no index above the names, so a line from above all logs goes on to the first one.
    const isOverName = side === 'above' && rangeOf(note).first === 0;
    const y = isOverName ? Math.max(edge, Math.min(...rows.map(({ top }) => top))) : edge + depth;
    const anchor = { x: clamp(label.x + label.width / 2, from, to), y };
    return drawAnnotation(label, spokenAnnotation(note, ui), bracket + pointerPath(label, anchor));
  });
}

/** From x to x. For a server it is a point at its name, and for entries out of view a point at their count. */
function spanOf(note: Annotation, grid: LogGrid): [number, number] {
  const { first, last } = rangeOf(note);
  const end = grid.from + grid.count;
  const point = (x: number): [number, number] => [x, x];
  if (first === 0) return point(10);
  if (last < grid.from) return point(grid.left - 8);
  if (first >= end) return point(columnAt(end, grid) + 2);
  return [columnAt(Math.max(first, grid.from), grid) + 2, columnAt(Math.min(last + 1, end), grid) - 2];
}

/** Moves labels apart, in their order and within the edges. Neighbours give way equally. */
function spread(labels: { x: number; readonly width: number }[], left: number, right: number): void {
  const wanted = labels.map(({ x }) => x);
  function pushRight(edge: number): void {
    for (const label of labels) {
      label.x = Math.max(label.x, edge);
      edge = label.x + label.width + LABEL_GAP;
    }
  }
  function pushLeft(edge: number): void {
    for (const label of labels.toReversed()) {
      label.x = Math.min(label.x, edge - label.width);
      edge = label.x - LABEL_GAP;
    }
  }
  pushLeft(Infinity);
  for (const [i, label] of labels.entries()) label.x = (label.x + (wanted[i] as number)) / 2;
  pushRight(left);
  pushLeft(right);
}
