// The list of moves and its edits with *Move by move* on.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { WORDING } from '../../../features/figures/pictures/load.ts';
import { styleOf } from '../../../features/what-if/continuation.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { systemLike, systemPresets } from '../../../run/scenario/system-presets.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { type Move, readMove } from '../../../stage/moves/typed/kinds.ts';
import { withDefaults } from '../../../stage/scene/scene.ts';
import { type EditedPage, editedRun } from '../../edited-run.ts';
import { startEngine } from '../../engine.ts';
import { listOf } from '../../move-list.ts';
import { sample } from '../../sample.ts';

beforeAll(async () => {
  startEngine();
  await Promise.all([REPLAYS.load(), WORDING.load(), MOVE_BY_MOVE.load()]);
});

const FORKED = `${FRESH_RUN}@200ms move-by-move`;
const OWN_CASE = 'raft 1;servers 5;leader S1;start;move-by-move';
const RUN = 'run 1500ms';

const typed = (words: string) => readMove(words.split(' ')) as Move;

function pageWith(start: string, ...moves: string[]): EditedPage {
  const page = editedRun(withTypedMoves(start, moves.map(typed)));
  page.effects.run.seek(page.session().scenario().endUs);
  return page;
}

const list = (page: EditedPage) => listOf(page.text(), { notes: page.notes() }).slice(1);
const words = (page: EditedPage) => page.moves().map((move) => move.typed?.words.join(' '));
const leader = (page: EditedPage) => leaderOf(page.frame())?.id;

describe('the list', () => {
  test('gives no duration for an election that was started by hand', () => {
    expect(list(pageWith(OWN_CASE, 'crash S1', 'elect S2', RUN)).at(-1)).toMatch(/S2 stays the leader\.$/);
    expect(list(pageWith(OWN_CASE, 'crash S1', RUN)).at(-1)).toMatch(/No working leader for \d+/);
  });

  test.each([
    [['writeReaching C1 x=1 S1 S2.S3'], 'x=1 is committed. S2 and S3 learn of the commit.'],
    [['writeReachingOne C1 x=1 S1 S2', 'sendEntry x=1 S3 S1'], 'x=1 is committed. S3 learns of the commit.'],
    [['writeReaching C1 x=1 S1 S2'], 'x=1 is only on S1 and S2, uncommitted.'],
  ])('%s says which followers learn of a commit', (moves, outcome) => {
    expect(
      list(pageWith(OWN_CASE, ...moves))
        .at(-1)
        ?.slice(-outcome.length),
    ).toBe(outcome);
  });

  test('a winner whose first messages are on their way is the leader while it reaches a majority', () => {
    const moves = ['crash S1', 'timeout S5', 'restart S1', 'split S5', 'heal', 'pause S5', 'resume S5'];
    expect(list(pageWith(OWN_CASE, ...moves)).slice(2)).toEqual([
      '3. Restart S1. S5 stays the leader.',
      '4. Split off the leader, S5. No working leader yet.',
      '5. Heal the network. S5 stays the leader.',
      '6. Pause the leader, S5. No working leader yet.',
      '7. Resume the leader, S5. S5 stays the leader.',
    ]);
    const replaced = pageWith(OWN_CASE, 'split S1', 'timeout S5', 'crash S5', 'heal');
    expect(list(replaced).at(-1)).not.toContain('stays');
  });

  test('typed moves have the labels of their buttons, and say why they fail', () => {
    // biome-ignore format: a list of moves
    const page = pageWith(
      `${FRESH_RUN}@300ms crash S5\n@400ms move-by-move`,
      'writeReachingOne C1 x=2 S3 S4', 'crash S3', 'crash S3', 'write C1 x=3', 'elect S1', 'restart S5', 'elect S1', 'replicate S1', 'heal',
      'stale C2 x S4', 'split S1', RUN, 'cut S2 S4', 'heal', 'restart S3', RUN, 'join S6', 'snapshot S2', 'timeout S3', 'continue', 'crashAll S1.S2.S3.S4.S5', RUN,
    );
    expect(list(page)).toMatchInlineSnapshot(`
      [
        "1. Crash a follower, S5. S3 stays the leader.",
        "2. C1’s x=2 reaches only S3 and S4. x=2 is only on S3 and S4, uncommitted.",
        "3. Crash the leader, S3. No working leader yet.",
        "4. Crash S3. S3 is already down.",
        "5. Write x=3. There is no running leader.",
        "6. S1 runs for leader. S1 cannot win. S4 has a longer log, and S3 and S5 are down.",
        "7. Restart S5. No working leader yet.",
        "8. S1 runs for leader. S1 is elected.",
        "9. S1 replicates its log. S1 stays the leader. x=2 is only on S3, uncommitted.",
        "10. Heal the network. This has no effect. Nothing is cut off.",
        "11. Read x (Any server) at S4. The read returns x=1.",
        "12. Split off the leader, S1. No working leader yet. S1 still acts as a leader.",
        "13. Let it run. S4 takes over. No working leader for 901 ms. x=2 is only on S3, uncommitted.",
        "14. Cut the links S2 → S4 and S4 → S2. No working leader yet. S4 still acts as a leader.",
        "15. Heal the network. S4 has a majority again. x=2 is only on S3, uncommitted.",
        "16. Restart S3. S4 stays the leader.",
        "17. Let it run. S1 steps down. S4 stays the leader. x=2 is overwritten.",
        "18. Add S6 as a voter. S4 stays the leader. Voters: S1, S2, S3, S4, S5 and S6.",
        "19. Take a snapshot on S2. S4 stays the leader.",
        "20. Let S3 time out. S3 is elected. S4 steps down.",
        "21. The messages in flight arrive. S3 stays the leader.",
        "22. Crash S1, S2, S4, S5 and the leader, S3. No working leader, and no majority.",
        "23. Let it run. Still no working leader, and no majority. S6 campaigns, and its term rises.",
      ]
    `);
  });

  test('a missing, unknown or false `move` line gives way to the step', () => {
    const text = `${OWN_CASE};crash S2;move dance;restart S2;move crash S3;crash S4;move run 1000ms;wait 1s`;
    expect(listOf(text, { seenUs: 0 }).slice(1)).toEqual([
      '1. Crash S2.',
      '2. Restart S2.',
      '3. Crash S4.',
      '4. Let it run.',
    ]);
  });

  test('in Chinese, with the author’s names', () => {
    const page = pageWith(
      OWN_CASE.replace('5', 'A B C D E').replace('S1', 'A'),
      'crashAll S1.S2.S3',
      'elect S4',
      RUN,
    );
    const ui = styleOf(page.session().scenario(), withDefaults({ lang: 'zh' }));
    expect(listOf(page.text(), { ui })).toMatchInlineSnapshot(`
      [
        "开始。A 当选。",
        "1. 让 B、C 和 Leader A 宕机。没有可用的 Leader，也凑不出多数派。",
        "2. D 发起选举。D 无法当选。A、B 和 C 已宕机。",
        "3. 继续运行。仍然没有可用的 Leader，也凑不出多数派。E 发起选举，任期上升。",
      ]
    `);
  });
});

