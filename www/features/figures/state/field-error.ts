// The error for a field of a figure that does not fit its run.

import { Refusal } from '../../../base/engine/refusal.ts';
import type { Field } from '../../../stage/scene/fields.ts';
import { invalidField } from '../../../stage/state/problems.ts';

/** Its message is for the author. It names the field and what it takes. */
export class FieldError extends Refusal {
  constructor(field: Field<unknown>, reason = '') {
    super(`${invalidField(field)} ${reason}`.trim());
  }
}
