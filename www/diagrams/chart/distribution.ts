// What the sorted values of one case say.

import { NEVER, type Samples } from '../../base/engine/samples.ts';

export { NEVER } from '../../base/engine/samples.ts';

/** The values of one case, in ascending order. */
export type Distribution = Samples;

/** The place of a percentile by the nearest-rank method: the first value that at least this share of all values does not exceed. */
export const rankOf = ({ values }: Distribution, share: number): number =>
  Math.min(values.length - 1, Math.max(0, Math.ceil(share * values.length - 1e-9) - 1));

/** The percentile for a share from 0 to 1; `NEVER` if too little ended, or if there are no values. */
export const quantile = (data: Distribution, share: number): number =>
  data.values[rankOf(data, share)] ?? NEVER;

/** How many values are at most `limit`. */
export function countWithin({ values }: Distribution, limit: number): number {
  let [low, high] = [0, values.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] ?? NEVER) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** How many of the values are finite. */
export const countEnded = (data: Distribution): number => countWithin(data, Number.MAX_VALUE);

/** The mean; `NEVER` if a value did not end, or if there are none. The values are sorted, so the sum is always the same. */
export function mean({ values }: Distribution): number {
  let sum = 0;
  for (const value of values) sum += value;
  return values.length === 0 ? NEVER : sum / values.length;
}