describe('Leave out', () => {
  test.each([
    ['timed', `${FRESH_RUN}@300ms transfer S3->S1\n@600ms move-by-move`, []],
    ['typed', FORKED, ['transfer S3 S1']],
  ])(
    'without a %s move, a crash stays on the leader, and the restart follows it',
    async (_, start, first) => {
      const page = pageWith(start, ...first, 'append C1 x=2 S1', 'crash S1', RUN, 'restart S1');
      await page.leaveOut(1);
      expect(words(page)).toEqual(['append C1 x=2 S3', 'crash S3', RUN, 'restart S3']);
    },
  );

  test('a move that is played again loses its caption, and an earlier one keeps it', async () => {
    const captioned = ['crash S1', 'crash S2', 'crash S4'].map(
      (step, i) => `move; ${step}; say "${i + 1} down"`,
    );
    const page = pageWith(`${FORKED}; ${captioned.join('; ')}`);
    const headings = () => list(page).map((line) => line.split('. ')[1]);
    expect(headings()).toEqual(['1 down', '2 down', '3 down']);
    await page.leaveOut(2);
    expect(headings()).toEqual(['1 down', 'Crash a follower, S4']);
    await page.edit({ type: 'rules', rules: ['pre-vote'] });
    expect(page.text()).not.toContain('say');
  });

  test('no heading names a write that was left out', async () => {
    const page = pageWith(FORKED, 'append C1 x=2 S3', 'sendEntry x=2 S1 S3');
    await page.leaveOut(1);
    expect(words(page)).toEqual(['sendLog S3 S1']);
  });
});

test('Figure 8 can be replayed, and keeps only the captions before the change', async () => {
  const page = editedRun(readFileSync('scenarios/figure-8-moves.raft', 'utf8'));
  const text = page.text();
  const parts = () => page.moves().flatMap(({ typed }) => typed?.caption[1] ?? []);
  await page.leaveOut(3);
  expect([page.refusals, parts()]).toEqual([[], ['a', 'b']]);
  await page.undo();
  await page.edit({ type: 'rules', rules: ['check-quorum'] });
  expect([page.refusals, parts(), page.moves().length]).toEqual([[], [], 4]);
  await page.undo();
  expect(page.text()).toBe(text);
});

