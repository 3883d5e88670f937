// Actions that change which part of the run the space-time diagram shows.

import { clamp, clampWindow, type Window, zoomWindow } from '../../diagrams/geometry.ts';
import { INITIAL_SCENE } from '../scene/scene.ts';
import { drawerOf, screenOf } from '../scene/screen.ts';
import type { Action } from './actions.ts';
import type { State } from './state.ts';

/** The lengths of a window that nobody has chosen. A phone has fewer pixels to tell the arrows apart. */
const RECENT_US = { least: 100_000, narrow: 150_000, wide: 300_000 };
const NARROW_BELOW = 600;
/** The playhead has the same place as during playback, so the window does not jump when the run goes on. */
const PAST_SHARE = 0.8;

const lengthOf = ({ fromUs, toUs }: Window): number => toUs - fromUs;

/** Whether the drawer's diagram shows the current move, and not the scene's window. At a fixed pace, it follows the playhead instead. */
export function followsMove(state: State): boolean {
  const { layout, pace } = screenOf(state);
  const isFree = layout === 'stage' && pace !== 'fixed' && state.scene.clip === null;
  return isFree && !state.hasOwnWindow && drawerOf(state) === 'space-time';
}

/**
 * The window with which the drawer opens on a paused run: mostly the time before the playhead. It keeps the length of `current` if
 * that was changed. `null` where the window is chosen otherwise.
 */
export function recentWindow(state: State, current = INITIAL_SCENE.window): Window | null {
  const { atUs, playing, clip, mode } = state.scene;
  if (screenOf(state).pace !== 'fixed' && !state.hasOwnWindow) return null;
  if (playing || clip || atUs === 0 || mode.type !== 'play' || drawerOf(state) === 'none') return null;
  let lengthUs = lengthOf(current);
  if (lengthUs === lengthOf(INITIAL_SCENE.window)) {
    const isNarrow = state.page.width > 0 && state.page.width < NARROW_BELOW;
    lengthUs = clamp(atUs / PAST_SHARE, RECENT_US.least, isNarrow ? RECENT_US.narrow : RECENT_US.wide);
  }
  const fromUs = atUs - PAST_SHARE * lengthUs;
  return clampWindow(fromUs, fromUs + lengthUs);
}

/** Multiplies the length of the window by `factor`. The playhead keeps its place in the diagram if it is visible. */
export function zoomWindowAction({ scene: { window, atUs } }: State, factor: number): Action {
  const isVisible = atUs >= window.fromUs && atUs <= window.toUs;
  const center = isVisible ? atUs : (window.fromUs + window.toUs) / 2;
  return { type: 'windowMoved', ...zoomWindow(window, factor, center) };
}

/** Shows the whole run, with a little space after its end. */
export const showWholeRunAction = (endUs: number): Action => ({
  type: 'windowMoved',
  fromUs: 0,
  toUs: Math.max(1000, endUs * 1.02),
});
