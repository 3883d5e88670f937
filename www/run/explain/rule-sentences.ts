// Says what a rule guarantees, or that it is off.

import { t, translatable } from '../../base/translations/t.ts';
import { RULES } from '../../generated/rules.ts';
import { clauseOf, sentences } from './in-language.ts';
import type { RuleName, RulesOff } from './rules-off.ts';

/** Replaces sentences about what a server syncs first. */
export const SYNCS_LATER = translatable(
  'Servers sync only periodically in this run, so a power loss can erase what they rely on.',
);

/**
 * A sentence that is true while all these rules are on. If some of them are off, the result says so instead:
 * `This rule is off: a server votes for at most one candidate in a term (§5.2).`
 */
export function ifOn(off: RulesOff, rules: readonly RuleName[], sentence: string): string {
  if (off.has('sync-every') && rules.some((rule) => rule.startsWith('synced-'))) return t(SYNCS_LATER);
  const broken = rules.filter((rule) => off.has(rule));
  return broken.length === 0 ? sentence : sentences(...broken.map(offText));
}

const SENTENCES = new Map<string, readonly [section: string, sentence: string]>(
  RULES.map(([name, section, , sentence]) => [name, [section, sentence]]),
);

export function ruleText(rule: RuleName): readonly [section: string, sentence: string] {
  const [section = '', sentence = ''] = SENTENCES.get(rule) ?? [];
  return [
    section.replace('erratum to thesis', t('erratum to thesis')).replace('thesis', t('thesis')),
    t(sentence),
  ];
}

/** Says that a rule is off, and what it demands. */
export function offText(rule: RuleName): string {
  const [section, sentence] = ruleText(rule);
  return t('This rule is off: # (#).', clauseOf(sentence), section);
}
