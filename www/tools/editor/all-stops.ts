// The first `say` takes the steps out of a figure's stops. `#| stops: all` keeps them, so the editor writes or offers that line.

import type { LineResult } from '../../app/text-editor/line-results.ts';
import { hasCommand, startUsOf } from '../../base/engine/scenario.ts';
import { stopsOfCase } from '../../features/figures/state/divergence.ts';
import { usesStops } from '../../features/figures/state/ineffective-fields.ts';
import { count } from '../../run/explain/format.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
import { stopsOfSteps } from '../../stage/state/stops/of-steps.ts';
import type { Reading } from './reading.ts';

export const withAllStops = (text: string): string => withFields(text, new Map([['stops', 'all']]));

const leavesStopsOpen = ({ isTimed, scene }: Reading): boolean =>
  !isTimed && !scene.stops && usesStops(withDefaults(scene));

/** An author who has sentences already has seen what they do to the stops, and may want that. */
export const wouldLoseStops = (reading: Reading): boolean =>
  leavesStopsOpen(reading) && !hasCommand(reading.scenario, ({ type }) => type === 'say');

/** The result of the first `say` line, if Next skips steps because of it. */
export function skippedStepsResult(reading: Reading): [line: number, LineResult][] {
  const { text, scenario, scene, lines } = reading;
  const [first, second] = lines.filter(({ step }) => step?.kind === 'caption' || step?.kind === 'condition');
  if (!first || !leavesStopsOpen(reading)) return [];
  const range = scene.clip ?? { fromUs: startUsOf(scenario), toUs: scenario.endUs };
  const { cases } = scenario;
  const stops = (which: 'all' | 'say') =>
    cases ? stopsOfCase(scenario, cases.sharedSteps, range, which) : stopsOfSteps(scenario, range, which);
  const skipped = stops('all').length - stops('say').length;
  if (skipped <= 0) return [];
  const offer = {
    label: 'To stop at each step, write',
    choices: [{ label: '#| stops: all', name: 'Write #| stops: all', edited: () => withAllStops(text) }],
    // A story with several sentences is usually meant to stop only at them.
    needsCursor: second !== undefined,
  };
  return [[first.line, { text: `Next skips ${count(skipped, 'step')}`, look: 'plain', offer }]];
}
