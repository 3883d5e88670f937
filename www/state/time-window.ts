// Actions that change which part of the run the space-time diagram shows.

import { zoomWindow } from '../diagrams/geometry.ts';
import type { Action } from './actions.ts';
import type { State } from './state.ts';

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
