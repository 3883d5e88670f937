// English needs no table of labels, so the others load on demand.

import { Lazy } from '../../base/engine/lazy.ts';

export const WORDING = new Lazy(() => import('./wording.ts'));
