// Computes the positions of servers and clients in the cluster diagram. All lengths are CSS pixels.

import { type Box, clamp, memoize, type Point } from '../geometry.ts';
import type { Size } from '../types.ts';

/** How servers are drawn: their radius, and the number of text lines below them. */
export interface ServerLayout {
  readonly r: number;
  readonly lines: 0 | 1 | 2;
}

export interface ClusterLayout extends ServerLayout {
  readonly centre: Point;
  /** Half the width and height of the ellipse on which the servers stand. */
  readonly radii: Point;
  /** The exponent of the superellipse: 2 is an ellipse, larger values approach a rectangle. */
  readonly exponent: number;
  readonly servers: readonly Point[];
  readonly clients: readonly Box[];
  /** The position of the text below the diagram; `null` if there is no room for it. */
  readonly caption: Point | null;
}

const CAPTION_HEIGHT = 22;
const MARGIN = 8;
const ROW_GAP = 4;

/** With more servers than this, using the available space matters more than a round shape. */
const MAX_ROUND = 6;

/**
 * Server sizes from the largest to the smallest. Text lines are dropped before circles get too small for their name.
 */
const SERVER_SIZES: readonly ServerLayout[] = [...sizes(44, 26, 2), ...sizes(27, 14, 1), ...sizes(20, 9, 0)];

function sizes(largest: number, smallest: number, lines: ServerLayout['lines']): ServerLayout[] {
  return Array.from({ length: largest - smallest + 1 }, (_, i) => ({ r: largest - i, lines }));
}

/**
 * Places the servers on an ellipse, clockwise from S1 at the top, and the clients outside of it, as large as possible
 * without overlaps. `beside` is free space that is kept on both sides of the servers.
 */
export const layOutCluster = (
  servers: number,
  clients: number,
  size: Size,
  beside = 0,
  largestRadius = Infinity,
): ClusterLayout => {
  // The search takes a millisecond, and playback asks for the same layout in every frame.
  const key = `${servers} ${clients} ${size.width} ${size.height} ${beside} ${largestRadius}`;
  if (key !== cached?.key)
    cached = { key, layout: findLayout(servers, clients, size, beside, largestRadius) };
  return cached.layout;
};

let cached: { readonly key: string; readonly layout: ClusterLayout } | undefined;

const findLayout = (
  servers: number,
  clients: number,
  size: Size,
  beside: number,
  largestRadius: number,
): ClusterLayout => {
  const clientLayouts = placeClients(
    clients,
    size.width,
    captionOf(size) ? size.height - CAPTION_HEIGHT : size.height,
  ).map(({ boxes, inside }) => ({
    boxes,
    inside: { ...inside, left: inside.left + beside, right: inside.right - beside },
  }));
  for (const serverLayout of SERVER_SIZES.filter(({ r }) => r <= largestRadius)) {
    const isCrowded = servers > MAX_ROUND && serverLayout.r < 18;
    for (const clientLayout of isCrowded && serverLayout.lines === 0
      ? clientLayouts
      : clientLayouts.slice(0, 1))
      for (const exponent of isCrowded ? [2, 3, 5] : [2]) {
        const layout = layOutEllipse(servers, clientLayout, size, serverLayout, exponent);
        if (layout) return layout;
      }
  }
  // The diagram is too small for its cluster, so overlaps are accepted.
  return layOutEllipse(
    servers,
    clientLayouts[0] as ClientLayout,
    size,
    SERVER_SIZES.at(-1) as ServerLayout,
    2,
    true,
  ) as ClusterLayout;
};

/** Where a diagram of this size is if it is shown as large as possible in the middle of an area. */
export const centredIn = (area: Size, { width, height }: Size) => {
  const zoom = Math.min(area.width / width, area.height / height);
  return { zoom, left: (area.width - zoom * width) / 2, top: (area.height - zoom * height) / 2 };
};

const captionOf = ({ width, height }: Size): Point | null =>
  height < 180 ? null : { x: width / 2, y: height - 8 };

