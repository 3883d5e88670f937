// The rules of the protocol, each with a label and a description.

import { ruleText } from '../explain/rule-sentences.ts';
import { SWITCH_LABELS } from '../explain/switch-labels.ts';
import { withSpaces } from '../explain/violations.ts';
import { RULES as ENGINE_RULES } from '../generated/rules.ts';
import { t, withLabels } from '../translations/t.ts';

export interface Rule {
  readonly name: string;
  readonly label: string;
  /** What the rule says, the section where it is written, and the property that it protects. */
  readonly description: string;
}

type Chapters = typeof SWITCH_LABELS;
type Labelled = { [Title in keyof Chapters]: keyof Chapters[Title] }[keyof Chapters];

// A rule of the engine without a label does not compile.
const rules = new Map(ENGINE_RULES.map((rule) => [rule[0] satisfies Labelled as string, rule]));

/** All rules, by chapter. */
export const RULE_CHAPTERS: readonly { readonly title: string; readonly rules: readonly Rule[] }[] =
  Object.entries(SWITCH_LABELS).map(([title, labels]) => ({
    title,
    rules: Object.entries(labels).map(([name, label]) => ({
      name,
      label,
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
