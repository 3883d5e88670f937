// The parts of the history that load together, through history-code.ts.

export { differenceOf } from '../../run/scenario/difference.ts';
export { othersNote } from '../../run/scenario/linked-variations.ts';
export { HistoryActions } from './history-actions.ts';
export { restoreComparison } from './linked-comparison.ts';
export { restoreEvent } from './linked-event.ts';
export { addLinkedVariations, withEarlierSteps } from './linked-history.ts';
export { linkOfHistory, recentRuns } from './recent-runs.ts';
export { readHistory, storeHistory } from './stored-history.ts';
