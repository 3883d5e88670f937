// The controls of the stage: what one click does in each state, and what the stage tells then.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import type { Command } from '../../../generated/engine.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { readersStartUs } from '../../../run/scenario/readers-start.ts';
import { runLike } from '../../../run/scenario/system-presets.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import {
  actionOf,
  isPossible,
  mainActions,
  operationItems,
} from '../../../stage/panels/selection-actions.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

const FIRST = readFileSync('scenarios/first-value.raft', 'utf8');

test('after the first story, each control names what it does, and the stage tells what follows', () => {
  const { press, labels } = stage(FIRST, 1_200_000);
  expect(labels()).toEqual(['Write x=11', 'Crash S3', 'Split', 'Timeouts', 'Compare reads']);
  expect(press('write')).toMatchInlineSnapshot(`
    [
      "C1 asks S3 to write x=11.",
      "S3 adds x=11 to its log. It is not committed yet.",
      "x=11 is committed: a majority has it on disk. S3 has answered C1.",
      "x=11 is committed. All five servers have the same log.",
    ]
  `);
  expect(press('crash')).toMatchInlineSnapshot(`
    [
      "S3 crashed. It was the leader. Four of five are left: still a majority.",
      "No heartbeat came in time: S1 starts an election in term 2.",
      "S1 wins term 2 with three of five votes.",
      "S1 now leads, and x=11 survives. It was committed, so no server could win without it.",
    ]
  `);
  expect(labels().slice(1, 3)).toEqual(['Crash S1', 'Restart S3']);
  expect(press('restart')).toMatchInlineSnapshot(`
    [
      "S3 restarted. Committed entries look dashed until a leader confirms them.",
      "S3 receives committed entries that it missed.",
      "S1 is the leader in term 2. All five servers have the same log.",
    ]
  `);
});

test('two servers may fail and three may not: that takes three clicks', () => {
  const { press } = stage(FIRST, 1_200_000);
  expect([press('crash'), press('crash'), press('crash'), press('write')]).toMatchInlineSnapshot(`
    [
      [
        "S3 crashed. It was the leader. Four of five are left: still a majority.",
        "No heartbeat came in time: S5 starts an election in term 2.",
        "S5 wins term 2 with three of five votes.",
        "S5 now leads, and x=10 survives. It was committed, so no server could win without it.",
      ],
      [
        "S5 crashed. It was the leader. Three of five are left: still a majority.",
        "No heartbeat came in time: S4 starts an election in term 3.",
        "S4 wins term 3 with three of five votes.",
        "S4 now leads, and x=10 survives. It was committed, so no server could win without it.",
      ],
      [
        "S4 crashed. Only two of five are left: no majority.",
        "S2 wants to lead, but cannot win. It reaches only two of five servers.",
        "Only two of five servers are up: not a majority. Nobody can be elected, and nothing can be committed.",
      ],
      [
        "C1 asks S1 to write x=11. But there is no leader to accept it.",
        "C1 learns that it could not write x=11.",
        "Only two of five servers are up: not a majority. Nobody can be elected, and nothing can be committed.",
      ],
    ]
  `);
});

test('without a majority on any side, the state is told once, with its cause', () => {
  const { press } = stage(FIRST, 1_200_000);
  press('split');
  expect(press('crash')).toMatchInlineSnapshot(`
    [
      "S4 crashed. It was the leader.",
      "S1 wants to lead, but cannot win. It reaches only two of five servers.",
      "No side of the split has a majority of running servers. S3 still acts as leader, but can commit nothing.",
    ]
  `);
});

test('while the majority has no leader yet, a write goes to the old leader and stays the subject', () => {
  const { press } = stage(FIRST, 1_200_000);
  press('split', 1);
  expect(press('write')).toMatchInlineSnapshot(`
    [
      "C1 asks S3 to write x=11.",
      "S3 adds x=11 to its log. It is not committed yet.",
      "No heartbeat came in time: S4 starts an election in term 2.",
      "S3 cannot commit x=11. It is on only two of five disks.",
      "S4 wins term 2 with three of five votes. S3 still thinks it is leader.",
      "S3 reaches only two of five servers, so it cannot commit x=11. S4 leads the majority.",
    ]
  `);
});

test.each([
  ['Too short', 'The timeout is shorter than the 50 ms between heartbeats.'],
  ['Too similar', 'The timeouts are so similar that the votes split.'],
])('with the timeouts %s, the story names the cause once, and no term that has passed', (name, cause) => {
  const { view, dispatch, frame, watch, sentence } = stage(FIRST, 1_200_000);
  const [choice] = TIMEOUT_CHOICES.filter((one) => one.name === name);
  dispatch({ type: 'commandGiven', commands: choice ? choiceCommands(choice, view()) : [], plays: true });
  const said = watch();
  expect(said.filter((text) => text.includes('term')).length, said.join('\n')).toBeLessThanOrEqual(6);
  expect(said.join()).toContain(cause);
  for (const atUs of [4e6, 9e6]) {
    dispatch({ type: 'scrubbed', atUs });
    const term = /term (\d+)\b/.exec(sentence())?.[1];
    if (term) expect(frame().servers.map((one) => `${one.term}`)).toContain(term);
  }
});

