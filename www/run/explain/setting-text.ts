// Words a setting as its control does, for the list of moves, the narrator and the timeline.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { Setting } from '../../generated/engine.ts';
import { listOf, named, phraseOf } from './phrases.ts';
import { switchLabel } from './switch-labels.ts';
import { wayName } from './ways-to-read.ts';

/** The controls whose title is not the setting's name without its hyphens. A title that is no noun is quoted. */
const TITLES: Readonly<Record<string, string>> = {
  heartbeat: 'heartbeat interval',
  'max-entries': 'entries per message',
  inflight: 'messages in flight',
  repair: 'log repair',
  'pre-vote': 'PreVote',
  apply: '“Apply an entry”',
  'snapshot-every': '“Snapshot every”',
  'snapshot-keep': 'entries kept',
  restore: 'snapshot restore',
  'check-quorum': 'CheckQuorum',
  stickiness: 'leader stickiness',
  'sticky-until': '“Sticky until”',
  'follower-timer': 'follower’s timer',
  'resume-order': 'order after a pause',
  'promote-at': 'learner catch-up',
  membership: '“Membership takes effect”',
  'no-op': 'new leader’s no-op',
  'drift-bound': 'maximum clock drift',
  reads: 'default read mode',
  'message-cost': 'cost of a message',
  'ask-again': '“Retry after”',
  'client-window': 'operations at once',
  contact: '“Server that a client asks first”',
  latency: 'network latency',
  loss: 'message loss',
  duplicate: 'message duplication',
  write: 'disk write time',
  fsync: 'fsync time',
  storage: '“While the disk writes”',
  drift: 'clock drift',
};

/** The name of a setting within a sentence. */
export const settingName = (name: string): string => TITLES[name] ?? name.replaceAll('-', ' ');

/** The label of that name. stage/state/wording.ts and stage/state/chinese.ts translate it. */
export const settingLabel = (name: string): string => `${settingName(name)}|setting`;

/** One value of one setting. All parts are spelled as in a scenario. */
export interface SettingChange {
  readonly name: string;
  /** The servers, links or rule that get the value. Empty for all. */
  readonly scopes: readonly string[];
  readonly value: string;
}

const SCOPE = /^S\d+$|->/;

const isLink = (scope: string): boolean => scope.includes('->');

/** `line` is a change as the trace has it, such as `drift S1 5000ppm` or `off one-vote`. */
function changeIn(line: string): SettingChange {
  const [name = '', ...words] = line.split(' ');
  if (name === 'on' || name === 'off') return { name: 'rule', scopes: words, value: name };
  const scopes = SCOPE.test(words[0] ?? '') ? words.splice(0, 1) : [];
  return { name, scopes, value: words.join(' ') };
}

/** Joins the lines that give one setting the same value. */
export function settingChanges(lines: readonly string[]): SettingChange[] {
  const changes = new Map<string, SettingChange>();
  for (const line of lines) {
    const { name, scopes, value } = changeIn(line);
    const key = name === 'rule' ? line : `${name} ${scopes.length} ${value}`;
    changes.set(key, { name, scopes: [...(changes.get(key)?.scopes ?? []), ...scopes], value });
  }
  return [...changes.values()];
}

/** More servers or links than this are counted. */
const MOST_SCOPES = 3;

function scopePhrase(scope: string): Phrase {
  if (!isLink(scope)) return named(scope);
  return { type: 'printed', words: scope.replace('<->', ' ↔ ').replace('->', ' → ') };
}

/** “message loss”, “S1’s clock drift”, “network latency (S1 → S2)”. */
export function subjectOf({ name, scopes }: SettingChange): Phrase {
  const [first] = scopes;
  const title = phraseOf(settingLabel(name));
  if (first === undefined) return title;
  if (name === 'rule') return phraseOf('the rule #', phraseOf('“#”', phraseOf(switchLabel(first))));
  if (scopes.length === 1 && !isLink(first)) return phraseOf('#’s #|setting', named(first), title);
  const count = phraseOf(isLink(first) ? '# links' : '# servers', scopes.length);
  return phraseOf('# (#)', title, scopes.length > MOST_SCOPES ? count : listOf(scopes.map(scopePhrase)));
}

/** `150ms..152ms` becomes “150–152 ms”, and `5000ppm` “0.5 %”. Nothing is rounded. */
export const amountText = (value: string): string =>
  value
    .replace(/(\d+)ppm/, (_, ppm) => `${ppm / 10_000}%`)
    .replace(/\b(\d+)000kB/, '$1MB')
    .replace(/(\d)([a-z]+)\.\.(?=[\d.]+\2\b)/g, '$1..') // both ends of a range share their unit
    .replaceAll('..', '–')
    .replace(/\b(\d+)u/g, '$1µ')
    .replace(/\b(\d+)([\p{L}%])/gu, '$1 $2');

export function valueWords({ name, value }: SettingChange): Phrase {
  if (value === 'on' || value === 'off') return phraseOf(value);
  if (/^[a-z]/.test(value)) return phraseOf('“#”', phraseOf(name === 'reads' ? wayName(value) : value));
  const [usual = '', rare] = amountText(value).split(' sometimes ');
  return rare ? phraseOf('#, sometimes #', usual, rare) : usual;
}

/** *Make a disk slow* sets at least this fsync time. */
export const SLOW_SYNC_US = 100_000;

/** Whether a setting is what *Make a disk slow* sets. */
export const slowsDisk = ({ name, scope, value }: Setting): boolean =>
  name === 'fsync' && Boolean(scope) && typeof value === 'object' && value.minUs >= SLOW_SYNC_US;

export const disksOf = (servers: readonly string[]): Phrase =>
  servers.length === 1 ? phraseOf('#’s disk', named(servers[0] ?? '')) : phraseOf('# disks', servers.length);

/** Without a verb: “S1’s clock drift 50 %”, “PreVote on”. */
export const settingNote = (change: SettingChange): Phrase =>
  phraseOf('# #', subjectOf(change), valueWords(change));
