// Names the rules that a run switches off. Without that, its picture looks like a fault of Raft.

import { startUsOf, timedSettings } from '../../base/engine/scenario.ts';
import { filledIn } from '../../base/translations/phrase.ts';
import type { Scenario } from '../../generated/engine.ts';

export interface DisabledRule {
  readonly name: string;
  /** Whether it is off from the first picture to the last. */
  readonly isThroughout: boolean;
}

/** The rules that are off at some time until `toUs`. One that is on again counts too, because its harm can show later. */
export function disabledRules(scenario: Scenario, toUs = Infinity): DisabledRule[] {
  const switches = timedSettings(scenario).filter(
    ({ atUs, setting }) => setting.name === 'rule' && atUs <= toUs,
  );
  const rules = new Map<string, DisabledRule>();
  for (const [i, { atUs, setting }] of switches.entries()) {
    const name = String(setting.scope);
    if (setting.value !== 'off' || rules.has(name)) continue;
    const on = switches
      .slice(i)
      .find((later) => later.setting.scope === name && later.setting.value === 'on');
    if (on?.atUs !== atUs) rules.set(name, { name, isThroughout: !on && atUs <= startUsOf(scenario) });
  }
  return [...rules.values()];
}

/** More rules than this are counted. */
const MOST_NAMED = 3;

/** Empty without rules. */
export function disabledRulesText(
  rules: readonly DisabledRule[],
  translate = (text: string) => text,
): string {
  if (rules.length === 0) return '';
  const label = (text: string, value: string | number) => filledIn(translate(text), value);
  const names = rules
    .slice(0, MOST_NAMED)
    .map(({ name, isThroughout }) => (isThroughout ? name : label('# (for part of the run)', name)));
  if (rules.length > MOST_NAMED) names.push(label('# more', rules.length - MOST_NAMED));
  return label(rules.length > 1 ? 'Raft rules off: #' : 'Raft rule off: #', names.join(', '));
}
