// Uses what release 0.10.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

export const attributes: RaftPlaygroundAttributes = {
  story: true,
  source: 'partition',
  variations: 'at 0 194000 crash S1',
  'what-if-after': '2',
  'client-names': 'C1=Ann',
  hide: 'changes what-if',
};
