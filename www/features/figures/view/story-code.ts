// Most figures are no stories, so that code loads on demand.

import { Lazy } from '../../../base/engine/lazy.ts';

export const STORY = new Lazy(() => import('./story.ts'));
