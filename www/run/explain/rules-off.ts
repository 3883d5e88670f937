// Finds the rules of the protocol that are switched off. An explanation must not claim what such a rule would guarantee.

import type { Frame, Setting } from '../../generated/engine.ts';
import type { RULES } from '../../generated/rules.ts';

export type RuleName = (typeof RULES)[number][0];
/** The rules that are switched off, and `sync-every` if servers sync only every so often. */
export type RulesOff = ReadonlySet<string>;

/** The rule that a setting switches, and whether it is off then. Empty for other settings. */
export function switchOf({ name, scope, value }: Setting): { rule: string; isOff: boolean }[] {
  if (name === 'sync-every') return [{ rule: name, isOff: value !== 0 }];
  return name === 'rule' ? [{ rule: String(scope), isOff: value === 'off' }] : [];
}

/** The rules that are off at the time of a frame. */
export const rulesOffIn = ({ settings }: Frame): RulesOff =>
  new Set(settings.flatMap(switchOf).flatMap(({ rule, isOff }) => (isOff ? [rule] : [])));
