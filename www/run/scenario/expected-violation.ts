// Finds the violation that a scenario is about. Playback does not pause before it.

import type { Scenario, ViolationFrame } from '../../generated/engine.ts';

/** Whether the violation that a scenario is about is still to come. Other properties can be violated earlier, before the story has begun. */
export const isMainViolationAhead = (
  { expectedViolation }: Scenario,
  violations: readonly Pick<ViolationFrame, 'property'>[],
): boolean =>
  expectedViolation !== null && violations.every(({ property }) => property !== expectedViolation);
