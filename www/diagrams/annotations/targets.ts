// Decides which notes the cluster and the logs draw.

import type { Scenario } from '../../generated/engine.ts';
import {
  type Annotation,
  type AnnotationTarget,
  annotationsAt,
  annotationsOf,
} from '../../run/scenario/annotations.ts';
import { isHidden, type Styled } from '../appearance.ts';
import type { Link } from '../past.ts';

/** The servers and clients of a target. */
export function namesOf(target: AnnotationTarget): string[] {
  switch (target.kind) {
    case 'instant':
      return [];
    case 'endpoint':
      return [target.name];
    case 'link':
      return [target.from, target.to];
    case 'entries':
      return target.server === null ? [] : [target.server];
  }
}

export const linksOf = (notes: readonly Annotation[]): Link[] =>
  notes.flatMap(({ target }) => (target.kind === 'link' ? target : []));

export function mostLinkNotes(scenario: Scenario): number {
  const notes = annotationsOf(scenario);
  return Math.max(0, ...notes.map(({ fromUs }) => linksOf(annotationsAt(notes, fromUs)).length));
}

export const hasHiddenTarget = ({ target }: Annotation, { appearance }: Styled): boolean =>
  namesOf(target).some((name) => isHidden({ appearance }, name));

export const belongsInCluster = (note: Annotation, ui: Styled): boolean =>
  note.target.kind !== 'entries' && !hasHiddenTarget(note, ui);

/** Without a cluster, the logs also take the notes on servers and those without a target. */
export function belongsInLogs(note: Annotation, ui: Styled, hasCluster: boolean): boolean {
  const { target } = note;
  if (hasHiddenTarget(note, ui) || target.kind === 'link') return false;
  if (target.kind === 'entries') return true;
  return !hasCluster && (target.kind === 'instant' || target.name.startsWith('S'));
}
