// Sentences of the course that are false without a qualification. Each row has that qualification, and a run that shows why it is needed.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { checkRun } from '../../../embed/ahead/mistakes.ts';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

/** Figure 8 without no-ops, up to (c): the entry of term 1 is on three servers, and S5 has one of term 2. */
const FIGURE_8 = `servers 5; clients 2; set no-op off; leader S1; put x=1 to S2; crash S1; elect S5 by S3 S4; C2 put y=2 to nobody
crash S5; restart S1; elect S1 by S2 S3; replicate to S2 S3; expect log 1 on S1 S2 S3`;
/** S5 wins, although two of its voters have the entry of term 1, and it does not. */
const S5_WINS = 'crash S1; restart S5; leader S5; expect log 2 on S2..S5';

test.each([
  [
    ['topics/figure-8.md', 'puzzles/figure-8.md'],
    'safe once a leader that has it copies',
    `${FIGURE_8}; ${S5_WINS}; clients 3; C3 put z=3 via S5; expect committed 2 on S5; expect no-state x on S5`,
  ],
  [
    ['topics/voting-rule.md', 'puzzles/acknowledged-write.md'],
    'Figure 8',
    `off own-term-commit; ${FIGURE_8}; expect committed 1 on S1; ${S5_WINS}; expect violation LeaderCompleteness`,
  ],
  [
    ['lessons/06-figure-8/lesson.md'],
    'The own-term rule prevents this, with or without a no-op.',
    `${FIGURE_8}; expect committed 0 on S1; ${S5_WINS}; expect no-violation`,
  ],
  [
    ['puzzles/split-vote.md'],
    'If all five servers vote',
    'servers 5; crash S5; try elect S1 by S2; try elect S3 by S4; expect term 1; expect no-leader',
  ],
  [
    ['topics/elections.md', 'lessons/02-elections/lesson.md'],
    'server that sees a higher term adopts it',
    'servers 3; leader S1; put x=1 to S2; try elect S3; expect term 2; expect role follower on S1; expect no-leader',
  ],
  [
    ['topics/disks.md'],
    'its current term, its vote and its new entries',
    'servers 3; leader S1; put x=1 to S2; try elect S3; power-off S2; expect term 2 on S2; expect voted-for nobody on S2',
  ],
  [
    ['topics/alternatives.md'],
    'solves a different one, atomic commit',
    'protocol two-phase-commit; servers 3; @0ms crash S3; @1ms put x=1 via S1; @2s end; expect no-state x',
  ],
  [
    ['puzzles/late-message.md'],
    'a leader’s late message',
    'servers 3; leader S1; hold all C1->S1; try put x=1 via S1; elect S2; elect S1; deliver all C1->S1; replicate; expect state x=1',
  ],
  [
    ['lessons/08-clients/lesson.md'],
    'With sessions and safe reads',
    'servers 3; leader S1; put x=1; put x=2 to S2; get x stale via S3; expect not-linearizable',
  ],
  [
    ['topics/clients.md'],
    'The client numbers its requests, and the servers record in a session',
    'servers 3; off client-session; leader S1; drop Response S1->C1; put x=1; retry; expect violation ExactlyOnce',
  ],
])('%j say “%s”', (files, qualification, run) => {
  for (const file of files) expect(readFileSync(file, 'utf8')).toContain(qualification);
  expect(checkRun(`raft 1\n${run}\n`).errors).toEqual([]);
});
