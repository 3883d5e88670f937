// Draws messages as arrows from sending to arrival. All arrows of one look are one path: a window may hold a thousand,
// and the cost of rendering grows with the number of elements.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { KINDS, MESSAGES, type PacketKind } from '../../generated/engine.ts';
import {
  type Box,
  clamp,
  isInBox,
  memoize,
  type Point,
  pixelsPerUs,
  round,
  type SpaceTimeLayout,
} from '../geometry.ts';
import {
  APPEND_REPLY,
  type Arrow,
  areArrowsVisible,
  arrowAt,
  arrowCount,
  FLYING_FATE,
  GUESSED_FATE,
  HELD_FATE,
  isRoutine,
  LOST_FATES,
  MIN_ARROW_WIDTH,
} from '../message-rows.ts';
import { grown } from '../segments.ts';
import { classes, sortedByLook } from '../selectable.ts';
import { messageColour, type SpaceTimeData } from '../types.ts';
import { type Ends, lineAround, piecesAround } from './layout.ts';

const [LOST, LOST_ON_ARRIVAL] = LOST_FATES;
/** The largest number of arrows that a browser draws smoothly. */
const MAX_ARROWS = 1500;

const ZOOM_HINT = 'zoom in to see messages';

/** The arrows to draw: all, all but heartbeats, or none. `hint` tells how to see the others. */
export const visibleArrows = (
  rows: Float64Array,
  layout: SpaceTimeLayout,
): { readonly arrows: readonly Arrow[]; readonly hint: string | null } => {
  const all = Array.from({ length: arrowCount(rows) }, (_, i) => arrowAt(rows, i));
  const totalUs = all.reduce((sum, arrow) => sum + arrow.endUs - arrow.sentUs, 0);
  const averageWidth = (totalUs / Math.max(1, all.length)) * pixelsPerUs(layout.scale);
  if (all.length === 0 || (all.length <= MAX_ARROWS && averageWidth >= MIN_ARROW_WIDTH.routine))
    return { arrows: all, hint: null };
  let informative = all.filter(({ isHeartbeat }) => !isHeartbeat);
  if (informative.length > MAX_ARROWS)
    informative = informative.filter((one) => one.refused || !(isRoutine(one) || one.kind === APPEND_REPLY));
  if (informative.length > MAX_ARROWS || averageWidth < MIN_ARROW_WIDTH.any)
    return { arrows: [], hint: ZOOM_HINT };
  return { arrows: informative, hint: informative.length < all.length ? 'zoom in to see heartbeats' : null };
};

/** Half the size of the cross of a lost message, and of a lost heartbeat. */
const CROSS = { strong: 3.5, calm: 2.5 };

/** The ends of an arrow in pixels. The arrow of a lost message, or of one in flight, ends where the message was last. */
export const arrowEnds = (a: Arrow, layout: SpaceTimeLayout, endUs: number): Ends => {
  const { scale, lanes, edgeAt } = layout;
  const perUs = pixelsPerUs(scale);
  const x = (us: number): number => scale.left + (us - scale.fromUs) * perUs;
  const [from, to] = [lanes[a.from] ?? 0, lanes[a.to] ?? 0];
  const [x1, x2, down] = [x(a.sentUs), x(a.endUs), Math.sign(to - from)];
  const y1 = from + down * edgeAt(a.from, x1);
  if (a.fate === LOST || a.fate === HELD_FATE) {
    // A held message ends half way, whenever it was held: what matters is that it does not arrive.
    const end = a.fate === LOST ? x2 : (x1 + x2) / 2;
    const middle = (from + to) / 2;
    const lane = lanes.findIndex((y, i) => Math.abs(y - middle) < edgeAt(i, end));
    const y = lane < 0 ? middle : (lanes[lane] as number) - down * (edgeAt(lane, end) + CROSS.strong);
    return [x1, y1, end, y];
  }
  const edge = edgeAt(a.to, x2);
  const y2 = to - down * (edge > 0 && a.fate === LOST_ON_ARRIVAL ? edge + CROSS.strong : edge);
  if (a.fate !== FLYING_FATE) return [x1, y1, x2, y2];
  const covered = Math.min(1, (endUs - a.sentUs) / Math.max(1, a.endUs - a.sentUs));
  return [x1, y1, x1 + (x2 - x1) * covered, y1 + (y2 - y1) * covered];
};

export interface DrawnArrow {
  readonly arrow: Arrow;
  readonly ends: Ends;
  /** Whether it stays in the background: thin, pale and without a head. Time shows its direction. */
  readonly isCalm: boolean;
}

export function drawnArrows({ arrows: rows, frame, lacksLatency }: SpaceTimeData, layout: SpaceTimeLayout) {
  const { left, right } = layout.scale;
  const shown = visibleArrows(rows, layout);
  const isWideEnough = lacksLatency || areArrowsVisible(layout.scale, right - left, frame.settings);
  // Without a label, a commit or a probe is faint too. Otherwise it would seem to carry entries.
  const arrows = shown.arrows.map(
    (arrow): DrawnArrow => ({ arrow, ends: arrowEnds(arrow, layout, frame.endUs), isCalm: isRoutine(arrow) }),
  );
  return { arrows, hint: isWideEnough ? shown.hint : ZOOM_HINT };
}

