// Loads present.ts, which only a lecturer needs.

import { Lazy } from '../../../base/engine/lazy.ts';

export const PRESENT = new Lazy(() => import('./present.ts'));
