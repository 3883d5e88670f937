// The extensions of Raft that a visitor can switch on, and the settings behind them.

import { timedSettings } from '../../base/engine/scenario.ts';
import type { Scenario, Setting } from '../../generated/engine.ts';

/** URLs of *Your own case* contain these names. */
export const RULE_OPTIONS = ['pre-vote', 'check-quorum', 'leases'] as const;
export type RuleOption = (typeof RULE_OPTIONS)[number];

/** The options that are on, in the order of `RULE_OPTIONS`. Empty for Raft as in the paper. */
export type RuleSet = readonly RuleOption[];

/** The first setting decides whether the option is on: with stickiness a leader holds a lease, however clients read. */
const SETTINGS: Readonly<Record<RuleOption, readonly [Setting, ...Setting[]]>> = {
  'pre-vote': [{ name: 'pre-vote', value: 'on' }],
  'check-quorum': [{ name: 'check-quorum', value: 'on' }],
  leases: [
    { name: 'stickiness', value: 'on' },
    { name: 'reads', value: 'lease' },
  ],
};

export const settingsOf = (rules: RuleSet): Setting[] => rules.flatMap((rule) => SETTINGS[rule]);

/** The rules of the whole cluster at a time; by default, after the last command. */
export function rulesOf(scenario: Scenario, atUs = Infinity): RuleSet {
  const given = timedSettings(scenario).filter((one) => one.atUs <= atUs && !one.setting.scope);
  return RULE_OPTIONS.filter((rule) => {
    const [{ name, value }] = SETTINGS[rule];
    return given.findLast(({ setting }) => setting.name === name)?.setting.value === value;
  });
}

export const withRule = (rules: RuleSet, rule: RuleOption, isOn: boolean): RuleSet =>
  RULE_OPTIONS.filter((one) => (one === rule ? isOn : rules.includes(one)));
