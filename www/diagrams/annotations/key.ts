// The key below a picture. It has the notes that have no room beside their targets, and those without a target.

import type { Annotation } from '../../run/scenario/annotations.ts';
import { type Styled, withNames } from '../appearance.ts';
import { overlap, type Point } from '../geometry.ts';
import { type AnnotationLabel, annotationLabel } from './label.ts';
import { targetText } from './spoken.ts';

/** The space between two labels. */
export const LABEL_GAP = 4;

export interface KeyItem {
  readonly note: Annotation;
  /** What stands at its target. Without a number, the key names the target. */
  readonly number?: number;
}

export interface Key {
  readonly height: number;
  readonly labels: ReadonlyMap<Annotation, AnnotationLabel & Point>;
}

export const showTogether = (a: Annotation, b: Annotation): boolean =>
  a.fromUs < b.untilUs && b.fromUs < a.untilUs;

/** The lowest number that is free for as long as the note shows. */
export function freeNumber(note: Annotation, items: readonly KeyItem[]): number {
  const taken = items.filter((item) => showTogether(item.note, note)).map((item) => item.number);
  let number = 1;
  while (taken.includes(number)) number += 1;
  return number;
}

export const numberLabel = (number: number): AnnotationLabel => annotationLabel(String(number), 100);

function keyText({ note, number }: KeyItem, ui: Styled): string {
  const text = withNames(ui, note.text);
  if (number !== undefined) return `${number}. ${text}`;
  return note.target.kind === 'instant' ? text : `${targetText(note.target, ui)}: ${text}`;
}

/** Each item takes the highest line that is free, and keeps it. */
export function layOutKey(items: readonly KeyItem[], width: number, ui: Styled): Key {
  const labels = new Map<Annotation, AnnotationLabel & Point>();
  let height = 0;
  for (const item of items) {
    const size = annotationLabel(keyText(item, ui), width - 2);
    const label = { ...size, x: (width - size.width) / 2, y: LABEL_GAP };
    const others = [...labels].filter(([note]) => showTogether(note, item.note)).map(([, other]) => other);
    for (const other of others.sort((a, b) => a.y - b.y))
      if (overlap({ ...label, height: label.height + LABEL_GAP }, other))
        label.y = other.y + other.height + LABEL_GAP;
    labels.set(item.note, label);
    height = Math.max(height, label.y + label.height + 1);
  }
  return { height, labels };
}
