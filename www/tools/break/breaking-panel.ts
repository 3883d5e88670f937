// Finds the panel of a rule's story in which Raft breaks.

import type { Still } from '../../features/figures/state/storyboard.ts';

/**
 * The number of the first panel with a violation, counted through all cases. An outage violates nothing, and is plain only in the last
 * panel, because a story ends with the case that lacks the rule.
 */
export function breakingPanel(stills: readonly Still[]): number {
  const first = stills.findIndex(({ frame }) => frame.violations.length > 0);
  return first < 0 ? stills.length : first + 1;
}
