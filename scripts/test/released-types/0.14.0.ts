// Uses what release 0.14.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

export const moment: RaftPlaygroundAttributes = { pointed: true, playable: '' };

export const stage: RaftPlaygroundAttributes = { drawer: 'space-time', panel: 'more' };

export const builtInPuzzle: RaftPlaygroundAttributes = {
  puzzle: 'lost-write',
  claim: 'up-to-date-vote',
  helped: true,
};

export const ownPuzzle: RaftPlaygroundAttributes = {
  task: 'Lose x=1.',
  goal: 'copies x=1 0',
  allow: 'elect, replicate',
  clue: 'Who lacks it?',
  solve: 'elect S3; replicate via S3',
  point: 'An acknowledged write survives.',
  impossible: 'up-to-date-vote',
};
