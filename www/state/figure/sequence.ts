// The sequence diagram of a figure: one operation, or the whole clip.

import { sequenceOf } from '../../diagrams/sequence/model.ts';
import { sequenceDiagram } from '../../diagrams/sequence/sequence.ts';
import { duration } from '../../explain/format.ts';
import { FIELDS } from '../../scene/fields.ts';
import { FieldError } from './field-error.ts';
import type { Painter } from './painters.ts';

export const paintSequence: Painter = (session, { follow, buttons }, range) => {
  const sequence = sequenceOf(session, { follow, range });
  const { fromUs, toUs, notes } = sequence;
  // A button may still start the operation.
  if (follow && !buttons && notes[0]?.kind === 'no-operation')
    throw new FieldError(
      FIELDS.figure.follow,
      `${follow.client} has not started operation ${follow.nth} by ${duration(toUs)}.`,
    );
  return {
    ...(follow && toUs > fromUs && { span: { fromUs, toUs } }),
    draw: (ui, width) => sequenceDiagram(sequence, ui, width),
  };
};
