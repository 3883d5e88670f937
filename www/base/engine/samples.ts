// The measured values of an experiment. They are always sorted, so that nothing depends on which worker was faster.

/** The value of something that did not end, such as the wait of a cluster that never elected a leader. */
export const NEVER = Infinity;

/**
 * Measured values in ascending order, each with its run. A run can give several values, such as the latency of each write. Equal values are
 * ordered by run and time.
 */
export interface Samples {
  /** Times are in µs, shares in percent. What did not end has the value `NEVER`. */
  readonly values: Float64Array;
  readonly runs: Uint32Array;
  /** When the measured thing began, in µs of simulated time. */
  readonly begins: Float64Array;
}

/** The results of some runs. A warning says what the values do not show, such as a `crash leader` that found no leader. */
export interface Batch extends Samples {
  readonly warnings?: readonly { readonly run: number; readonly text: string }[];
}

export const EMPTY: Samples = {
  values: new Float64Array(),
  runs: new Uint32Array(),
  begins: new Float64Array(),
};

/** Infinity minus infinity is no number, so this compares. */
const compare = (a = NEVER, b = NEVER): number => (a < b ? -1 : a > b ? 1 : 0);

/** Whether a sample stands before another one, is the same (0), or stands behind it. */
const order = (a: Samples, i: number, b: Samples, j: number): number =>
  compare(a.values[i], b.values[j]) || compare(a.runs[i], b.runs[j]) || compare(a.begins[i], b.begins[j]);

/** Sorts values that can have any order. */
export function sorted(all: Samples): Samples {
  const places = Uint32Array.from(all.values, (_, at) => at).sort((i, j) => order(all, i, all, j));
  const { values, runs, begins } = all;
  return {
    values: values.map((_, at) => values[places[at] ?? 0] ?? NEVER),
    runs: runs.map((_, at) => runs[places[at] ?? 0] ?? 0),
    begins: begins.map((_, at) => begins[places[at] ?? 0] ?? 0),
  };
}

/** All values of both. */
export function merged(a: Samples, b: Samples): Samples {
  if (a.values.length === 0) return b;
  if (b.values.length === 0) return a;
  const length = a.values.length + b.values.length;
  const all = {
    values: new Float64Array(length),
    runs: new Uint32Array(length),
    begins: new Float64Array(length),
  };
  for (let at = 0, i = 0, j = 0; at < length; at += 1) {
    const isFromA = j === b.values.length || (i < a.values.length && order(a, i, b, j) <= 0);
    const from = isFromA ? a : b;
    const place = isFromA ? i++ : j++;
    all.values[at] = from.values[place] ?? NEVER;
    all.runs[at] = from.runs[place] ?? 0;
    all.begins[at] = from.begins[place] ?? 0;
  }
  return all;
}
