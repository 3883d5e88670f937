// Computes the steps of the slider of a setting.

import type { Field } from '../../base/engine/engine.ts';
import type { SettingWord } from './language.ts';

/** The kind of field for each kind of setting. A choice has words, which every field shows as they are. */
export const VALUE_FIELDS: Readonly<Record<SettingWord['kind'], Field>> = {
  range: 'time',
  time: 'time',
  share: 'share',
  drift: 'share',
  rate: 'rate',
  number: 'number',
  choice: 'number',
};

const DIGITS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];
/** The smallest step above 0: 10 µs or 0.01 %. */
const SMALLEST_STEP: Partial<Record<SettingWord['kind'], number>> = { range: 10, share: 100, drift: 100 };

/** The values of a slider: round numbers on a logarithmic scale. Infinity stands for a word such as `never`. */
export function sliderSteps({ kind, limits: [min = 0, max = 0], values }: SettingWord): readonly number[] {
  const found = new Set<number>([Math.max(0, min)]);
  for (let tens = Math.max(1, min || (SMALLEST_STEP[kind] ?? 1)); tens <= max; tens *= 10)
    for (const digit of DIGITS) {
      const n = Math.round(tens * digit);
      if (n > min && n <= max) found.add(n);
    }
  found.add(max);
  const ascending = [...found].sort((a, b) => a - b);
  if (min < 0)
    return [
      ...ascending
        .slice(1)
        .reverse()
        .map((n) => -n),
      ...ascending,
    ];
  return values[2] === undefined ? ascending : [...ascending, Infinity];
}

/** The index of the step that is nearest to a number. */
export function nearestStep(steps: readonly number[], n: number): number {
  const above = steps.findIndex((step) => step >= n);
  if (above < 0) return steps.length - 1;
  const [over = n, under = n] = [steps[above], steps[above - 1]];
  return above > 0 && n - under < over - n ? above - 1 : above;
}
