// Most figures are no puzzles, so that code loads on demand.

import { Lazy } from '../../../base/engine/lazy.ts';

export const PUZZLE = new Lazy(() => import('./figure.ts'));
