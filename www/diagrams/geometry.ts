// Geometry and time scales for the diagrams. All lengths are in CSS pixels, all times in µs.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

/** Rounds to one decimal. A finer position is invisible and would only make the document longer. */
export const round = (n: number): number => Math.round(n * 10) / 10;

export const clamp = (n: number, low: number, high: number): number => Math.min(high, Math.max(low, n));

/**
 * Memoizes a function of integers. All arguments but the first must be below 600. Meant for arguments that take few
 * values, while the result is used in thousands of shapes.
 */
export const memoize = <T>(compute: (...args: number[]) => T): ((...args: number[]) => T) => {
  const cache = new Map<number, T>();
  return (...args) => {
    const key = args.reduce((sum, n) => sum * 1024 + n + 360, 0);
    const result = cache.get(key) ?? compute(...args);
    cache.set(key, result);
    return result;
  };
};

/** The point between `a` (fraction 0) and `b` (fraction 1). */
export const interpolate = (a: Point, b: Point, fraction: number): Point => ({
  x: a.x + (b.x - a.x) * fraction,
  y: a.y + (b.y - a.y) * fraction,
});

/**
 * The line from `a` to `b` without its first `start` and last `end` pixels, moved `aside` pixels to the right of its
 * direction.
 */
export const shorten = (a: Point, b: Point, start: number, end: number, aside = 0): [Point, Point] => {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const at = (along: number): Point => ({
    x: round(a.x + ux * along - uy * aside),
    y: round(a.y + uy * along + ux * aside),
  });
  return [at(start), at(length - end)];
};

/** A quadratic curve from `start` to `end` with the control point `control`. It is straight if that point is the midpoint. */
export interface Path {
  readonly start: Point;
  readonly control: Point;
  readonly end: Point;
}

/** A path from `start` to `end` that passes the nearest obstacle in its way at a distance of `clearance`. */
export const pathAround = (
  start: Point,
  end: Point,
  obstacles: readonly Point[],
  clearance: number,
): Path => {
  const middle = interpolate(start, end, 0.5);
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const length = Math.hypot(dx, dy) || 1;
  const distanceAside = (p: Point): number => ((p.x - start.x) * dy - (p.y - start.y) * dx) / length;
  const along = (p: Point): number => ((p.x - start.x) * dx + (p.y - start.y) * dy) / length;
  const inTheWay = obstacles.filter(
    (p) => Math.abs(distanceAside(p)) < clearance && along(p) > 0 && along(p) < length,
  );
  const [nearest] = inTheWay.sort((p, q) => Math.abs(distanceAside(p)) - Math.abs(distanceAside(q)));
  if (!nearest) return { start, control: middle, end };
  // The curve reaches half the distance to its control point at its middle, and less elsewhere.
  const t = along(nearest) / length;
  const offset = (clearance - Math.abs(distanceAside(nearest))) / Math.max(0.2, 2 * t * (1 - t));
  const shift = (distanceAside(nearest) > 0 ? -offset : offset) / length;
  return { start, control: { x: middle.x + dy * shift, y: middle.y - dx * shift }, end };
};

/** The point of a path at `t` from 0 to 1, and the direction there in degrees. */
export const pointOnPath = ({ start, control, end }: Path, t: number): Point & { readonly turn: number } => {
  const first = interpolate(start, control, t);
  const second = interpolate(control, end, t);
  const turn = (Math.atan2(second.y - first.y, second.x - first.x) * 180) / Math.PI;
  const { x, y } = interpolate(first, second, t);
  return { x, y, turn }; // called for hundreds of messages per frame: an object spread would double the time
};

/** A circle around the origin, drawn clockwise from the top. Only the given fraction of it is drawn. */
export const arc = (r: number, fraction: number): string => {
  if (fraction <= 0) return '';
  const angle = Math.min(fraction, 1) * 2 * Math.PI;
  const [x, y] = [round(r * Math.sin(angle)), round(-r * Math.cos(angle))];
  // SVG draws nothing for an arc that ends where it begins, and an almost full one is rounded to that.
  if (x === 0 && fraction > 0.75) return `M0 ${-r}A${r} ${r} 0 1 1 0 ${r}A${r} ${r} 0 1 1 0 ${-r}`;
  return `M0 ${-r}A${r} ${r} 0 ${fraction > 0.5 ? 1 : 0} 1 ${x} ${y}`;
};

