// Says what a rule guarantees, or that it is off.

import { RULES } from '../generated/rules.ts';
import type { RuleName, RulesOff } from './rules-off.ts';

/** Replaces sentences about what a server syncs first. */
export const SYNCS_LATER =
  'Servers sync only periodically in this run, so a power loss can erase what they rely on.';

/**
 * A sentence that is true while all these rules are on. If some of them are off, the result says so instead:
 * `This rule is off: a server votes for at most one candidate in a term (§5.2).`
 */
export function ifOn(off: RulesOff, rules: readonly RuleName[], sentence: string): string {
  if (off.has('sync-every') && rules.some((rule) => rule.startsWith('synced-'))) return SYNCS_LATER;
  const broken = rules.filter((rule) => off.has(rule));
  return broken.length === 0 ? sentence : broken.map(offText).join(' ');
}

const SENTENCES = new Map<string, readonly [section: string, sentence: string]>(
  RULES.map(([name, section, , sentence]) => [name, [section, sentence]]),
);

export const ruleText = (rule: RuleName): readonly [section: string, sentence: string] =>
  SENTENCES.get(rule) ?? ['', ''];

/** Says that a rule is off, and what it demands. */
export function offText(rule: RuleName): string {
  const [section, sentence] = ruleText(rule);
  return `This rule is off: ${sentence.charAt(0).toLowerCase()}${sentence.slice(1, -1)} (${section}).`;
}
