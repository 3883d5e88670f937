// Loads what the stage shows of a puzzle.

import { Lazy } from '../../../base/engine/lazy.ts';
import type { State } from '../../../stage/state/state.ts';

export const PUZZLE_VIEWS = new Lazy(() => import('./stage.ts'));

/** `null` without a puzzle. Its controller has loaded this code before it reports any progress. */
export const puzzleViews = ({ puzzle }: State): typeof PUZZLE_VIEWS.value => puzzle && PUZZLE_VIEWS.value;
