// The pace of a figure, where that is neither its story's nor a constant speed.

import { hasSteps } from '../../../base/engine/scenario.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { withAside } from '../../../run/explain/caption.ts';
import { hasOwnNarration, type Scene } from '../../../stage/scene/scene.ts';
import { speedAt } from '../../../stage/scene/speed.ts';
import { type Pace, readingSeconds } from '../../../stage/state/pace.ts';
import { resultStops, saidStops } from '../../../stage/state/stops/of-steps.ts';
import type { Lockstep } from './lockstep.ts';

/** Long enough to notice a step that has no sentence. */
const GLANCE_S = 0.4;

/** `isAdvancing`: Next plays to a stop, and the reader decides how long to stay there. */
export type Pacing = (scene: Scene, isAdvancing?: boolean) => Pace | null;

export function pacingOf(scenario: Scenario, lockstep: Lockstep | null): Pacing {
  return (scene, isAdvancing) => {
    const speed = scene.speed === null ? null : speedAt(scene.speed);
    if (lockstep) return lockstep.pace(speed);
    if (speed === null || isAdvancing || !hasSteps(scenario)) return null;
    // A result holds for only 1 µs, so at a constant speed nobody would see it.
    const range = { fromUs: 0, toUs: scenario.endUs };
    const pauses = [...saidStops(scenario, range), ...resultStops(scenario, range)];
    const pace = [{ fromUs: 0, speed }];
    for (const stop of pauses.sort((a, b) => a.atUs - b.atUs)) {
      const { atUs, isSaid } = stop;
      const isShown = isSaid ? scene.narration !== 'none' : !hasOwnNarration(scene);
      const seconds = isShown ? readingSeconds(withAside(stop)) : GLANCE_S;
      pace.push({ fromUs: atUs, speed: 1e-6 / seconds }, { fromUs: atUs + 1, speed });
    }
    return pace;
  };
}
