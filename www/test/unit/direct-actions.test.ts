// In free play, an action does what it says: Write, Add a server, Remove, and a new cluster.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { settingValue } from '../../engine/settings.ts';
import { currentConfiguration, leaderOf } from '../../explain/quorum.ts';
import { actionOf, type MainAction, mainActions } from '../../panels/selection-actions.ts';
import { pastCaptionUs } from '../../scenario/captions.ts';
import { applySystem, systemLike, systemPresets } from '../../scenario/system-presets.ts';
import { ENGINE, startEngine } from '../engine.ts';
import { sample } from '../sample.ts';
import { stage } from '../stage.ts';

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
  const changeMembers = async (removes?: string) => {
    const [text, { problem }] = [page.text(), page.state()];
    page.dispatch({ type: 'membersChanged', ...(removes && { removes }) });
    await vi.waitUntil(() => page.text() !== text || page.state().problem !== problem, 30_000);
  };
  const expectReplay = () => {
    const replay = ENGINE.open(page.text());
    replay.seek(page.frame().atUs);
    expect(replay.fingerprint()).toBe(page.session().fingerprint());
  };
  return { ...page, click, wait, writesOn, holders, changeMembers, expectReplay };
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

test('without a leader, the stage says so', async () => {
  const { click, sentence, changeMembers, notice, state } = cluster();
  click('crash');
  click('write');
  expect(sentence()).toBe('C1 asks S2 to write x=1. But there is no leader to accept it.');
  await changeMembers();
  expect(notice()).toMatch(/^Only a leader/);
  click('timeouts');
  expect(state().problem, 'the notice gives way to the next answer').toBeNull();
});

test.each(SEEDS)('an added server catches up and votes, and the past stays (seed %i)', async (seed) => {
  const { click, wait, session, frame, changeMembers, holders, expectReplay, watch, dispatch } = cluster(
    `seed ${seed}`,
  );
  click('write');
  wait(100_000);
  const before = session().fingerprint();
  await changeMembers();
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

test.each(['S1', 'S4'])('%s stops once it is removed, and disturbs nobody', async (id) => {
  const { wait, frame, changeMembers, labels } = cluster();
  await changeMembers(id);
  wait(3_000_000);
  expect(currentConfiguration(frame()).voters).toEqual(
    ['S1', 'S2', 'S3', 'S4', 'S5'].filter((one) => one !== id),
  );
  expect(frame().servers.flatMap((server) => (server.up ? [] : server.id))).toEqual([id]);
  expect(leaderOf(frame())?.term).toBe(id === 'S1' ? 2 : 1);
  expect(labels().join()).not.toContain('Restart');
});

test('a change of members is completed, although the user does not wait for it', async () => {
  const { click, wait, frame, changeMembers, expectReplay } = cluster();
  await changeMembers();
  click('write');
  await changeMembers();
  click('write');
  await changeMembers('S4');
  click('write');
  wait(3_000_000);
  expect(currentConfiguration(frame()).voters).toEqual(['S1', 'S2', 'S3', 'S5', 'S6', 'S7']);
  expect(frame().servers.flatMap(({ id, up }) => (up ? [] : id))).toEqual(['S4']);
  expect(leaderOf(frame())?.term).toBe(1);
  expectReplay();
});

test('a change of members does not skip ahead to a later line of the scenario', async () => {
  const { frame, changeMembers } = cluster('@100ms remove S5;@60s crash S5');
  await changeMembers('S4');
  expect(frame().atUs).toBeLessThan(300_000);
});

test('a leader without a majority cannot change the members', async () => {
  const { click, changeMembers, notice, text } = cluster();
  click('split');
  const before = text();
  await changeMembers('S2');
  expect([notice(), text()]).toEqual([expect.stringMatching(/needs a majority/), before]);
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

test('a caption is past once a server has changed since', () => {
  const session = ENGINE.open(readFileSync('scenarios/figure-8-overwritten.raft', 'utf8'));
  const pastAt = (atUs: number) => {
    session.seek(atUs);
    return pastCaptionUs(session.frame(1, 0), session.scenario(), session);
  };
  expect([600_000, 700_000, 710_000, 600_000].map(pastAt)).toEqual([null, 544_000, null, null]);
});