/** The point where the line from a point in a box to `target` crosses the edge of the box. */
export const exitPoint = (box: Box, from: Point, target: Point): Point => {
  const share = (at: number, to: number, low: number, length: number) =>
    to === at ? Infinity : ((to > at ? low + length : low) - at) / (to - at);
  const shares = [share(from.x, target.x, box.x, box.width), share(from.y, target.y, box.y, box.height)];
  return interpolate(from, target, Math.min(1, ...shares));
};

/** The same from the middle of the box. */
export const edgePoint = (box: Box, target: Point): Point =>
  exitPoint(box, { x: box.x + box.width / 2, y: box.y + box.height / 2 }, target);

/** Boxes that only touch do not overlap, even after rounding errors. */
export const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 0.01 &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.01;

/** The nearest point that is at least `margin` from the edges of an area of this size. */
export const within = (size: Pick<Box, 'width' | 'height'>, { x, y }: Point, margin: number): Point => ({
  x: clamp(x, margin, size.width - margin),
  y: clamp(y, margin, size.height - margin),
});

export const isInBox = ({ x, y }: Point, box: Box): boolean =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

/** Whether a point lies inside a closed polygon. */
export const isWithin = ({ x, y }: Point, loop: readonly Point[]): boolean =>
  loop.reduce((inside, a, i) => {
    const b = loop[(i + 1) % loop.length] as Point;
    const crosses = a.y > y !== b.y > y && x < a.x + ((y - a.y) / (b.y - a.y)) * (b.x - a.x);
    return crosses ? !inside : inside;
  }, false);

/** Maps simulated time to x coordinates. */
export interface TimeScale {
  readonly fromUs: number;
  readonly toUs: number;
  readonly left: number;
  readonly right: number;
}

export const pixelsPerUs = (s: TimeScale): number => (s.right - s.left) / Math.max(1, s.toUs - s.fromUs);

export const xOf = (s: TimeScale, us: number): number => s.left + (us - s.fromUs) * pixelsPerUs(s);

export const usAt = (s: TimeScale, x: number): number => s.fromUs + (x - s.left) / pixelsPerUs(s);

/** The shortest and longest window of the space-time diagram: a single disk write, and somewhat more than an hour. */
export const WINDOW_LENGTH_US = { least: 50, most: 4_000_000_000 } as const;

/** A window `factor` times as long, in which the moment `aroundUs` keeps its place on the screen. */
export const zoomWindow = (
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
  factor: number,
  aroundUs: number,
): { readonly fromUs: number; readonly toUs: number } => {
  const by = clamp((toUs - fromUs) * factor, WINDOW_LENGTH_US.least, WINDOW_LENGTH_US.most) / (toUs - fromUs);
  return { fromUs: aroundUs - (aroundUs - fromUs) * by, toUs: aroundUs + (toUs - aroundUs) * by };
};

/** A range of simulated time. */
export interface Window {
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Keeps the playhead in sight. During playback it stays within the first four fifths of the window, so that the past
 * remains visible. After a jump it is centred.
 */
export function followPlayhead(window: Window, atUs: number, playing: boolean): Window {
  const span = window.toUs - window.fromUs;
  const place = (atUs - window.fromUs) / span;
  if (place >= 0 && place <= (playing ? 0.8 : 1)) return window;
  const wasNear = playing && place > 0 && place < 1.2;
  return clampWindow(atUs - span * (wasNear ? 0.8 : 0.5), atUs + span * (wasNear ? 0.2 : 0.5));
}

/** A window with an allowed length that does not begin before time 0. */
export function clampWindow(fromUs: number, toUs: number): Window {
  const span = clamp(Math.round(toUs - fromUs), WINDOW_LENGTH_US.least, WINDOW_LENGTH_US.most);
  const from = Math.max(0, Math.round(fromUs));
  return { fromUs: from, toUs: from + span };
}

/**
 * The positions of the rows of the space-time diagram, from top to bottom: axis, servers, notes about the cluster,
 * clients.
 */
export interface SpaceTimeLayout {
  readonly scale: TimeScale;
  /** The y coordinate of each lane: first the servers, then the clients. */
  readonly lanes: readonly number[];
  /** How far a lane's band or bar extends above and below it at `x`. Arrows start and end there. */
  edgeAt(lane: number, x: number): number;
  /** The distance between neighbouring server lanes. */
  readonly pitch: number;
  /** The height of an operation's bar in a client lane. */
  readonly barHeight: number;
  /** The y coordinate of the notes about the whole cluster. */
  readonly notesY: number;
  readonly top: number;
  readonly bottom: number;
}
