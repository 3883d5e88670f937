// The opening needs none of these actions, so they load after it.

import { Lazy } from '../../base/engine/lazy.ts';

export const EVENT_ACTIONS = new Lazy(() => import('./event-actions.ts'));
