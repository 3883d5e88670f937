// What the guided layout shows of a puzzle: the task with its moves and buttons, and the way back from free play.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { placeholder } from '../../../stage/panels/placeholder.ts';
import { popup } from '../../../stage/panels/popup.ts';
import type { DrawSentence } from '../../../stage/panels/slots.ts';
import { stepButtons } from '../../../stage/panels/stage/footer.ts';
import { moveByMoveViews } from '../../../stage/panels/stage/load-move-bar.ts';
import { canRedo } from '../../../stage/panels/undo-button.ts';
import { isOwnRun } from '../../../stage/state/state.ts';
import type { PuzzleProps } from '../state.ts';
import { actionsOf, cardOf, markOf } from './card.ts';
import { allowedMoves } from './moves.ts';
import { firstSentence, standingOn } from './stage.ts';
import { taskCard } from './task-card.ts';

export function stageTask(props: PuzzleProps, sentence: DrawSentence): unknown {
  const { viewModel, state, dispatch } = props;
  const standing = state.puzzle && standingOn(props);
  if (!standing) return nothing;
  const failures = state.puzzle?.seriesFailures;
  if (failures) {
    const load = async () => dispatch({ type: 'puzzleCommanded', command: { type: 'loadSeries' } });
    return placeholder({ failures, load });
  }
  const card = cardOf(standing, state, allowedMoves(props, standing).wording);
  const actions = actionsOf(standing, props);
  const undo = () => dispatch({ type: 'undoRequested' });
  const canUndo = isOwnRun(viewModel.undoable);
  const startOver = () => dispatch({ type: 'runEdited', edit: { type: 'startOver' } });
  // In a series, starting over keeps the chosen rule.
  const hasClaim = state.scene.claim !== null && !state.puzzle?.series;
  const hasMoves = Boolean(viewModel.scenario.fork?.moves.length) || hasClaim;
  const isOpen = !card.solved && !card.rules;
  const isStuck =
    isOpen &&
    !standing.shown.isSolved &&
    standing.shown === standing.next &&
    standing.next.offers.every(({ pick }) => pick === null);
  const history = html`${toolButton(t('Undo'), canUndo ? undo : null, isStuck ? 'primary' : 'plain undoes')}${canRedo(state) ? toolButton(t('Redo'), () => dispatch({ type: 'redoRequested' })) : nothing}${toolButton(t('Start over'), hasMoves ? startOver : null)}`;
  const moves = isStuck
    ? html`<p class="task-stuck" role="alert">${t('No allowed move is left.')}</p>`
    : moveByMoveViews(props)?.moveBar(props, null);
  // A notice takes the place of the sentence, so it shows in a solved puzzle too.
  const said = isOpen || state.problem !== null ? sentence(firstSentence(props, standing)) : nothing;
  return taskCard(
    {
      ...card,
      middle: html`${said}${isOpen ? html`<div class="task-moves">${nextStepButton(props)}${moves}</div>` : nothing}`,
      history: canUndo || hasMoves || canRedo(state) ? history : nothing,
    },
    actions,
  );
}

/** A disabled button stays, so that it keeps the focus and its neighbours do not move. */
const toolButton = (label: string, press: (() => void) | null, look = 'plain'): TemplateResult =>
  html`<button type="button" class="button ${look}" aria-disabled=${!press || nothing} @click=${() => press?.()}>${label}</button>`;

/** Leads through a solution, or back to the latest move. */
function nextStepButton(props: PuzzleProps): TemplateResult | typeof nothing {
  const { viewModel, state } = props;
  const { narration, scenario, frame } = viewModel;
  const lastUs = scenario.fork?.moves.at(-1)?.toUs ?? scenario.fork?.atUs ?? 0;
  const isWaiting = !state.scene.playing || state.puzzle?.isSolutionShown;
  if (!narration || !isWaiting || frame.atUs >= lastUs) return nothing;
  const { label, press } = stepButtons(props, narration).forward;
  return html`<button type="button" class="button primary" @click=${press}>${label}</button>`;
}

/** The line above free play that leads back to the puzzle: after *Play on freely*, or if a link has broken the puzzle's rules. */
export function wayBack(props: PuzzleProps): TemplateResult | typeof nothing {
  const { state, dispatch } = props;
  const { leftPuzzle, isEmbedded } = state;
  const standing = state.puzzle && standingOn(props);
  const reason = standing?.next.freePlay?.words;
  if (!reason && !leftPuzzle) return nothing;
  const text = reason
    ? t('#, so this is free play.', allowedMoves(props, standing).wording.phrase(reason))
    : t('This is free play: any move is allowed.');
  function goBack(): void {
    if (reason) dispatch({ type: 'puzzleCommanded', command: { type: 'beginAgain' } });
    else if (leftPuzzle) dispatch({ type: 'sceneChanged', changes: leftPuzzle.fields });
  }
  return html`<section class="way-back" aria-label=${text} tabindex="-1" ${popup({ isEmbedded })}>${text} ${markOf(state)}
    <button type="button" class="link" @click=${goBack}>${t('Back to the puzzle')}</button></section>`;
}
