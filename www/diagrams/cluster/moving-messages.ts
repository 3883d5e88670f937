// Draws all messages in flight during playback, with one path per look: the cost of rendering grows with the number of
// elements. A click selects the nearest message. While playback is paused, each message is a button of its own with the
// same parts (message.ts).

import { svg, type TemplateResult } from 'lit-html';
import { type Frame, KINDS, type PacketKind } from '../../generated/engine.ts';
import { memoize, pointOnPath, round } from '../geometry.ts';
import { summarizeBySide } from '../large-clusters.ts';
import { type Arrow, arrowAt, arrowCount } from '../message-rows.ts';
import { sortedByLook } from '../selectable.ts';
import { summarizeRows } from '../summary-rows.ts';
import { type Dispatch, messageColour, type Ui } from '../types.ts';
import { clusterDiagram } from './cluster.ts';
import type { ClusterLayout } from './layout.ts';
import { messagePath } from './message-paths.ts';
import type { MessagePosition } from './message-picking.ts';
import { progressOf } from './message-places.ts';
import { addParts, drawParts, glyphOf, noParts } from './message-shapes.ts';

/** The cluster of the workbench, which has `ui.flights` while it plays. */
export function clusterWithFlights(frame: Frame, ui: Ui, dispatch: Dispatch): TemplateResult {
  if (!ui.flights) return clusterDiagram(frame, ui, dispatch);
  const flights = summarizeRows(ui.flights, frame, summarizeBySide(frame, ui));
  return clusterDiagram(frame, ui, dispatch, undefined, {
    draw: (layout) => movingMessages(flights, layout, ui.atUs),
    positions: (layout, atUs) => flightPositions(flights, layout, atUs),
  });
}

/** Draws `flights`, as `Session.flights` returns them. */
const movingMessages = (flights: Float64Array, layout: ClusterLayout, atUs: number): TemplateResult => {
  const byColour = new Map<string, string[]>();
  forEachMessage(flights, layout, atUs, (flight, x, y, turn, covered) => {
    const { term, kind, refused, entries } = flight;
    const look = lookOf(term, kind, Math.min(entries, 100), refused ? 1 : 0);
    const parts = byColour.get(look.colour) ?? noParts();
    byColour.set(look.colour, parts);
    const tailLength = Math.round(Math.min(covered, look.tailLength));
    parts[0] += `M${x} ${y}${tail(Math.round(turn), tailLength, look.halfWidth)}`;
    addParts(parts, flight, look.glyph, x, y);
  });
  return svg`<g aria-hidden="true">${sortedByLook(byColour).map(
    ([colour, parts]) => svg`<g class="message moving ${colour}">${drawParts(parts)}</g>`,
  )}</g>`;
};

function flightPositions(flights: Float64Array, layout: ClusterLayout, atUs: number): MessagePosition[] {
  const positions: MessagePosition[] = [];
  forEachMessage(flights, layout, atUs, (message, x, y) => positions.push({ message, at: { x, y } }));
  return positions;
}

/** Calls `visit` for each message with its position, its direction in degrees and the distance covered. */
const forEachMessage = (
  flights: Float64Array,
  layout: ClusterLayout,
  atUs: number,
  visit: (flight: Arrow, x: number, y: number, turn: number, covered: number) => void,
): void => {
  for (let i = 0; i < arrowCount(flights); i += 1) {
    const flight = arrowAt(flights, i);
    const path = messagePath(layout, flight.from, flight.to);
    if (!path) continue;
    const { sentUs, endUs, fate } = flight;
    const at = pointOnPath(
      path,
      progressOf({ sentUs, arrivesUs: endUs, heldUs: fate < 0 ? null : fate }, atUs),
    );
    const [x, y] = [round(at.x), round(at.y)];
    visit(flight, x, y, at.turn, Math.hypot(x - path.start.x, y - path.start.y));
  }
};

/** How a message looks. `halfWidth` is half the width of its tail, in tenths of a pixel. */
const lookOf = memoize((term: number, kindNumber: number, entries: number, refused: number) => {
  const kind = KINDS[kindNumber] as PacketKind;
  return {
    glyph: glyphOf({ kind, entries, success: refused === 0 }),
    colour: messageColour({ kind, term }),
    ...(kind === 'Heartbeat' ? { tailLength: 16, halfWidth: 20 } : { tailLength: 26, halfWidth: 32 }),
  };
});

/** A tail that gets thinner towards the sender. */
const tail = memoize((degrees: number, tailLength: number, halfWidth: number): string => {
  const [x, y] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
  const [bx, by, sx, sy] = [x * tailLength, y * tailLength, (x * halfWidth) / 10, (y * halfWidth) / 10];
  return `m${round(sy)} ${round(-sx)}l${round(-bx - sy)} ${round(-by + sx)}l${round(bx - sy)} ${round(by + sx)}z`;
});
