// Decides which sentence the page shows about the run: the author's caption while it is true, otherwise a summary of the cluster.
//
// A caption describes the run for which it was written. So the engine ends it when a reader gives a command (`say ""` in the scenario),
// and `withoutCaptions` does the same when the reader changes the start of the run. A caption with a condition (`say "…" while leader S1`)
// stays, and is true while the condition holds.

import { editScenario, parseScenario, type SessionView } from '../engine/engine.ts';
import { identityOf } from '../engine/scenario.ts';
import { summary } from '../explain/summary.ts';
import type { Frame, Scenario, TimedCommand } from '../generated/engine.ts';

/** The sentence for this moment; `null` if the author has not said anything yet. */
export function captionOf(frame: Frame): string | null {
  const { said, saidHolds } = frame;
  if (said === null) return null;
  return said !== '' && saidHolds !== false ? said : summary(frame);
}

/** A caption also speaks of what follows it at once. */
const SAME_MOMENT_US = 5_000;

/** When the caption was said, if a server has changed its role or term, or has stopped or started since. Otherwise `null`. */
export function pastCaptionUs(
  { said, atUs }: Frame,
  { script }: Scenario,
  session: SessionView,
): number | null {
  if (!said) return null;
  const line = script.findLast(
    (one) => one.atUs <= atUs && one.command.type === 'say' && one.command.text === said,
  );
  if (!line || !isPlainCaption(line)) return null;
  const sinceUs = line.latestUs + SAME_MOMENT_US;
  if (atUs <= sinceUs) return null;
  const { spans } = session.timelineLanes(sinceUs, atUs, false).lanes;
  return spans.some(({ fromUs }) => fromUs > sinceUs && fromUs <= atUs) ? line.atUs : null;
}

/** A note counts as a caption without a condition. */
const isPlainCaption = ({ command }: TimedCommand): boolean =>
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
