// The stills of a `storyboard`: the run at each of the author's sentences, or else after each of its steps.

import { STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { SessionView } from '../../engine/engine.ts';
import { hasSteps } from '../../engine/scenario.ts';
import { type Sliced, seekInSlices } from '../../engine/sliced.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import type { Scene } from '../../scene/scene.ts';
import { type Stop, saidStops, stopsOfSteps } from './stops.ts';

export interface Still {
  readonly frame: Frame;
  readonly text: string;
  /** Whether it has only its letter. */
  readonly isSilent: boolean;
}

/** More would be a film, which the figure can play. Steps give a still each, so they may use all letters. */
export const maxStills = (scenario: Scenario): number => (hasSteps(scenario) ? 26 : 12);

/** The frame at a session's playhead, with as much of the logs as the stage has. */
export const stageFrame = (session: SessionView, logFrom: number | null): Frame =>
  session.frame(logFrom ?? 0, STAGE_COLUMNS + 3);

export const storyboardStops = (scenario: Scenario, range: Ui['window']): Stop[] =>
  hasSteps(scenario) ? stopsOfSteps(scenario, range) : saidStops(scenario, range);

/** Leaves the playhead where it is. A sentence whose condition does not hold gets no still. */
export function* stillsOf(
  session: SessionView,
  range: Ui['window'],
  { logFrom, narration }: Scene,
): Sliced<Still[]> {
  const playheadUs = session.atUs();
  const scenario = session.scenario();
  const stills: Still[] = [];
  for (const { atUs, text } of storyboardStops(scenario, range).slice(0, maxStills(scenario))) {
    yield* seekInSlices(session, atUs);
    const frame = stageFrame(session, logFrom);
    if (frame.said !== text || frame.saidHolds !== false)
      stills.push({ frame, text, isSilent: narration === 'none' });
  }
  session.seek(playheadUs);
  return stills;
}
