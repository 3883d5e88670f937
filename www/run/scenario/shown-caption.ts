// Decides which sentence the page shows about the run: the author's caption while it is true, otherwise a summary of the cluster.

import type { Frame } from '../../generated/engine.ts';
import { summary } from '../explain/summary.ts';

/** The sentence for this moment; `null` if the author has not said anything yet. */
export function captionOf(frame: Frame): string | null {
  const { said, saidHolds } = frame;
  if (said === null) return null;
  return said !== '' && saidHolds !== false ? said : summary(frame);
}