/** A head, cross or bar reaches about this far from its middle. */
export const TIP_RADIUS = 4.4;

/** The middle of an arrow's head, cross or bar. */
export function tipOf({ arrow, ends }: DrawnArrow): Point {
  const [dx, dy] = [ends[2] - ends[0], ends[3] - ends[1]];
  const back = isStopped(arrow) ? 0 : 4 / (Math.sqrt(dx * dx + dy * dy) || 1);
  return { x: ends[2] - dx * back, y: ends[3] - dy * back };
}

interface Strokes {
  lines: string;
  heads: string;
}

export const drawArrows = (arrows: readonly DrawnArrow[], texts: readonly Box[]): TemplateResult => {
  const looks = new Map<string, Strokes>();
  const nearTexts = texts.map((text) => grown(text, TIP_RADIUS));
  let [crosses, calmCrosses, bars] = ['', '', ''];
  for (const drawn of arrows) {
    const { arrow, ends, isCalm } = drawn;
    const classNames = lookOf(
      arrow.term,
      arrow.kind,
      (isCalm ? ROUTINE_FLAG : 0) + (arrow.refused ? REFUSED_FLAG : 0) + (isLost(arrow) ? LOST_FLAG : 0),
    );
    const strokes = looks.get(classNames) ?? { lines: '', heads: '' };
    looks.set(classNames, strokes);
    strokes.lines +=
      arrow.fate === GUESSED_FATE ? piecesAround(ends, texts).map(wave).join('') : lineAround(ends, texts);
    if (!isStopped(arrow) && (isCalm || arrow.fate === FLYING_FATE)) continue;
    const tip = tipOf(drawn);
    if (nearTexts.some((text) => isInBox(tip, text))) continue;
    if (!isStopped(arrow)) strokes.heads += head(ends);
    else if (arrow.fate === HELD_FATE) bars += bar(tip.x, tip.y);
    else if (isCalm) calmCrosses += cross(tip.x, tip.y, CROSS.calm);
    else crosses += cross(tip.x, tip.y, CROSS.strong);
  }
  return svg`<g clip-path="url(#space-time-window)">
    ${sortedByLook(looks).map(([classNames, { lines, heads }]) => svg`<path class="arrow ${classNames}" d=${lines} /><path class="arrow-head ${classNames}" d=${heads} />`)}
    <path class="lost-mark" d=${crosses} /><path class="lost-mark faint" d=${calmCrosses} />${bars === '' ? nothing : svg`<path class="held-mark" d=${bars} />`}
  </g>`;
};

export const isLost = ({ fate }: Arrow): boolean => fate === LOST || fate === LOST_ON_ARRIVAL;

/** Whether an arrow ends in a cross or a bar. */
export const isStopped = (arrow: Arrow): boolean => isLost(arrow) || arrow.fate === HELD_FATE;

const [ROUTINE_FLAG, REFUSED_FLAG, LOST_FLAG] = [1, 2, 4];

/** The classes of an arrow: the colour of its term, faint or strong, solid or dashed. */
const lookOf = memoize((term: number, kindNumber: number, flags: number): string => {
  const kind = KINDS[kindNumber] as PacketKind;
  return classes(
    messageColour({ kind, term }),
    flags & ROUTINE_FLAG ? 'faint' : 'strong',
    MESSAGES[kind].isReply ? 'answer' : 'ask',
    (flags & REFUSED_FLAG) > 0 && 'refused',
    (flags & LOST_FLAG) > 0 && 'lost',
  );
});

/** A wavy line, for an arrow that is guessed. */
export const wave = ([x1, y1, x2, y2]: Ends): string => {
  const bends = clamp(Math.round(Math.hypot(x2 - x1, y2 - y1) / 6), 2, 200);
  const [dx, dy] = [(x2 - x1) / bends, (y2 - y1) / bends];
  const bend = `${dx.toFixed(2)} ${dy.toFixed(2)}`;
  return `M${round(x1)} ${round(y1)}q${round((dx - dy) / 2)} ${round((dy + dx) / 2)} ${bend}${`t${bend}`.repeat(bends - 1)}`;
};

/** An arrowhead with its tip just before the lane. */
export const head = ([x1, y1, x2, y2]: Ends, size = 6): string =>
  `M${round(x2)} ${round(y2)}${headOf(Math.round((Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI), size)}`;

/** Formatting numbers is the most expensive part of an arrow, so each direction's head is made only once. */
const headOf = memoize((degrees: number, size: number): string => {
  const [ux, uy] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
  const [bx, by, half] = [ux * size, uy * size, size * 0.42];
  return `m${round(-ux * 1.5)} ${round(-uy * 1.5)}l${round(-bx - uy * half)} ${round(-by + ux * half)}l${round(2 * uy * half)} ${round(-2 * ux * half)}z`;
});

const cross = (x: number, y: number, half: number): string =>
  `M${round(x - half)} ${round(y - half)}l${2 * half} ${2 * half}m0 ${-2 * half}l${-2 * half} ${2 * half}`;

const bar = (x: number, y: number): string => `M${round(x)} ${round(y - 5)}V${round(y + 5)}`;
