// What *Compare reads* shows on the stage, and what the stage then says.

import { screenOf } from '../../stage/scene/screen.ts';
import type { Sentence } from '../../stage/state/sentence.ts';
import { hasCard, stagePanelOf } from '../../stage/state/state.ts';
import type { FiveReads, StateWithReads } from './state.ts';

export const fiveReadsIn = (state: StateWithReads): FiveReads | null =>
  stagePanelOf(state) === 'reads' && screenOf(state).hasMainControls ? state.fiveReads : null;

/** What the five answers show. It takes the place of the story while the stage stands still at their moment. */
export function panelSentence(state: StateWithReads): Sentence | null {
  const reads = fiveReadsIn(state);
  return reads?.played === null && !state.scene.playing && !hasCard(state) ? reads.comparison : null;
}
