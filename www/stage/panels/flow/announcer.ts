// What the list of moves says to a screen reader. A result is announced once, and not again when the run goes on.

import { t } from '../../../base/translations/t.ts';
import { moveText } from '../../../diagrams/moves/heading.ts';
import type { MoveNotes } from '../../state/move-notes.ts';
import { moveNotesOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import type { ColumnContent } from './content.ts';
import { spokenResult } from './notice.ts';

export class Announcer {
  text = '';
  /** The variation that the reader has chosen, until that is announced. */
  chosenId: number | null = null;
  /** The notes that were current when `text` was said. */
  #notes: MoveNotes | null = null;

  say(text: string, { state }: PageProps): void {
    this.text = text;
    this.#notes = moveNotesOf(state);
  }

  update(props: PageProps, { moves, current }: ColumnContent): void {
    const { state, viewModel } = props;
    const move = moves[current];
    if (move && this.chosenId === state.history.present.current.id) {
      this.chosenId = null;
      this.say(t('Switched to the variation. #', moveText(viewModel.ui, move)), props);
    } else if (this.#notes !== moveNotesOf(state)) this.say(spokenResult(props, moves), props);
  }
}
