// A puzzle of an assignment on the stage: stores the student's answer, and knows the way on.

import type { Engine } from '../../engine/engine.ts';
import { loadLabels } from '../../homework/language.ts';
import { type Assignment, MOST_MOVES, readFragment } from '../../homework/links.ts';
import { playable } from '../../homework/puzzles.ts';
import { printed } from '../../moves/typed/kinds.ts';
import type { Standing } from '../../puzzles/standing.ts';
import { addressedPuzzle, puzzleAddress } from '../../shell/homework-address.ts';
import { NOT_STORED, readHomework, saveAnswer } from '../../shell/homework-work.ts';
import { problem } from '../../state/actions.ts';
import { t, tIfLabel } from '../../translations/t.ts';
import type { Run } from '../run/run.ts';
import type { Store } from '../run/store.ts';

export interface StageHomework {
  /** Call this whenever the puzzle's state has settled. */
  follow(standing: Standing): void;
}

/** For the puzzle that the address names. */
export async function openHomework(store: Store, run: Run): Promise<StageHomework> {
  const { id, place } = addressedPuzzle();
  const { link } = readHomework(id);
  const [read] = await Promise.all([readFragment(link).catch(() => null), loadLabels()]);
  const assignment = read?.kind === 'assignment' ? read.content : null;
  const puzzle = assignment?.puzzles[place];
  const code = puzzle && playable(puzzle).code;
  const say = (reason: string): void => store.apply(problem({ type: 'commandRefused', reason }));
  /** The answer at the last call. Only a change is stored, so that an idle tab replaces nothing. */
  let seen: string | null = null;

  function follow({ puzzle: shown, builtIn, judge }: Standing): void {
    if (!assignment || !puzzle) {
      if (seen === null)
        say(
          t(
            'This browser does not have the assignment, so your answer is not saved. Open your lecturer’s link first.',
          ),
        );
      seen = '';
      return;
    }
    // The address keeps its parameter when the student opens something else.
    if (shown.code !== code || builtIn) return;
    showPlace(store, run.engine, assignment, link, place);
    const { moves, isSolved, freePlay } = judge.progress({
      text: run.text,
      scenario: run.scenario,
      base: run.session ?? undefined,
    });
    if (freePlay) return;
    const answer = { moves: moves.map((move) => move.join(' ')), rule: store.state.scene.claim, isSolved };
    const isNew = seen === null ? isSolved : seen !== JSON.stringify(answer);
    seen = JSON.stringify(answer);
    if (!isNew) return;
    if (moves.length > MOST_MOVES) {
      say(t('An answer can have at most # moves. Undo some, or start over.', MOST_MOVES));
      return;
    }
    const failure = saveAnswer(id, place, answer);
    if (failure) say(t(NOT_STORED[failure]));
  }
  return { follow };
}

function showPlace(
  { state, apply }: Store,
  engine: Engine,
  assignment: Assignment,
  link: string,
  place: number,
): void {
  const { puzzles } = assignment;
  const title = t(
    'Puzzle # of #: #',
    place + 1,
    puzzles.length,
    printed(tIfLabel(puzzles[place]?.title ?? '')),
  );
  if (!state.puzzle || (state.puzzle.homework && state.puzzle.title === title)) return;
  const homework = {
    handInUrl: `?homework=hand-in#${link}`,
    nextUrl: puzzleAddress(engine, assignment, place + 1),
  };
  apply({ type: 'puzzleChanged', puzzle: { ...state.puzzle, title, homework, isReceived: false } });
}