/** The layout for one server size; undefined if it has overlaps, unless these are accepted. */
const layOutEllipse = (
  servers: number,
  clientLayout: ClientLayout,
  size: Size,
  serverLayout: ServerLayout,
  exponent: number,
  acceptsOverlaps = false,
): ClusterLayout | undefined => {
  const { left, right, top, bottom } = clientLayout.inside;
  const { above, below, beside } = margins(serverLayout);
  const indices = Array.from({ length: servers }, (_, i) => i / servers);
  // Keep few servers close together.
  const maxRadius = servers > 4 ? Infinity : serverLayout.r * (1.2 + 0.62 * servers);
  // Prefer a round shape, but in a low diagram only width is available.
  for (const aspect of size.height < 200 ? [3.2, 2.6, 1.9, 1.4] : [1.4, 1.6, 1.9, 2.4, 3]) {
    const unit = indices.map((turn) =>
      pointOnEllipse({ x: 0, y: 0 }, { x: aspect, y: 1 }, turn, servers, exponent),
    );
    // With an odd number of servers the lowest one stands above the bottom of the ellipse. Scale by the servers, not by
    // the ellipse.
    const halfWidth = Math.max(0.5, ...unit.map((p) => p.x / aspect));
    const [high, low] = [Math.max(0, ...unit.map((p) => -p.y)), Math.max(0, ...unit.map((p) => p.y))];
    const available = {
      x: ((right - left) / 2 - serverLayout.r - beside) / halfWidth,
      y: (bottom - top - 2 * serverLayout.r - above - below) / Math.max(1, high + low),
    };
    if (!acceptsOverlaps && (available.x < 0 || available.y < 0)) return undefined;
    const widest = clamp(Math.min(available.x, available.y * aspect, maxRadius * 1.15), 0, size.width);
    const tallest = clamp(Math.min(available.y, available.x * 1.4, maxRadius), 0, size.height);
    for (let shrink = 1; shrink > 0.6; shrink -= 0.05) {
      const radii = servers === 1 ? { x: 0, y: 0 } : { x: widest * shrink, y: tallest * shrink };
      const middle = (top + above + bottom - below) / 2 + (radii.y * (high - low)) / 2;
      const centre = { x: (left + right) / 2, y: middle };
      const points = indices.map((turn) => pointOnEllipse(centre, radii, turn, servers, exponent));
      if (!acceptsOverlaps && !hasEnoughSpace(points, serverLayout)) break; // a smaller ellipse would bring them even closer together
      const half = serverLayout.r + beside;
      if (!acceptsOverlaps && points.some((p) => p.x - half < left || p.x + half > right)) continue;
      const overlapsClient = points
        .flatMap((p) => boxesOf(p, serverLayout))
        .some((part) => clientLayout.boxes.some((box) => overlap(part, box)));
      if (acceptsOverlaps || !overlapsClient)
        return {
          ...serverLayout,
          centre,
          radii,
          exponent,
          servers: points,
          clients: clientLayout.boxes,
          caption: captionOf(size),
        };
    }
  }
  return undefined;
};

/**
 * A point of the ellipse. `turn` 0 is the top, and equal turns are equally long arcs. Two servers stand side by side.
 */
export const pointOnEllipse = (
  centre: Point,
  radii: Point,
  turn: number,
  servers: number,
  exponent = 2,
): Point => {
  const angle = angleAt(turn - (servers === 2 ? 0.25 : 0), radii.x / (radii.y || 1), exponent);
  const { x, y } = unitPoint(angle, exponent);
  return { x: centre.x + radii.x * x, y: centre.y + radii.y * y };
};

/** The point at an angle from the top, on a superellipse of radius 1. */
const unitPoint = (angle: number, exponent: number): Point => {
  const [x, y] = [Math.sin(angle), -Math.cos(angle)];
  const out = (Math.abs(x) ** exponent + Math.abs(y) ** exponent) ** (-1 / exponent);
  return { x: x * out, y: y * out };
};

const STEPS = 180;

/** Converts a share of the perimeter to an angle from the top. `aspect` is the ratio of width to height. */
const angleAt = (turn: number, aspect: number, exponent: number): number => {
  const lengths = arcLengths(Math.round(aspect * 50), exponent);
  const whole = lengths[STEPS] as number;
  const length = (turn - Math.floor(turn)) * whole;
  const after = lengths.findIndex((l) => l >= length);
  const [from, to] = [lengths[after - 1] ?? 0, lengths[after] as number];
  const step = after - 1 + (to > from ? (length - from) / (to - from) : 1);
  return (Math.max(0, step) / STEPS + Math.floor(turn)) * 2 * Math.PI;
};

/** The arc length from the top to each of `STEPS` angles. */
const arcLengths = memoize((aspect50, exponent): readonly number[] => {
  const points = Array.from({ length: STEPS + 1 }, (_, i) => unitPoint((i / STEPS) * 2 * Math.PI, exponent));
  let length = 0;
  return points.map(({ x, y }, i) => {
    const before = points[i - 1];
    if (before) length += Math.hypot(((x - before.x) * aspect50) / 50, y - before.y);
    return length;
  });
});