describe.each([
  ['a timed start', FORKED, 'S3'],
  ['a start of steps', OWN_CASE, 'S1'],
])('after %s', (_, start, first) => {
  test('other rules show the earlier outcomes', async () => {
    const page = pageWith(start, 'split S2', RUN, 'heal', RUN, 'write C1 x=2');
    await page.edit({ type: 'rules', rules: ['pre-vote'] });
    expect(list(page).map((line) => line.split('Without PreVote: ')[1])).toEqual([
      undefined,
      'S2 campaigns, and its term rises.',
      undefined,
      `${first} steps down.`,
      undefined,
    ]);
  });

  test('a system gets the time that it needs', async () => {
    const page = pageWith(start, `crash ${first}`, RUN, 'write C1 x=2');
    for (const { id, name } of [...sample(systemPresets(), 6), { id: null, name: null }]) {
      await page.edit({ type: 'system', id });
      expect([systemLike(page.frame().settings), list(page)[2]]).toEqual([
        name,
        '3. Write x=2. x=2 is committed.',
      ]);
    }
  });

  test('another size keeps the moves, up to an impossible one', async () => {
    const page = pageWith(start, 'write C1 x=2', 'join S6', 'crash S5', `crash ${first}`);
    await page.edit({ type: 'size', servers: 7 });
    expect(words(page)).toEqual(['write C1 x=2', 'join S8', 'crash S5', `crash ${first}`]);
    await page.edit({ type: 'size', servers: 2 });
    expect([words(page), page.notes().unplayed?.reason]).toEqual([['write C1 x=2', 'join S3'], 'impossible']);
    await page.edit({ type: 'playAgain' });
    expect([words(page).at(-1), leader(page)]).toEqual(['crash S1', undefined]);
  });

  test('Start over keeps the switch on', async () => {
    const page = pageWith(start, `crash ${first}`);
    await page.edit({ type: 'startOver' });
    expect([page.text(), leader(page)]).toEqual([pageWith(start).text(), first]);
  });
});

test('under a system, the timed past becomes typed moves', async () => {
  const page = pageWith(`${FRESH_RUN}@300ms crash S3\n@1s put x=2\n@2s move-by-move`, 'restart S3');
  await page.edit({ type: 'system', id: 'etcd' });
  expect(words(page)).toEqual(['crash S3', 'run 9500ms', 'write C1 x=2', 'restart S3']);
});

test('the timed moves after a replaced one are played again as typed moves, if they have that form', async () => {
  const page = editedRun(`${FRESH_RUN}@500ms crash S1\n@1s crash S3\n@2s set loss 1%`);
  page.dispatch({ type: 'moveByMoveToggled' });
  page.dispatch({ type: 'movesMade', moves: [typed('crash S2')] });
  await page.edit({ type: 'playAgain' });
  expect([words(page), page.notes().unplayed?.reason]).toEqual([['crash S2', 'crash S3', RUN], 'needsTime']);
});

test('after switching off, the past is a fixed start', async () => {
  const page = pageWith(FORKED, 'crash S3', RUN);
  const atUs = page.session().atUs() - 2;
  const past = () =>
    page
      .session()
      .events(0, page.session().eventCount())
      .filter((event) => event.atUs < atUs);
  const before = past();
  page.dispatch({ type: 'moveByMoveToggled' });
  await page.edit({ type: 'rules', rules: ['pre-vote'] });
  expect([page.moves(), page.notes().unplayed, past()]).toEqual([[], null, before]);
});

test.each([
  ['writeReachingOne C1 x=4 S3 S2', true, 'x=4 is only on S2 and S3'],
  ['write C1 x=4', false, 'x=4 is committed'],
])('with time running, Play the rest of %s turns the switch on: %s', async (move, isOn, outcome) => {
  const start = `${FRESH_RUN}@300ms crash S5\n@400ms restart S5\n@500ms move-by-move`;
  const page = pageWith(start, move, 'crash S1');
  page.effects.run.seek(299_999);
  page.give('set heartbeat 40ms', 0);
  page.dispatch({ type: 'timeReleased' });
  await page.idle();
  expect(page.session().scenario().fork).toBeNull();
  await page.edit({ type: 'playAgain' });
  expect(page.notes().unplayed).toBeNull();
  expect(words(page).slice(-2)).toEqual(isOn ? [move, 'crash S1'] : [undefined, undefined]);
  page.wait();
  expect(listOf(page.text(), { seenUs: page.session().atUs() }).at(-2)).toContain(outcome);
});
