// The sequences of a storyboard. Each still has what happened since the one before it.

import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Annotation } from '../../../run/scenario/annotations.ts';
import type { Sequence } from '../../sequence/types.ts';
import { hasJustLeft, isClient } from '../../transmission.ts';
import type { SequenceSource } from '../excerpt.ts';
import { type SequenceRequest, sequenceInSlices } from './model.ts';

/** By the time of the still. The first one begins where the request's range does. */
export function* sequencesOfStills(
  source: SequenceSource,
  request: SequenceRequest,
  whole: Sequence,
  timesUs: readonly number[],
): Sliced<Map<number, Sequence>> {
  // Clients keep their lifelines while they are idle, so that the servers stay in their columns.
  const clients = whole.lifelines.filter(({ id }) => isClient(id));
  const sequences = new Map<number, Sequence>();
  let { fromUs } = request.range;
  for (const toUs of new Set(timesUs)) {
    const part = yield* sequenceInSlices(source, { ...request, range: { fromUs, toUs } });
    const others = part.lifelines.filter(({ id }) => !clients.some((client) => client.id === id));
    // An author's note lasts until the next caption, which is where this still ends.
    const isNew = (annotation: Annotation) => annotation.untilUs > toUs || annotation.fromUs > fromUs;
    sequences.set(toUs, {
      ...part,
      lifelines: [...clients, ...others],
      arrows: part.arrows.filter(({ message }) => !hasJustLeft(message, toUs)),
      notes: part.notes.filter((note) => note.kind !== 'annotation' || isNew(note.annotation)),
    });
    fromUs = toUs + 1;
  }
  return sequences;
}