test('timeouts that are too short do not blame heartbeats while nobody leads', () => {
  const { view, dispatch, frame, watch } = stage(FIRST, 1_200_000);
  const choose = (name: string) => {
    for (const choice of TIMEOUT_CHOICES.filter((one) => one.name === name))
      dispatch({ type: 'commandGiven', commands: choiceCommands(choice, view()), plays: true });
  };
  choose('Too similar');
  dispatch({ type: 'scrubbed', atUs: 2_200_000 });
  expect(frame().servers.filter(({ up, role }) => up && role === 'leader')).toEqual([]);
  choose('Too short');
  const said = watch().slice(1);
  expect(said).toContain('There is no stable leader. Servers often time out before an election can finish.');
  expect(said.join()).not.toContain('heartbeat');
});

test('Split puts the leader into the minority, and Write shows what each side can do', () => {
  const { press, labels, frame, session } = stage(FIRST, 1_200_000);
  const run = session();
  expect(press('split')).toMatchInlineSnapshot(`
    [
      "S2 and S3 can no longer reach S1, S4 and S5. The leader has no majority.",
      "No heartbeat came in time: S4 starts an election in term 2.",
      "S4 wins term 2 with three of five votes. S3 still thinks it is leader.",
      "S4 is the leader in term 2. S3 still thinks it is leader.",
    ]
  `);
  expect(session(), 'the run has not started again').toBe(run);
  expect(frame().groups?.map(String)).toEqual(['S1,S4,S5,C2', 'S2,S3,C1']);
  expect(labels().slice(0, 3)).toEqual(['Write on each side', `Crash ${leaderOf(frame())?.id}`, 'Heal']);
  expect(press('write')).toMatchInlineSnapshot(`
    [
      "C1 asks S3 to write x=11. C2 asks S4 to write x=12.",
      "S4 adds x=12 to its log. It is not committed yet.",
      "S3 adds x=11 to its log. It is not committed yet.",
      "x=12 is committed: a majority has it on disk. S4 has answered C2.",
      "S3 cannot commit x=11. It is on only two of five disks.",
      "S3 reaches only two of five servers, so it cannot commit x=11. S4 leads the majority.",
    ]
  `);
  expect(press('split')).toMatchInlineSnapshot(`
    [
      "The network is healed.",
      "S1 refuses a message from S3, because it is from term 1.",
      "S3 learns of term 2 and steps down.",
      "S2 and S3 remove x=11 to match the leader’s log. It was never committed.",
      "C1 learns that it could not write x=11.",
      "S4 is the leader in term 2. All five servers have the same log.",
    ]
  `);
});

/** Undo does not bring back the expectations. */
const commandsOf = (text: string): string => text.replace(/^expect .*\n/gm, '');

const STATES: readonly (readonly [name: string, text: string, atUs: number])[] = [
  ['no leader yet', FIRST, 0],
  ['the end of the scenario', FIRST, 1_200_000],
  ['one server', 'raft 1;servers 1', 1e6],
  ['two servers and no client', 'raft 1;servers 2;clients 0', 1e6],
  ['spare servers and nine clients', 'raft 1;servers 7;voters 4;clients 9', 1e6],
  ['101 servers', 'raft 1;servers 101;set heartbeat 140ms;set client-timeout 200ms;@0ms timeout S1', 100_000],
  ['all servers down', 'raft 1;@500ms crash S1..S5', 1e6],
  ['timeouts that are too short', 'raft 1;set election-timeout 20ms..40ms', 1e6],
  ['long timeouts', 'raft 1;set election-timeout 5s..10s;set heartbeat 500ms', 11e6],
  ['two-phase commit', 'raft 1;protocol two-phase-commit;servers 3', 1e6],
  ['a long run with a load', 'raft 1;@0ms load C1 put every 200ms', 30e6],
];

