// A puzzle in *Present*: the task, then the solution move by move, and then its point. An impossible puzzle reveals its rule instead, and
// goes on to its twin. The solution enters the run only with the press that announces its first move.

import { t } from '../../../base/translations/t.ts';
import { stageWording } from '../../../stage/moves/offers/stage-position.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import type { TaskTalk } from '../../../stage/panels/slots.ts';
import type { Action } from '../../../stage/state/actions.ts';
import { scenarioOf } from '../../../stage/state/history/scenarios.ts';
import { forStage } from '../../../stage/state/slots.ts';
import { detourStart } from '../../../stage/state/talk/prepared.ts';
import { ruleChoices } from '../claims.ts';
import { type Standing, standingOf } from '../standing.ts';
import type { PuzzleAction, PuzzleCommand, StateWithPuzzle } from '../state.ts';
import { textsOf } from '../texts.ts';

const giving = (command: PuzzleCommand): Action =>
  forStage<PuzzleAction>({ type: 'puzzleCommanded', command });

const currentScenario = ({ history }: StateWithPuzzle) => scenarioOf(history.present.current.text);

/** `null` in free play. */
function standingIn(state: StateWithPuzzle): Standing | null {
  const { text } = state.history.present.current;
  const standing = standingOf(state, { text, scenario: currentScenario(state) });
  return standing?.next.freePlay ? null : standing;
}

const isOnDetour = ({ history }: StateWithPuzzle): boolean => detourStart(history) !== null;

/** Whether the last press went beyond the prepared moves. */
const isRevealing = (state: StateWithPuzzle): boolean =>
  state.lastStopAtRevision === state.revision && !isOnDetour(state);

function isAtTask(state: StateWithPuzzle): boolean {
  const { atUs } = state.scene;
  const scenario = currentScenario(state);
  const firstMove = movesOf(scenario).moves.find(({ typed }) => typed);
  const isBeforeMoves = (scenario.fork?.atUs ?? 0) <= atUs && atUs < (firstMove?.atUs ?? Infinity);
  return isBeforeMoves && state.talk.announcedUs === null;
}

/** The action of a press. `usual` is what it would do without a puzzle. */
export function pressInPuzzle(by: 1 | -1, usual: Action, state: StateWithPuzzle): Action {
  const standing = standingIn(state);
  if (!standing || isOnDetour(state)) return usual;
  const { puzzle, builtIn, shown } = standing;
  if (by < 0) {
    if (isRevealing(state))
      return { type: 'stepChosen', atUs: state.scene.atUs, playing: false, inTalk: 'stop' };
    if (!isAtTask(state)) return usual;
    return builtIn?.twinOf ? giving({ type: 'openBuiltIn', name: builtIn.twinOf }) : { type: 'paused' };
  }
  if (usual.type !== 'lastStopPassed' || shown.isSolved) return usual;
  if (puzzle.impossible === null)
    return puzzle.fields.solve === null ? usual : giving({ type: 'presentSolution' });
  if (!isRevealing(state)) return usual;
  return giving({ type: 'openTwin' });
}

/** `null` in free play. */
export function puzzleTalk(state: StateWithPuzzle): TaskTalk | null {
  const standing = standingIn(state);
  if (!standing) return null;
  const { puzzle, builtIn, shown } = standing;
  const { task, point } = textsOf(puzzle, builtIn);
  const wording = stageWording(currentScenario(state), state);
  const parts = shown.parts.map((part) => `${wording.phrase(part.words)}${part.isMet ? ' ✓' : ''}`);
  const note = t('Goal: #', parts.join(' · '));

  if (isRevealing(state)) {
    if (shown.isSolved) return { note, sentence: point, ending: t('Solved.') };
    const choice = ruleChoices(puzzle).find(({ rule }) => rule === puzzle.impossible);
    if (!choice) return { note, sentence: task, ending: t('This link has no solution.') };
    const rule = wording.phrase(choice.words);
    return {
      title: t('It cannot be done'),
      note: point === undefined ? '' : rule,
      sentence: point ?? rule,
      ending: t('Next: the puzzle without that rule.'),
    };
  }
  return isAtTask(state) ? { title: state.puzzle?.title, note, sentence: task ?? note } : { note };
}
