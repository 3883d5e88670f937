// What the task card of a puzzle says, and what its buttons do, on the stage and in a post.

import { memo } from '../../diagrams/memo.ts';
import { CATALOG } from '../../puzzles/catalog-code.ts';
import { type RuleChoice, ruleChoices } from '../../puzzles/claims.ts';
import type { Puzzle } from '../../puzzles/puzzle.ts';
import { authorsMoves } from '../../puzzles/solution.ts';
import { isSolved, type Standing } from '../../puzzles/standing.ts';
import { textsOf } from '../../puzzles/texts.ts';
import { answerUrl } from '../../scenario/answer-url.ts';
import { eveningStop } from '../../scenario/evening.ts';
import type { PuzzleCommand } from '../../state/puzzle.ts';
import type { State } from '../../state/state.ts';
import { t, translatable } from '../../translations/t.ts';
import type { MoveWording } from '../../what-if/wording.ts';
import type { PageProps } from '../card.ts';
import type { SolvedTask, TaskActions, TaskCard } from './task-card.ts';

const knownRules = memo<RuleChoice[]>();
const rulesOf = (puzzle: Puzzle, { isOnEvening }: State): RuleChoice[] =>
  knownRules(puzzle, [isOnEvening], () => ruleChoices(puzzle, isOnEvening));

export function cardOf(standing: Standing, state: State, wording: MoveWording): TaskCard {
  const { puzzle, builtIn, shown, claim } = standing;
  const { task, clue } = textsOf(puzzle, builtIn);
  const { isHintShown, isChoosingRule, wrongRules = [] } = state.puzzle ?? {};
  const parts = shown.parts.map((part) => ({ text: wording.phrase(part.words), isMet: part.isMet }));
  const rules = () =>
    rulesOf(puzzle, state).map(({ rule, words, topic }) => ({
      name: rule,
      label: t(wording.phrase(words)), // `wording` knows only the sentences that were written for puzzles
      topic: topic && t(topic),
      isWrong: wrongRules.includes(rule),
    }));
  const claimed = () => rules().find(({ name }) => name === state.scene.claim)?.label;
  return {
    task: task ?? t('Reach this goal:'),
    parts,
    moves: shown.moves.length,
    hint: isHintShown ? clue : undefined,
    rules: isChoosingRule ? rules() : undefined,
    unchecked: claim === 'unknown' ? (claimed() ?? state.scene.claim ?? '') : undefined,
    solved: isSolved(standing)
      ? { ...solvedTask(standing, state), rule: shown.isSolved ? undefined : claimed() }
      : undefined,
  };
}

/** Whether it is among the first puzzles, whose visitors do not know yet that some are impossible. */
export const isIntroductory = ({ builtIn }: Standing): boolean =>
  CATALOG.value?.BUILT_IN_PUZZLES.slice(0, 5).some((one) => one === builtIn) ?? false;

/** The words of `notStored`, which the lessons use. */
const UNSAVED = {
  full: translatable('The browser has no space to store your results.'),
  blocked: translatable('The browser does not let this page store your results.'),
};

const knownCounts = memo<number | undefined>();

function solvedTask(standing: Standing, state: State): SolvedTask {
  const { puzzle, builtIn } = standing;
  const { scene, home } = state;
  const moves = builtIn?.par ?? knownCounts(puzzle, [], () => authorsMoves(puzzle));
  return {
    hadHelp: scene.isHelped,
    isShown: state.puzzle?.isSolutionShown,
    point: textsOf(puzzle, builtIn).point,
    answerUrl: builtIn && home !== '' ? answerUrl(builtIn.answer) : undefined,
    best: moves ? { moves, isPar: Boolean(builtIn?.par) } : undefined,
    unsaved: state.puzzle?.unsaved ? t(UNSAVED[state.puzzle.unsaved]) : undefined,
  };
}

const WAYS_ON = {
  puzzle: translatable('Next puzzle'),
  lesson: translatable('Next chapter'),
  summary: translatable('Raft on one page'),
};

export function actionsOf({ puzzle, builtIn }: Standing, { state, dispatch }: PageProps): TaskActions {
  const { clue, solve, impossible } = puzzle.fields;
  const giving = (command: PuzzleCommand) => () => dispatch({ type: 'puzzleCommanded', command });
  const stop =
    state.isOnEvening && builtIn ? eveningStop('puzzle', builtIn.twinOf ?? builtIn.name) : undefined;
  const urlOf = (name: string | null | undefined) =>
    name ? `?puzzle=${name}${stop ? '&evening' : ''}` : undefined;
  const ownTwin = impossible === null ? undefined : giving({ type: 'openTwin' });
  const common = {
    showHint: clue === null ? undefined : giving({ type: 'showHint' }),
    toggleRules: giving({ type: 'toggleRules' }),
    chooseRule: (rule: string) => giving({ type: 'claim', rule })(),
    showSolution: solve === null && impossible === null ? undefined : giving({ type: 'showSolution' }),
    playOn: giving({ type: 'playOn' }),
  };
  if (state.puzzle?.homework) {
    const { nextUrl: url, handInUrl } = state.puzzle.homework;
    return {
      ...common,
      playOn: undefined,
      handIn: handInUrl,
      ...(url && { goOn: { label: WAYS_ON.puzzle, url } }),
    };
  }
  if (state.puzzle?.isReceived) return { ...common, tryIt: giving({ type: 'beginAgain' }) };
  return {
    ...common,
    sharePuzzle: () => dispatch({ type: 'shareRequested' }),
    shareAnswer: () => dispatch({ type: 'shareRequested', withAnswer: true }),
    openTwin: builtIn ? urlOf(builtIn.twin) : ownTwin,
    ...(stop
      ? { goOn: { label: WAYS_ON[stop.next], url: stop.nextUrl } }
      : { openNext: urlOf(builtIn?.next), openList: builtIn?.next === null ? '?puzzles' : undefined }),
  };
}
