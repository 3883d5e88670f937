// The author's notes in a timeline. They have rows of their own: above the lane of their target, or else below all lanes.

import type { Annotation } from '../../run/scenario/annotations.ts';
import { type AnnotationLabel, annotationLabel } from '../annotations/label.ts';
import { annotationText } from '../annotations/lanes.ts';
import type { Styled } from '../appearance.ts';
import { clamp, type Point, round, type TimeScale, xOf } from '../geometry.ts';

export interface TimelineAnnotation {
  readonly annotation: Annotation;
  readonly label: AnnotationLabel & Point;
  /** Where its line ends. */
  readonly anchor: Point;
}

export interface AnnotationStrip {
  readonly y: number;
  readonly scale: TimeScale;
  /** If the axis moves, a label needs room on both sides of its time, because either edge pushes it inwards. */
  readonly isMoving: boolean;
  /** For the strip below all lanes: how far up its lines reach. */
  readonly topY?: number;
}

const MAX_WIDTH = 320;
const GAP = 4;
/** The least length of a line. */
const POINTER = 8;
/** How far a label reaches beyond its line, if it is not centred on it. */
const OVERHANG = 10;

/** Puts each label as close to the lanes as it can be. */
export function placeAnnotations(
  ui: Styled,
  annotations: readonly Annotation[],
  { y, scale, isMoving, topY }: AnnotationStrip,
): { height: number; placed: TimelineAnnotation[] } {
  const isAbove = topY === undefined;
  const lines = annotations.map(({ fromUs }) => round(xOf(scale, fromUs)));
  const taken: { left: number; right: number; far: number }[] = [];
  const stacked = annotations.map((annotation, i) => {
    const at = lines[i] ?? 0;
    const size = annotationLabel(
      annotationText(ui, annotation, isAbove),
      Math.min(MAX_WIDTH, scale.right - scale.left),
    );
    const { width } = size;
    const places = [width / 2, width - OVERHANG, OVERHANG].map((before) => {
      const x = clamp(at - before, scale.left, scale.right - width);
      const [left, right] = isMoving ? [at - width, at + width] : [x, x + width];
      const nearer = taken.filter((other) => other.left < right + GAP && left < other.right + GAP);
      const near = Math.max(POINTER, ...nearer.map(({ far }) => far + GAP));
      const crossings = lines.slice(i + 1).filter((line) => line < right + OVERHANG + GAP).length;
      return { x, left, right, near, far: near + size.height, cost: near + crossings * size.height };
    });
    const best = places.reduce((a, b) => (b.cost < a.cost ? b : a));
    taken.push(best);
    return { annotation, size, at, ...best };
  });
  const height = Math.max(0, ...taken.map(({ far }) => far + 2));
  const placed = stacked.map(({ annotation, size, at, x, near, far }) => ({
    annotation,
    label: { ...size, x, y: isAbove ? y + height - far : y + near },
    anchor: { x: at, y: topY ?? y + height },
  }));
  return { height, placed };
}
