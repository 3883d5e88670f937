// Formats names, times and numbers for the reader.

const THIN = '\u202f'; // narrow no-break space, between groups of three digits

/** The name of a server: `S3`. */
export const serverName = (id: number): string => `S${id}`;

/** The number by which the engine knows a server. */
export const serverNumber = (name: string): number => Number(name.slice(1));

/** The name of a client: `C1`. */
export const clientName = (id: number): string => `C${id}`;

/** A point in time for the reader, always with the same number of decimals: `0.4 ms`, `1 284.6 ms`, `12.35 s`. */
export function time(us: number): string {
  if (us < 10_000_000) return `${inGroups((us / 1000).toFixed(1))} ms`;
  return `${inGroups((us / 1_000_000).toFixed(2))} s`;
}

/** A duration for the reader, without trailing zeros: `50 ms`, `213.4 ms`, `2 s`. */
export const duration = (us: number): string => durationParts(us).join(' ');

/** `1.9 ms`, `189 ms`, `10.9 s`, `12.5 min`. Whole milliseconds are rounded down, as `raft run` does. */
export function lengthText(us: number): string {
  if (us < 10_000) return `${Math.floor(us / 100) / 10} ms`;
  if (us < 1_000_000) return `${Math.floor(us / 1000)} ms`;
  return us < 600_000_000 ? `${Math.round(us / 100_000) / 10} s` : `${Math.round(us / 6_000_000) / 10} min`;
}

/** A range of durations: `150–300 ms`, `800 ms–2 s`, `50 ms`. */
export function durationRange([min, max]: readonly [number, number]): string {
  if (min === max) return duration(max);
  const [number, unit] = durationParts(min);
  return `${unit === durationParts(max)[1] ? number : duration(min)}–${duration(max)}`;
}

export function durationParts(us: number): [number: string, unit: string] {
  if (us < 1000) return [String(us), 'µs'];
  return us < 1_000_000 ? [withoutZeros(us / 1000), 'ms'] : [withoutZeros(us / 1_000_000), 's'];
}

/** Parts per million as a percentage for the reader: `2.5 %`. */
export const percent = (ppm: number): string => `${withoutZeros(ppm / 10_000, 2)} %`;

/** A range of log entries: `entry 4`, `entries 4–6`. */
export const entries = (from: number, through: number): string =>
  from === through ? `entry ${from}` : `entries ${from}–${through}`;

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
export const inWords = (n: number): string => NUMBERS[n] ?? String(n);

/** A number with its noun: `1 server`, `5 servers`. */
export const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

/** The form of a verb that fits these names: `verb(names, 'is', 'are')`. */
export const verb = (names: readonly unknown[], ofOne: string, ofSeveral: string): string =>
  names.length > 1 ? ofSeveral : ofOne;

/** A longer list has ranges. */
const LONGEST_LIST = 12;

export const shortList = (all: readonly string[]): readonly string[] =>
  all.length > LONGEST_LIST ? inRanges(all) : all;

/** A list of names: `S1`, `S1 and S2`, `S1, S2 and S3`, `S1–S50 and C1`. */
export function list(all: readonly string[], last: 'and' | 'or' = 'and'): string {
  const names = shortList(all);
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(', ')} ${last} ${names[names.length - 1]}`;
}

function inRanges(names: readonly string[]): readonly string[] {
  const isServer = (name: string) => /^S\d+$/.test(name);
  const ids = new Set(names.filter(isServer).map((name) => Number(name.slice(1))));
  const sorted = [...ids].sort((a, b) => a - b);
  const lasts = sorted.filter((id) => !ids.has(id + 1));
  const ranges = sorted
    .filter((id) => !ids.has(id - 1))
    .map((first, i) => (first === lasts[i] ? `S${first}` : `S${first}–S${lasts[i]}`));
  return [...ranges, ...names.filter((name) => !isServer(name))];
}

function withoutZeros(n: number, digits = 1): string {
  return inGroups(String(Number(n.toFixed(digits))));
}

function inGroups(digits: string): string {
  const [whole = '', fraction] = digits.split('.');
  const spaced = whole.replace(/\B(?=(\d{3})+$)/g, THIN);
  return fraction === undefined ? spaced : `${spaced}.${fraction}`;
}

/** Starts a text with a capital letter. */
export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const isServer = (name: string): boolean => name.startsWith('S');
