// Loads the controls of *Move by move* when the switch is first used.

import { Lazy } from '../../../base/engine/lazy.ts';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import type { PageProps } from '../card.ts';

export const MOVE_BAR = new Lazy(() => import('./move-bar.ts'));

/** `null` while the switch is off, and until the code has loaded. */
export const moveByMoveViews = ({ viewModel }: PageProps): typeof MOVE_BAR.value =>
  isMoveByMove(viewModel.scenario) ? MOVE_BAR.request() : null;
