// Computes the positions of the rows of the space-time diagram, and keeps its lines away from its texts.

import {
  type Box,
  clamp,
  pixelsPerUs,
  round,
  type SpaceTimeLayout,
  type TimeScale,
  xOf,
} from '../geometry.ts';
import { freeStretches, stretchIn } from '../keep-clear.ts';
import type { Size } from '../types.ts';

/** Round times within the scale, far enough apart for labels of `labelWidth` pixels. */
export const ticks = (
  s: TimeScale,
  labelWidth: number,
): { readonly stepUs: number; readonly at: readonly number[] } => {
  const minStepUs = labelWidth / pixelsPerUs(s);
  const power = 10 ** Math.floor(Math.log10(Math.max(1, minStepUs)));
  const stepUs = ([1, 2, 5, 10].find((n) => n * power >= minStepUs) ?? 10) * power;
  const at: number[] = [];
  for (let us = Math.ceil(s.fromUs / stepUs) * stepUs; us <= s.toUs; us += stepUs) at.push(us);
  return { stepUs, at };
};

/** The size of all texts but the names. space-time.css has the same. */
export const FONT_SIZE = 12;
export const SIGN_RADIUS = 8;

const AXIS_HEIGHT = 20;
/** The space above the first lane, and from the last one to the clients. With room to spare, it is enough for texts at these lanes. */
const ABOVE = { least: 11, most: 24 };
const BELOW = { least: 27, most: 42 };
const BOTTOM_MARGIN = 2;
const MIN_PITCH = 18;
const MAX_PITCH = 64;
const CLIENT_ROW = { least: 18, most: 28 };

const heightOf = (servers: number, clients: number, pitch: number, limit: 'least' | 'most'): number =>
  AXIS_HEIGHT +
  ABOVE[limit] +
  (servers - 1) * pitch +
  BELOW[limit] +
  clients * CLIENT_ROW[limit] +
  BOTTOM_MARGIN;

/** The least height at which the diagram is readable. */
export const minSpaceTimeHeight = (servers: number, clients: number): number =>
  heightOf(servers, clients, MIN_PITCH, 'least');

/** The minimum height with the lanes as close as their names allow, which is better than hiding the clients. */
export const tightSpaceTimeHeight = (servers: number, clients: number): number =>
  heightOf(servers, clients, FONT_SIZE + 2, 'least');

/** The height above which only empty space is added. */
export const maxSpaceTimeHeight = (servers: number, clients: number): number =>
  heightOf(servers, clients, MAX_PITCH, 'most');

export const layOutSpaceTime = (
  servers: number,
  clients: number,
  size: Size,
  fromUs: number,
  toUs: number,
  nameWidth = 0,
): SpaceTimeLayout => {
  // Long names shrink before they take half of the picture.
  const left = Math.max(size.width < 500 ? 48 : 56, Math.ceil(Math.min(nameWidth + 14, 0.45 * size.width)));
  // The servers get the first spare pixels, until a text fits between two lanes.
  const [tight, easy] = [heightOf(servers, clients, 24, 'least'), heightOf(servers, clients, 36, 'most')];
  const ease = clamp((size.height - tight) / (easy - tight), 0, 1);
  const eased = ({ least, most }: typeof ABOVE): number => Math.floor(least + ease * (most - least));
  const [first, below, rowHeight] = [AXIS_HEIGHT + eased(ABOVE), eased(BELOW), eased(CLIENT_ROW)];
  const available = size.height - first - below - clients * rowHeight - BOTTOM_MARGIN;
  const pitch = clamp(available / Math.max(1, servers - 1), 8, MAX_PITCH);
  const last = first + (servers - 1) * pitch;
  const serverLanes = Array.from({ length: servers }, (_, i) => first + i * pitch);
  const clientLanes = Array.from({ length: clients }, (_, i) => last + below + (i + 0.5) * rowHeight);
  return {
    scale: { fromUs, toUs, left, right: Math.max(left + 1, size.width - 12) },
    lanes: [...serverLanes, ...clientLanes].map(round),
    edgeAt: () => 0,
    pitch,
    barHeight: rowHeight - (rowHeight > 22 ? 6 : 2),
    notesY: round(last + below - SIGN_RADIUS - 1 - 6 * ease),
    top: AXIS_HEIGHT,
    bottom: size.height - BOTTOM_MARGIN,
  };
};

/** Where the servers' part of the diagram ends, above the notes. */
export const serversBottom = ({ notesY }: SpaceTimeLayout): number => round(notesY - SIGN_RADIUS);

/** The x coordinate of a time, limited to the window. */
export const xWithinWindow = ({ scale }: SpaceTimeLayout, us: number): number =>
  round(Math.min(scale.right, Math.max(scale.left, xOf(scale, us))));

/** The box of a text that begins at `x`, and has its middle at the height `y`. */
export const textBox = (x: number, y: number, width: number): Box => ({
  x,
  y: y - FONT_SIZE / 2,
  width,
  height: FONT_SIZE,
});

export const baselineOf = ({ y }: Box): number => round(y + 0.82 * FONT_SIZE);

export type Ends = readonly [x1: number, y1: number, x2: number, y2: number];

/** A line stops this far before a text. */
const CLEARANCE = { x: 3, y: 0.5 };

const cleared = ({ x, y, width, height }: Box): Box => ({
  x: x - CLEARANCE.x,
  y: y - CLEARANCE.y,
  width: width + 2 * CLEARANCE.x,
  height: height + 2 * CLEARANCE.y,
});

/** Whether a line runs through a text. Lines run forwards in time, which settles most cases at once. */
export function isCrossing(ends: Ends, text: Box): boolean {
  if (ends[2] < text.x - CLEARANCE.x || ends[0] > text.x + text.width + CLEARANCE.x) return false;
  return stretchIn(cleared(text), { x: ends[0], y: ends[1] }, { x: ends[2], y: ends[3] }) !== undefined;
}

/** The parts of a line that are outside all texts. */
export function piecesAround(ends: Ends, texts: readonly Box[]): Ends[] {
  if (!texts.some((text) => isCrossing(ends, text))) return [ends];
  const [x, y, dx, dy] = [ends[0], ends[1], ends[2] - ends[0], ends[3] - ends[1]];
  const free = freeStretches({ x, y }, { x: ends[2], y: ends[3] }, texts.map(cleared));
  return free.map(([from, to]) => [x + from * dx, y + from * dy, x + to * dx, y + to * dy]);
}

/** The path data of a line, with a gap at each text. */
export function lineAround(ends: Ends, texts: readonly Box[]): string {
  let d = '';
  for (const [x1, y1, x2, y2] of piecesAround(ends, texts))
    d += `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  return d;
}
