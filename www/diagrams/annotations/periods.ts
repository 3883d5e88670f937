// Divides a run's notes at its partitions. Each partition moves the servers, so the notes get new places.

import type { Frame, Scenario } from '../../generated/engine.ts';
import { type Annotation, annotationsOf } from '../../run/scenario/annotations.ts';
import { withIsolationsAsPartitions } from '../../run/scenario/partition.ts';
import type { Window } from '../geometry.ts';

export interface AnnotatedPeriod {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly groups: Frame['groups'];
  /** Those that show at some moment of it, in the order of time. */
  readonly notes: readonly Annotation[];
}

/** The periods in which notes show within a range of time. */
export function annotatedPeriods(
  scenario: Scenario,
  range: Window = { fromUs: 0, toUs: Infinity },
): AnnotatedPeriod[] {
  const all = annotationsOf(scenario);
  const starts: Pick<AnnotatedPeriod, 'fromUs' | 'groups'>[] = [{ fromUs: 0, groups: null }];
  for (const { atUs, command } of withIsolationsAsPartitions(scenario).script) {
    if (command.type === 'partition')
      starts.push({ fromUs: atUs, groups: command.groups.map((group) => [...group]) });
    else if (command.type === 'heal') starts.push({ fromUs: atUs, groups: null });
  }
  return starts.flatMap((start, i) => {
    const fromUs = Math.max(start.fromUs, range.fromUs);
    const untilUs = Math.min(starts[i + 1]?.fromUs ?? Infinity, range.toUs + 1);
    const notes = all.filter((note) => Math.max(note.fromUs, fromUs) < Math.min(note.untilUs, untilUs));
    return notes.length > 0 ? { ...start, fromUs, untilUs, notes } : [];
  });
}

export const notesIn = (periods: readonly AnnotatedPeriod[]): Annotation[] => [
  ...new Set(periods.flatMap(({ notes }) => notes)),
];
