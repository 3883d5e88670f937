// Draws disk writes below the server lanes of the space-time diagram.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Box, pixelsPerUs, round, type SpaceTimeLayout } from '../geometry.ts';
import type { SpaceTimeData } from '../types.ts';
import { lineAround, xWithinWindow } from './layout.ts';
import { areWritesVisible, MIN_WRITE_WIDTH } from './markers.ts';

export interface DrawnWrite {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly state: 'waiting' | 'synced' | 'synced later';
  /** The place of the mark at its end. */
  readonly box: Box;
}

/** In the picture of a move, a quicker write is only noise. */
const ROUTINE_US = 8000;

export function writesOf({ lanes, frame, isOfMove }: SpaceTimeData, layout: SpaceTimeLayout): DrawnWrite[] {
  if (!areWritesVisible(frame, pixelsPerUs(layout.scale))) return [];
  const writes: DrawnWrite[] = [];
  for (const [lane, writtenUs, syncedUs] of lanes.writes) {
    if (isOfMove && (syncedUs || frame.endUs) - writtenUs < ROUTINE_US) continue;
    const [from, to] = [xWithinWindow(layout, writtenUs), xWithinWindow(layout, syncedUs || frame.endUs)];
    if (to < from || to === layout.scale.left || (syncedUs && to - from < MIN_WRITE_WIDTH)) continue;
    const y = round((layout.lanes[lane] as number) + Math.max(4, layout.edgeAt(lane, to) + 2.5));
    const state = !syncedUs ? 'waiting' : syncedUs <= layout.scale.toUs ? 'synced' : 'synced later';
    writes.push({ from, to, y, state, box: { x: round(to - 1.5), y: round(y - 1.5), width: 3, height: 3 } });
  }
  return writes;
}

/** Draws a thin line from each write to the square that marks its sync. The line is dotted while the write is not on disk. */
export function drawWrites(
  writes: readonly DrawnWrite[],
  texts: readonly Box[],
): TemplateResult | typeof nothing {
  if (writes.length === 0) return nothing;
  let [lines, unsynced, synced] = ['', '', ''];
  for (const { from, to, y, state, box } of writes) {
    const line = lineAround([from, y, to, y], texts);
    if (state === 'waiting') unsynced += line;
    else lines += line;
    if (state === 'synced') synced += `M${box.x} ${box.y}h3v3h-3z`;
  }
  return svg`<path class="write" d=${lines} /><path class="write waiting" d=${unsynced} /><path class="synced" d=${synced} />`;
}
