// Reads settings. A frame lists those that the scenario or a command has given. All others have their defaults.

import type { Scope, Setting, TimeRange, Value } from '../../generated/engine.ts';
import { DEFAULTS, type SettingValues } from '../../generated/settings.ts';

export type Settings = readonly Setting[];
export type SettingName = keyof SettingValues;
export type Link = Extract<Scope, { from: string }>;

export const isLink = (scope: Setting['scope']): scope is Link =>
  typeof scope === 'object' && scope !== null && 'from' in scope;

/** A scope for the reader: `S1`, `S1 → S2`, `europe ↔ us`. Empty for all servers and links. */
export function scopeText(scope: Setting['scope']): string {
  if (!scope || typeof scope === 'string') return scope ?? '';
  return isLink(scope) ? `${scope.from} → ${scope.to}` : scope.regions.join(' ↔ ');
}

/** Tells what a setting is for from all that others are for. */
export const targetOf = ({ name, scope }: Pick<Setting, 'name' | 'scope'>): string =>
  `${name} ${scopeText(scope)}`;

const indexes = new WeakMap<Settings, ReadonlyMap<string, Setting>>();

/** What was given for a server, link or rule, or else for all of them. */
export function givenFor(
  settings: Settings,
  name: SettingName,
  scope: Scope | null = null,
): Setting | undefined {
  const index = indexes.get(settings) ?? new Map(settings.map((one) => [targetOf(one), one]));
  indexes.set(settings, index);
  return index.get(targetOf({ name, scope })) ?? index.get(targetOf({ name }));
}

/** The value of a setting: `settingValue(settings, 'latency', { from: 'S1', to: 'S2' }).maxUs`. */
export const settingValue = <N extends SettingName>(
  settings: Settings,
  name: N,
  scope: Scope | null = null,
): SettingValues[N] => (givenFor(settings, name, scope)?.value ?? DEFAULTS[name]) as SettingValues[N];

/** How long a follower waits for a silent leader. One that polls can just miss the silence, and then needs another timeout. */
export function leaderWait(settings: Settings, server: string | null = null): TimeRange {
  const { minUs, maxUs } = settingValue(settings, 'election-timeout', server);
  return { minUs, maxUs: settingValue(settings, 'follower-timer') === 'polling' ? minUs + maxUs : maxUs };
}

/** Whether a rule of the protocol is on. */
export const isOn = (settings: Settings, rule: string): boolean =>
  settingValue(settings, 'rule', rule) === 'on';

/** The servers, links or rules that have their own value of a setting. */
export const exceptions = <N extends SettingName>(
  settings: Settings,
  name: N,
): { readonly scope: Scope; readonly value: SettingValues[N] }[] =>
  settings.flatMap((one) =>
    one.name === name && one.scope ? [{ scope: one.scope, value: one.value as SettingValues[N] }] : [],
  );

const partsOf = (value: Value): unknown[] =>
  typeof value === 'object'
    ? [value.minUs, value.maxUs, value.rare?.minUs, value.rare?.maxUs, value.rare?.ppm]
    : [value];

export const isSameValue = (a: Value, b: Value): boolean => String(partsOf(a)) === String(partsOf(b));

/** The value to which a setting can be reset: the one at the start if a command has changed it, otherwise the default. `null` if it has it. */
export function resetValue(
  settings: Settings,
  name: SettingName,
  scope: Scope | null = null,
  defaults: Settings = [],
): Value | null {
  const resetTo = givenFor(settings, name, scope)?.atStart ?? settingValue(defaults, name);
  return isSameValue(settingValue(settings, name, scope), resetTo) ? null : resetTo;
}
