// Decides whether the stage has room for its column, and whether that lists moves or events.

import type { Scenario } from '../../generated/engine.ts';
import { hasDrawer, screenOf } from '../scene/screen.ts';
import type { State } from './state.ts';

/** Whether the flow fits beside the cluster and the logs. Otherwise it takes the place of the logs. */
export const hasRoomForFlow = ({ page: { width, height } }: State): boolean =>
  width >= 1200 && height >= 480 && height <= width;

/** Only the built-in Raft notes why it refuses, and what it counts. */
export const hasMoves = ({ protocol, program }: Scenario): boolean => protocol === 'raft' && program === null;

/** A run without moves has its events in their place. */
export function hasEventColumn(scenario: Scenario, state: State): boolean {
  if (hasMoves(scenario) || state.scene.pictures !== null) return false;
  return hasDrawer(state) && screenOf(state).isFreePlay && hasRoomForFlow(state);
}
