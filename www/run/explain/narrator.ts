// Loads the automatic narration. The opening has its own sentences, so a first visit does not wait for it.

import { Lazy } from '../../base/engine/lazy.ts';

export const NARRATOR = new Lazy(async () => (await import('./steps.ts')).Narrator);
