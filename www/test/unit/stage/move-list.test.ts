// The words of the list of moves: headings, outcomes, and the comparison after a change of rules.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import { finish } from '../../../base/engine/sliced.ts';
import type { Appearance } from '../../../diagrams/appearance.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { applySystem, systemPresets } from '../../../run/scenario/system-presets.ts';
import { MoveList } from '../../../stage/moves/list/move-list.ts';
import { readOutcomes } from '../../../stage/moves/list/read-outcomes.ts';
import { rulesOf } from '../../../stage/moves/rule-sets.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { stepWording } from '../../../stage/state/wording.ts';
import { ENGINE, linesOf, startEngine } from '../../engine.ts';
import { readFlow } from '../../flow.ts';
import { listOf } from '../../move-list.ts';
import { sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

beforeAll(startEngine);

/** A move every 600 ms. The commands of one move are separated by `&`. */
function runOf(...moves: string[]): string {
  const lines = [...moves, 'end'].flatMap((move, i) =>
    move.split('&').map((one) => `@${300 + 600 * i}ms ${one}`),
  );
  return FRESH_RUN + lines.join('\n');
}

function inChinese(text: string): string[] {
  const resultLabels = new Map(stepWording(NO_SCENARIO, { lang: 'zh', labels: null }).resultLabels);
  const appearance: Partial<Appearance> = { resultLabels };
  return listOf(text, { ui: { appearance: appearance as Appearance } });
}

const SPLIT = runOf(
  'clients 2 & partition S2 S3 C1 | S1 S4 S5 C2',
  'C1 put x=2 via S3 & C2 put x=3 via leader',
  'heal',
  'heal',
);

test('a write that a later leader lacks is not called lost while it can still survive', () => {
  const text = readFileSync('scenarios/broken/own-term-commit.raft', 'utf8');
  expect(listOf(text).at(-1)).toContain('x=1 was acknowledged, but a later leader lacks it.');
});

test('a split, a write on each side, and two heals', () => {
  expect(listOf(SPLIT)).toMatchInlineSnapshot(`
    [
      "Start. S3 is elected. x=1 is committed.",
      "1. Split off S2 and the leader, S3. S5 takes over. No working leader for 198 ms. S3 still acts as a leader.",
      "2. Write on each side. x=2 is only on S2 and S3, uncommitted. x=3 is committed.",
      "3. Heal the network. S3 steps down. S5 stays the leader. x=2 is overwritten.",
      "4. Heal the network. This has no effect.",
    ]
  `);
  expect(inChinese(SPLIT)).toMatchInlineSnapshot(`
    [
      "开始。S3 当选。x=1 已提交。",
      "1. 将 S2 和 Leader S3 分到另一个分区。S5 接任 Leader。有 198 ms 没有可用的 Leader。S3 仍自认为是 Leader。",
      "2. 在每一侧写入。x=2 只在 S2 和 S3 上，未提交。x=3 已提交。",
      "3. 恢复网络。S3 退位。S5 仍是 Leader。x=2 被覆盖。",
      "4. 恢复网络。这一步没有效果。",
    ]
  `);
});

test('each kind of command has a heading', () => {
  // biome-ignore format: a list of commands
  const moves = [
    'crash S3', 'crash leader', 'power-off S1 S2 S3', 'freeze S1', 'wipe S1', 'restart S1', 'stall S3 80ms', 'clock-jump S3 -20ms',
    'timeout S1', 'transfer S3->S1', 'remove S3', 'servers 6 & join S6', 'servers 6 & learner S6', 'voters S1 S2 S3', 'recover S1',
    'snapshot S1', 'isolate S1', 'partition S1 S2 | S3 S4 | S5', 'cut S1->S3', 'drop AppendEntries S3->S1', 'hold all S3->S1',
    'C1 del x', 'C1 put x=2 via S1', 'C1 get x read-index via S3', 'load C1 put every 50ms via S3', 'set pre-vote on', 'set drift S1 -5%',
    'set election-timeout 150ms..152ms & set heartbeat 50ms & failover', 'set election-timeout 20ms..40ms', 'off one-vote',
  ];
  expect(moves.map((move) => listOf(runOf(move))[1])).toMatchInlineSnapshot(`
    [
      "1. Crash the leader, S3. S5 takes over. No working leader for 194 ms.",
      "1. Crash the leader, S3. S5 takes over. No working leader for 194 ms.",
      "1. Power off S1, S2 and the leader, S3. No working leader, and no majority. S5 campaigns, and its term rises.",
      "1. Freeze a follower, S1. S3 stays the leader.",
      "1. Wipe a follower, S1. S3 stays the leader. S1 catches up. Durability is violated.",
      "1. Restart S1. This has no effect.",
      "1. Stall S3’s disk for 80 ms. S3 stays the leader.",
      "1. Set S3’s clock back by 20 ms. S3 stays the leader.",
      "1. Let S1 time out. S3 steps down. S1 takes over. No working leader for 23 ms.",
      "1. Transfer leadership to S1. S3 steps down. S1 takes over. No working leader for 23 ms.",
      "1. Remove the leader, S3. S3 steps down. S2 takes over. No working leader for 211 ms. Voters: S1, S2, S4 and S5.",
      "1. Add S6 as a voter. S3 stays the leader. Voters: S1, S2, S3, S4, S5 and S6.",
      "1. Add S6 as a learner. S3 stays the leader. Voters: S1, S2, S3, S4 and S5. Learners: S6.",
      "1. Change the voters to S1, S2 and S3. S3 steps down. S1 takes over. No working leader for 277 ms. S5 campaigns, and its term rises. Voters: S1, S2 and S3.",
      "1. Force a new cluster of S1. S3 steps down. S1 takes over. No working leader for 210 ms. Voters: S1. Log Matching is violated.",
      "1. Take a snapshot on S1. S3 stays the leader.",
      "1. Split off a follower, S1. S3 stays the leader. S1 campaigns, and its term rises.",
      "1. Split into S1 and S2 | S3 and S4 | S5. No working leader, and no majority. S3 still acts as a leader. S2 and S5 campaign, and their terms rise.",
      "1. Cut the link S1 → S3. S3 stays the leader.",
      "1. Drop the next AppendEntries S3 → S1. S3 stays the leader.",
      "1. Hold every message S3 → S1. S3 steps down. S1 takes over. No working leader for 23 ms.",
      "1. Delete x. Del x is committed.",
      "1. Write x=2 at S1. x=2 is refused.",
      "1. Read x with ReadIndex at S3. The read returns x=1.",
      "1. Start a load on C1. S3 stays the leader. Writes committed: 12.",
      "1. Turn on PreVote. S3 stays the leader.",
      "1. Set S1’s clock drift to -5 %. S3 stays the leader.",
      "1. Set election timeout to 150–152 ms; crash the leader. S3 crashes. No working leader yet. S1, S2, S4 and S5 campaign, and their terms rise.",
      "1. Set election timeout to 20–40 ms. S3 steps down. 3 leaders in a row. S3 is re-elected. No working leader for 504 ms in total.",
      "1. Turn off the rule “One vote per term”. S3 stays the leader.",
    ]
  `);
});

test('the settings of a system go by its name', () => {
  for (const system of systemPresets()) {
    const move = linesOf(applySystem(system, []))?.replaceAll('\n', '&') ?? '';
    expect(listOf(runOf(move), { seenUs: 0 })[1]).toBe(`1. Run like ${system.name}.`);
  }
});

test('nothing that the visitor has not seen is given away', () => {
  expect(listOf(runOf('crash S3', 'crash S1'), { seenUs: 350_000 }).slice(1)).toEqual([
    '1. Crash the leader, S3. No working leader yet.',
    '2. Crash S1.',
  ]);
});

test('a write that a new leader lacks is mentioned again', () => {
  const text = `${FRESH_RUN}@300ms partition S3 C1 | S1 S2 S4 S5; @300ms C1 put x=2 via S3; @330ms crash S3; @1200ms end`;
  expect(listOf(text)[2]).toMatch(/takes over.*x=2 is only on S3, uncommitted/);
});

describe('move by move', () => {
  const lastOf = (position: string, moves: string) =>
    listOf(`raft 1; ${position}; start; move-by-move; ${moves}`).at(-1);

  test('a stale leader that wins again is not said to step down', () => {
    expect(lastOf('servers 5; leader S1', 'elect S5 by S3 S4; elect S1 by S2 S3')).toMatch(
      / S1 is elected\.$/,
    );
  });

  test.each([
    ['another server', 'elect S2; replicate via S2', 'S2'],
    ['the same server', 'elect S2; crash S2; elect S1; replicate via S1', 'S1'],
  ])('the election of %s is not told again when it replicates', (_, moves, leader) => {
    const position = 'servers 5; set no-op off; leader S1';
    expect(lastOf(position, moves)).toMatch(new RegExp(` ${leader} stays the leader\\.$`));
  });

  test('a write that only a diverged follower commits is not called committed', () => {
    const position = 'servers 3; leader S1; put x=1 to nobody; leader S2 by S3; off log-check';
    expect(lastOf(position, 'elect S3; replicate via S3')).toContain(
      'S3 stays the leader. A server treats x=1 as committed. State Machine Safety is violated.',
    );
  });
});

test('a command at a random time is not said to have no effect', () => {
  expect(listOf(`${FRESH_RUN}@300ms..400ms crash S1; @500ms end`)[1]).not.toContain('no effect');
});

describe('after a change of rules', () => {
  function compared(earlierText: string, text: string, seenUs?: number): string[] {
    const session = ENGINE.open(earlierText);
    const scenario = session.scenario();
    const { moves } = movesOf(scenario);
    const rows = finish(readOutcomes(session, moves, scenario.endUs)).flatMap((outcome, i) =>
      outcome ? { atUs: moves[i - 1]?.atUs ?? null, outcome, servers: new Map() } : [],
    );
    session.free();
    const notes = { unplayed: null, earlier: { rules: rulesOf(scenario), rows } };
    return listOf(text, { notes, ...(seenUs && { seenUs }) }).slice(1);
  }
  const withRule = (text: string, rule: string) => text.replace('seed 1', `seed 1\nset ${rule} on`);
  const RETURN = runOf('isolate S1', 'heal');

  test('a changed outcome shows the earlier one', () => {
    expect(compared(RETURN, withRule(RETURN, 'pre-vote'))).toMatchInlineSnapshot(`
      [
        "1. Split off a follower, S1. S3 stays the leader. S1 only asks for pre-votes. Without PreVote: S1 campaigns, and its term rises.",
        "2. Heal the network. S3 stays the leader. Without PreVote: S3 steps down.",
      ]
    `);
    expect(compared(withRule(RETURN, 'pre-vote'), RETURN)).toMatchInlineSnapshot(`
      [
        "1. Split off a follower, S1. S3 stays the leader. S1 campaigns, and its term rises. With PreVote: S1 only asks for pre-votes.",
        "2. Heal the network. S3 steps down. S1 takes over. No working leader for 127 ms. With PreVote: S3 stays the leader.",
      ]
    `);
    expect(compared(SPLIT, withRule(SPLIT, 'check-quorum'))).toMatchInlineSnapshot(`
      [
        "1. Split off S2 and the leader, S3. S3 steps down. S5 takes over. No working leader for 198 ms. S2 campaigns, and its term rises. Without CheckQuorum: S3 still acts as a leader.",
        "2. Write on each side. x=2 is refused. x=3 is committed. Without CheckQuorum: x=2 is only on S2 and S3, uncommitted.",
        "3. Heal the network. S5 steps down. S4 takes over. No working leader for 187 ms. Without CheckQuorum: S5 stays the leader. x=2 is overwritten.",
        "4. Heal the network. This has no effect.",
      ]
    `);
  });

  test('a move is compared only when it has been seen for as long as before', () => {
    expect(compared(RETURN, withRule(RETURN, 'pre-vote'), 901_000)[1]).not.toContain('Without');
  });

  test('an election that lasts beyond the next move is no difference', () => {
    const text = `${FRESH_RUN}@300ms crash S3; @498ms snapshot S1; @1200ms end`;
    const lines = compared(text, withRule(text, 'pre-vote')).join();
    expect(listOf(text)[1]).toContain('takes over');
    expect(lines).toContain('No working leader yet');
    expect(lines).not.toContain('Without');
  });

  test('another winner and another duration are no difference', () => {
    const text = runOf('crash S3');
    const lines = [2, 3, 4].flatMap((seed) =>
      compared(text, withRule(text, 'check-quorum').replace('seed 1', `seed ${seed}`)),
    );
    expect(new Set(lines).size).toBe(3);
    expect(lines.join()).not.toContain('Without');
  });
});

test('while a run of 200 moves goes on, only its last outcome is worked out again', () => {
  const writes = Array.from({ length: 200 }, (_, i) => `@${300 + 5 * i}ms C1 put y=${i} via S3`);
  const session = ENGINE.open(FRESH_RUN + writes.join('\n'));
  session.seek(1_500_000);
  const list = new MoveList(readFlow(session).journal, session.scenario());
  const before = list.seenUntil(1_400_000);
  const asked = vi.spyOn(session, 'violationMarks');
  expect(list.seenUntil(1_500_000).filter((move, i) => move !== before[i])).toEqual([]);
  expect(asked).toHaveBeenCalledOnce();
  session.free();
});

const BUILT_IN = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ text }) => !/^protocol /m.test(text),
);

test.each(sample(BUILT_IN, 16))('$name has a list in both languages', ({ text }) => {
  expect(listOf(text).join('\n')).not.toMatch(/#|undefined|null|NaN|\. \./);
  // An author's captions are not translated.
  let chinese = inChinese(text).join('\n');
  for (const [, caption = ''] of text.matchAll(/^say "(.*)\."$/gm)) chinese = chinese.replace(caption, '');
  expect(chinese).not.toMatch(/#| (the|is|and|to) /);
});
