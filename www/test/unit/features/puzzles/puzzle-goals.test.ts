// Goals are judged rightly, and the moves that an author allows are offered. `puzzle-oracle.long.test.ts` tries random goals and moves.

import { beforeAll, describe, expect, test } from 'vitest';
import { plainText, rendered } from '../../../../base/translations/phrase.ts';
import { ALLOWED_KINDS } from '../../../../features/puzzles/allowed.ts';
import { EVENT_NAMES } from '../../../../features/puzzles/event-names.ts';
import { parseGoal } from '../../../../features/puzzles/goal.ts';
import { PuzzleJudge } from '../../../../features/puzzles/judge.ts';
import { puzzleMistakes } from '../../../../features/puzzles/mistakes.ts';
import { movesOf } from '../../../../features/puzzles/offers.ts';
import { type Puzzle, readPuzzleText } from '../../../../features/puzzles/puzzle.ts';
import { playedSteps } from '../../../../features/puzzles/solution.ts';
import { PROPERTIES } from '../../../../generated/language.ts';
import { lineOf } from '../../../../stage/moves/typed/kinds.ts';
import { allInChinese } from '../../../../stage/state/wording.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(startEngine);

const LED = 'servers A B C; leader A';
const WRITTEN = `${LED}; put x=1; replicate`;

const textOf = (position: string, goal: string, allow: string, solve = ''): string =>
  `raft 1\n#| goal: ${goal}\n#| allow: ${allow}\n${solve && `#| solve: ${solve}\n`}${position}\nmove-by-move`;

function puzzleOf(position: string, goal: string, allow: string): Puzzle {
  const { puzzle, errors } = readPuzzleText(textOf(position, goal, allow));
  if (!puzzle) throw new Error(JSON.stringify(errors));
  return puzzle;
}

const played = (puzzle: Puzzle, steps = '') =>
  playedSteps(new PuzzleJudge(puzzle), steps.split('; ').filter(Boolean));

const offered = (puzzle: Puzzle, steps = ''): string[] =>
  played(puzzle, steps).offers.flatMap(({ pick }) => movesOf(pick).map(lineOf));

const mistakesOf = (...fields: Parameters<typeof textOf>): string[] =>
  puzzleMistakes(textOf(...fields)).map(({ message }) => message);

test.each([
  ['`not commits` holds while there is no leader', LED, 'not commits', 'crash', 'crash A'],
  [
    'a goal’s write is offered, and several servers restart at once',
    `${LED}; crash B C; put x=1; put x=2; put x=3`,
    'copies x=1 0 and state y=1 on A B C',
    'crash, restart, elect, write, replicate',
    'crash A; restart B C; elect B; put y=1; restart A; replicate',
  ],
  [
    'several servers time out together',
    'servers A B C; set pre-vote on; set check-quorum on',
    'failed-elections 3+ and never leaders 1+',
    'timeout, hold, deliver',
    'timeout A B C; timeout A B C; timeout A B C',
  ],
  ['a write of the position can be lost', `${LED}; put x=1`, 'lost-write', 'wipe', 'wipe A; wipe B; wipe C'],
  ['a write of the position can succeed', `${LED}; put x=1 to nobody`, 'written', 'replicate', 'replicate'],
  [
    'an earlier snapshot does not have a later write',
    'servers A B C D E; leader A; put y=1; replicate; snapshot E; put x=1 to B',
    'copies x=1 0',
    'elect, replicate',
    'elect C by D E; replicate via C',
  ],
  ['the position completes a first stage', LED, 'leader A then leader B', 'elect, crash', 'elect B'],
  ['a write has the goal’s value', LED, 'copies x=7 3', 'write', 'put x=7'],
  ['a wait has the allowed length', LED, 'new-leader', 'crash, wait 1s', 'crash A; wait 1000ms'],
  [
    'a read has the allowed mode',
    `${LED}; put x=1 to B`,
    'C1 read-nothing',
    'read stale',
    'get x stale via C',
  ],
  [
    'a write is found at index 72',
    `servers A B C; begin A log${' 1'.repeat(70)}; leader A`,
    'copies x=1 3 and entry x=1 on C',
    'write',
    'put x=1',
  ],
  [
    'an installed snapshot has its writes',
    `${LED}; put x=1 to B; snapshot A; put y=1 to B; snapshot A`,
    'copies x=1 3 and log 1 1 1 on C and seen InstallSnapshot',
    'replicate',
    'replicate',
  ],
  [
    'a wait can hold the elections',
    'servers A B C; set check-quorum on; leader A',
    'role follower on A and term 1',
    'isolate, wait 1s without elections',
    'isolate A; wait 1s without elections',
  ],
  [
    'five servers in a row are no range to a move or a condition',
    'servers 7',
    'term 1 on S1 S2 S3 S4 S5 then log 2 on S1 S2 S3 S4 S5 S6 then crashed 5',
    'timeout, elect, replicate, crash',
    'timeout S1..S7; elect S1 by S2..S6; replicate to S2 S3 S4 S5 S6; crash S1 S2 S3 S4 S5',
  ],
  ['two disks are wiped in one step', WRITTEN, 'copies x=1 1', 'wipe', 'wipe A B'],
])('%s', (_, position, goal, allow, solve) => {
  expect(mistakesOf(position, goal, allow, solve)).toEqual([]);
});

