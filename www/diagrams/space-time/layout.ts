// Computes the positions of the rows of the space-time diagram.

import { clamp, pixelsPerUs, round, type SpaceTimeLayout, type TimeScale } from '../geometry.ts';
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

const AXIS_HEIGHT = 22;
const FIRST_LANE = AXIS_HEIGHT + 24; // marks of the first server have their text above its lane
const NOTES_HEIGHT = 28;
const FOOTER_HEIGHT = 24;
const MIN_ROW_HEIGHT = 18;
const MAX_ROW_HEIGHT = 28;
/** The greatest distance between two servers. */
const MAX_PITCH = 64;

/** The least height at which the diagram is readable. */
export const minSpaceTimeHeight = (servers: number, clients: number): number =>
  FIRST_LANE + (servers - 1) * MIN_ROW_HEIGHT + NOTES_HEIGHT + clients * MIN_ROW_HEIGHT + FOOTER_HEIGHT;

/** The height above which only empty space is added. */
export const maxSpaceTimeHeight = (servers: number, clients: number): number =>
  FIRST_LANE + (servers - 1) * MAX_PITCH + NOTES_HEIGHT + clients * MAX_ROW_HEIGHT + FOOTER_HEIGHT;

export const layOutSpaceTime = (
  servers: number,
  clients: number,
  size: Size,
  fromUs: number,
  toUs: number,
  nameWidth = 0,
): SpaceTimeLayout => {
  // Long names shrink before they take half of the picture.
  const left = Math.max(size.width < 500 ? 38 : 56, Math.ceil(Math.min(nameWidth + 14, 0.45 * size.width)));
  const available = size.height - FIRST_LANE - NOTES_HEIGHT - FOOTER_HEIGHT;
  const rowHeight = clamp((available - servers * 24) / Math.max(1, clients), MIN_ROW_HEIGHT, MAX_ROW_HEIGHT);
  const pitch = clamp((available - clients * rowHeight) / Math.max(1, servers - 1), 8, MAX_PITCH);
  const last = FIRST_LANE + (servers - 1) * pitch;
  const serverLanes = Array.from({ length: servers }, (_, i) => FIRST_LANE + i * pitch);
  const clientLanes = Array.from({ length: clients }, (_, i) => last + NOTES_HEIGHT + (i + 0.5) * rowHeight);
  return {
    scale: { fromUs, toUs, left, right: Math.max(left + 1, size.width - 12) },
    lanes: [...serverLanes, ...clientLanes].map(round),
    pitch,
    barHeight: rowHeight - (rowHeight > 20 ? 6 : 3),
    notesY: round(last + 20),
    top: AXIS_HEIGHT,
    bottom: size.height - FOOTER_HEIGHT,
  };
};
