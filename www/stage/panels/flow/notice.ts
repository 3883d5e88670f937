// The bar below the list of moves: a replay's progress, its result, and the moves that it has not played. Screen readers hear it too.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { t } from '../../../base/translations/t.ts';
import { moveText, sentencesText, titleText } from '../../../diagrams/moves/heading.ts';
import { isStruckOut, type ListedMove } from '../../../diagrams/moves/types.ts';
import { verbatim } from '../../../run/explain/phrases.ts';
import { systemPresets } from '../../../run/scenario/system-presets.ts';
import { movesToRetry } from '../../moves/edits.ts';
import { rulesPhrase } from '../../moves/list/outcome-words.ts';
import { listed, phrase } from '../../moves/list/phrases.ts';
import { rulesOf } from '../../moves/rule-sets.ts';
import type { Action } from '../../state/actions.ts';
import type { MoveNotes } from '../../state/move-notes.ts';
import { moveNotesOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { insteadPrompt } from './instead.ts';

const STOPS = {
  noLeader: 'that move needs a leader, and there is none',
  messageNumber: 'it names a message of the earlier run',
  noServer: 'this run has no such server',
  impossible: 'that move is not possible in this cluster',
  tooLong: 'that move would make the run too long',
  needsTime: 'that move is possible only while time runs',
} as const;

/** A listener can ask the list for more. */
const MOST_SPOKEN = 3;

/** A button disappears when it is pressed, so `act` must also move the focus. */
export function notice(
  props: PageProps,
  moves: readonly ListedMove[],
  act: (action: Action) => void,
): TemplateResult | typeof nothing {
  const { replayProgress } = props.state;
  if (replayProgress !== null)
    return html`<div class="moves-notice">
      <label>${t('Replaying…')} <progress value=${replayProgress}></progress></label>
      <button type="button" class="button" @click=${() => act({ type: 'replayCancelled' })}>${t('Cancel')}</button>
    </div>`;
  const prompt = insteadPrompt(props);
  if (prompt) return html`<div class="moves-notice"><p>${prompt}</p></div>`;
  const words = resultText(props, moves);
  if (words === '') return nothing;
  const { unplayed } = moveNotesOf(props.state);
  const count = unplayed ? movesToRetry(unplayed).length : 0;
  let label = count === unplayed?.moves.length ? t('Play these again') : t('Play the others');
  if (unplayed?.reason === 'replaced') label = t('Play the rest');
  const again = html`<button type="button" class="button" @click=${() => act({ type: 'runEdited', edit: { type: 'playAgain' } })}>${label}</button>`;
  return html`<div class="moves-notice ${unplayed && unplayed.reason !== 'replaced' ? 'has-stopped' : ''}">
    <p>${words}</p>${count > 0 ? again : nothing}
  </div>`;
}

/** The result with the moves that it is about. */
export function spokenResult(props: PageProps, moves: readonly ListedMove[]): string {
  const { edit } = moveNotesOf(props.state);
  const told = edit ? affectedMoves(props, moves).slice(0, MOST_SPOKEN) : [];
  return [resultText(props, moves), ...told.map((move) => moveText(props.viewModel.ui, move))].join(' ');
}

/** The moves to look at after a replay. */
export function affectedMoves({ state }: PageProps, moves: readonly ListedMove[]): ListedMove[] {
  const { edit } = moveNotesOf(state);
  if (edit?.type === 'leaveOut') return moves.filter((move) => move.atUs >= edit.atUs && !isStruckOut(move));
  return moves.filter(({ earlier }) => earlier.length > 0);
}

function resultText({ state, viewModel }: PageProps, moves: readonly ListedMove[]): string {
  const { edit, earlier, unplayed } = moveNotesOf(state);
  const { ui, scenario, reachedUs } = viewModel;
  const stop = moves.find(isStruckOut);
  if (stop && unplayed && unplayed.reason !== 'replaced')
    return sentencesText(ui, [
      phrase('the replay stopped before “#”: #', titleText(ui, stop.heading), phrase(STOPS[unplayed.reason])),
      ...newValues(moveNotesOf(state)),
    ]);

  const clauses: Phrase[] = [];
  if (edit?.type === 'leaveOut') clauses.push(phrase('replayed with one move left out'));
  if (edit?.type === 'playAgain')
    clauses.push(phrase('the moves were played again'), ...newValues(moveNotesOf(state)));
  if (edit?.type === 'size') clauses.push(phrase('replayed on a new cluster of #', edit.servers));
  if (edit?.type === 'system') {
    const system = systemPresets().find(({ id }) => id === edit.id);
    clauses.push(phrase('replayed with the settings of #', system?.name ?? phrase('the paper')));
  }
  if (edit?.type === 'rules' && earlier) {
    const changed = moves.filter((move) => move.earlier.length > 0).length;
    clauses.push(phrase('replayed #', rulesPhrase(rulesOf(scenario), earlier.rules)));
    if (changed > 0)
      clauses.push(phrase(changed > 1 ? '# outcomes have changed' : 'one outcome has changed', changed));
    else
      clauses.push(
        phrase(reachedUs < earlier.untilUs ? 'no difference so far' : 'no difference in this run'),
      );
  }
  const rest = unplayed?.reason === 'replaced' ? unplayed.moves.length : 0;
  if (rest > 0)
    clauses.push(
      phrase(rest > 1 ? '# later moves have not been played' : 'one later move has not been played', rest),
    );
  return sentencesText(ui, clauses);
}

function newValues({ edit, renumbered = [] }: MoveNotes): Phrase[] {
  if (!edit || renumbered.length === 0) return [];
  const changes = renumbered.map(([before, after]) =>
    phrase('# is now #', verbatim(before), verbatim(after)),
  );
  return [phrase('to tell the writes apart, #', listed(changes, 3))];
}
