// Uses what release 0.11.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';
import remarkRaft, {
  type MarkdownFile,
  type MarkdownNode,
  type RemarkRaftOptions,
} from 'raft-playground/remark';

export const attributes: RaftPlaygroundAttributes = { flow: true, select: 'round.55', watched: '2s' };

const options: RemarkRaftOptions = { home: '/raft/', width: 700, theme: 'dark' };
const tree: MarkdownNode = { type: 'root', children: [{ type: 'code', lang: 'raft', value: 'raft 1' }] };
const file: MarkdownFile = { path: 'post.md', value: '' };

await remarkRaft(options)(tree, file);