/** The space that a server needs outside its circle: timer ring, votes or crown above, text below. */
const margins = ({ lines }: ServerLayout): { above: number; below: number; beside: number } =>
  [
    { above: 16, below: 8, beside: 8 },
    { above: 17, below: 23, beside: 8 },
    { above: 21, below: 40, beside: 11 },
  ][lines] as { above: number; below: number; beside: number };

/** The boxes that a server covers: its circle with the marks around it, and its text. */
export const boxesOf = (p: Point, serverLayout: ServerLayout): Box[] => {
  const { above, below, beside } = margins(serverLayout);
  const { r, lines } = serverLayout;
  const circle = {
    x: p.x - r - beside,
    y: p.y - r - above,
    width: 2 * (r + beside),
    height: 2 * r + above + 8,
  };
  const half = lines === 1 ? 30 : 42;
  const textBox = { x: p.x - half, y: p.y + r + 8, width: 2 * half, height: below - 8 };
  return lines === 0 ? [circle] : [circle, textBox];
};

/** Whether no servers overlap and, for large circles, enough of the links between them is visible. */
const hasEnoughSpace = (points: readonly Point[], serverLayout: ServerLayout): boolean =>
  points.every((a, i) =>
    points.slice(i + 1).every((b) => {
      const minDistance = serverLayout.r > 20 ? serverLayout.r * (points.length > 6 ? 2.9 : 3.5) : 0;
      if (Math.hypot(a.x - b.x, a.y - b.y) < minDistance) return false;
      return !boxesOf(a, serverLayout).some((part) =>
        boxesOf(b, serverLayout).some((other) => overlap(part, other)),
      );
    }),
  );

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

interface ClientLayout {
  readonly boxes: readonly Box[];
  /** The space left to the servers. */
  readonly inside: {
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number;
  };
}

/**
 * Up to four clients stand in the corners, or in a row above many servers. More clients stand in two columns if the
 * diagram is wide, otherwise in rows at the bottom.
 */
const placeClients = (count: number, width: number, height: number): readonly ClientLayout[] => {
  const isFew = count <= 4; // few clients have two text lines each, unless the diagram is low
  const boxSize = {
    width: clamp(width * (isFew ? 0.3 : 0.21), isFew ? 92 : 100, 124),
    height: isFew && height > 250 ? 36 : 22,
  };
  const [right, low] = [width - MARGIN - boxSize.width, height - boxSize.height];
  const inside = { left: MARGIN, right: width - MARGIN, top: MARGIN, bottom: height };
  if (isFew) {
    const corners = [
      { x: MARGIN, y: MARGIN },
      { x: right, y: MARGIN }, // an odd number of servers leaves space at the top
      { x: right, y: low },
      { x: MARGIN, y: low },
    ];
    const step = Math.min(boxSize.width + MARGIN, (width - MARGIN) / Math.max(1, count));
    const row = corners.map((_, i) => ({
      x: MARGIN + i * step,
      y: MARGIN,
      width: step - MARGIN,
      height: 22,
    }));
    return [
      { boxes: corners.slice(0, count).map((corner) => ({ ...corner, ...boxSize })), inside },
      { boxes: row.slice(0, count), inside: { ...inside, top: MARGIN + 22 } },
    ];
  }
  if (width > height * 1.25) {
    const half = Math.ceil(count / 2);
    const columns = (boxWidth: number): ClientLayout => {
      const box = (i: number): Box => {
        const [row, rows] = i < half ? [i, half] : [i - half, count - half];
        return {
          x: i < half ? MARGIN : width - MARGIN - boxWidth,
          y: MARGIN + ((row + 0.5) / rows) * (height - MARGIN) - boxSize.height / 2,
          width: boxWidth,
          height: boxSize.height,
        };
      };
      const [left, right] = [2 * MARGIN + boxWidth, width - 2 * MARGIN - boxWidth];
      return { boxes: Array.from({ length: count }, (_, i) => box(i)), inside: { ...inside, left, right } };
    };
    return [columns(boxSize.width), columns(68)];
  }
  const rows = Math.ceil(count / 3);
  const top = height - rows * (boxSize.height + ROW_GAP);
  const column = (width - 2 * MARGIN) / 3;
  const boxes = Array.from({ length: count }, (_, i) => ({
    x: MARGIN + (i % 3) * column + (column - boxSize.width) / 2,
    y: top + Math.floor(i / 3) * (boxSize.height + ROW_GAP),
    ...boxSize,
  }));
  return [{ boxes, inside: { ...inside, bottom: top } }];
};
