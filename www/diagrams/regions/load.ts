// Loads the map and the cities, which only a scenario with regions needs.

import { Lazy } from '../../base/engine/lazy.ts';

export const REGIONS = new Lazy(() => import('./drawing.ts'));
