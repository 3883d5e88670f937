// The author's notes in pictures that have a lane for each server and client: timelines and sequences.

import type { Annotation } from '../../run/scenario/annotations.ts';
import { labelOf, type Styled, withNames } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { targetText } from './spoken.ts';

/** The notes of a range of time. One that is showing when the range begins stands at its start. */
export const annotationsIn = (all: readonly Annotation[], { fromUs, toUs }: Window): Annotation[] =>
  all
    .filter((one) => one.untilUs > fromUs && one.fromUs <= toUs)
    .map((one) => ({ ...one, fromUs: Math.max(one.fromUs, fromUs) }));

/** A note names the part of its target that it cannot point at. */
export function annotationText(ui: Styled, { text, target }: Annotation, isAtLane: boolean): string {
  const said = withNames(ui, text);
  if (target.kind === 'instant' || (isAtLane && target.kind === 'endpoint')) return said;
  const rest = isAtLane && target.kind === 'entries' ? { ...target, server: null } : target;
  return labelOf(ui, '#: #', targetText(rest, ui), said);
}
