// Loads what works with the history beyond recording it. Neither the opening nor a figure needs that.

import { Lazy } from '../../base/engine/lazy.ts';

export const HISTORY = new Lazy(() => import('./history-parts.ts'));
