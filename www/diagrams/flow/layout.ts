// Places the columns of the message flow, and the marks of a round. No height depends on what becomes of a round, so rows never move.

import { ONE_BY_ONE } from '../../generated/engine.ts';
import { serverName, serverNumber } from '../../run/explain/format.ts';
import { isHidden, nameOf, type Styled } from '../appearance.ts';
import { clamp, round } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { isClient } from '../transmission.ts';
import type { Name } from '../types.ts';
import { type FlowLine, type FlowMark, type FlowRound, markState } from './types.ts';
import { clientOf } from './words.ts';

export const HEAD_HEIGHT = 24;
export const FOOT_HEIGHT = 24;
/** The left margin, which holds the bracket of concurrent rounds. */
export const GUTTER = 18;

/** The least widths at which the label, the lifelines and the result stand side by side. */
const LEAST = { label: 96, lane: 29, result: 108 };
const WIDEST_LANE = 76;
/** In a large cluster, this many servers have a lifeline of their own. */
const NAMED_SERVERS = 3;
/** The other servers share four places: for a sender among them, and for those that accept, that refuse, and that do neither. */
const SHARED_PLACES = 4;

export interface FlowLayout {
  readonly width: number;
  /** Whether the label and the result stand above the marks. */
  readonly isStacked: boolean;
  /** Whether stacked rows are lower, and have flatter arcs. */
  readonly isTight?: boolean;
  readonly laneWidth: number;
  /** The edges of all lifelines. */
  readonly left: number;
  readonly right: number;
  readonly lanes: ReadonlyMap<Name, number>;
  /** The first of the places that the other servers share; `null` if each has a lifeline. */
  readonly othersX: number | null;
}

export interface FlowCluster {
  readonly servers: number;
  /** The servers that deserve a lifeline most come last. */
  readonly prominent: ReadonlySet<Name>;
}

export function flowLayout({ servers, prominent }: FlowCluster, ui: Styled, width: number): FlowLayout {
  let ids = Array.from({ length: servers }, (_, i) => serverName(i + 1)).filter((id) => !isHidden(ui, id));
  const isLarge = ids.length > ONE_BY_ONE;
  if (isLarge) {
    const named = [...prominent].slice(-NAMED_SERVERS);
    ids = ids.filter((id) => named.includes(id));
  }
  const count = isLarge ? NAMED_SERVERS + SHARED_PLACES : Math.max(1, ids.length);
  const leastLane = Math.max(
    isLarge ? 50 : LEAST.lane,
    ...ids.map((id) => textWidth(nameOf(ui, id), 12, true) + 4),
  );
  const spare = width - GUTTER - LEAST.label - LEAST.result - count * leastLane;
  const isStacked = spare < 0;
  const [label, result] = isStacked
    ? [0, 4]
    : [LEAST.label + Math.min(spare / 4, 90), LEAST.result + spare / 6];
  const left = round(GUTTER + label);
  const laneWidth = clamp((width - left - result) / count, 1, isStacked ? Infinity : WIDEST_LANE);
  const xAt = (place: number) => round(left + (place + 0.5) * laneWidth);
  return {
    width,
    isStacked,
    laneWidth,
    left,
    right: round(left + count * laneWidth),
    lanes: new Map(ids.map((id, place) => [id, xAt(place)])),
    othersX: isLarge ? xAt(NAMED_SERVERS) : null,
  };
}

export function heightOf(line: FlowLine, { isStacked, isTight }: FlowLayout): number {
  if (line.type !== 'round') return line.type === 'aside' ? 22 : 26;
  if (!isStacked) return clientOf(line) ? 21 : 38;
  if (clientOf(line)) return isTight ? 28 : 30;
  return isTight ? 48 : 54;
}

export const laneOf = (id: Name, layout: FlowLayout): number =>
  layout.lanes.get(id) ?? layout.othersX ?? layout.left;

export interface PlacedMark {
  readonly x: number;
  readonly mark: FlowMark;
  /** For how many receivers it stands. */
  count: number;
}

/** The marks of the requests that have left, from left to right. */
export function placedMarks(row: FlowRound, layout: FlowLayout, seq: number): PlacedMark[] {
  const { lanes, othersX, laneWidth } = layout;
  const placed = new Map<number, PlacedMark>();
  for (const mark of row.marks.toSorted((a, b) => serverNumber(a.to) - serverNumber(b.to))) {
    if (mark.request.seq >= seq) continue;
    let x = isClient(mark.to) ? layout.left : lanes.get(mark.to);
    if (x === undefined && othersX !== null) {
      const state = markState(row, mark, seq);
      x = round(othersX + laneWidth * (state === 'accepted' ? 1 : state === 'refused' ? 2 : 3));
    }
    if (x === undefined) continue; // the author hides this server
    const same = placed.get(x);
    if (same) same.count += 1;
    else placed.set(x, { x, mark, count: 1 });
  }
  return [...placed.values()].sort((a, b) => a.x - b.x);
}
