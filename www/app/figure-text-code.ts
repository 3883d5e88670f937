// Loads figure-text.ts. The page waits for it before it opens anything but the opening, and an embed has it from the start.

import { Lazy } from '../base/engine/lazy.ts';

export const FIGURE_TEXT = new Lazy(() => import('./figure-text.ts'));
