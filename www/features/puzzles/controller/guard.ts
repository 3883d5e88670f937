// Keeps a puzzle's run to the allowed moves, and its answer hidden. The stage shows no control for what is refused here, but keys and
// dragging still reach it. The judge does not rely on this, because anybody can edit a link.

import { t } from '../../../base/translations/t.ts';
import type { Command } from '../../../generated/engine.ts';
import { movesFor } from '../../../stage/moves/typed/from-commands.ts';
import { lineOf, type Move } from '../../../stage/moves/typed/kinds.ts';
import { type Action, problem } from '../../../stage/state/actions.ts';
import type { AskAction } from '../../ask/state/state.ts';
import type { PuzzleProgress } from '../judge.ts';
import { offeredMove, offerFor } from '../played-steps.ts';
import type { PuzzleAction } from '../state.ts';

const NOT_ALLOWED = 'This puzzle allows only the moves at the bottom of the page.';
const ALREADY_SOLVED = 'This puzzle is solved. For other moves, press “Play on freely”.';
const NOT_AVAILABLE = 'That is not available in a puzzle.';

const OTHER_MOVES: readonly (Action | PuzzleAction | AskAction)['type'][] = [
  'commandsWritten',
  'pastChanged',
  'siteChosen',
];

const OTHER_TOOLS: readonly (Action | PuzzleAction | AskAction)['type'][] = [
  'moveByMoveToggled',
  'endingRequested',
  'analysisChosen',
  'logsAsked',
  'stagePanelToggled',
  'groupChosen',
  'ruleSkipped',
  'editorToggled',
  'editorRequested',
];

/** The action to handle in place of this one. `next` is the progress that a move would follow. */
export function guarded(action: Action | PuzzleAction, next: PuzzleProgress): Action | PuzzleAction {
  const refusal = (label: string) => problem({ type: 'commandRefused', reason: t(label) });
  const noMove = refusal(next.isSolved ? ALREADY_SOLVED : NOT_ALLOWED);
  if ('commands' in action) {
    const move = allowedMove(action.commands, next);
    return move ? { type: 'movesMade', moves: [move], unfinished: 'finish' } : noMove;
  }
  // A move that ends early would be another move.
  if (action.type === 'movesMade') return { ...action, unfinished: 'finish' };
  if (OTHER_MOVES.includes(action.type)) return noMove;
  return OTHER_TOOLS.includes(action.type) ? refusal(NOT_AVAILABLE) : action;
}

function allowedMove(commands: readonly Command[], { frame, offers }: PuzzleProgress): Move | undefined {
  const [move, ...others] = (frame && movesFor(commands, frame)) ?? [];
  if (!frame || !move || others.length > 0) return undefined;
  const offer = offerFor(lineOf(move), offers);
  return offer && offeredMove(lineOf(move), offer, frame);
}
