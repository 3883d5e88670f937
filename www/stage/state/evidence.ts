// Steps through the evidence of a violation.

import type { ShownViolation } from '../../run/explain/violations.ts';
import type { Action } from './actions.ts';

/** The action that shows the next event (`by` = 1) or the previous one (`by` = -1). After the last event, the first one follows. */
export const stepEvidence = (violation: ShownViolation, by: number): Action => {
  const { events } = violation;
  const at = (violation.at + by + events.length) % events.length;
  return { type: 'evidenceShown', violation, at, seq: events[at] as number };
};
