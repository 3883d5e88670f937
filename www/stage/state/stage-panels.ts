// What the panel Timeouts keeps in the page's state.

import type { Setting } from '../../generated/engine.ts';

export interface StagePanels {
  /** What the timeouts do. */
  readonly report: string;
  /** The setting whose slider the reader holds, and its value there. */
  readonly draft: Setting | null;
}
