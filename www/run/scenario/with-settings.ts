// The same scenario with other settings from the start.

import type { ScenarioChanges } from '../../base/engine/engine.ts';
import type { Settings } from '../../base/engine/settings.ts';
import type { Scenario, Setting } from '../../generated/engine.ts';
import { withoutCommands } from './edit-steps.ts';

/**
 * The changes that give a scenario these settings from its start. A rule that is switched on stays on. What the author expected was expected
 * without them, so it goes.
 */
export function withSettings(scenario: Scenario, others: Settings): ScenarioChanges {
  const isReplaced = (old: Setting) =>
    others.some(({ name, scope }) => name === old.name && (name !== 'rule' || scope === old.scope));
  return {
    settings: [
      ...scenario.settings.filter((old) => !isReplaced(old)),
      ...others.filter(({ name, value }) => name !== 'rule' || value === 'off'),
    ],
    ...withoutCommands(
      scenario,
      (command) => command.type === 'set' && command.setting.name === 'rule' && isReplaced(command.setting),
    ),
    expects: [],
  };
}
