// *Instead…*, in the list of moves and in *Present*. It pauses just before a move, so that the next move takes its place.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Styled } from '../../../diagrams/appearance.ts';
import { sentencesText, titleText } from '../../../diagrams/moves/heading.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import { phrase } from '../../moves/list/phrases.ts';
import { momentBefore } from '../../moves/moments.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';

/** Dispatch this after the playhead has gone to its moment. */
export const replacing = (
  { number, heading }: ListedMove,
  { scenario, text }: ViewModel,
): { type: 'insteadChosen'; replacing: NonNullable<State['replacing']> } => ({
  type: 'insteadChosen',
  replacing: { heading, atUs: momentBefore(number, scenario), text },
});

export const promptText = (heading: Phrase, ui: Styled): string =>
  sentencesText(ui, [phrase('make a move instead of “#”', titleText(ui, heading))]);

/** What to do after *Instead…*. Empty at any other moment, and once the run has changed. */
export function insteadPrompt({ viewModel, state }: PageProps): string {
  const { heading, text } = state.replacing ?? {};
  return heading && text === viewModel.text ? promptText(heading, viewModel.ui) : '';
}
