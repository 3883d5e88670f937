// What *Start over* returns to.

import type { StageLabel } from '../../base/translations/zh/stage.ts';
import { hasTask } from './slots.ts';
import type { State } from './state.ts';

/** Whether *Start over* restores the run as it was opened. Elsewhere it removes all moves, also the author's. */
export const keepsAuthorsRun = (state: State): boolean => state.isEmbedded && !hasTask(state);

export const startOverHint = (state: State): StageLabel =>
  keepsAuthorsRun(state)
    ? 'Remove your changes, and return to the original run'
    : 'Remove all moves, and keep the size and the rules';
