// Large valid values for every field of the scene. A field gets each candidate that its format accepts, so a new field is covered at once.

import { FIELDS, type Field } from '../stage/scene/fields.ts';
import { ALL_FIELDS } from '../stage/scene/scene.ts';

const list = (length: number, item: (n: number) => string, separator: string): string =>
  Array.from({ length }, (_, i) => item(i + 1)).join(separator);

const TEXTS = ['x'.repeat(60_000), '1 '.repeat(30_000), '1/'.repeat(30_000), `a${' '.repeat(60_000)}b`];

const CANDIDATES = [
  ...['999999999', '9999', 'true', '36000s', '0ms..36000s', '35999s..36000s', '36000000ms.crash S1'],
  ...['S99.999', 'S1.999999999', 'event.999999999', 'message.999999999.999999999'],
  ...['C1 999999', `C9.S101.${'k'.repeat(60_000)}`, 'servers 1..101', 'heartbeat 1ms..60s'],
  ...['compare', 'sequence', 'cluster logs terms sequence space-time compare'],
  ...['log '.repeat(20_000), 'timers '.repeat(20_000), `cluster${' links'.repeat(20_000)}`],
  list(9999, String, '_'),
  list(9999, (n) => `S${1 + (n % 99)}.${n % 1000}`, '_'),
  list(500, (n) => `server number${n}`, ', '),
  list(500, (n) => `label ${n}=${'x'.repeat(40)}`, ', '),
  list(50, (n) => `Button ${n}: ${'heal;'.repeat(350)}heal when not seen Crashed`, '\n'),
  list(5, (n) => `Case ${n}: servers 101`, '\n'),
  'cluster leader writes reads',
  'quorum messages-per-write write-latency',
  'The end: play 35999s..36000s',
];

export function largeValuesOf({ format }: Field<unknown>): readonly string[] {
  if (format.choices) return format.choices;
  const isValid = (text: string) => format.read(text) !== undefined;
  return TEXTS.every(isValid) ? TEXTS : CANDIDATES.filter(isValid);
}

/** The fields without which another one has no effect. */
const NEEDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  read: { show: 'compare' },
  panel: { view: 'stage', controls: 'explore' },
  messages: { view: 'stage', controls: 'explore' },
  fork: { versus: '1.0', dialog: 'branches' },
  versusfork: { versus: '1.0', dialog: 'branches' },
  asked: { view: 'stage' },
  answers: { view: 'stage' },
  answered: { view: 'stage', answers: 'cluster' },
  brief: { view: 'stage', answers: 'cluster writes' },
  pointed: { view: 'stage', asked: 'Why?' },
  comment: { view: 'stage', asked: 'Why?' },
  began: { way: 'log' },
};

function contextOf(field: Field<unknown>): Readonly<Record<string, string>> {
  if (Object.values<unknown>(FIELDS.lesson).includes(field)) return { lesson: '02-elections' };
  if (Object.values<unknown>(FIELDS.logs).includes(field)) return { logs: 'figure-8', ask: 'all' };
  return NEEDS[field.name] ?? {};
}

/** Each large value of each field, as the attributes or parameters that put it to use. */
export const LARGE_SCENES: readonly Record<string, string>[] = ALL_FIELDS.flatMap((field) =>
  largeValuesOf(field).map((value) => ({ ...contextOf(field), [field.name]: value })),
);

export const summaryOf = (scene: Record<string, string>): string =>
  Object.entries(scene)
    .map(([name, value]) => `${name}="${value.slice(0, 50)}"`)
    .join(' ');
