// The sequence diagram of a figure: one operation, or the whole clip.

import { sequenceInSlices } from '../../diagrams/sequence/model.ts';
import { sequenceDiagram } from '../../diagrams/sequence/sequence.ts';
import { duration } from '../../explain/format.ts';
import { FIELDS } from '../../scene/fields.ts';
import { FieldError } from '../../state/figure/field-error.ts';
import { statedPictures } from '../../state/figure/outline.ts';
import type { Painter } from '../../state/figure/painters.ts';

export const paintSequence: Painter = function* (session, scene, range) {
  const { follow, buttons } = scene;
  const sequence = yield* sequenceInSlices(session, { follow, range });
  const { fromUs, toUs, notes } = sequence;
  // A button may still start the operation.
  if (follow && !buttons && notes[0]?.kind === 'no-operation')
    throw new FieldError(
      FIELDS.figure.follow,
      `${follow.client} has not started operation ${follow.nth} by ${duration(Math.min(toUs, session.frame(1, 0, true).endUs))}.`,
    );
  return {
    ...(follow && toUs > fromUs && { span: { fromUs, toUs } }),
    ...(!follow && statedPictures(scene).length === 1 && { atUs: toUs }),
    draw: (ui, width) => sequenceDiagram(sequence, ui, width),
  };
};
