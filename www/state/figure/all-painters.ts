// The painters for the command line, which cannot load code on demand.

import { paintCompare } from './compare.ts';
import type { Painters } from './painters.ts';
import { paintSequence } from './sequence.ts';
import { paintSpaceTime } from './space-time.ts';

export const ALL_PAINTERS: Painters = {
  'space-time': paintSpaceTime,
  sequence: paintSequence,
  compare: paintCompare,
};
