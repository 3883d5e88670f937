// Removes commands from a scenario. A new `script` would replace its steps by times, so a scenario with steps loses steps instead.

import type { ScenarioChanges } from '../../base/engine/engine.ts';
import type { Command, Scenario } from '../../generated/engine.ts';

/** The changes that remove these commands. Steps also lose their expectations, which were meant for the original. */
export function withoutCommands(
  { script, steps }: Scenario,
  isRemoved: (command: Command) => boolean,
): ScenarioChanges {
  if (steps.length === 0) return { script: script.filter(({ command }) => !isRemoved(command)) };
  const times = new Set(script.filter(({ command }) => isRemoved(command)).map(({ atUs }) => atUs));
  // `start` has the time of the step before it.
  const kept = steps.filter(
    ({ kind, result }) => kind === 'start' || (kind !== 'expect' && !(result && times.has(result.fromUs))),
  );
  return { steps: kept.map(({ text }) => text) };
}
