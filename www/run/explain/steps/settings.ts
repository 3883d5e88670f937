// Tells which settings change at one moment. Many of them belong together: a distance between servers, or the settings of another system.

import { isLink, leaderWait, type SettingName, type Settings } from '../../../base/engine/settings.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { translatable } from '../../../base/translations/t.ts';
import type { Setting } from '../../../generated/engine.ts';
import { narrated } from '../caption.ts';
import type { Statement } from '../claims.ts';
import { duration, verb } from '../format.ts';
import { listOf, phraseOf } from '../phrases.ts';
import {
  disksOf,
  type SettingChange,
  settingChanges,
  settingNote,
  slowsDisk,
  subjectOf,
  valueWords,
} from '../setting-text.ts';
import { namesOf, numberOf, withNewAside } from '../wording.ts';
import type { Say } from './narration.ts';

/** More changes than this are not listed. */
const MOST_LISTED = 3;

/** The settings of the panel Timeouts: each as a sentence, and as a short one after another. */
const TIMES: readonly (readonly [name: SettingName, long: string, short: string])[] = [
  ['election-timeout', translatable('servers now wait # for a leader'), translatable('timeout: #')],
  ['heartbeat', translatable('a leader now sends a heartbeat every #'), translatable('heartbeat: #')],
  ['latency', translatable('a message now takes #'), translatable('latency: #')],
];

/** The new time or range of a setting for all servers and links, in words. */
function timeOf(name: SettingName, settings: Settings): Phrase | null {
  const value = settings.find((one) => one.name === name && !one.scope)?.value;
  if (typeof value === 'number') return duration(value);
  if (typeof value !== 'object' || value.rare) return null;
  const { minUs, maxUs } = name === 'election-timeout' ? leaderWait(settings) : value;
  return minUs === maxUs ? duration(minUs) : phraseOf('# to #|range', duration(minUs), duration(maxUs));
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
  const links = settings.filter(({ name, scope }) => name === 'latency' && isLink(scope));
  const distance = sayDistance(links);
  if (distance !== null)
    return links.length === settings.length
      ? distance
      : withNewAside(distance, [phraseOf('more settings changed')]);
  const [first, second] = TIMES.flatMap(([name, long, short]) => {
    const time = timeOf(name, settings);
    return time === null ? [] : [{ long: phraseOf(long, time), short: phraseOf(short, time) }];
  });
  if (first && settings.length === (second ? 2 : 1)) return narrated(first.long, second?.short ?? null);
  const changes = settingChanges(words);
  const [only] = changes;
  if (only && changes.length === 1) return sayChange(only, settings.every(slowsDisk));
  if (changes.length <= MOST_LISTED)
    return narrated(phraseOf('the settings changed: #', listOf(changes.map(settingNote))));
  return narrated(phraseOf('# settings changed', numberOf(changes.length)), first?.long ?? null);
}

function sayChange(change: SettingChange, areDisksSlow: boolean): Statement {
  if (!areDisksSlow) return narrated(phraseOf('# is now #|setting', subjectOf(change), valueWords(change)));
  return narrated(
    phraseOf(verb(change.scopes, '# is now slow', '# are now slow'), disksOf(change.scopes)),
    phraseOf('fsync time: #', valueWords(change)),
  );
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
  return narrated(
    phraseOf(verb(few, '# is now # from #', '# are now # from #'), namesOf(few), duration(us), namesOf(many)),
    phraseOf('round trip: #', duration(2 * us)),
  );
}
