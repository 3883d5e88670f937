// Tells which settings change at one moment. Many of them belong together: a distance between servers, or the settings of another system.

import { isLink, leaderWait, type SettingName, type Settings } from '../../engine/settings.ts';
import type { Setting } from '../../generated/engine.ts';
import type { Statement } from '../claims.ts';
import { capitalized, duration, inWords, list, verb } from '../format.ts';
import { settingText } from '../setting-text.ts';
import type { Say } from './narration.ts';

/** More changes than this are not listed. */
const MOST_LISTED = 3;

/** The settings of the panel Timeouts: each as a sentence, and as a short one after another. */
const TIMES: readonly (readonly [name: SettingName, say: (time: string) => string, label: string])[] = [
  ['election-timeout', (time) => `Servers now wait ${time} for a leader.`, 'Timeout'],
  ['heartbeat', (time) => `A leader now sends a heartbeat every ${time}.`, 'Heartbeat'],
  ['latency', (time) => `A message now takes ${time}.`, 'Latency'],
];

/** The new time or range of a setting for all servers and links, in words. */
function timeOf(name: SettingName, settings: Settings): string | null {
  const value = settings.find((one) => one.name === name && !one.scope)?.value;
  if (typeof value === 'number') return duration(value);
  if (typeof value !== 'object' || value.rare) return null;
  const { minUs, maxUs } = name === 'election-timeout' ? leaderWait(settings) : value;
  return [...new Set([minUs, maxUs])].map(duration).join(' to ');
}

/** The settings that have changed in a narration. A step knows each by the words of its event. */
export class SettingChanges {
  readonly #byWords = new Map<string, Setting>();

  add(words: string, setting: Setting | null): void {
    if (setting) this.#byWords.set(words, setting);
  }

  readonly say: Say = (words) =>
    sayChanges(
      words.flatMap((one) => this.#byWords.get(one) ?? []),
      words,
    );
}

function sayChanges(settings: Settings, words: readonly string[]): Statement {
  const [only] = settings;
  if (only?.name === 'rule' && settings.length === 1)
    return { text: `The rule ${only.scope} is now ${only.value}.` };
  const links = settings.filter(({ name, scope }) => name === 'latency' && isLink(scope));
  const distance = sayDistance(links);
  if (distance !== null)
    return links.length === settings.length ? distance : { ...distance, aside: 'More settings changed.' };
  const [first, second] = TIMES.flatMap(([name, say, label]) => {
    const time = timeOf(name, settings);
    return time === null ? [] : [{ long: say(time), short: `${label}: ${time}.` }];
  });
  if (first && settings.length === (second ? 2 : 1))
    return { text: first.long, aside: second?.short ?? null };
  if (settings.length <= MOST_LISTED)
    return { text: `${verb(words, 'A setting', 'The settings')} changed: ${list(words.map(settingText))}.` };
  return { text: `${capitalized(inWords(settings.length))} settings changed.`, aside: first?.long ?? null };
}

/** Says a distance between two groups of servers, if that is all that changes. */
function sayDistance(settings: Settings): Statement | null {
  const [us = null, ...rest] = settings.map(({ value }) =>
    typeof value === 'object' && value.minUs === value.maxUs && !value.rare ? value.minUs : null,
  );
  if (us === null || rest.some((other) => other !== us)) return null;
  const between = settings
    .map(({ scope }) => scope)
    .filter(isLink)
    .filter(({ from, to }) => from.startsWith('S') && to.startsWith('S'));
  const farFrom = (id: string | undefined) => between.filter(({ from }) => from === id).map(({ to }) => to);
  const others = farFrom(between[0]?.from);
  const group = farFrom(others[0]);
  if (between.length !== 2 * group.length * others.length || between.length === 0) return null;
  const [few = [], many = []] = [group, others].sort((a, b) => a.length - b.length);
  return {
    text: `${list(few)} ${verb(few, 'is', 'are')} now ${duration(us)} from ${list(many)}.`,
    aside: `Round trip: ${duration(2 * us)}.`,
  };
}
