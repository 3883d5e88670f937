// The painters for the command line, which cannot load code on demand.

import { paintCompare } from './on-demand/compare.ts';
import type { Painters } from '../state/figure/painters.ts';
import { paintSequence } from './on-demand/sequence.ts';
import { paintSpaceTime } from './on-demand/space-time.ts';

export const ALL_PAINTERS: Painters = {
  'space-time': paintSpaceTime,
  sequence: paintSequence,
  compare: paintCompare,
};
