// The author's words in a sequence diagram: a banner for each `say`, and the notes.

import { clusterState } from '../../../base/engine/cluster-state.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { sayLines } from '../../../run/explain/say-lines.ts';
import { annotationsOf } from '../../../run/scenario/annotations.ts';
import { annotationsIn } from '../../annotations/lanes.ts';
import { namesOf } from '../../annotations/targets.ts';
import type { Window } from '../../geometry.ts';
import type { SequenceNote } from '../../sequence/types.ts';
import { firstSeqAt, type SequenceSource } from '../excerpt.ts';

/** A banner heads the events of its instant. The caption that is showing when the diagram begins comes first. */
export function bannersOf(
  source: SequenceSource,
  scenario: Scenario,
  { fromUs, toUs }: Window,
): SequenceNote[] {
  const says = sayLines(scenario).filter(({ atUs }) => atUs <= toUs);
  const banners: SequenceNote[] = [];
  for (const [i, { text, phrases, hasCondition, atUs: saidUs }] of says.entries()) {
    const [atUs, lastUs] = [Math.max(saidUs, fromUs), (says[i + 1]?.atUs ?? toUs + 1) - 1];
    if (text === '' || (saidUs < fromUs && lastUs < fromUs)) continue;
    if (hasCondition && !holdsAt(source, atUs) && !holdsAt(source, Math.max(atUs, lastUs))) continue;
    banners.push({ kind: 'banner', text, phrases, on: null, atUs, seq: firstSeqAt(source, atUs) - 0.1 });
  }
  return banners;
}

/** A `say … while` can be false in one of a figure's cases, or after the reader has changed the run. */
function holdsAt(source: SequenceSource, atUs: number): boolean {
  const playheadUs = source.atUs();
  source.seek(atUs);
  const { saidHolds } = clusterState(source);
  source.seek(playheadUs);
  return saidHolds !== false;
}

/** A note follows the events of its instant. Those until `lastUs` move up to the end of the diagram. */
export function annotationRows(
  source: SequenceSource,
  scenario: Scenario,
  { fromUs, toUs }: Window,
  lastUs: number,
): SequenceNote[] {
  return annotationsIn(annotationsOf(scenario), { fromUs, toUs: lastUs }).map((annotation) => {
    const [on = null] = namesOf(annotation.target);
    const atUs = Math.min(annotation.fromUs, toUs);
    return { kind: 'annotation', annotation, on, atUs, seq: firstSeqAt(source, atUs + 1) - 0.2 };
  });
}
