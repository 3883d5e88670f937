// Draws the links between servers.

import { svg, type TemplateResult } from 'lit-html';
import type { ServerFrame } from '../../generated/engine.ts';
import { type Box, type Point, shorten } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { classes, dispatching } from '../selectable.ts';
import { type Name, serverColour } from '../types.ts';
import type { Scene } from './gestures.ts';
import { areApart } from './layout.ts';
import { SERVER_CLEARANCE } from './message-paths.ts';
import { isBlocked } from './partition-sides.ts';

/** Describes a link: whole, cut in this direction, cut in the other one, cut in both. */
const CUT_TEXTS = ['', ', cut in this direction', ', cut in the other direction', ', cut'];

const joins = ({ from, to }: { from: Name; to: Name }, a: Name, b: Name): boolean =>
  (from === a && to === b) || (from === b && to === a);

const leads = (leader: ServerFrame, other: ServerFrame): boolean =>
  leader.up &&
  other.up &&
  leader.role === 'leader' &&
  other.leader === leader.id &&
  other.term === leader.term;

/**
 * Draws a line for every pair of servers that no partition separates, in the leader's colour if one follows the other. Only the links of
 * the selected server are in the tab order. On the stage, an idle link shows only when the reader points at it.
 */
export const links = (
  { frame, layout, ui: { selection, isOnStage }, dispatch }: Scene,
  texts: readonly Box[],
): TemplateResult[] =>
  frame.servers.flatMap((one, i) =>
    frame.servers.slice(i + 1).flatMap((other, j) => {
      if (areApart(one.id, other.id, layout)) return [];
      const [a, b] = [layout.servers[i] as Point, layout.servers[i + 1 + j] as Point];
      const [start, end] = shorten(a, b, layout.r + SERVER_CLEARANCE, layout.r + SERVER_CLEARANCE);
      const isNear = selection?.type === 'server' && (selection.id === one.id || selection.id === other.id);
      const [from, to] = isNear && selection.id === other.id ? [other.id, one.id] : [one.id, other.id];
      const cutState = (isBlocked(from, to, frame) ? 1 : 0) + (isBlocked(to, from, frame) ? 2 : 0);
      const isChosen = selection?.type === 'link' && joins(selection, from, to);
      const isLed = cutState === 0 && (leads(one, other) || leads(other, one));
      const isIdle = isOnStage && cutState === 0 && !frame.messages.some((m) => joins(m, from, to));
      const select = dispatching(dispatch, { type: 'linkSelected', from, to });
      return svg`<g class=${classes('link', isIdle && 'idle', cutState === 3 && 'cut', !(one.up && other.up) && 'down', isLed && `led ${serverColour(one)}`, isChosen && 'selected')} role="button"
          tabindex=${isNear || isChosen ? 0 : -1} aria-label="Link ${from} to ${to}${CUT_TEXTS[cutState]}" @click=${select} @keydown=${select}>
        <line class="hit" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
        <path class="wire" d=${lineWithGaps([start, end], texts)} />
      </g>`;
    }),
  );
