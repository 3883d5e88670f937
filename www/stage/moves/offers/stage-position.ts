// Where the visitor's next move on the stage begins, and which moves are possible there.

import { isRefusal } from '../../../base/engine/engine.ts';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { languageOf } from '../../state/language.ts';
import { shownNames } from '../../state/shown-names.ts';
import type { State } from '../../state/state.ts';
import type { ForkableRun, ViewModel } from '../../state/view-model.ts';
import { typedHeading, withoutRoles } from '../list/heading.ts';
import { type NextMoves, nextMovesAt } from './next-moves.ts';
import { MoveWording } from './wording.ts';

/**
 * The forked scenario to which the next move is added. While moves are playing, that is all of it: a click interrupts the animation, and
 * takes no move back. On a paused stage, it ends with the move at the playhead.
 */
export const positionOf = (run: ForkableRun, scenario: Scenario, { scene }: State): string =>
  isMoveByMove(scenario) && scene.playing ? run.text() : run.forkedText();

/** On the stage, a button has the name that its move will have in the list, without the roles. */
export function stageWording(scenario: Scenario, state: State): MoveWording {
  const { names = new Map() } = shownNames(state, scenario);
  const situation = withoutRoles(scenario.servers, null);
  return new MoveWording({ ...state.scene, lang: languageOf(state) }, names, (move) =>
    typedHeading(move, situation),
  );
}

const latest = new WeakMap<
  ForkableRun,
  { readonly moment: string; readonly position: string; readonly next: NextMoves }
>();

/** The moves on offer, cached until the position changes. `null` if the run is too long for another move. */
export function nextMoves({ forkable, scenario, frame }: ViewModel, state: State): NextMoves | null {
  const known = latest.get(forkable);
  const moment = `${frame.branch} ${state.scene.playing || frame.atUs}`;
  // Finding the moves simulates several of them, which is too slow for each position of a drag.
  if (known && (known.moment === moment || state.isScrubbing)) return known.next;
  try {
    const position = positionOf(forkable, scenario, state);
    const next =
      known?.position === position
        ? known.next
        : nextMovesAt(position, stageWording(scenario, state), forkable);
    latest.set(forkable, { moment, position, next });
    return next;
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
}
