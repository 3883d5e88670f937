// Numbers of an experiment, as text for the reader, and the varied values of a scenario as numbers.

import { parseValue } from '../../base/engine/engine.ts';
import { wayName } from '../../run/explain/ways-to-read.ts';

/** What a measured value counts. Times are in µs, shares in percent. */
export type Unit = 'us' | 'count' | 'bytes' | 'per-second' | 'share';

/** A number with its thousands grouped: `6,000`. The command line draws charts too, and has no `Intl`. */
export const whole = (value: number): string =>
  String(Number(value.toFixed(3))).replace(/\B(?=(\d{3})+\b)/g, ',');

/** A value with its unit and at most three digits that matter: `287 ms`, `1.3 s`, `4.5`, `38 %`. */
export function quantity(value: number, unit: Unit): string {
  if (!Number.isFinite(value)) return 'never';
  if (unit === 'share') return `${threeDigits(value)} %`;
  if (unit === 'bytes') return value < 1000 ? `${threeDigits(value)} B` : `${threeDigits(value / 1000)} kB`;
  if (unit === 'per-second') return `${threeDigits(value)}/s`;
  if (unit === 'count') return threeDigits(value);
  if (value === 0) return '0 ms';
  if (value < 999.5) return `${threeDigits(value)} µs`;
  if (value < 999_500) return `${threeDigits(value / 1000)} ms`;
  return `${threeDigits(value / 1_000_000)} s`;
}

function threeDigits(value: number): string {
  const digits = value === 0 ? 0 : Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value)) + 1e-9));
  return whole(Number(value.toFixed(Math.min(digits, 3))));
}

/** A share as a whole percentage. It says `100 %` and `0 %` only if that is exact. */
export function wholePercent(part: number, whole: number): string {
  if (whole === 0) return '–';
  const percent = (100 * part) / whole;
  if (part > 0 && percent < 1) return '< 1 %';
  if (part < whole && percent > 99) return '> 99 %';
  return `${Math.round(percent)} %`;
}

/** A varied value as the reader sees it: `150ms..300ms` becomes `150–300 ms`. */
export function shownValue(value: string): string {
  const [, from, fromUnit, to, toUnit] = /^([\d.]+)([a-z%]*)\.\.([\d.]+)([a-z%]*)$/.exec(value) ?? [];
  if (from !== undefined && fromUnit === toUnit) return `${from}–${to} ${toUnit}`.trim();
  return wayName(value)
    .replaceAll('..', '–')
    .replace(/(?<=\d)(?=[a-z%])/gi, ' ');
}

/** A varied value as a number, if it is one: a time in µs, a percentage, or a plain number. A range has no single number. */
export function numberOf(value: string): number | null {
  const [number, ppm] = [
    parseValue('number', value) ?? parseValue('time', value),
    parseValue('share', value),
  ];
  if (typeof number === 'number') return number;
  return typeof ppm === 'number' ? ppm / 10_000 : null;
}
