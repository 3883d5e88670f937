// In free play, an action does what it says: Write, Add a server, Remove, and a new cluster.

import { beforeAll, expect, test } from 'vitest';
import { settingValue } from '../../../base/engine/settings.ts';
import type { Command, ServerFrame } from '../../../generated/engine.ts';
import { currentConfiguration, leaderOf } from '../../../run/explain/quorum.ts';
import { downReason } from '../../../run/explain/server-down.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { isWriteSetting } from '../../../run/scenario/direct-write.ts';
import { presetEffectText } from '../../../run/scenario/preset-effects.ts';
import { runningLoads } from '../../../run/scenario/script-lines.ts';
import { applySystem, runLike, systemLike, systemPresets } from '../../../run/scenario/system-presets.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import {
  actionOf,
  type MainAction,
  mainActions,
  serverActions,
} from '../../../stage/panels/selection-actions.ts';
import { ENGINE, presetContext, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

const SEEDS = sample([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 3);

/** A cluster that S1 leads. */
function cluster(header = '', { isPaused = false } = {}) {
  const page = stage(`raft 1;${header};@0ms timeout S1`, 200_000);
  page.dispatch({ type: 'playToggled' });
  if (isPaused) page.dispatch({ type: 'playToggled' });
  const click = (name: MainAction) => page.dispatch(actionOf(mainActions(page.frame())[name]));
  const wait = (us: number) => page.effects.run.seek(page.frame().atUs + us);
  const writesOn = (id: string) =>
    (page.frame().servers.find((server) => server.id === id)?.log ?? []).flatMap(({ kind, text }) =>
      kind === 'command' ? text : [],
    );
  const holders = (text: string) =>
    page.frame().servers.flatMap(({ id }) => (writesOn(id).includes(text) ? id : []));
  const onCard = (id: string, name: 'remove' | 'join' | 'transfer' | 'timeout' | 'crash') => {
    const server = page.frame().servers.find((one) => one.id === id) as ServerFrame;
    const item = serverActions(server, page.frame())[name];
    expect(item.can, item.label).toBe(true);
    page.dispatch(actionOf(item));
  };
  const run = (commands: readonly Command[]) =>
    page.dispatch({ type: 'commandGiven', commands, plays: true });
  const changeMembers = (removes?: string) =>
    removes ? onCard(removes, 'remove') : run(addServer(page.frame(), page.session().procedures()));
  const preset = (name: string) => {
    const choice = TIMEOUT_CHOICES.find((one) => one.name === name);
    const context = presetContext(page.session());
    run(choice ? choiceCommands(choice, context) : runLike(name, context));
  };
  const voters = () => currentConfiguration(page.frame()).voters;
  const down = () => page.frame().servers.flatMap(({ id, up }) => (up ? [] : id));
  const expectReplay = () => {
    const replay = ENGINE.open(page.text());
    replay.seek(page.frame().atUs);
    expect(replay.fingerprint()).toBe(page.session().fingerprint());
  };
  return {
    ...page,
    click,
    wait,
    writesOn,
    holders,
    changeMembers,
    onCard,
    preset,
    voters,
    down,
    expectReplay,
  };
}

test.each(SEEDS)('a paused write reaches only the leader, and is lost with it (seed %i)', (seed) => {
  const { click, wait, holders, sentence, frame, expectReplay } = cluster(`seed ${seed}`, { isPaused: true });
  click('write');
  expect(holders('x=1')).toEqual(['S1']);
  expect(sentence()).toBe('S1 adds x=1 to its log. It is not committed yet.');
  click('crash');
  wait(3_000_000);
  expect([holders('x=1'), frame().clients[0]?.last?.outcome]).toEqual([['S1'], 'unknown']);
  click('write');
  click('restart');
  wait(1_000_000);
  expect([holders('x=1').length, holders('x=2').length]).toEqual([0, 5]);
  expectReplay();
});

test.each(SEEDS)('quick writes in a split enter the old leader’s log in order (seed %i)', (seed) => {
  const { click, wait, writesOn, expectReplay } = cluster(`seed ${seed}`);
  click('split');
  for (let n = 0; n < 5; n += 1) click('write');
  wait(20_000);
  expect(writesOn('S1')).toEqual(['x=1', 'x=2', 'x=3', 'x=4', 'x=5']);
  expectReplay();
});

test('the first write brings its settings, and one undo removes them', () => {
  const { click, text, dispatch } = cluster();
  const before = text();
  click('write');
  click('write');
  expect(text().match(/ set /g)).toHaveLength(3);
  dispatch({ type: 'undoRequested' });
  dispatch({ type: 'undoRequested' });
  expect(text()).toBe(before);
});

test('writes without a leader do not keep the election waiting', () => {
  const { click, frame } = cluster();
  click('crash');
  for (let n = 0; n < 60; n += 1) click('write');
  expect(leaderOf(frame())?.term).toBeGreaterThan(1);
});

test('a scenario keeps its own settings, and the stage says that copies have left', () => {
  const { click, wait, frame, sentence } = cluster('set storage parallel;set client-retry 1s', {
    isPaused: true,
  });
  click('write');
  expect(sentence()).toMatch(/^S1 adds x=1 to its log and sends it out\./);
  wait(200_000);
  click('write');
  expect(sentence()).toMatch(/x=2\. Copies have already left\.$/);
  expect(settingValue(frame().settings, 'client-retry')).toBe(1_000_000);
});

test('a system keeps its name after a write', () => {
  for (const system of systemPresets()) {
    const { click, frame, dispatch } = cluster();
    dispatch({ type: 'commandGiven', commands: applySystem(system, frame().settings) });
    const name = systemLike(frame().settings);
    click('write');
    expect(systemLike(frame().settings)).toBe(name);
  }
});

test('a load that starts after a write still finds the next leader', () => {
  const { click, give, wait, frame } = cluster();
  click('write');
  give('load C1 put every 100ms');
  click('crash');
  wait(3_000_000);
  expect(frame().clients[0]?.last?.outcome).toBe('ok');
});

test('without a leader, the stage says so', () => {
  const { click, sentence, changeMembers, wait, down } = cluster();
  click('crash');
  click('write');
  expect(sentence()).toBe('C1 asks S2 to write x=1. But there is no leader to accept it.');
  changeMembers('S4');
  expect(sentence()).toBe('Removing S4 waits until the cluster is ready for it.');
  wait(2_000_000);
  expect(down()).toEqual(['S1', 'S4']);
});

test.each(SEEDS)('an added server catches up and votes, and the past stays (seed %i)', (seed) => {
  const { click, wait, session, frame, changeMembers, holders, expectReplay, watch, dispatch } = cluster(
    `seed ${seed}`,
  );
  click('write');
  wait(100_000);
  const before = session().fingerprint();
  changeMembers();
  expect(currentConfiguration(frame()).learners).toEqual(['S6']);
  expect(watch().join(' ')).toMatch(/S6 receives the log, but cannot vote.*The voters are now/);
  expect([currentConfiguration(frame()).voters.length, holders('x=1').length]).toEqual([6, 6]);
  expectReplay();
  dispatch({ type: 'undoRequested' });
  expect([frame().servers.length, session().fingerprint()]).toEqual([5, before]);
});

test('a timeline has the lane of a server that is added after the playhead', () => {
  const session = ENGINE.open('raft 1;servers 3;@500ms servers 4');
  session.lookAhead(1_000_000, Infinity);
  const added = (toUs: number) =>
    session.timelineLanes(0, toUs, true).lanes.spans.find(({ server }) => server === 'S4');
  expect([added(400_000), added(1_000_000)?.fromUs]).toEqual([undefined, 500_000]);
});

test.each(['S1', 'S4'])('%s stops once it is removed, and disturbs nobody', (id) => {
  const { wait, frame, changeMembers, labels } = cluster();
  changeMembers(id);
  wait(3_000_000);
  expect(currentConfiguration(frame()).voters).toEqual(
    ['S1', 'S2', 'S3', 'S4', 'S5'].filter((one) => one !== id),
  );
  expect(frame().servers.flatMap((server) => (server.up ? [] : server.id))).toEqual([id]);
  expect(leaderOf(frame())?.term).toBe(id === 'S1' ? 2 : 1);
  expect(labels().join()).not.toContain('Restart');
});

test('a change of members is completed, although the user does not wait for it', () => {
  const { click, wait, frame, changeMembers, expectReplay } = cluster();
  changeMembers();
  click('write');
  changeMembers();
  click('write');
  changeMembers('S4');
  click('write');
  wait(3_000_000);
  expect(currentConfiguration(frame()).voters).toEqual(['S1', 'S2', 'S3', 'S5', 'S6', 'S7']);
  expect(frame().servers.flatMap(({ id, up }) => (up ? [] : id))).toEqual(['S4']);
  expect(leaderOf(frame())?.term).toBe(1);
  expectReplay();
});

test('a change of members does not skip ahead to a later line of the scenario', () => {
  const { frame, changeMembers } = cluster('@100ms remove S5;@60s crash S5');
  changeMembers('S4');
  expect(frame().atUs).toBeLessThan(300_000);
});

type Cluster = ReturnType<typeof cluster>;

const IN_BETWEEN: Record<string, (page: Cluster) => void> = {
  Write: ({ click }) => click('write'),
  Crash: ({ click }) => click('crash'),
  'Crash and Restart': ({ click }) => {
    click('crash');
    click('restart');
  },
  Split: ({ click }) => click('split'),
  'Hand over': ({ onCard }) => onCard('S2', 'transfer'),
  'Time out': ({ onCard }) => onCard('S2', 'timeout'),
  'Add a server': ({ changeMembers }) => changeMembers(),
  Remove: ({ changeMembers }) => changeMembers('S3'),
  'Too long': ({ preset }) => preset('Too long'),
  etcd: ({ preset }) => preset('etcd'),
  'Write and Undo': ({ click, dispatch }) => {
    click('write');
    dispatch({ type: 'undoRequested' });
  },
};

test.each(Object.entries(IN_BETWEEN))('members change with %s in between, also from a link', (_, act) => {
  for (const removes of [undefined, 'S1', 'S4']) {
    const page = cluster();
    page.changeMembers(removes);
    page.sentence(); // the story simulates ahead
    act(page);
    const linked = ENGINE.open(page.text());
    page.wait(6_000_000);
    linked.seek(page.frame().atUs);
    expect(linked.fingerprint()).toBe(page.session().fingerprint());
    if (page.frame().groups) {
      page.click('split');
      page.wait(2_000_000);
    }
    expect(page.session().procedures(), page.text()).toEqual([]);
    expect(page.voters().includes(removes ?? 'S6'), page.text()).toBe(!removes);
    if (removes)
      expect(page.frame().servers.find(({ id }) => id === removes)).toMatchObject({
        up: false,
        removed: true,
      });
  }
});

test('a server that is being removed in a minority stops only when the majority has removed it', () => {
  const { click, changeMembers, wait, down, frame } = cluster();
  changeMembers('S1');
  click('split');
  wait(100_000);
  expect([down(), frame().servers[0]?.removed]).toEqual([[], undefined]);
  wait(2_000_000);
  expect([down(), frame().servers[0]?.removed]).toEqual([['S1'], true]);
});

test.each([
  ['S1', 'S1 was removed, so it steps down and stops. Its snapshot records the change.'],
  ['S4', 'S4 stops, because its removal is committed.'],
])('the removal of %s is not told as a crash, and its card brings it back', (id, expected) => {
  const { changeMembers, watch, frame, session, onCard, wait, voters } = cluster();
  changeMembers(id);
  const said = watch();
  expect(said).toContain(expected);
  expect(said.join(' ')).not.toMatch(/crashed|learns of term/);
  expect(
    frame()
      .servers.filter(({ up }) => !up)
      .map(downReason),
  ).toEqual(['removed']);
  const { marks, spans } = session().lanes(0, session().atUs());
  expect(marks.find(({ kind }) => kind === 'crashed')?.text).toBe('removed');
  expect(spans.filter(({ up }) => !up)).toMatchObject([{ server: id, removed: true }]);
  onCard(id, 'join');
  wait(1_000_000);
  expect([voters().length, frame().servers.some(({ removed }) => removed)]).toEqual([5, false]);
});

test('the card of a learner promotes it', () => {
  const { onCard, wait, voters } = cluster('servers 6;voters 5;@100ms learner S6');
  onCard('S6', 'join');
  wait(100_000);
  expect(voters()).toContain('S6');
});

test.each(SEEDS)('several paused writes are only on the leader (seed %i)', (seed) => {
  const { click, wait, holders, sentence, expectReplay } = cluster(`seed ${seed}`, { isPaused: true });
  const writes = ['x=1', 'x=2', 'x=3', 'x=4'];
  for (const write of writes) {
    click('write');
    expect(sentence()).toMatch(new RegExp(`^S1 .*${write}`));
  }
  click('crash');
  wait(3_000_000);
  expect(writes.map(holders)).toEqual(writes.map(() => ['S1']));
  expectReplay();
});

test('pictures mark the user’s settings, but not those that come with a write', () => {
  const { click, give, wait, session, frame } = cluster();
  click('write');
  give('load C1 put every 100ms');
  give('set client-window 100');
  wait(1_000);
  const { atUs } = frame();
  for (const { marks } of [
    session().lanes(0, atUs),
    session().lanes(0, session().atUs()),
    session().timelineLanes(0, atUs, false).lanes,
  ])
    expect(marks.filter(({ kind }) => kind === 'setting').map(({ text }) => text)).toEqual([
      'client-window 100',
    ]);
});

test.each(['Default', 'Too short', 'etcd'])('%s cancels the crash of the preset before it', (name) => {
  const { preset, wait, down, session, frame, sentence } = cluster();
  preset('Too similar');
  sentence(); // the story simulates ahead
  expect(presetEffectText(session().scenario(), frame().atUs)).toMatch(/crashes the leader/);
  preset(name);
  wait(1_000_000);
  expect(down()).toEqual([]);
});

test('a preset stops the writer of a system, but not the user’s, and Write is direct again', () => {
  const { click, preset, wait, give, session, frame } = cluster();
  const effect = () => presetEffectText(session().scenario(), frame().atUs);
  click('write');
  preset('etcd');
  expect(effect()).toMatch(/C1 writes every 500.ms/);
  preset('Default');
  wait(200_000);
  const { lastIndex } = leaderOf(frame()) ?? {};
  wait(2_000_000);
  expect([effect(), leaderOf(frame())?.lastIndex]).toEqual([null, lastIndex]);
  click('write');
  expect(frame().settings.filter(isWriteSetting)).toHaveLength(3);
  give('load C1 put every 500ms');
  preset('Default');
  expect(runningLoads(session().scenario(), frame().atUs)).toHaveLength(1);
});

test('a new cluster can be undone, and then the commands before it', () => {
  const { click, dispatch, text } = cluster();
  const start = text();
  click('crash');
  const crashed = text();
  dispatch({ type: 'clusterStarted', servers: 3 });
  dispatch({ type: 'undoRequested' });
  expect(text()).toBe(crashed);
  dispatch({ type: 'undoRequested' });
  expect(text()).toBe(start);
});

test('after the elections of a minority, the stage names the term before', () => {
  const { give, wait, sentence, frame } = cluster();
  give('crash S1');
  give('timeout S4');
  give('crash S2 S3');
  wait(1_000_000);
  const term = frame().servers[3]?.term ?? 0;
  give('restart S1 S2 S3');
  give('timeout S4');
  expect(term).toBeGreaterThan(2);
  expect(sentence()).toBe(`Nobody has won term ${term}, so S4 starts an election in term ${term + 1}.`);
});

const WAITS = 'It waits for its own disk.';

test.each([
  ['', '100ms', `S1 adds x=1 to its log. ${WAITS}`],
  ['', '600ms', `S1 cannot commit x=1. ${WAITS}`],
  ['set storage blocking', '600ms', `S1 cannot commit x=1. ${WAITS}`],
  ['servers 2;set storage parallel', '600ms', `S1 cannot commit x=1. ${WAITS}`],
])(
  'a leader with a slow disk waits for that disk, and not for its followers: %s %s',
  (header, fsync, sentence) => {
    const said = stage(`raft 1;${header};@0ms timeout S1;@200ms set fsync S1 ${fsync}`, 300_000).press(
      'write',
    );
    expect(said).toContain(sentence);
    expect(said.join()).not.toMatch(/waiting for acknowledgements|is on only/);
  },
);
