// Tells which settings change at one moment. Many of them belong together: a distance between servers, or the settings of another system.

import { capitalized, duration, list } from '../format.ts';
import { inWords } from './cluster.ts';
import type { Say } from './narration.ts';

/** More changes than this are not listed. */
const MOST_LISTED = 3;
const UNITS: Readonly<Record<string, number>> = { us: 1, ms: 1e3, s: 1e6 };

/** A time of the scenario language, in µs. */
export const usOf = (time: string): number =>
  Number.parseFloat(time) * (UNITS[time.replace(/[\d.]+/, '')] ?? 1);

/** Says these settings, each as in a scenario without `set`. */
export const sayChanges: Say = (settings) => {
  const links = settings.filter((one) => /^latency \w+->/.test(one));
  const distance = sayDistance(links);
  if (distance !== null)
    return links.length === settings.length ? distance : [distance[0], 'More settings changed.'];
  if (settings.length <= MOST_LISTED)
    return [`${settings.length > 1 ? 'The settings' : 'A setting'} changed: ${list(settings)}.`];
  const timeout = settings.find((one) => one.startsWith('election-timeout '))?.split(' ')[1];
  const waits = timeout && [...new Set(timeout.split('..'))].map((end) => duration(usOf(end))).join(' to ');
  return [
    `${capitalized(inWords(settings.length))} settings changed.`,
    waits ? `Servers now wait ${waits} for a leader.` : null,
  ];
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
