// Decides whether the stage's column is open, and whether it lists moves or events.

import type { Scenario } from '../../generated/engine.ts';
import type { Scene } from '../scene/scene.ts';
import { hasDrawer, screenOf } from '../scene/screen.ts';
import { isSmall } from './page-shape.ts';
import { hasTask } from './slots.ts';
import type { State } from './state.ts';

/** Whether the page is as large as a laptop's. */
export const hasRoomForFlow = ({ page: { width, height } }: State): boolean =>
  width >= 1200 && height >= 480 && height <= width;

/** Only the built-in Raft notes why it refuses, and what it counts. */
export const hasMoves = ({ protocol, program }: Scenario): boolean => protocol === 'raft' && program === null;

/** The id of the row in which the reader has selected something. */
export function selectedRound({ selection }: Scene): number | undefined {
  if (selection?.type === 'round') return selection.seq;
  return selection?.type === 'message' ? selection.round : undefined;
}

/** Whether the column's list is asked for: by the scene, or else by the visitor's last choice, or else by the default of a link. */
export const wantsList = (state: State): boolean =>
  state.scene.hasFlow ?? (!hasTask(state) && (state.prefersColumn ?? hasRoomForFlow(state)));

/** A run without moves has its events in their place. A smaller page has them only in the drawer. */
export function offersEvents(scenario: Scenario, state: State): boolean {
  if (hasMoves(scenario) || state.scene.pictures !== null) return false;
  return hasDrawer(state) && screenOf(state).isFreePlay && hasRoomForFlow(state);
}

export const hasEventColumn = (scenario: Scenario, state: State): boolean =>
  offersEvents(scenario, state) && wantsList(state);

/** Whether *Move by move* opens the column. On a small page it would cover the logs, and a task and a talk open it only on request. */
export const opensForMoves = (state: State): boolean =>
  !isSmall(state.page) && !hasTask(state) && !state.scene.isPresenting;
