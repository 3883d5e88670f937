// Ends the author's captions when the run changes.
//
// A caption describes the run for which it was written. So the engine ends it when a reader gives a command (`say ""` in the scenario),
// and `withoutCaptions` does the same when the reader changes the start of the run. A caption with a condition (`say "…" while leader S1`)
// stays, and is true while the condition holds.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { identityOf } from '../../base/engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';

/** A note counts as a caption without a condition. */
export const isPlainCaption = ({ command }: TimedCommand): boolean =>
  command.type === 'note' || (command.type === 'say' && !command.condition);

const withoutPlainCaptions = (script: Scenario['script']) => script.filter((timed) => !isPlainCaption(timed));

/** Whether two scenarios differ at most in captions that have no condition. */
export function isSameRun(a: Scenario, b: Scenario): boolean {
  const run = (one: Scenario) => identityOf({ ...one, script: withoutPlainCaptions(one.script), endUs: 0 });
  return run(a) === run(b);
}

/** The same script without the captions that have no condition. */
export const withoutCaptions = (script: Scenario['script']): Scenario['script'] =>
  script.some(isPlainCaption)
    ? [{ atUs: 0, latestUs: 0, command: { type: 'say', text: '' } }, ...withoutPlainCaptions(script)]
    : script;

/** The same for a text, which keeps its steps. */
export function textWithoutCaptions(text: string): string {
  const { script, steps } = parseScenario(text);
  if (steps.length === 0) return editScenario(text, { script: withoutCaptions(script) });
  return editScenario(text, { captions: [] });
}
