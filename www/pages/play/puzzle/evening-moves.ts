// Keeps the moves in a puzzle of *Raft in one evening*, so that the visitor can close the browser and go on later.

import { isRefusal } from '../../../engine/engine.ts';
import { resultName, type StagePuzzle, type Standing } from '../../../puzzles/standing.ts';
import { eveningStop } from '../../../scenario/evening.ts';
import { puzzlePlaces, storePuzzlePlaces } from '../../../shell/puzzle-places.ts';
import { solvedPuzzles } from '../../../shell/solved-puzzles.ts';
import { scenarioOf } from '../../../state/history/scenarios.ts';

export class EveningMoves {
  /** A tab writes only when its run changes. Otherwise an idle one would replace the moves of another. */
  #storedText: string | null = null;

  store(standing: Standing): void {
    const [name, { text, next }] = [resultName(standing), standing];
    if (text === this.#storedText || next.freePlay || !eveningStop('puzzle', name)) return;
    this.#storedText = text;
    storePuzzlePlaces({ [name]: { text, at: Date.now() } });
  }

  /** The run with the stored moves. `null` if the puzzle is solved, or if they no longer fit it. */
  unfinished(found: StagePuzzle): string | null {
    const name = resultName(found);
    const text = puzzlePlaces()[name]?.text;
    if (text === undefined || solvedPuzzles().has(name)) return null;
    try {
      const { moves, freePlay, isSolved } = found.judge.progress({ text, scenario: scenarioOf(text) });
      return moves.length > 0 && !freePlay && !isSolved ? text : null;
    } catch (thrown) {
      if (isRefusal(thrown)) return null;
      throw thrown;
    }
  }
}
