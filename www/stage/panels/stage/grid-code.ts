// Loads grid.ts, which the opening does not need.

import { Lazy } from '../../../base/engine/lazy.ts';

export const GRID = new Lazy(() => import('./grid.ts'));
