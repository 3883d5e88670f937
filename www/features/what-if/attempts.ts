// What a reader has tried in one story, and its form in a URL. The last attempt is shown, and *Undo* returns to the earlier ones.

import { MOVES, type Move, type MoveKind } from '../../stage/moves/typed/kinds.ts';
import type { ClusterSetup } from './own-case.ts';

/** A moment of a story. Before its cases differ, any of them will do. */
export interface ForkPoint {
  readonly caseIndex: number;
  readonly atUs: number;
}

export interface Attempt extends ForkPoint {
  readonly moves: readonly Move[];
  /** Only in *Your own case*, whose moves start from this cluster instead of the story. */
  readonly setup?: ClusterSetup;
  /** How many of its first moves it took over from the attempt before it, when the reader changed the setup. */
  readonly inherited?: number;
}

export type Attempts = readonly Attempt[];

export function withFork(attempts: Attempts, point: ForkPoint): Attempts {
  return [...attempts.filter(({ moves }) => moves.length > 0), { ...point, moves: [] }];
}

/** The time that a cluster needs to elect A depends on its setup, so the fork is at the end of that story, whenever that is. */
export function withSetup(attempts: Attempts, setup: ClusterSetup, inherited: number): Attempts {
  const moves = attempts.at(-1)?.moves.slice(0, inherited) ?? [];
  return [...attempts, { caseIndex: 0, atUs: Infinity, moves, setup, inherited: moves.length }];
}

/** Keeps only this many moves of the last attempt. */
export function shortened(attempts: Attempts, count: number): Attempts {
  const last = attempts.at(-1);
  if (!last || last.moves.length <= count) return attempts;
  const inherited = Math.min(count, last.inherited ?? 0);
  return attempts.with(-1, { ...last, moves: last.moves.slice(0, count), inherited });
}

export function withMove(attempts: Attempts, move: Move): Attempts {
  const last = attempts.at(-1);
  return last ? attempts.with(-1, { ...last, moves: [...last.moves, move] }) : attempts;
}

export function undone(attempts: Attempts): Attempts {
  const last = attempts.at(-1);
  if (!last || last.moves.length <= (last.inherited ?? 0)) return attempts.slice(0, -1);
  return attempts.with(-1, { ...last, moves: last.moves.slice(0, -1) });
}

/**
 * `at 0 90006 crash S2 heal`. Each kind of move has a fixed number of values, so spaces are the only separator.
 * In `own 5 paper 0 crash S2 own 3 etcd 1`, the reader has changed to three servers of etcd, and kept one move.
 */
export function writeAttempts(attempts: Attempts): string {
  const words: (string | number)[] = [];
  for (const { caseIndex, atUs, moves, setup, inherited = 0 } of attempts) {
    if (setup) words.push('own', setup.servers, setup.rules, inherited);
    else words.push('at', caseIndex, atUs);
    words.push(...moves.slice(inherited).flat());
  }
  return words.join(' ');
}

export interface LinkedAttempts {
  readonly attempts: Attempts;
  /** The first word of the first move that cannot be read. `attempts` end before it. */
  readonly damage: string | null;
}

const NUMBER = /^\d+$/;
/** A value must not bring a statement of its own. */
const VALUE = /^[\w.=-]+$/;

export function readVariations(text: string): LinkedAttempts {
  const words = text.match(/\S+/g) ?? [];
  let attempts: Attempts = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const patterns = patternsAfter(word, attempts);
    const values = words.splice(0, patterns?.length ?? 0);
    if (!patterns?.every((pattern, i) => pattern.test(values[i] ?? '')))
      return { attempts, damage: word.slice(0, 20) };
    const [first, second = '', third] = values;
    if (word === 'at') attempts = withFork(attempts, { caseIndex: Number(first), atUs: Number(second) });
    else if (word === 'own')
      attempts = withSetup(attempts, { servers: Number(first), rules: second }, Number(third));
    else attempts = withMove(attempts, [word as MoveKind, ...values]);
  }
  return { attempts, damage: null };
}

export const readAttempts = (text: string): Attempts => readVariations(text).attempts;

function patternsAfter(word: string, attempts: Attempts): RegExp[] | null {
  if (word === 'at') return [NUMBER, NUMBER];
  if (word === 'own') return [/^[1-9]$/, VALUE, NUMBER];
  if (attempts.length === 0 || !Object.hasOwn(MOVES, word)) return null;
  return MOVES[word as MoveKind].values.map(() => VALUE);
}
