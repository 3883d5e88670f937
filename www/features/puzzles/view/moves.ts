// The moves of a puzzle in the stage's bar: one button for each allowed kind, whose menu asks for the servers.

import { html, nothing, type TemplateResult } from 'lit-html';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import { t } from '../../../base/translations/t.ts';
import { type NextMoves, networkWarnings } from '../../../stage/moves/offers/next-moves.ts';
import type { MoveOffer } from '../../../stage/moves/offers/offers.ts';
import type { ServerChoice } from '../../../stage/moves/offers/server-choices.ts';
import { stageWording } from '../../../stage/moves/offers/stage-position.ts';
import { isQuestion } from '../../../stage/moves/typed/menu.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import type { MenuProps } from '../../../stage/panels/stage/move-menus.ts';
import type { PuzzleProgress } from '../judge.ts';
import { type PuzzleOffer, puzzleOffers, serverLimit } from '../offers.ts';
import type { Standing } from '../standing.ts';

/** The judge returns the same progress for the same moves. */
const known = new WeakMap<PuzzleProgress, NextMoves>();

/** The offers and choices are those of each server's card. */
export function allowedMoves({ viewModel, state }: PageProps, { next }: Standing): NextMoves {
  let moves = known.get(next);
  if (moves) return moves;
  const { scenario, text } = viewModel;
  const frame = next.frame ?? viewModel.frame;
  const offers: MoveOffer[] = [];
  const choices: ServerChoice[] = [];
  for (const { pick, label } of next.offers) {
    if (pick === null || !isQuestion(pick)) continue;
    if (pick.subject) choices.push({ ...pick, label, server: pick.subject });
    else
      for (const server of pick.candidates) {
        const result = pick.follow?.(server) ?? pick.movesFor?.([server])[0] ?? pick;
        if (isQuestion(result)) choices.push({ ...result, label, server });
        else offers.push({ move: result, server, rank: 0 });
      }
  }
  const wording = stageWording(scenario, state);
  const script = scenario.script.filter(({ atUs }) => atUs <= frame.atUs);
  const situation = { frame, scenario: { ...scenario, script } };
  const warnings = networkWarnings(situation, () => text, wording);
  moves = { frame, servers: frame.servers.map(({ id }) => id), offers, choices, warnings, wording };
  known.set(next, moves);
  return moves;
}

/** A move that is not possible keeps its button, so that the others stay in place. */
export function kindButtons(menus: MenuProps, standing: Standing): TemplateResult {
  const { frame, wording, menu, actions } = menus;
  const { puzzle, next } = standing;
  const button = (offer: PuzzleOffer) => {
    const { label, pick, isOnce, isUsedUp } = offer;
    const limits = [serverLimit(offer, wording), isOnce && t(isUsedUp ? 'used' : 'once')]
      .filter(Boolean)
      .join(' · ');
    const isOpen = menu.type === 'choice' && menu.label === label;
    function press(): void {
      if (isOpen) actions.closeMenu();
      else if (pick) actions.pick(pick, label);
    }
    return html`<button type="button" class="story-button" data-action="more" aria-disabled=${pick === null || nothing}
      aria-expanded=${pick && !isQuestion(pick) ? nothing : isOpen} @click=${press}>${wording.label(label)}${limits && (pick || isUsedUp) ? html` <small>${limits}</small>` : nothing}</button>`;
  };
  // A solved puzzle has no offers.
  const offers = next.isSolved
    ? puzzleOffers(puzzle.allowed, { frame, scenario: NO_SCENARIO }, []).map((one) => ({
        ...one,
        pick: null,
      }))
    : next.offers;
  return html`<div class="move-kinds">${offers.map(button)}</div>`;
}
