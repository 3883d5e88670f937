// The logs that *Ask the logs* offers: two figures of the paper, and ten puzzles. No answer is written here, because the engine finds them.

import type { Prompt } from '../explain/prompts.ts';

export const FIGURES = {
  'figure-7': '1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333',
  'figure-8': '124/12/12/1/13', // part (c)
} as const;

export interface Puzzle {
  readonly logs: string;
  readonly prompt: Prompt;
}

/** From easy to hard. Each comment names the trap. */
export const PUZZLES: readonly [Puzzle, ...Puzzle[]] = [
  // The longest log is not the most up to date.
  { logs: '1111/12/12', prompt: { about: 'win' } },
  // An entry is safe without being on every server.
  { logs: '1112/111/11/1112/1', prompt: { about: 'safe' } },
  // Each log is fine by itself.
  { logs: '1123/1223/112', prompt: { about: 'arise' } },
  // A winner needs no more than a majority.
  { logs: '1122/112/11/11113/111', prompt: { about: 'win' } },
  // A majority has the entry.
  { logs: '113/1124/112', prompt: { about: 'fate', cell: { server: 3, index: 3 } } },
  // One more entry than in the puzzle before.
  { logs: '113/1124/1124', prompt: { about: 'fate', cell: { server: 3, index: 3 } } },
  // An entry on one server can survive, and one on two servers may have no chance.
  { logs: '1133/113/1122/113/112', prompt: { about: 'lost' } },
  // A leader need not leave an entry of its term.
  { logs: '1122/112/113', prompt: { about: 'arise' } },
  // The logs obey Log Matching.
  { logs: '112/1133/114', prompt: { about: 'arise' } },
  // One election is not enough to look at.
  { logs: '12255/133/1244/1/1225', prompt: { about: 'fate', cell: { server: 1, index: 2 } } },
];
