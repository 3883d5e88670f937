// The error for a field of a figure that does not fit its run.

import { Refusal } from '../../engine/refusal.ts';
import type { Field } from '../../scene/fields.ts';
import { invalidField } from '../problems.ts';

/** Its message is for the author. It names the field and what it takes. */
export class FieldError extends Refusal {
  constructor(field: Field<unknown>, reason = '') {
    super(`${invalidField(field)} ${reason}`.trim());
  }
}
