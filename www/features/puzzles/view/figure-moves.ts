// The moves below a puzzle in a post: a button for each allowed kind, the choice of its servers, and *Undo*.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import { memo } from '../../../diagrams/memo.ts';
import { networkWarnings } from '../../../stage/moves/offers/next-moves.ts';
import type { MoveWording } from '../../../stage/moves/offers/wording.ts';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import type { MoveMenu } from '../../../stage/moves/typed/menu.ts';
import type { MenuActions } from '../../../stage/panels/stage/move-menus.ts';
import type { Action } from '../../../stage/state/actions.ts';
import { scenarioOf } from '../../../stage/state/history/scenarios.ts';
import { isOwnRun } from '../../../stage/state/state.ts';
import { type PuzzleOffer, serverLimit } from '../offers.ts';
import { solutionOf } from '../solution.ts';
import { isSolved, type Standing } from '../standing.ts';
import type { PuzzleProps, StateWithPuzzle } from '../state.ts';

export interface PuzzleMovesProps extends PuzzleProps {
  readonly standing: Standing;
  readonly wording: MoveWording;
  readonly actions: MenuActions;
  readonly rulesOff: string;
  readonly stageLink: unknown;
}

export function puzzleMoves(props: PuzzleMovesProps): TemplateResult {
  const { viewModel, state, dispatch, standing, wording, actions, stageLink } = props;
  const { moves } = standing.next;
  const canStartOver = moves.length > 0 || isSolved(standing) || state.puzzle?.isSolutionShown === true;
  const tool = (label: WhatIfLabel, isEnabled: boolean, action: Action) =>
    html`<button type="button" class="variation-link" aria-disabled=${!isEnabled} @click=${() => isEnabled && dispatch(action)}>${wording.label(label)}</button>`;
  const tools =
    state.moveMenu.type === 'choice'
      ? html`<button type="button" class="variation-link" @click=${actions.closeMenu}>${wording.label('Cancel')}</button>`
      : [
          tool('Undo', isOwnRun(viewModel.undoable), { type: 'undoRequested' }),
          tool('Redo', state.history.redo.length > 0, { type: 'redoRequested' }),
          tool('Start over', canStartOver, { type: 'runEdited', edit: { type: 'startOver' } }),
        ];
  const played = html`<ol class="puzzle-moves">${moves.map((move) => html`<li>${wording.move(move)}</li>`)}</ol>`;
  return html`<div class="moves">
    <div class="moves-list">${isSolved(standing) ? played : nextMove(props)}</div>
    <div class="moves-tools">${tools}${stageLink}</div>
  </div>`;
}

const solutions = memo<readonly Move[] | null>();

/** `undefined` unless the reader follows the solution. */
export function nextOfSolution(
  { puzzle, next }: Standing,
  { puzzle: own }: StateWithPuzzle,
): Move | undefined {
  const solution = (own?.isSolutionShown && solutions(puzzle, [], () => solutionOf(puzzle))) || [];
  const isFollowed = next.moves.every((move, i) => move.join() === solution[i]?.join());
  return isFollowed ? solution[next.moves.length] : undefined;
}

function nextMove(props: PuzzleMovesProps): TemplateResult {
  const { state, dispatch, standing, wording } = props;
  const { offers, moves } = standing.next;
  const menu = state.moveMenu;
  const guided = nextOfSolution(standing, state);
  let heading = wording.label('Your move');
  let note: WhatIfLabel | undefined;
  let buttons: unknown = offers.map((offer) => offerButton(props, offer));
  if (guided) {
    heading = wording.label('Move # of the solution', String(moves.length + 1));
    const press = () => dispatch({ type: 'movesMade', moves: [guided], waits: true });
    buttons = button(wording.move(guided), press, 'primary');
  } else if (menu.type === 'choice') {
    heading = wording.label(menu.choice.question, menu.choice.subject ?? '');
    note = menu.choice.note;
    buttons = pickButtons(props, menu);
  }
  return html`<h3 id="next-move" tabindex="-1">${heading}</h3>${note ? html`<p class="move-note">${wording.label(note)}</p>` : nothing}${inForce(props)}<div class="moves-row" role="group" aria-labelledby="next-move">${buttons}</div>`;
}

/** What no picture shows: the rules that are off, and the links whose messages are delayed or lost. */
function inForce({ standing: { text, next }, wording, rulesOff }: PuzzleMovesProps): TemplateResult[] {
  const { frame } = next;
  const ofLinks = frame ? networkWarnings({ scenario: scenarioOf(text), frame }, () => text, wording) : [];
  return [rulesOff, ...ofLinks].filter(Boolean).map((line) => html`<p class="story-warning">${line}</p>`);
}

const button = (text: string, press: () => void, look = ''): TemplateResult =>
  html`<button type="button" class="story-button ${look}" @click=${press}>${text}</button>`;

function offerButton({ wording, actions }: PuzzleMovesProps, offer: PuzzleOffer): TemplateResult {
  const { label, pick, isOnce } = offer;
  const limits = [serverLimit(offer, wording), isOnce && wording.label('only once')]
    .filter(Boolean)
    .join(' · ');
  return html`<button type="button" class="story-button" aria-disabled=${!pick} @click=${() => pick && actions.pick(pick, label)}>${wording.label(label)}${limits ? html` <small>${limits}</small>` : nothing}</button>`;
}

function pickButtons(
  { wording, actions }: PuzzleMovesProps,
  { choice, chosen }: MoveMenu & { type: 'choice' },
): TemplateResult {
  const server = (id: string) =>
    html`<button type="button" class="story-button moves-server" aria-pressed=${choice.follow ? nothing : chosen.includes(id)}
      @click=${() => actions.pressServer(id)}>${wording.name(id)}</button>`;
  // Before the reader has chosen any, the button makes the move with all of them.
  const [own] = choice.movesFor?.(chosen) ?? [];
  const [withAll] = (chosen.length === 0 && choice.movesFor?.(choice.candidates)) || [];
  return html`${choice.candidates.map(server)}
    ${withAll && button(wording.label('All of them'), () => actions.move(withAll))}
    ${own && button(wording.move(own), () => actions.move(own), chosen.length > 0 ? 'primary' : '')}`;
}
