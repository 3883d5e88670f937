// The key in released-homework.json, and hand-ins for it. Its puzzles are a solvable one of a lecturer, a built-in one, and an impossible
// one of a lecturer.

import {
  type AssignmentKey,
  type HandIn,
  idOf,
  readFragment,
  type StudentAnswer,
  writeFragment,
} from '../features/homework/links.ts';
import { startEngine } from './engine.ts';
import released from './released-homework.json' with { type: 'json' };

startEngine();

export const KEY = (await readFragment(released.key)).content as AssignmentKey;

export const url = (fragment: string): string =>
  `https://someone.github.io/raft-playground/?homework#${fragment}`;

/** Solves the first puzzle, leaves out the second, and names this rule for the third. */
export const naming = (rule: string | null): StudentAnswer[] => [
  { moves: ['electBy S2 S3'], rule: null },
  { moves: [], rule: null },
  { moves: [], rule },
];

/** The fragment of a hand-in with two points. */
export function handIn(name: string, changes: Partial<HandIn> = {}): Promise<string> {
  const content = { name, assignment: idOf(KEY), nonce: name, at: 0, answers: naming('up-to-date-vote') };
  return writeFragment({ kind: 'hand-in', content: { ...content, ...changes } });
}
