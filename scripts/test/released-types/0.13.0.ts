// Uses what release 0.13.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

export const briefAnswer: RaftPlaygroundAttributes = {
  asked: 'Who can lead?',
  answers: 'leader cluster',
  brief: true,
  deciding: '2',
  comment: 'S1 has crashed.',
};

export const talk: RaftPlaygroundAttributes = {
  present: true,
  lanes: '',
  others: '20_1_3.1\n600ms crash S3',
};
