// Loads view-details.ts. Only the opening is drawn before it has arrived.

import { Lazy } from '../../base/engine/lazy.ts';

export const VIEW_DETAILS = new Lazy(() => import('./view-details.ts'));
