// The built-in puzzles load on demand, because a post's own puzzle does without them.

import { Lazy } from '../../base/engine/lazy.ts';

export const CATALOG = new Lazy(() => import('./catalog.ts'));
