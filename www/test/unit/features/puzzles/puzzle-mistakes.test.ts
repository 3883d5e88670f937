// An author's mistakes in a puzzle are reported on their lines.

import { beforeAll, expect, test } from 'vitest';
import { puzzleMistakes } from '../../../../features/puzzles/mistakes.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(startEngine);

const PUZZLE = `raft 1
#| goal: copies x=1 0
#| allow: elect, replicate
#| solve: elect C by D E; replicate via C
servers A B C D E
leader A
put x=1 to B
move-by-move
`;

test('a correct puzzle has no mistakes, nor has a figure without a goal', () => {
  expect(puzzleMistakes(PUZZLE)).toEqual([]);
  expect(puzzleMistakes('raft 1\n#| show: logs\nleader S1')).toEqual([]);
});

// The voting rule stops this `solve`, but not an election in which C asks everybody.
test.each(['#| solve: elect C by A D; replicate via C', ''])(
  'a puzzle that is wrongly called impossible gets a counterexample: %j',
  (solve) => {
    const claimed = PUZZLE.replace(/#\| solve.*/, `#| impossible: up-to-date-vote\n${solve}`);
    expect(puzzleMistakes(claimed)).toEqual([
      {
        line: 4,
        message:
          'The puzzle is possible: “elect C; replicate via C” reaches the goal even with “up-to-date-vote”.',
      },
    ]);
    expect(puzzleMistakes(claimed.replace('to B', 'to B D').replace('A D', 'A E'))).toEqual([]);
  },
);

test.each([
  ['copies x=1 0', 'copies 0', 2, /expected a write and a number/],
  ['copies x=1 0', 'copies x=1 2', 2, /already meets this goal/],
  ['elect, replicate', 'elect, fly', 3, /no move “fly”/],
  ['#| allow', '#| puzzle: nothing\n#| allow', 3, /no puzzle “nothing”/],
  ['elect, replicate', 'restart', 3, /None of these moves is possible/],
  ['#| allow: elect, replicate\n', '', 2, /“allow” is missing/],
  ['; replicate via C', '', 4, /does not reach “x=1 is in no log”/],
  ['elect C by D E', 'crash B', 4, /“crash B” is not an allowed move/],
  ['elect C by D E', 'elcet C', 4, /elcet/],
  ['servers', '#| impossible: log-check\nservers', 5, /is possible: .* even with “log-check”/],
  ['servers', '#| impossible: gravity\nservers', 5, /Expected a rule such as/],
  ['x=1 0', `x=1 0${' and stuck'.repeat(8)}`, 2, /at most 8 conditions/],
  ['via C', `via C${'; elect D'.repeat(19)}`, 4, /at most 20 steps/],
  ['A B C D E', 'A B C D E F G H I J', 2, /at most 9 servers/],
  ['move-by-move\n', 'move-by-move\nelect C\n', 2, /would be the reader’s moves/],
])('with “%s” replaced by “%s”, line %i is wrong', (right, wrong, line, message) => {
  expect(puzzleMistakes(PUZZLE.replace(right, wrong))).toEqual([
    { line, message: expect.stringMatching(message) },
  ]);
});
