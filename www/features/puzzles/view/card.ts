// What the task card of a puzzle says, and what its buttons do, on the stage and in a post.

import { t, translatable } from '../../../base/translations/t.ts';
import { memo } from '../../../diagrams/memo.ts';
import { answerUrl } from '../../../run/scenario/answer-url.ts';
import { type EveningStop, eveningStop } from '../../../run/scenario/evening.ts';
import type { MoveWording } from '../../../stage/moves/offers/wording.ts';
import { CATALOG } from '../catalog-code.ts';
import { namedRules, type RuleChoice, ruleChoices } from '../claims.ts';
import { authorsMoves } from '../solution.ts';
import { isSolved, type Standing } from '../standing.ts';
import type { PuzzleCommand, PuzzleProps, StateWithPuzzle } from '../state.ts';
import { textsOf } from '../texts.ts';
import type { OfferedRule, SolvedTask, TaskActions, TaskCard } from './task-card.ts';

const knownRules = memo<RuleChoice[]>();

const stopOf = ({ builtIn }: Standing, { isOnEvening }: StateWithPuzzle): EveningStop | undefined =>
  isOnEvening && builtIn ? eveningStop('puzzle', builtIn.twinOf ?? builtIn.name) : undefined;

function rulesOf(standing: Standing, state: StateWithPuzzle): RuleChoice[] {
  const taught = stopOf(standing, state)?.taught;
  return knownRules(standing.puzzle, [taught], () => ruleChoices(standing.puzzle, taught));
}

export function cardOf(standing: Standing, state: StateWithPuzzle, wording: MoveWording): TaskCard {
  const { puzzle, builtIn, shown, claim } = standing;
  const { task, clue } = textsOf(puzzle, builtIn);
  const { isHintShown, isChoosingRule, wrongRules = [], series } = state.puzzle ?? {};
  const parts = shown.parts.map((part) => ({ text: wording.phrase(part.words), isMet: part.isMet }));
  const offered = ({ rule, words, topic }: RuleChoice): OfferedRule => ({
    name: rule,
    label: t(wording.phrase(words)), // `wording` knows only the sentences that were written for puzzles
    topic: topic && t(topic),
    isWrong: wrongRules.includes(rule),
  });
  const rules = () => (series?.rules ? namedRules(series.rules) : rulesOf(standing, state)).map(offered);
  const claimed = () => namedRules([state.scene.claim ?? '']).map(offered)[0]?.label;
  return {
    task: task ?? t('Reach this goal:'),
    parts,
    moves: shown.moves.length,
    hint: isHintShown ? clue : undefined,
    rules: isChoosingRule ? rules() : undefined,
    // Nobody has searched an author's puzzle for other rules that prevent its goal too.
    wrongRule: t(
      builtIn
        ? 'That rule does not prevent it from the starting position.'
        : 'That is not the author’s answer.',
    ),
    remark: remarkOf(standing, state),
    keptSolution: keptSolution(standing, state),
    unsaved: unsavedOf(standing, state),
    unchecked: claim === 'unknown' ? (claimed() ?? state.scene.claim ?? '') : undefined,
    solved: isSolved(standing)
      ? { ...solvedTask(standing, state), rule: shown.isSolved ? undefined : claimed() }
      : undefined,
  };
}

const MARKS = {
  right: translatable('This answer is marked right.'),
  wrong: translatable('This answer is marked wrong.'),
  undecided: translatable('This answer is undecided. You can decide it in the table of results.'),
};

/** For the lecturer who has opened a student's answer. */
export const markOf = ({ scene: { mark } }: StateWithPuzzle): string | undefined =>
  mark ? t(MARKS[mark]) : undefined;

function remarkOf({ claim }: Standing, state: StateWithPuzzle): string | undefined {
  if (state.scene.mark || claim !== 'unknown') return markOf(state);
  if (state.puzzle?.series) return t('This stays your answer until you give another.');
  return t('This link has no solution to check that against.');
}

function keptSolution({ shown, next }: Standing, { puzzle }: StateWithPuzzle): string | undefined {
  const moves = puzzle?.series?.solutionMoves;
  if (!moves || shown.isSolved || next.isSolved) return undefined;
  return t(moves === 1 ? 'Answer: your solution in 1 move.' : 'Answer: your solution in # moves.', moves);
}

/** Whether it is among the first puzzles, whose visitors do not know yet that some are impossible. */
export const isIntroductory = ({ builtIn }: Standing): boolean =>
  CATALOG.value?.BUILT_IN_PUZZLES.slice(0, 5).some((one) => one === builtIn) ?? false;

/** The words of `notStored`, which the lessons use. */
const UNSAVED = {
  full: translatable('The browser has no space to store your results.'),
  blocked: translatable('The browser does not let this page store your results.'),
};

function unsavedOf(standing: Standing, { puzzle }: StateWithPuzzle): string | undefined {
  if (puzzle?.series) return puzzle.series.unsaved;
  return puzzle?.unsaved && isSolved(standing) ? t(UNSAVED[puzzle.unsaved]) : undefined;
}

const knownCounts = memo<number | undefined>();

function solvedTask(standing: Standing, state: StateWithPuzzle): SolvedTask {
  const { puzzle, builtIn } = standing;
  const { scene, home } = state;
  const moves = builtIn?.par ?? knownCounts(puzzle, [], () => authorsMoves(puzzle));
  return {
    // A hand-in does not record help, and another student at this computer may have taken it.
    hadHelp: scene.isHelped && !state.puzzle?.series,
    isShown: state.puzzle?.isSolutionShown,
    point: textsOf(puzzle, builtIn).point,
    answerUrl: builtIn && home !== '' ? answerUrl(builtIn.answer) : undefined,
    best: moves ? { moves, isPar: Boolean(builtIn?.par) } : undefined,
  };
}

const WAYS_ON = {
  puzzle: translatable('Next puzzle'),
  lesson: translatable('Next chapter'),
  summary: translatable('Raft on one page'),
};

export function actionsOf(standing: Standing, { state, dispatch }: PuzzleProps): TaskActions {
  const { puzzle, builtIn } = standing;
  const { clue, solve, impossible } = puzzle.fields;
  const giving = (command: PuzzleCommand) => () => dispatch({ type: 'puzzleCommanded', command });
  const stop = stopOf(standing, state);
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
  if (state.puzzle?.series) {
    const { nextUrl: url, handInUrl } = state.puzzle.series;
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
