// Places the states of Figure 4 in a row. Arrows towards the leader arch above it, and arrows back hang below it.

import type { Role } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import type { Box, Point } from '../geometry.ts';
import { fitted, textWidth, wrapped } from '../text-size.ts';
import { ROLE_LABELS, type RoleStates, type Transition } from './states.ts';

export const TOKEN_HEIGHT = 36;
export const TOKEN_GAP = 2;
export const NAME_SIZE = 12;
const PADDING = 4;
/** How far an arrow bends away from what it passes. */
const BEND = 20;
const LOOP_WIDTH = 13;
const CORNER = 20;
const SAMPLES = 20;
/** The row of the servers that have no role, and the room above it for the arrow of a restart. */
export const OUTSIDE = { height: TOKEN_HEIGHT + 2 * PADDING, gap: 8 };

export interface PlacedState {
  readonly role: Role;
  readonly box: Box;
  readonly title: readonly string[];
}

export interface PlacedTransition extends Transition {
  readonly points: readonly Point[];
  /** The middle of the label's edge that faces the arrow. */
  readonly anchor: Point;
  readonly isAbove: boolean;
  readonly room: Arc['room'];
}

export interface RolesLayout {
  readonly width: number;
  /** Without the row of the servers that have no role. */
  readonly height: number;
  readonly states: readonly PlacedState[];
  readonly transitions: readonly PlacedTransition[];
  readonly labelSize: number;
  readonly titleSize: number;
  /** The distance from the top of a state to its servers. */
  readonly head: number;
  readonly tokenWidth: number;
  readonly columns: number;
}

export const lineHeight = (size: number): number => size + 3;

/** The label of an arrow is bold while the arrow stands out. It keeps its lines then. */
export const labelLines = (text: string, [left, right]: Arc['room'], size: number): string[] =>
  wrapped(text, (right - left) / textWidth('m', 1, true), size);

/** `servers` are those that may have to fit into one state. */
export function layOutRoles(
  { roles, transitions }: RoleStates,
  servers: readonly string[],
  width: number,
  ui: Styled,
): RolesLayout {
  const isWide = width / roles.length >= 150;
  const [labelSize, titleSize] = isWide ? [13, 15] : [11, width / roles.length >= 110 ? 13 : 12];
  const widest = (width - 2 - 8 * (roles.length - 1)) / roles.length;
  const names = servers.map((id) => textWidth(nameOf(ui, id), NAME_SIZE, true) + 12);
  const tokenWidth = Math.min(Math.max(TOKEN_HEIGHT, ...names), widest - 2 * PADDING);
  const pitch = tokenWidth + TOKEN_GAP;
  const rows = Math.ceil(servers.length / Math.max(1, Math.floor((widest - PADDING + TOKEN_GAP) / pitch)));
  const columns = Math.ceil(servers.length / rows);
  const boxWidth = Math.min(widest, Math.max(columns * pitch + 4 * PADDING, (0.72 * width) / roles.length));
  const distance = (width - 2 - boxWidth) / (roles.length - 1);

  const titles = roles.map((role) => titleLines(labelOf(ui, ROLE_LABELS[role]), boxWidth - 6, titleSize));
  const head = Math.max(...titles.map(({ length }) => length)) * lineHeight(titleSize) + 10;
  const boxHeight = head + rows * (TOKEN_HEIGHT + TOKEN_GAP) + 6;
  const row = { roles, boxWidth, distance, labelSize, ui };
  const above = arcsOf(transitions, true, row);
  const below = arcsOf(transitions, false, row);
  const top = Math.ceil(above.depth) + 2;
  return {
    width,
    height: Math.ceil(top + boxHeight + below.depth),
    states: roles.map((role, i) => ({
      role,
      title: titles[i] ?? [],
      box: { x: 1 + i * distance, y: top, width: boxWidth, height: boxHeight },
    })),
    transitions: [
      ...above.arcs.map((arc) => placed(arc, top, true)),
      ...below.arcs.map((arc) => placed(arc, top + boxHeight, false)),
    ],
    labelSize,
    titleSize,
    head,
    tokenWidth,
    columns,
  };
}

function titleLines(label: string, room: number, size: number): string[] {
  const title = label.charAt(0).toUpperCase() + label.slice(1);
  const lines =
    textWidth(title, size, true) <= room ? [title] : title.split(/(?<=^Pre-|^Pre(?!-))| (?=\S+$)/);
  return lines.map((line) => fitted([line], room, size, true));
}

interface Row {
  readonly roles: readonly Role[];
  readonly boxWidth: number;
  readonly distance: number;
  readonly labelSize: number;
  readonly ui: Styled;
}

interface Arc {
  readonly transition: Transition;
  readonly start: number;
  readonly end: number;
  readonly depth: number;
  /** Where its label may stand. */
  readonly room: readonly [left: number, right: number];
}

/** By the number of states that an arrow spans: how far from their middles it meets them, in widths of a state. */
const INSETS = [0, 0.27, -0.04, -0.22];

