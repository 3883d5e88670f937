// The stops that a scenario states itself: its `say` lines, and the results of its steps.

import type { Ui } from '../../../diagrams/types.ts';
import type { Scenario } from '../../../generated/engine.ts';
import type { Caption } from '../../../run/explain/caption.ts';
import { sayLines } from '../../../run/explain/say-lines.ts';
import { isReported, resultSentence } from '../../../run/explain/steps/results.ts';
import type { Scene } from '../../scene/scene.ts';

/** A moment at which *Next* stops. The text is empty if the stop has no sentence of its own. */
export interface Stop extends Caption {
  readonly atUs: number;
  /** Whether it is a `say` line. */
  readonly isSaid?: boolean;
  /** Where playback has finished pausing for this stop, if that is more than 1 µs later. */
  readonly leavesUs?: number;
}

export const within = ({ fromUs, toUs }: Ui['window'], stops: readonly Stop[]): Stop[] =>
  stops.filter(({ atUs }) => fromUs <= atUs && atUs <= toUs);

/** The `say` lines. One with a random time counts when it has certainly been said. */
export function saidStops(scenario: Scenario, range: Ui['window']): Stop[] {
  const stops: Stop[] = [];
  for (const { latestUs: atUs, text, phrases } of sayLines(scenario))
    if (text !== '') stops.push({ atUs, text, phrases, isSaid: true });
  return within(range, stops);
}

export function resultStops({ steps }: Scenario, range: Ui['window']): Stop[] {
  const stops: Stop[] = [];
  for (const { text, kind, result } of steps) {
    if (kind === 'start' && result?.toUs === range.fromUs) stops.length = 0; // the last step of the set-up ends here too
    if (isReported(result)) stops.push(resultSentence(text, result));
  }
  return within(range, stops);
}

/** By default, the `say` lines and the last result after them, or else all results. */
export function stopsOfSteps(scenario: Scenario, range: Ui['window'], which: Scene['stops']): Stop[] {
  const [said, results] = [saidStops(scenario, range), resultStops(scenario, range)];
  const lastUs = said.at(-1)?.atUs;
  if (lastUs === undefined) return results;
  if (which === 'all') {
    // A `say` comes 1 µs after the step above it and has the same picture, so the two share a stop.
    const unsaid = results.filter(({ atUs }) => !said.some((one) => one.atUs === atUs + 1));
    return [...said, ...unsaid].sort((a, b) => a.atUs - b.atUs);
  }
  // After a final `say ""`, the steps speak for themselves again. That is where a reader's steps go.
  const silentUs =
    scenario.script.find(({ atUs, command }) => command.type === 'say' && atUs > lastUs)?.atUs ?? Infinity;
  const end = results.filter(({ atUs }) => lastUs < atUs && atUs < silentUs).slice(-1);
  return [...said, ...end, ...results.filter(({ atUs }) => atUs > silentUs)];
}
