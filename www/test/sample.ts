// `npm test` tries a sample of the cases of long tests. `npm run test:slow` sets SWEEP, and tries all of them.

/** Every `n`th of these cases, or all with SWEEP. */
export const sample = <T>(all: readonly T[], n: number): T[] =>
  process.env.SWEEP ? [...all] : all.filter((_, at) => at % n === 0);

/** One of these cases, another one for each `n`, or all with SWEEP. */
export const inTurn = <T>(all: readonly T[], n: number): T[] =>
  process.env.SWEEP ? [...all] : all.filter((_, at) => at === n % all.length);

export type Pick = <T>(all: readonly T[]) => T;

/** Makes seeded random choices. */
export function picker(seed: number): Pick {
  let state = seed;
  return (all) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return all[(Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) >>> 8) % all.length] as never;
  };
}
