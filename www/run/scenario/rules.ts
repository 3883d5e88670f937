// The rules of the protocol, each with a label and a description.

import groups from 'virtual:topics/rules';
import { t, withLabels } from '../../base/translations/t.ts';
import { RULES as ENGINE_RULES } from '../../generated/rules.ts';
import { ruleText } from '../explain/rule-sentences.ts';
import { type SWITCH_LABELS, switchLabel } from '../explain/switch-labels.ts';
import { withSpaces } from '../explain/violations.ts';
import type { TopicGroup } from './topics.ts';

export interface Rule {
  readonly name: string;
  readonly label: string;
  /** What the rule says, the section where it is written, and the property that it protects. */
  readonly description: string;
}

// A rule of the engine without a label does not compile.
const rules = new Map(
  ENGINE_RULES.map((rule) => [rule[0] satisfies keyof typeof SWITCH_LABELS as string, rule]),
);

export const RULE_GROUPS: readonly TopicGroup<Rule>[] = groups.map((group) => ({
  ...group,
  items: group.items.map((name) => ({
    name,
    label: switchLabel(name),
    description: withLabels(undefined, () => descriptionOf(name)),
  })),
}));

export { switchLabel as labelOf } from '../explain/switch-labels.ts';

/** In the language of `t`. */
export function descriptionOf(name: string): string {
  const rule = rules.get(name);
  if (!rule) return '';
  const [section, sentence] = ruleText(rule[0]);
  return t('# (#) Without this rule, # can be violated.', sentence, section, t(withSpaces(rule[2])));
}
