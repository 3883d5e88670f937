// The expectations of the scenario language, for the editor.

import type { Word } from './vocabulary.ts';

/** Each description is the condition under which the expectation holds. */
export const EXPECTATIONS: readonly Word[] = [
  { name: 'violation', example: 'ElectionSafety', description: 'This property has been violated by then.' },
  { name: 'no-violation', example: '', description: 'No property has been violated by then.' },
  {
    name: 'linearizable',
    example: '',
    description: 'The results of all operations by then could come from a single copy of the data.',
  },
  {
    name: 'not-linearizable',
    example: '',
    description: 'The results of the operations by then could not come from a single copy of the data.',
  },
  {
    name: 'leader',
    example: 'S3',
    description: 'This server has the highest term of all running servers that believe they are the leader.',
  },
  { name: 'no-leader', example: '', description: 'No running server believes it is the leader.' },
  {
    name: 'role',
    example: 'follower',
    description: 'The server has this role: follower, pre-candidate, candidate or leader.',
  },
  { name: 'term', example: '3', description: 'This is the server’s current term.' },
  {
    name: 'voted-for',
    example: 'S1',
    description: 'This is the server’s vote in its current term: a server, or nobody.',
  },
  {
    name: 'log',
    example: '1 1 2',
    description: 'The entries of the server’s log have these terms, from the first entry on. Or: empty.',
  },
  { name: 'committed', example: '4', description: 'This is the server’s commit index.' },
  { name: 'state', example: 'x=2', description: 'The server’s state machine has this value for this key.' },
  { name: 'no-state', example: 'x', description: 'The server’s state machine has no value for this key.' },
  {
    name: 'blocked',
    example: '',
    description:
      'Two-phase commit: the server has voted for a transaction, has asked for the decision without success, and keeps the key locked.',
  },
  { name: 'not-blocked', example: '', description: 'Two-phase commit: the server is not blocked.' },
  {
    name: 'can-win',
    example: 'S1 S2',
    description: 'Given the logs on disk, exactly these servers can win the next election. Or: nobody.',
  },
  {
    name: 'entry',
    example: '2 safe',
    description:
      'The fate of the entry at this index on the server’s disk: safe, can-be-lost or will-be-lost.',
  },
  {
    name: 'can-arise',
    example: '',
    description: 'Some run can produce the logs on disk without exceeding the servers’ highest term.',
  },
  {
    name: 'cannot-arise',
    example: '',
    description: 'No run can produce the logs on disk without exceeding the servers’ highest term.',
  },
];
