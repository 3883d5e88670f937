// Crops the world to some cities.

import { COASTS, PLACES, WORLD_WIDTH } from '../../generated/coasts.ts';
import { clamp, type Point, type Size } from '../geometry.ts';

export interface CroppedMap {
  /** Where the cities are, in the order in which they were given. */
  readonly pins: readonly Point[];
  /** The path data of the land, which is computed when it is first drawn. */
  land(): string;
}

/** A map shows at least this share of the equator, so that its coasts can be recognised. */
const LEAST_SPAN = 0.13;
/** The share of the map's width and height that the cities span at most. */
const SPREAD = { x: 0.7, y: 0.5 };
/** In px. Closer points of a coast would look the same, and cost time in every frame. */
const LEAST_STEP = 2;

/** `null` unless all names are those of known cities. */
export function croppedMap(names: readonly string[], size: Size): CroppedMap | null {
  const places = names.flatMap((name) => (Object.hasOwn(PLACES, name) ? [PLACES[name] ?? [0, 0]] : []));
  if (places.length < names.length) return null;
  const west = westernmost(places.map(([x]) => x));
  const cities = places.map(([x, y]) => ({ x: x < west ? x + WORLD_WIDTH : x, y }));
  const east = Math.max(...cities.map(({ x }) => x));
  const [north, south] = [Math.min(...cities.map(({ y }) => y)), Math.max(...cities.map(({ y }) => y))];
  const scale = Math.min(
    (SPREAD.x * size.width) / (east - west),
    (SPREAD.y * size.height) / (south - north),
    size.width / (LEAST_SPAN * WORLD_WIDTH),
  );
  // The cities stand a little above the middle, because their servers mostly hang below them.
  const onMap = ({ x, y }: Point): Point => ({
    x: size.width / 2 + (x - (west + east) / 2) * scale,
    y: 0.42 * size.height + (y - (north + south) / 2) * scale,
  });
  let land: string | undefined;
  return { pins: cities.map(onMap), land: () => (land ??= landPath(onMap, size)) };
}

/** The map leaves out the widest gap between the cities, which need not be the Pacific. */
function westernmost(xs: readonly number[]): number {
  const sorted = xs.toSorted((a, b) => a - b);
  const gapBefore = (i: number) => (sorted[i] ?? 0) - (sorted[i - 1] ?? (sorted.at(-1) ?? 0) - WORLD_WIDTH);
  let first = 0;
  for (let i = 1; i < sorted.length; i++) if (gapBefore(i) > gapBefore(first)) first = i;
  return sorted[first] ?? 0;
}

/** Points beyond the map move to its edge. So it needs no clip path, whose id would clash between figures. */
function landPath(onMap: (place: Point) => Point, { width, height }: Size): string {
  let path = '';
  for (const coast of COASTS) {
    const steps = coast.split(' ').map(Number);
    for (const shift of [-WORLD_WIDTH, 0, WORLD_WIDTH]) {
      const points: Point[] = [];
      let [x, y, isSeen] = [shift, 0, false];
      for (let i = 0; i < steps.length; i += 2) {
        x += steps[i] ?? 0;
        y += steps[i + 1] ?? 0;
        const at = onMap({ x, y });
        const point = { x: clamp(at.x, 0, width), y: clamp(at.y, 0, height) };
        isSeen ||= point.x === at.x && point.y === at.y;
        const last = points.at(-1);
        if (!last || Math.hypot(point.x - last.x, point.y - last.y) >= LEAST_STEP) points.push(point);
      }
      if (isSeen && points.length > 3)
        path += `M${points.map((point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`).join(' ')}Z`;
    }
  }
  return path;
}
