// Loads the stops of a run, and the sentence of a paused moment.

import { Lazy } from '../../../base/engine/lazy.ts';

export const STOPS = new Lazy(() => import('./moment.ts'));
