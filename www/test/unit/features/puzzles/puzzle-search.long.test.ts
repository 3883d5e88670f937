// Searches the built-in puzzles for solutions that their authors have missed. This is what proves a par.
// The whole search takes minutes, and needs SWEEP. Without it, a sample of the smallest clusters is searched.

import { beforeAll, expect, test } from 'vitest';
import {
  BUILT_IN_PUZZLES,
  type BuiltInPuzzle,
  builtInPuzzle,
  readBuiltIn,
} from '../../../../features/puzzles/catalog.ts';
import { ruleChoices } from '../../../../features/puzzles/claims.ts';
import { searchPuzzle } from '../../../../features/puzzles/search.ts';
import { solutionOf, twinOf } from '../../../../features/puzzles/solution.ts';
import { eveningStop } from '../../../../run/scenario/evening.ts';
import { startEngine } from '../../../engine.ts';
import { sample } from '../../../sample.ts';

beforeAll(startEngine);

const HOUR_MS = 3_600_000;

/** Five servers offer up to 75 moves at a time, and three offer about ten. */
const isSmall = ({ text }: BuiltInPuzzle): boolean => /^servers 3$/m.test(text);

function depthFor(entry: BuiltInPuzzle): number {
  if (entry.par !== null) return entry.par - 1;
  return isSmall(entry) && process.env.SWEEP ? 4 : 3;
}

const SEARCHED = process.env.SWEEP
  ? BUILT_IN_PUZZLES
  : sample(
      BUILT_IN_PUZZLES.filter((entry) => isSmall(entry) && depthFor(entry) <= 3),
      5,
    );

test.each(SEARCHED.map((entry) => [entry.name, depthFor(entry), entry] as const))(
  '%s has no solution of up to %i moves',
  (_, depth, entry) =>
    expect(searchPuzzle(readBuiltIn(entry), depth)).toEqual({ solution: null, refused: [] }),
  HOUR_MS,
);

// A search that misses solutions would pass the test above.
test.each(SEARCHED.filter((entry) => entry.twinOf !== null))(
  'the search solves the twin $name in its par',
  (entry) => expect(searchPuzzle(readBuiltIn(entry), 3).solution?.length).toBe(entry.par),
  HOUR_MS,
);

// If the goal could be reached without a rule that counts as wrong, that rule would be a sound answer too.
test.each(SEARCHED.filter(({ twin }) => twin !== null))(
  '$name stays impossible without any of the wrong rules',
  (entry) => {
    const puzzle = readBuiltIn(entry);
    const depth = isSmall(entry) ? 4 : (builtInPuzzle(entry.twin ?? '')?.par ?? 3);
    const taught = eveningStop('puzzle', entry.name)?.taught;
    const offered = [...ruleChoices(puzzle), ...ruleChoices(puzzle, taught)].map(({ rule }) => rule);
    for (const rule of new Set(offered)) {
      if (rule === puzzle.impossible) continue;
      const without = twinOf({ ...puzzle, impossible: rule });
      expect(without && searchPuzzle(without, process.env.SWEEP ? depth : 2), rule).toMatchObject({
        solution: null,
        refused: [],
      });
    }
  },
  HOUR_MS,
);

const SEEDS = Array.from({ length: 20 }, (_, i) => 101 + i);

test.each(BUILT_IN_PUZZLES.filter(({ twin }) => twin === null))(
  'the solution of $name does not depend on the seed',
  (entry) => {
    for (const seed of sample(SEEDS, 10)) {
      const puzzle = readBuiltIn({ ...entry, text: entry.text.replace(/^servers /m, `seed ${seed}\n$&`) });
      expect(puzzle.position).toContain(`seed ${seed}\n`);
      expect(solutionOf(puzzle)?.length, `seed ${seed}`).toBe(puzzle.fields.solve?.split(';').length);
    }
  },
);