test.each(['not some entry x=1', 'copies x=1 0', 'not log 1 1', 'lost-write'])(
  'snapshots do not reach “%s”',
  (goal) => {
    const solve = 'snapshot A; snapshot B; snapshot C';
    expect(mistakesOf(WRITTEN, goal, 'snapshot', solve)).toEqual([expect.stringContaining('does not reach')]);
  },
);

test('the terms of the position are no failed elections, nor is one whose votes are delayed', () => {
  const puzzle = puzzleOf(`${LED}; crash A; hold all B->C`, 'failed-elections 1+', 'timeout');
  expect(played(puzzle).parts[0]?.isMet).toBe(false);
  expect(played(puzzle, 'timeout B').isSolved).toBe(false);
  expect(played(puzzle, 'timeout B; timeout B').isSolved).toBe(true);
});

describe('never', () => {
  const puzzle = () => puzzleOf('servers A B C', 'term 2 and never leaders 1+', 'timeout, crash, restart');

  test('is met until its condition holds, and then no move is left', () => {
    expect(played(puzzle(), 'timeout A B C').parts.map(({ isMet }) => isMet)).toEqual([false, true]);
    const failed = played(puzzle(), 'timeout A; crash A; restart A; timeout A B C');
    expect(failed).toMatchObject({ isSolved: false, freePlay: null, moves: [['timeout', 'S1']] });
    expect(failed.parts.map(({ isMet }) => isMet)).toEqual([false, false]);
    expect(failed.offers.map(({ pick }) => pick)).toEqual([null, null, null]);
  });

  test('sees what happens within a move', () => {
    const goal = 'leader B and never some role candidate';
    expect(mistakesOf(LED, goal, 'elect', 'elect B')).toEqual([
      'In move 1 of the solution, a running server is a candidate, which the goal forbids.',
    ]);
  });

  test('covers the earlier stages too', () => {
    const later = puzzleOf(LED, 'crashed 1 then crashed 0 and never down on A', 'crash, restart');
    expect(played(later, 'crash A; restart A').isSolved).toBe(false);
    expect(played(later, 'crash B; restart B').isSolved).toBe(true);
  });

  test('checks a minute of nine servers, and refuses a move with far more events', () => {
    const [goal, wait] = ['at 9000ms and never crashed 1', 'wait 60s'];
    expect(mistakesOf('servers 9; leader S1', goal, wait, wait)).toEqual([]);
    expect(mistakesOf('servers 9; set heartbeat 20ms; leader S1', goal, wait, wait)).toEqual([
      'In the solution, a move has too many events to check.',
    ]);
  });

  test('is part of the ID', () => {
    const codes = ['never', 'not'].map((word) => puzzleOf(LED, `term 2 and ${word} crashed 1`, 'elect').code);
    expect(codes[0]).not.toBe(codes[1]);
  });
});

