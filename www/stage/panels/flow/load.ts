// The code of the message flow, which loads after the stage is usable.

import { Lazy } from '../../../base/engine/lazy.ts';

export const FLOW = new Lazy(() => import('./column.ts'));
