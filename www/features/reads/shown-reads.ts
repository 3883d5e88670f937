// What *Compare reads* shows on the stage, and what the stage then says.

import { screenOf } from '../../stage/scene/screen.ts';
import { hasCard, stagePanelOf } from '../../stage/state/state.ts';
import type { CaseName, FiveReads, ReadColumn, StateWithReads } from './state.ts';

export const fiveReadsIn = (state: StateWithReads): FiveReads | null =>
  stagePanelOf(state) === 'reads' && screenOf(state).hasMainControls ? state.fiveReads : null;

export const chosenCase = ({ scene: { mode } }: StateWithReads): CaseName | null =>
  mode.type === 'play' ? mode.readCase : null;

/** `null` if that case is still being played, or cannot be. */
export function columnOf(reads: FiveReads, name: CaseName | null): ReadColumn | null {
  const column = name === null ? reads : reads.cases[name];
  return typeof column === 'object' ? column : null;
}

/** The table, while its sentence takes the place of the story: the stage stands still at its moment. */
export function toldReads(state: StateWithReads): FiveReads | null {
  const reads = fiveReadsIn(state);
  return reads?.played === null && !state.scene.playing && !hasCard(state) ? reads : null;
}
