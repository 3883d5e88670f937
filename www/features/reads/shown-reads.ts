// What *Compare reads* shows on the stage, and what the stage then says.

import { screenOf } from '../../stage/scene/screen.ts';
import type { Sentence } from '../../stage/state/sentence.ts';
import type { FiveReads } from '../../stage/state/stage-panels.ts';
import { hasCard, type State, stagePanelOf } from '../../stage/state/state.ts';

export const fiveReadsIn = (state: State): FiveReads | null =>
  stagePanelOf(state) === 'reads' && screenOf(state).hasMainControls ? state.stagePanels.fiveReads : null;

/** What the five answers show. It takes the place of the story while the stage stands still at their moment. */
export function panelSentence(state: State): Sentence | null {
  const reads = fiveReadsIn(state);
  return reads?.played === null && !state.scene.playing && !hasCard(state) ? reads.comparison : null;
}
