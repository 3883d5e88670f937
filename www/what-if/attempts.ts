// What a reader has tried in one story, and its form in a URL. The last attempt is shown, and *Undo* returns to the earlier ones.

import { MOVES, type Move } from './moves.ts';

/** A moment of a story. Before its cases differ, any of them will do. */
export interface ForkPoint {
  readonly caseIndex: number;
  readonly atUs: number;
}

export interface Attempt extends ForkPoint {
  readonly moves: readonly Move[];
}

export type Attempts = readonly Attempt[];

export function withFork(attempts: Attempts, point: ForkPoint): Attempts {
  return [...attempts.filter(({ moves }) => moves.length > 0), { ...point, moves: [] }];
}

export function withMove(attempts: Attempts, move: Move): Attempts {
  const last = attempts.at(-1);
  return last ? attempts.with(-1, { ...last, moves: [...last.moves, move] }) : attempts;
}

export function undone(attempts: Attempts): Attempts {
  const last = attempts.at(-1);
  if (!last?.moves.length) return attempts.slice(0, -1);
  return attempts.with(-1, { ...last, moves: last.moves.slice(0, -1) });
}

/** `at 0 90006 crash S2 heal`. Each kind of move has a fixed number of values, so spaces are the only separator. */
export function writeAttempts(attempts: Attempts): string {
  return attempts.flatMap(({ caseIndex, atUs, moves }) => ['at', caseIndex, atUs, ...moves.flat()]).join(' ');
}

/** Throws an error for the reader if the text is damaged. */
export function readAttempts(text: string): Attempts {
  const words = text.match(/\S+/g) ?? [];
  function take(count: number, pattern: RegExp): string[] {
    const taken = words.splice(0, count);
    if (taken.length === count && taken.every((word) => pattern.test(word))) return taken;
    throw new Error('This link is damaged: one of its moves is incomplete.');
  }
  let attempts: Attempts = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === 'at') {
      const [caseIndex = 0, atUs = 0] = take(2, /^\d+$/).map(Number);
      attempts = withFork(attempts, { caseIndex, atUs });
    } else if (attempts.length > 0 && Object.hasOwn(MOVES, word)) {
      const kind = word as Move[0];
      // A value must not bring a statement of its own.
      attempts = withMove(attempts, [kind, ...take(MOVES[kind].values.length, /^[\w.=-]+$/)]);
    } else throw new Error(`This link is damaged: “${word.slice(0, 20)}” is not a move.`);
  }
  return attempts;
}
