// A puzzle of an assignment on the stage. The stored answer is what the student hands in, so the card always shows that one, also after
// *Undo*, *Back*, or a change in another tab.

import type { StorageFailure } from '../../../base/browser/storage.ts';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import { problem } from '../../../stage/state/actions.ts';
import type { AnswerKeeper } from '../../puzzles/series.ts';
import type { StagePuzzle } from '../../puzzles/standing.ts';
import type { PuzzleStore, SeriesPlace } from '../../puzzles/state.ts';
import { fourRules } from '../built-in.ts';
import { loadLabels } from '../language.ts';
import { idOf, MOST_MOVES, type SetPuzzle } from '../links.ts';
import { playable, runOf } from '../puzzles.ts';
import { addressedPuzzle, puzzleAddress } from './address.ts';
import { openWork, type StoredAssignment, storedAssignment } from './student.ts';
import {
  answerAt,
  changeHandIn,
  NOT_STORED,
  readHomework,
  type SavedAnswer,
  watchHomework,
  withMoves,
  withRule,
} from './work.ts';

/** For the puzzle that the address names, until `signal` aborts. `null` if this browser does not have it. */
export async function openKeeper(
  store: PuzzleStore,
  run: Run,
  signal: AbortSignal,
): Promise<StageHomework | null> {
  const { id, place } = addressedPuzzle();
  const [stored] = await Promise.all([storedAssignment(id), loadLabels()]);
  const puzzle = stored?.assignment.puzzles[place];
  if (!stored || !puzzle) {
    const reason = t(
      'This browser does not have the assignment, so your answer is not saved. Open your lecturer’s link first.',
    );
    store.apply(problem({ type: 'commandRefused', reason }));
    return null;
  }
  const homework = new StageHomework(store, run, { ...stored, puzzle, place }, await openWork(stored));
  watchHomework(() => homework.refresh(), signal);
  return homework;
}

interface AssignedPuzzle extends StoredAssignment {
  readonly puzzle: SetPuzzle;
  readonly place: number;
}

class StageHomework implements AnswerKeeper {
  readonly #store: PuzzleStore;
  readonly #run: Run;
  readonly #assigned: AssignedPuzzle;
  readonly #id: string;
  readonly #code: string;
  readonly #rules: SeriesPlace['rules'];
  #nextUrl: string | undefined;
  #unsaved: StorageFailure | null;
  /** The moves at the last call of `follow`. Only a change is stored, so that an idle tab or an old address replaces nothing. */
  #seen: string | null = null;

  constructor(store: PuzzleStore, run: Run, assigned: AssignedPuzzle, unsaved: StorageFailure | null) {
    const { assignment, puzzle, place } = assigned;
    this.#store = store;
    this.#run = run;
    this.#assigned = assigned;
    this.#id = idOf(assignment);
    this.#code = playable(puzzle).code;
    this.#rules = fourRules(puzzle)?.map(({ rule }) => rule) ?? null;
    this.#nextUrl = puzzleAddress(run.engine, assignment, place + 1);
    this.#unsaved = unsaved;
  }

  get #answer(): SavedAnswer {
    return answerAt(readHomework(this.#id), this.#assigned.place);
  }

  /** Makes the page settle again, because the stored work may have changed. */
  refresh(): void {
    const { assignment, place } = this.#assigned;
    const { state, apply } = this.#store;
    this.#nextUrl = puzzleAddress(this.#run.engine, assignment, place + 1);
    apply({ type: 'puzzleChanged', puzzle: state.puzzle });
  }

  chooseRule(rule: string): void {
    this.#save(withRule(this.#answer, rule, this.#rules !== null));
  }

  /**
   * Call this whenever the puzzle's state has settled. If the stage has a solution that is no longer the student's answer, it returns the
   * run to open instead.
   */
  follow({ puzzle, builtIn, judge }: StagePuzzle): string | null {
    const seen = this.#seen;
    this.#seen = null;
    // The address keeps its parameter when the student opens something else.
    if (puzzle.code !== this.#code || builtIn) return null;
    const { text, scenario, session } = this.#run;
    const { isSolved, freePlay, ...progress } = judge.progress({
      text,
      scenario,
      base: session ?? undefined,
    });
    const moves = progress.moves.map((move) => move.join(' '));
    const isTooLong = moves.length > MOST_MOVES;
    this.#seen = moves.join();
    if (seen !== null && seen !== this.#seen && !freePlay) {
      if (isTooLong)
        this.#say(t('An answer can have at most # moves. Undo some, or start over.', MOST_MOVES));
      else this.#save(withMoves(this.#answer, moves, isSolved));
    }
    const answer = this.#answer;
    if (isSolved && !isTooLong && answer.moves.join() !== this.#seen) {
      this.#seen = null;
      return runOf(puzzle.position, answer);
    }
    this.#show(answer);
    return null;
  }

  #save(answer: SavedAnswer): void {
    if (JSON.stringify(answer) === JSON.stringify(this.#answer)) return;
    this.#unsaved = changeHandIn(this.#id, { answers: { [this.#assigned.place]: answer } });
  }

  #say(reason: string): void {
    this.#store.apply(problem({ type: 'commandRefused', reason }));
  }

  #show({ moves, rule, isSolved }: SavedAnswer): void {
    const { state, apply } = this.#store;
    const { assignment, link, puzzle, place } = this.#assigned;
    if (state.scene.claim !== rule) apply({ type: 'sceneChanged', changes: { claim: rule } });
    const title = t(
      'Puzzle # of #: #',
      place + 1,
      assignment.puzzles.length,
      printed(tIfLabel(puzzle.title)),
    );
    const series: SeriesPlace = {
      handInUrl: `?homework=hand-in#${link}`,
      nextUrl: this.#nextUrl,
      rules: this.#rules,
      solutionMoves: isSolved ? moves.length : null,
      unsaved: this.#unsaved ? t(NOT_STORED[this.#unsaved]) : undefined,
    };
    const shown = state.puzzle;
    if (!shown || (shown.title === title && JSON.stringify(shown.series) === JSON.stringify(series))) return;
    apply({ type: 'puzzleChanged', puzzle: { ...shown, title, series, isReceived: false } });
  }
}