describe('the offers', () => {
  test('all count as moves, also in a cluster of nine', () => {
    const puzzle = puzzleOf('servers 9; leader S1', 'copies y=1 10', ALLOWED_KINDS.join(', '));
    for (const { pick } of played(puzzle).offers) {
      const moves = movesOf(pick);
      // The last moves of a kind have the most servers.
      for (const move of [...moves.slice(0, 1), ...moves.slice(-2)])
        expect(played(puzzle, lineOf(move)).moves, lineOf(move)).toEqual([move]);
    }
  });

  test('have each of the goal’s writes until it is sent, and always a new one', () => {
    const puzzle = puzzleOf(
      'servers A; leader A; put x=1',
      'copies x=1 0 and state y=5 and state z=6',
      'write',
    );
    const writes = (steps?: string) => offered(puzzle, steps).map((line) => line.split(' ')[2]);
    expect(writes()).toEqual(['y=5', 'z=6', 'x=2']);
    expect(writes('put z=6')).toEqual(['y=5', 'x=2']);
  });

  test('do not repeat a write with which a server began', () => {
    expect(offered(puzzleOf('servers A; begin A log 1; leader A', 'copies k1=1 0', 'write'))).toHaveLength(1);
  });

  test('have one move for several servers, unless it is allowed once', () => {
    expect(played(puzzleOf(LED, 'crashed 2', 'crash'), 'crash C A').moves).toEqual([['crashAll', 'S1.S3']]);
    expect(offered(puzzleOf(LED, 'crashed 2', 'crash A B'))).toEqual(['crash S2', 'crash S1', 'crash S1 S2']);
    expect(offered(puzzleOf(LED, 'crashed 2', 'crash once'))).toEqual(['crash S1', 'crash S2', 'crash S3']);
    expect(played(puzzleOf(LED, 'crashed 2', 'crash once'), 'crash A B').isSolved).toBe(false);
  });

  test('have only the wait and the read that `allow` fixes, which the ID covers', () => {
    const fixed = puzzleOf(LED, 'crashed 1', 'wait 0.2s, read lease A');
    expect(offered(fixed)).toEqual(['wait 200ms', 'C1 get x lease via S1']);
    expect(fixed.code).toBe(puzzleOf(LED, 'crashed 1', 'read A lease, wait 200ms').code);
    expect(fixed.code).not.toBe(puzzleOf(LED, 'crashed 1', 'read A lease, wait').code);
  });
});

test.each([
  [
    'new-leader',
    'crash, wait',
    'crash A; wait 1s',
    'The nearest allowed move is “wait 1500ms”. To allow this one instead, write “wait 1s” in “allow”.',
  ],
  ['at 1000ms', 'wait', 'wait 1s without elections', 'write “wait 1s without elections” in “allow”.'],
  ['entries 2', 'write', 'put y=9 to B C', 'The nearest allowed move is “put x=1 via A”.'],
  ['leader B', 'elect, crash', 'leader B', 'The nearest allowed move is “elect B”.'],
  ['leader B', 'elect, isolate', 'partition A | B C; elect B', 'The nearest allowed move is “isolate B C”.'],
  [
    'C1 read-nothing',
    'read',
    'get x stale via A',
    '“get x via A”. To allow this one instead, write “read stale”',
  ],
  ['crashed 1', 'crash', 'wipe B', '“crash B”. To allow this kind of move, write “wipe” in “allow”.'],
])('for “%s” with “%s”, the error in “%s” names a line that works', (goal, allow, solve, advice) => {
  const [message = ''] = mistakesOf(LED, goal, allow, solve);
  expect(message).toContain(advice);
  const [, refused = '', nearest = ''] = /“(.+?)” is not an allowed move.*?“(.+?)”/.exec(message) ?? [];
  expect(mistakesOf(LED, goal, allow, solve.replace(refused, nearest))).toEqual([]);
});

