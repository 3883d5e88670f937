// Uses what release 0.3.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

declare const given: {
  controls: 'all' | 'explore' | 'time' | 'play' | 'none';
};
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;
