// Keeps the visitor's moves in a built-in puzzle, so that they can close the browser and go on later.

import { isRefusal } from '../../../base/engine/engine.ts';
import type { Run } from '../../../stage/controller/run.ts';
import type { Store } from '../../../stage/controller/store.ts';
import { isFigure } from '../../../stage/scene/scene.ts';
import { keptOthers } from '../../../stage/state/history/history.ts';
import { scenarioOf } from '../../../stage/state/history/scenarios.ts';
import type { State } from '../../../stage/state/state.ts';
import type { PuzzleProgress } from '../judge.ts';
import type { StagePuzzle, Standing } from '../standing.ts';
import { attemptsOf, puzzlePlaces, replaceAttempts } from '../storage/places.ts';
import { solvedPuzzles } from '../storage/solved.ts';

export class StoredAttempts {
  readonly #store: Store;
  readonly #run: Run;
  /** What the stage had at the last call of `follow`. `null` when a puzzle begins, because opening one stores nothing. */
  #seen: { readonly attempts: readonly string[]; readonly claim: Standing['claim'] } | null = null;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  /** Call this when a puzzle begins. Unless its link has an answer or a talk, this opens the stored attempts with `open`. */
  resume(found: StagePuzzle, open: (text: string) => void): void {
    this.forget();
    const { state } = this.#store;
    const name = storedName(found, state);
    const { claim, isPresenting } = state.scene;
    const hasMoves = attemptsOnStage(state).some((text) => scenarioOf(text).fork?.moves.length !== 0);
    if (name === undefined || hasMoves || claim !== null || isPresenting) return;
    const attempts = attemptsOf(puzzlePlaces()[name]).filter((text) => isUnfinished(found, text));
    if (attempts[0] === undefined) return;
    open(attempts[0]);
    if (attempts.length > 1) this.#run.recorder.opened(attempts, null, null);
  }

  forget(): void {
    this.#seen = null;
  }

  /** Stores the attempts if the visitor has changed them. A solution ends them, so a solved puzzle opens at its start. */
  follow(standing: Standing): void {
    const { state } = this.#store;
    const name = storedName(standing, state);
    if (name === undefined) return;
    const [seen, attempts, { claim }] = [this.#seen, attemptsOnStage(state), standing];
    this.#seen = { attempts, claim };
    if (seen === null || (seen.claim === claim && seen.attempts.join() === attempts.join())) return;
    const progress = progressOf(standing, standing.text);
    if (!progress || progress.freePlay) return;
    const isOver = (progress.isSolved || claim === 'right') && solvedPuzzles().has(name);
    const open = isOver ? [] : attempts.filter((text) => isUnfinished(standing, text));
    const [current = standing.puzzle.position, ...others] = open;
    replaceAttempts(name, seen.attempts, [current, ...others]);
  }
}

/** `undefined` for a puzzle whose moves are not kept. An embed shows what its author chose. */
const storedName = ({ builtIn }: StagePuzzle, { isEmbedded, scene }: State): string | undefined =>
  isEmbedded || isFigure(scene) ? undefined : builtIn?.name;

const attemptsOnStage = ({ history: { present } }: State): string[] =>
  [present.current, ...keptOthers(present)].map(({ text }) => text);

function isUnfinished(found: StagePuzzle, text: string): boolean {
  const progress = progressOf(found, text);
  return progress !== null && progress.moves.length > 0 && !progress.freePlay && !progress.isSolved;
}

/** `null` for a text from a file that is no scenario. */
function progressOf({ judge }: StagePuzzle, text: string): PuzzleProgress | null {
  try {
    return judge.progress({ text, scenario: scenarioOf(text) });
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
}
