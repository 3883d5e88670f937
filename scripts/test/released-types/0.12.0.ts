// Uses what release 0.12.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';
import type { MarkdownFile } from 'raft-playground/remark';

export const answer: RaftPlaygroundAttributes = {
  asked: 'Who can lead?',
  answers: 'cluster leader',
  answered: '900ms',
  replay: true,
};

export const analyses: RaftPlaygroundAttributes['analysis'][] = ['auto', 'all', 'none'];
export const reasons: RaftPlaygroundAttributes['reasons'][] = ['cluster', 'leader', 'writes', 'reads'];

export const fileOfMdsvex: MarkdownFile = { filename: 'post.svx', contents: '' };