/** The arrows on one side of the row, and how far they reach. A longer arrow passes around the shorter ones and their labels. */
function arcsOf(transitions: readonly Transition[], isAbove: boolean, row: Row) {
  const { roles, boxWidth, distance, labelSize, ui } = row;
  const centreOf = (role: Role) => 1 + roles.indexOf(role) * distance + boxWidth / 2;
  const ofSide = transitions
    .filter(({ from, to }) => centreOf(from) <= centreOf(to) === isAbove)
    .map((transition) => {
      const span = Math.abs(roles.indexOf(transition.to) - roles.indexOf(transition.from));
      const [first = 0, last = 0] = [transition.from, transition.to].map(centreOf).sort((a, b) => a - b);
      const inset = span === 0 ? -LOOP_WIDTH / 2 : (INSETS[span] ?? 0) * boxWidth;
      return { transition, span, first, last, left: first + inset, right: last - inset };
    });
  const arcs: Arc[] = [];
  let reached = 0;
  for (const span of [1, 0, 2, 3]) {
    // A loop reaches between the labels beside it, so that its own label stands above them.
    const depth = span === 0 ? Math.max(reached - 2, 1.8 * BEND) : reached + (span === 1 ? BEND : 9);
    for (const arc of ofSide.filter((one) => one.span === span)) {
      const { transition, left, right } = arc;
      const room = labelRoom(arc, ofSide, (roles.length - 1) * distance + boxWidth);
      const lines = transition.labels.map((label) => labelLines(labelOf(ui, label), room, labelSize).length);
      arcs.push({ transition, start: isAbove ? left : right, end: isAbove ? right : left, depth, room });
      reached = Math.max(reached, depth + 4 + Math.max(...lines) * lineHeight(labelSize));
    }
  }
  return { arcs, depth: reached };
}

interface Extent {
  readonly span: number;
  /** The middles of its states. */
  readonly first: number;
  readonly last: number;
  /** Its ends. */
  readonly left: number;
  readonly right: number;
}

/** A label stays clear of the arrows that reach as far out as it does, and of their labels. */
function labelRoom(arc: Extent, all: readonly Extent[], width: number): Arc['room'] {
  const walls: { x: number; margin: number }[] = [];
  for (const other of all.filter((one) => one !== arc)) {
    if (other.span > Math.max(1, arc.span))
      walls.push({ x: other.left, margin: 8 }, { x: other.right, margin: 8 });
    else if (other.span === arc.span)
      walls.push({ x: (other.first + other.last + arc.first + arc.last) / 4, margin: 4 });
    else if (other.span === 0 && arc.span === 1) walls.push({ x: other.first, margin: LOOP_WIDTH + 2 });
  }
  const middle = (arc.first + arc.last) / 2;
  return [
    Math.max(2, ...walls.flatMap(({ x, margin }) => (x < middle ? x + margin : []))),
    Math.min(width, ...walls.flatMap(({ x, margin }) => (x > middle ? x - margin : []))),
  ];
}

function placed(arc: Arc, edge: number, isAbove: boolean): PlacedTransition {
  const { transition, start, end, depth, room } = arc;
  const outwards = isAbove ? -1 : 1;
  const points = shapeOf(arc).map(({ x, y }) => ({ x, y: edge + outwards * y }));
  return {
    ...transition,
    points,
    isAbove,
    room,
    anchor: { x: (start + end) / 2, y: edge + outwards * (depth + 4) },
  };
}

/** The points of an arrow, with `y` as the distance from the row. A deep one has straight sides, which clear the labels within. */
function shapeOf({ transition, start, end, depth }: Arc): Point[] {
  const steps = Array.from({ length: SAMPLES + 1 }, (_, i) => i / SAMPLES);
  const isLoop = transition.from === transition.to;
  if (isLoop || depth <= BEND) {
    const lean = isLoop ? -1.6 * LOOP_WIDTH : (end - start) / 4;
    return steps.map((t) => {
      const u = 1 - t;
      const x = u ** 3 * start + 3 * u * u * t * (start + lean) + 3 * u * t * t * (end - lean) + t ** 3 * end;
      return { x, y: 4 * u * t * depth };
    });
  }
  const radius = Math.sign(end - start) * CORNER;
  const corner = steps.map((t) => ({
    x: radius * (1 - Math.cos((t * Math.PI) / 2)),
    y: depth - CORNER * (1 - Math.sin((t * Math.PI) / 2)),
  }));
  const side = [{ x: 0, y: 0 }, ...corner];
  return [
    ...side.map(({ x, y }) => ({ x: start + x, y })),
    ...side.reverse().map(({ x, y }) => ({ x: end - x, y })),
  ];
}

/** The centres of so many servers in a state. Each row is centred. */
export function seatsIn({ box }: PlacedState, count: number, layout: RolesLayout): Point[] {
  const { columns, tokenWidth, head } = layout;
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns);
    const column = (i % columns) - (Math.min(columns, count - row * columns) - 1) / 2;
    return {
      x: box.x + box.width / 2 + column * (tokenWidth + TOKEN_GAP),
      y: box.y + head + row * (TOKEN_HEIGHT + TOKEN_GAP) + TOKEN_HEIGHT / 2,
    };
  });
}
