// Loads the page of a puzzle or a challenge.

import { Lazy } from '../../../base/engine/lazy.ts';

export const TASK_PAGE = new Lazy(() => import('./task-page.ts'));
