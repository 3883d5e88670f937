// `npm test` tries a sample of the cases of long tests. `npm run test:slow` sets SWEEP, and tries all of them.

/** Chooses the sample, so that every commit tests the same cases. */
const SEED = 15;

/** Every `n`th of these cases, counted from `first` and around the end, so that `first` does not change how many there are. */
export function everyNth<T>(all: readonly T[], n: number, first: number): T[] {
  const start = first % all.length;
  return all.filter((_, at) => ((at - start + all.length) % all.length) % n === 0);
}

/** Every `n`th of these cases, or all with SWEEP. */
export const sample = <T>(all: readonly T[], n: number): T[] =>
  process.env.SWEEP ? [...all] : everyNth(all, n, SEED);

/** One of these cases, another one for each `n`, or all with SWEEP. */
export const inTurn = <T>(all: readonly T[], n: number): T[] =>
  process.env.SWEEP ? [...all] : everyNth(all, all.length, SEED + n);

export type Pick = <T>(all: readonly T[]) => T;

/** Makes seeded random choices. */
export function picker(seed: number): Pick {
  let state = seed;
  return (all) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return all[(Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) >>> 8) % all.length] as never;
  };
}