test.each(sample(STATES, 2))(
  'with %s, each click is answered at once, comes to rest, and is one Undo',
  (_, text, atUs) => {
    const page = stage(text, atUs);
    for (const name of ['write', 'crash', 'split', 'write', 'split', 'restart'] as const) {
      if (!isPossible(mainActions(page.frame())[name])) continue;
      const [sentence, before] = [page.sentence(), page.text()];
      page.dispatch(actionOf(mainActions(page.frame())[name]));
      expect(page.sentence(), name).not.toBe(sentence);
      page.dispatch({ type: 'undoRequested' });
      expect([commandsOf(page.text()), page.state().scene.playing], name).toEqual([commandsOf(before), true]);
      page.press(name);
    }
    expect(page.refusals).toEqual([]);
    const replay = ENGINE.open(page.text());
    replay.seek(page.frame().atUs);
    expect(replay.fingerprint(), 'a link replays the run').toBe(page.session().fingerprint());
  },
);

test('during an election, the controls act on this moment and do not name the winner', () => {
  const { press, labels, frame, session } = stage(FIRST, 1_200_000);
  press('crash', 1);
  expect(labels()).toContain('Crash S1'); // S5 will win
  const { atUs } = frame();
  expect(press('split', 1)[0]).toMatch(/^S1 and S3 can no longer reach/);
  expect([frame().atUs - atUs, session().hasLeader()]).toEqual([1, false]);
});

test.each(TIMEOUT_CHOICES)(
  'after the timeouts $name, the stage tells their effect and comes to rest',
  (choice) => {
    const { view, dispatch, watch } = stage(FIRST, 1_200_000);
    dispatch({ type: 'commandGiven', commands: choiceCommands(choice, view()), plays: true });
    const said = watch();
    expect(said[0]).toMatch(/^Servers now wait .+ for a leader\./);
    expect(said.some((text) => text.startsWith('S3 crashed.'))).toBe(choice.crashes);
  },
);

test('a control in the past starts a branch there, before the second client exists', () => {
  const { press, dispatch, frame, refusals } = stage(FIRST, 1_200_000);
  press('split');
  dispatch({ type: 'scrubbed', atUs: 300_000 });
  expect(frame().clients).toHaveLength(1);
  expect(press('split')[0]).toMatch(/^S2 and S3 can no longer reach/);
  expect([frame().clients.length, refusals]).toEqual([2, []]);
});

test('where there is nothing more to tell, an embedded stage stops, and Continue goes only a little further', () => {
  const { dispatch, watch, state, store } = stage('raft 1;@0ms timeout S1', 0);
  store.apply({ type: 'hostChanged', host: { isEmbedded: true } });
  dispatch({ type: 'playToggled' });
  expect(watch().at(-1)).toBe('S1 is the leader in term 1. All five servers have the same log.');
  const { atUs } = state().scene;
  expect(atUs).toBeLessThan(200_000);
  dispatch({ type: 'playToggled' });
  expect(watch()).toHaveLength(1);
  expect(state().scene.atUs).toBe(atUs + 200_000);
});

test('a command while the stage is paused replaces its sentence, also right after a step or a caption', () => {
  const { view, dispatch, give, sentence } = stage(FIRST, 0);
  for (const { atUs } of view().narration?.steps ?? []) {
    dispatch({ type: 'stepChosen', atUs, playing: false });
    give('crash S1');
    expect(sentence()).toMatch(/^S1 crashed\./);
    give('restart S1');
    expect(sentence()).toMatch(/^S1 restarted\./);
    dispatch({ type: 'undoRequested' });
    dispatch({ type: 'undoRequested' });
  }
});

test('the caption that all logs are the same does not outlive a split and the settings of etcd', () => {
  const { give, sentence, watch, dispatch, view } = stage(FIRST, 705_000);
  expect(sentence()).toContain('the same log');
  give('partition S1 | S2 S3 S4 S5');
  dispatch({ type: 'commandGiven', commands: runLike('etcd', view()), plays: true });
  expect(watch().join()).not.toContain('the same log');
});

test('a write at a server of the minority gets no tick, and no sentence denies what the logs show', () => {
  const { give, dispatch, watch, frame, press } = stage(FIRST, 1_200_000);
  give('partition S2 S3 | S1 S4 S5');
  dispatch({
    type: 'commandGiven',
    commands: operationItems(frame(), 'S3')[0]?.does as Command[],
    plays: true,
  });
  expect(watch().at(-1)).toMatch(/^S3 reaches only two of five servers, so it cannot commit x=11\./);
  expect(watch().join()).toContain('C1 stops waiting');
  expect(frame().clients[0]?.last?.outcome).toBe('unknown');
  expect(press('split').join()).toContain('remove x=11 to match');
});

test('the reader’s story begins just before their first command', () => {
  const { press, text, state } = stage(
    'raft 1;@0ms timeout S1;@100ms..200ms C1 put x=1;@2s C1 put x=2',
    1_000_000,
  );
  const start = () => readersStartUs(parseScenario(text()), state().written.opened);
  expect(start()).toBeNull();
  press('crash');
  press('crash');
  expect(start()).toBe(999_000);
});
