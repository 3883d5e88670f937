// Loads *More…* when it is first asked for. It has the search and all controls, which most visits never need.

import { Lazy } from '../../../base/engine/lazy.ts';

export const MORE = new Lazy(
  async () => (await Promise.all([import('./more.ts'), import('../../style/later-sheets.ts')]))[0],
);