test.each([
  ['down on A and not seen Truncatd', 'crash', 'There is no event “Truncatd”. Did you mean “Truncated”?'],
  ['not seen Explosion', 'crash', 'Expected one such as Truncated'],
  ['down on A and not entry x1', 'crash', '“entry x1” is not a condition.'],
  ['crashed 1 2', 'crash', '“crashed 1 2” is not a condition.'],
  ['never crashed 1', 'crash', 'Join “never” to what the reader must reach'],
  ['crashed 1 and never leader A', 'crash', 'In the position, A is the leader of the latest term, which'],
  ['crashed 1', 'wait soon', 'Expected a wait of up to 60s, such as “wait 1s”, found “soon”.'],
  ['crashed 1', 'wait 2min', 'Expected a wait of up to 60s'],
  ['crashed 1', 'read fast', 'one of the modes stale, leader-local, read-index, lease, found “fast”.'],
])('“%s” with “%s” is a mistake', (goal, allow, message) => {
  expect(mistakesOf(LED, goal, allow)).toEqual([expect.stringContaining(message)]);
});

// biome-ignore format: lists of words
describe('the words of a goal', () => {
  const OF_SERVERS = [
    'role leader', 'role follower', 'role candidate', 'role pre-candidate', 'term 2', 'term 2+', 'voted-for S1', 'voted-for nobody', 'log 1 2',
    'log empty', 'committed 2', 'committed 2+', 'state x=1', 'no-state x', 'entry x=1', 'entry no-op', 'entry 2 safe', 'entry 2 can-be-lost',
    'entry 2 will-be-lost', 'entries 2+', 'synced 2', 'snapshot 0', 'snapshot 1+', 'snapshot 3', 'next 2', 'voters S1 S2', 'voter', 'learner',
    'down', 'up', 'lease',
  ];
  const OTHERS = [
    'copies x=1 2', 'stuck', 'commits', 'no-violation', 'linearizable', 'not-linearizable', 'leader S1', 'no-leader', 'can-win S1 S2',
    'can-win nobody', 'can-arise', 'cannot-arise', 'leaders 2+', 'crashed 0', 'crashed 2+', 'leader-has-majority', 'uncommitted',
    'deposed-lease', 'deposed-stale', 'split', 'whole', 'at 600ms', 'equal-timeouts', 'written', 'written without 2+', 'written within 55ms',
    'unavailable 2', 'removed 2 on S1', 'gave-up', 'lost-write', 'stored-unknown', 'new-leader', 'new-leader 2+', 'failed-elections 2+',
    'undisturbed', 'new-voter', 'C1 ok', 'C1 failed', 'C1 unknown', 'C1 open', 'C1 waiting', 'C1 read 5', 'C1 read-nothing',
    ...PROPERTIES.filter((name) => name !== 'Atomicity').map((name) => `violation ${name}`),
    ...EVENT_NAMES.flatMap((name) => [`seen ${name}`, `seen ${name} on S2`]),
  ];

  function wordsOf(condition: string, labels?: ReadonlyMap<string, string>): string {
    const [part] = parseGoal(condition, { ids: ['S1', 'S2', 'S3'], names: [] }).flat();
    expect(part?.isWorded, condition).toBe(true);
    return plainText(rendered([part?.words ?? ''], { labels }, true));
  }

  test('exist for every condition, in English and Chinese', () => {
    const forms = OF_SERVERS.flatMap((fact) => [fact, `${fact} on S1`, `${fact} on S1 S2`, `some ${fact}`, `some ${fact} on S1 S2`]);
    const kept = new RegExp(`\\b(?:Leader|Follower|Candidate|Learner|Raft|nextIndex|no-op|${EVENT_NAMES.join('|')})\\b|\\dms`, 'g');
    for (const condition of [...forms, ...OTHERS].flatMap((one) => [one, `not ${one}`])) {
      expect(wordsOf(condition), condition).not.toContain('#');
      expect(wordsOf(condition, allInChinese()).replace(kept, ''), condition).not.toMatch(/#|[a-z]{2}/);
    }
  });

  test.each([
    ['lost-write', 'an acknowledged write is in no log'],
    ['committed 2+ on S1 S2', 'each of S1 and S2 has a commit index of 2 or more'],
    ['some role Candidate on S1 S3', 'S1 or S3 is a candidate'],
    ['state x=1', 'every running server has applied x=1'],
    ['voted-for S2 on S1', 'S1 has voted for S2 in its current term'],
    ['seen InstallSnapshot on S1', 'S1 has sent a message of the type InstallSnapshot'],
    ['down', 'all servers are down'],
  ])('for “%s” are “%s”', (condition, words) => expect(wordsOf(condition)).toBe(words));
});
