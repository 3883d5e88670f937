// Tells which settings change at one moment. Many of them belong together: a distance between servers, or the settings of another system.

import { capitalized, duration, list } from '../format.ts';
import { inWords } from './cluster.ts';

type Say = (names: readonly string[]) => readonly [text: string, aside?: string | null];

/** More changes than this are not listed. */
const MOST_LISTED = 3;
const UNITS: Readonly<Record<string, number>> = { us: 1, ms: 1e3, s: 1e6 };

/** A time of the scenario language, in µs. */
export const usOf = (time: string): number =>
  Number.parseFloat(time) * (UNITS[time.replace(/[\d.]+/, '')] ?? 1);

/** The settings of the panel Timeouts: each as a sentence, and as a short one after another. */
const TIMES: readonly (readonly [name: string, say: (time: string) => string, label: string])[] = [
  ['election-timeout', (time) => `Servers now wait ${time} for a leader.`, 'Timeout'],
  ['heartbeat', (time) => `A leader now sends a heartbeat every ${time}.`, 'Heartbeat'],
  ['latency', (time) => `A message now takes ${time}.`, 'Latency'],
];

/** The new time or range of a setting for all servers and links, in words. */
function timeOf(name: string, settings: readonly string[]): string | null {
  const value = settings
    .map((one) => one.split(' '))
    .find((words) => words[0] === name && words.length === 2)?.[1];
  return value ? [...new Set(value.split('..'))].map((end) => duration(usOf(end))).join(' to ') : null;
}

/** Says these settings, each as in a scenario without `set`. */
export const sayChanges: Say = (settings) => {
  const links = settings.filter((one) => /^latency \w+->/.test(one));
  const distance = sayDistance(links);
  if (distance !== null)
    return links.length === settings.length ? distance : [distance[0], 'More settings changed.'];
  const [first, second] = TIMES.flatMap(([name, say, label]) => {
    const time = timeOf(name, settings);
    return time === null ? [] : [[say(time), `${label}: ${time}.`] as const];
  });
  if (first && settings.length === (second ? 2 : 1)) return [first[0], second?.[1] ?? null];
  if (settings.length <= MOST_LISTED)
    return [`${settings.length > 1 ? 'The settings' : 'A setting'} changed: ${list(settings)}.`];
  return [`${capitalized(inWords(settings.length))} settings changed.`, first?.[0] ?? null];
};

/** Says a distance between two groups of servers, if that is all that changes. */
function sayDistance(settings: readonly string[]): ReturnType<Say> | null {
  const links = settings.map((one) => one.match(/^latency (\w+)->(\w+) (\d+(?:us|ms|s))$/)?.slice(1) ?? []);
  const [, , latency] = links[0] ?? [];
  if (latency === undefined || links.some((link) => link[2] !== latency)) return null;
  const between = links.filter((link) => link.slice(0, 2).every((name) => name.startsWith('S')));
  const farFrom = (id: string | undefined) =>
    between.filter(([from]) => from === id).map(([, to]) => to ?? '');
  const others = farFrom(between[0]?.[0]);
  const group = farFrom(others[0]);
  if (between.length !== 2 * group.length * others.length || between.length === 0) return null;
  const [few = [], many = []] = [group, others].sort((a, b) => a.length - b.length);
  const us = usOf(latency);
  return [
    `${list(few)} ${few.length > 1 ? 'are' : 'is'} now ${duration(us)} from ${list(many)}.`,
    `Round trip: ${duration(2 * us)}.`,
  ];
}
