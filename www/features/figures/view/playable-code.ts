// Most figures are not `playable`, so that code loads on demand.

import { Lazy } from '../../../base/engine/lazy.ts';

export const PLAYABLE = new Lazy(async () => (await import('./playable-live.ts')).playableCard);
