// The author's notes in pictures that have a lane for each server and client: timelines and sequences.

import type { Annotation, AnnotationTarget } from '../../scenario/annotations.ts';
import { labelOf, type Styled, withNames } from '../appearance.ts';
import { targetText } from './spoken.ts';

/** The servers and clients of a target. The note stands at the lane of the first. */
export function endpointsOf(target: AnnotationTarget): string[] {
  if (target.kind === 'endpoint') return [target.name];
  if (target.kind === 'link') return [target.from, target.to];
  return target.kind === 'entries' && target.server !== null ? [target.server] : [];
}

/** A note names the part of its target that it cannot point at. */
export function annotationText(ui: Styled, { text, target }: Annotation, isAtLane: boolean): string {
  const said = withNames(ui, text);
  if (target.kind === 'instant' || (isAtLane && target.kind === 'endpoint')) return said;
  const rest = isAtLane && target.kind === 'entries' ? { ...target, server: null } : target;
  return labelOf(ui, '#: #', targetText(rest, ui), said);
}
