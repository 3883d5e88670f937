// The puzzle on the stage or in a figure, and how its run stands at the playhead.

import { t } from '../../base/translations/t.ts';
import { memo } from '../../diagrams/memo.ts';
import { isFigure } from '../../stage/scene/scene.ts';
import { scenarioOf } from '../../stage/state/history/scenarios.ts';
import { isOwnRun, type State } from '../../stage/state/state.ts';
import type { BuiltInPuzzle } from './catalog.ts';
import { CATALOG } from './catalog-code.ts';
import { type ClaimVerdict, judgeClaim } from './claims.ts';
import { type JudgedRun, PuzzleJudge, type PuzzleProgress } from './judge.ts';
import { type Puzzle, puzzleErrorText, readPuzzle } from './puzzle.ts';

export interface StagePuzzle {
  readonly puzzle: Puzzle;
  readonly builtIn: BuiltInPuzzle | undefined;
  readonly judge: PuzzleJudge;
}

interface ReadStagePuzzle {
  /** `null` if the puzzle is too damaged to be played. */
  readonly found: StagePuzzle | null;
  /** What is wrong with the link. Empty if nothing is. */
  readonly error: string;
}

const known = memo<ReadStagePuzzle>();

/** A built-in puzzle is judged by its file, and any other by the scenario as it was opened. */
export function stagePuzzle({ scene, written }: State): ReadStagePuzzle {
  const { puzzleName, task, goal, allow, clue, solve, point, impossible } = scene;
  const catalog = CATALOG.value;
  const key = [catalog, puzzleName, task, goal, allow, clue, solve, point, impossible];
  return known(written.opened, key, () => {
    const builtIn = catalog?.builtInPuzzle(puzzleName ?? '');
    if (!builtIn && goal === null)
      return { found: null, error: t('There is no puzzle named “#”.', puzzleName?.slice(0, 40) ?? '') };
    const { puzzle, errors } =
      builtIn && catalog
        ? { puzzle: catalog.readBuiltIn(builtIn), errors: [] }
        : readPuzzle(scene, written.canonicalAtOpening);
    const found = puzzle && { puzzle, builtIn, judge: new PuzzleJudge(puzzle) };
    return { found, error: errors.map(puzzleErrorText).join(' ') };
  });
}

export interface Standing extends StagePuzzle {
  /** The position with the reader's moves. */
  readonly text: string;
  /** After the moves that the picture has shown to their end. */
  readonly shown: PuzzleProgress;
  /** After the moves that the next one would follow. */
  readonly next: PuzzleProgress;
  /** `null` unless the visitor says that it cannot be done. */
  readonly claim: ClaimVerdict | null;
}

/** `null` without a puzzle that can be played. */
export function standingOf(state: State, run: Omit<JudgedRun, 'untilUs'>): Standing | null {
  const { found } = stagePuzzle(state);
  if (!found) return null;
  const { atUs, playing, claim } = state.scene;
  const verdict = claim === null ? null : judgeClaim(found.puzzle, claim);
  if (isFigure(state.scene)) {
    // A figure shows each move at once. Until the first, its run is the author's scenario.
    const hasMoved = isOwnRun(state.history.undo.at(-1)?.change ?? null);
    const text = hasMoved ? run.text : found.puzzle.position;
    const progress = found.judge.progress({ text, scenario: scenarioOf(text) });
    return { ...found, text, shown: progress, next: progress, claim: verdict };
  }
  // As in `positionOf`: a click during the animation takes no move back, and one on a paused stage follows the move at the playhead.
  const current = run.scenario.fork?.moves.findLast(({ fromUs }) => fromUs !== null && fromUs <= atUs);
  const nextUs = playing ? Infinity : Math.max(atUs, current?.toUs ?? 0);
  return {
    ...found,
    text: run.text,
    shown: found.judge.progress({ ...run, untilUs: atUs }),
    next: found.judge.progress({ ...run, untilUs: nextUs }),
    claim: verdict,
  };
}

export const isSolved = ({ shown, next, claim }: Standing): boolean =>
  !next.freePlay && (shown.isSolved || claim === 'right');

/**
 * The ID to show with an answer. Anybody can add `impossible` to a link, and the ID does not cover that field. So a verdict that rests
 * on it gets no ID, which would vouch for it.
 */
export function vouchedCode({ puzzle, builtIn, shown, claim }: Standing): string | undefined {
  return claim === 'right' && !builtIn && !shown.isSolved ? undefined : puzzle.code;
}

/** The key of its result in storage. */
export const resultName = ({ puzzle, builtIn }: StagePuzzle): string => builtIn?.name ?? puzzle.code;
