// Loads what the stage shows of a puzzle.

import { Lazy } from '../../../base/engine/lazy.ts';

export const PUZZLE_VIEWS = new Lazy(() => import('./stage-views.ts'));
