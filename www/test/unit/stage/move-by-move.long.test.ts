// @vitest-environment happy-dom
// The behaviour of the switch *Move by move*: forks, animation, undo, and the guard against timed commands.

import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import type { AppAction } from '../../../app/state.ts';
import { OPENING } from '../../../run/scenario/catalog.ts';
import { SCENARIOS } from '../../../run/scenario/catalog-titles.ts';
import { OWN_CASE_URL } from '../../../run/scenario/own-case-url.mjs';
import { Announcer } from '../../../stage/controller/announcer.ts';
import { withEarlierSteps } from '../../../stage/controller/linked-history.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { nextMoves } from '../../../stage/moves/offers/stage-position.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import { advance } from '../../../stage/state/pace.ts';
import { canSwitch, moveNotesOf } from '../../../stage/state/state.ts';
import { sharedTitle } from '../../../stage/state/your-run.ts';
import { loadPage } from '../../drawn-page.ts';
import { commandsOf, given } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { unrenderedPage } from '../../unrendered-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(() => Promise.all([loadPage(), MOVE_BY_MOVE.load()]));
afterEach(() => vi.restoreAllMocks());

const TOGGLE: AppAction = { type: 'moveByMoveToggled' };
const UNDO: AppAction = { type: 'undoRequested' };
const made = (...move: Move): AppAction => ({ type: 'movesMade', moves: [move] });

/** The visitor's new cluster, which S3 leads, after these actions. */
async function stage(...first: AppAction[]) {
  const page = await usedPage(`?scenario=${OPENING}&view=stage`);
  const { drawn } = page;
  async function act(...actions: AppAction[]) {
    for (const action of actions) drawn.dispatch(action);
    await drawn.settle();
  }
  await act({ type: 'jumpedToEnd' }, ...first);
  return {
    ...drawn,
    ...page,
    act,
    /** `undefined` with the switch off. */
    typed: () => drawn.effects.run.scenario.fork?.moves.map(({ words }) => words.join(' ')),
    /** The texts of the other variations. */
    others: () => drawn.state().history.present.others.map(({ text }) => text),
    unplayed: () => moveNotesOf(drawn.state()).unplayed,
    /** The history that the run gets if only its link is left. */
    historyFromLink: () =>
      withEarlierSteps({ ...drawn.effects.run.recorder.history, undo: [], redo: [] }, drawn.state().written),
    endUs: () => drawn.effects.run.scenario.endUs,
    sentence: () => page.texts('.stage-text').join(),
    allowMotion: () => drawn.store.apply({ type: 'hostChanged', host: { prefersStill: false } }),
    /** Plays until the stage stops, and returns the real time in seconds. */
    playOut() {
      let [seconds, wantedUs] = [0, page.atUs()];
      for (; drawn.scene().playing && seconds < 20; seconds += 0.1) {
        wantedUs = advance(drawn.view().narration?.pace ?? [], wantedUs, 0.1);
        drawn.dispatch({ type: 'ticked', atUs: Math.floor(wantedUs) });
      }
      drawn.draw();
      return seconds;
    },
  };
}

/** Figure 8 begins with the switch on. */
const TIMED = SCENARIOS.filter(({ name }) => name !== 'figure-8-moves');

test.each(sample(TIMED, 9))('the switch keeps the past of $name, and undo returns', async ({ name }) => {
  const page = unrenderedPage();
  await page.open(`?scenario=${name}&view=stage`);
  const { run } = page.effects;
  await run.goTo(Math.round(0.6 * run.scenario.endUs));
  const [text, seq, { atUs }] = [page.text(), page.session().seq(), page.scene()];
  const past = () => page.session().events(Math.max(0, seq - 200), Math.min(seq, 200));
  const before = past();
  page.dispatch(TOGGLE);
  await vi.waitUntil(() => !run.pending, { timeout: 60_000 }); // a busy machine needs several slices
  expect(run.scenario.fork !== null).toBe(canSwitch(page.state(), run.scenario));
  if (!run.scenario.fork) return;
  page.dispatch(made('crash', 'S1'));
  expect(run.scenario.fork.moves).toHaveLength(1);
  expect(past()).toEqual(before);
  page.dispatch(UNDO);
  page.dispatch(UNDO);
  await run.pending;
  expect([page.text(), page.scene().atUs]).toEqual([text, atUs]);
});

test('switching on leaves later moves to a variation, and switching off at once brings them back', async () => {
  const page = await stage(given('crash S1'));
  await page.wait(500);
  await page.act(given('crash S2'));
  await page.wait(-200);
  const text = page.text();
  await page.press('j');
  expect(page.sentence()).toMatch(/^Time waits for your move/);
  expect([page.others(), page.unplayed()]).toEqual([[text], null]);
  await page.press('j');
  expect([page.text(), page.others(), page.unplayed()]).toEqual([text, [], null]);
});

test('keys and dragging make typed moves, each of which is one undo', async () => {
  const page = await stage(TOGGLE);
  for (const key of ['a', '2', 'c']) await page.press(key);
  await page.act({ type: 'gestureDone', commands: commandsOf('partition S1 | S2 S3 S4 S5') });
  expect(page.typed()).toEqual([expect.stringContaining('x=2'), 'crash S2', expect.stringContaining('S1')]);
  expect(sharedTitle(page.view(), page.state())).toBe('Write x=2, crash S2, split off S1');
  await page.press('z');
  await page.click('Undo “Crash a follower, S2”');
  await page.press('z');
  expect([page.typed(), page.unplayed()]).toEqual([[], null]);
  await page.click('Undo turning Move by move on');
  expect(page.typed()).toBeUndefined();
});

test('the moves stay while the playhead is dragged, and follow when it is released', async () => {
  const page = await stage(TOGGLE);
  const offered = () => nextMoves(page.view(), page.state());
  const before = offered();
  for (const atUs of [30_000, 2000]) {
    await page.act({ type: 'scrubbed', atUs, isDrag: true });
    expect(page.atUs()).toBe(atUs);
    expect(offered()).toBe(before);
  }
  await page.act({ type: 'paused' });
  expect(offered()?.frame.atUs).toBeLessThan(30_000);
});

test.each([
  ['writeStored', []],
  ['writeCommitted', ['S3']],
])('%s reaches every log, and is committed on %j', async (kind, knowing) => {
  const page = await stage(TOGGLE, made('run', '1s'));
  const next = () => nextMoves(page.view(), page.state());
  const index = (next()?.frame.servers[0]?.lastIndex ?? 0) + 1;
  for (const { move } of next()?.offers ?? []) if (move[0] === kind) await page.act(made(...move));
  const servers = next()?.frame.servers ?? [];
  expect(servers.map(({ lastIndex }) => lastIndex)).toEqual(Array(5).fill(index));
  expect(servers.filter(({ commitIndex }) => commitIndex === index).map(({ id }) => id)).toEqual(knowing);
});

test('a move takes at most two seconds, says what it did, and then time waits', async () => {
  const page = await stage(TOGGLE, made('crash', 'S3'));
  page.allowMotion();
  for (const move of [made('run', '20s'), made('write', 'C1', 'x=2')]) {
    await page.act(move);
    const offered = nextMoves(page.view(), page.state());
    const seconds = page.playOut();
    expect(seconds).toBeGreaterThan(0.7);
    expect(seconds).toBeLessThan(2.3);
    expect(nextMoves(page.view(), page.state())).toBe(offered);
  }
  const said = vi.fn();
  new Announcer(said).tell(page.view(), false, 0);
  expect(page.sentence()).toMatch(/x=2/);
  expect(said).toHaveBeenCalledWith(page.sentence());
  expect(page.view().analysis()?.facts).toEqual(page.session().analysis());
  await page.wait(5000);
  for (const key of ['ArrowRight', 'PageDown', '.', 'n', 'End', ' ']) {
    await page.press(key);
    expect(page.scene().playing, key).toBe(key === ' ');
    page.playOut();
    expect(page.atUs(), key).toBe(page.endUs());
  }
});

test('a click interrupts the animation, but a move in the past starts a variation', async () => {
  const page = await stage(TOGGLE, made('crash', 'S3'));
  page.allowMotion();
  await page.act(made('run', '2s'), given('crash S1'));
  expect(page.typed()).toEqual(['crash S3', 'run 2s', 'crash S1']);
  const text = page.text();
  for (const key of ['ArrowLeft', 'ArrowLeft', 'u']) await page.press(key);
  expect(page.typed()).toEqual(['crash S3', 'restart S3']);
  expect(page.others()).toEqual([text]);
  expect(page.unplayed()).toMatchObject({
    reason: 'replaced',
    moves: [{ typed: { words: ['crash', 'S1'] } }],
  });
  await page.press('z');
  expect([page.text(), page.others(), page.unplayed()]).toEqual([text, [], null]);
});

test('whatever releases the timers asks first, and one undo returns', async () => {
  const page = await stage(TOGGLE, made('crash', 'S1'), { type: 'stagePanelToggled', panel: 'reads' });
  expect(page.state().fiveReads?.rows).toHaveLength(5);
  const text = page.text();
  const timed: AppAction[] = [
    { type: 'readPlayed', way: 'stale', readCase: null },
    { type: 'readPlayed', way: 'lease', readCase: 'frozen' },
    given('set heartbeat 20ms'),
    { type: 'commandsWritten', lines: 'crash S2' },
    { type: 'pastChanged', atUs: 100_000, future: commandsOf('crash S2'), returnUs: page.atUs() },
    { type: 'ruleSkipped', rule: 'one-vote', fromUs: 100_000 },
    { type: 'startChanged', changes: { script: [] } },
  ];
  for (const action of timed) {
    await page.act(action);
    expect([page.state().problem, page.text()]).toEqual([{ type: 'timeWillRun' }, text]);
    await page.act({ type: 'timeReleased' });
    expect([page.typed(), page.notice()], action.type).toEqual([undefined, null]);
    await page.act(UNDO);
    expect(page.text(), action.type).toBe(text);
  }
  await page.act({ type: 'viewChosen', view: 'cluster' }, given('crash S2'));
  expect([page.state().problem?.type, page.text()]).toEqual(['timeWillRun', text]);
});

test('Compare reads asks before it plays a case', async () => {
  const page = await usedPage('#raft+1/servers+5/leader+S1/start/move-by-move/view=stage');
  const fork = () => page.drawn.effects.run.scenario.fork;
  await page.click('Compare reads');
  for (const answer of ['Cancel', 'Let time run']) {
    expect(fork()).not.toBeNull();
    page.drawn.dispatch({ type: 'readPlayed', way: 'lease', readCase: 'frozen' });
    await page.drawn.settle();
    await page.click(answer);
  }
  expect([fork(), page.drawn.notice()]).toEqual([null, null]);
  expect(page.scenario()).toMatch(/freeze S1.*get x lease via S1/s);
});

test('a timed command before the first typed move keeps the list', async () => {
  const page = await stage(given('crash S1'), TOGGLE, given('set heartbeat 20ms'), { type: 'timeReleased' });
  expect(movesOf(page.session().scenario()).moves).toHaveLength(2);
});

test('switching off fixes the past, and the timers run again', async () => {
  const page = await stage(TOGGLE, made('crash', 'S3'), TOGGLE);
  expect(movesOf(page.session().scenario()).moves).toEqual([]);
  expect(page.historyFromLink().undo).toEqual([]);
  await page.wait(2000);
  expect(page.frame().servers.some(({ up, role }) => up && role === 'leader')).toBe(true);
  await page.click('Undo turning Move by move off');
  expect(page.typed()).toEqual(['crash S3']);
});

test('after a reload, undo takes back each move and then the fork', async () => {
  const page = await stage();
  const texts: string[] = [];
  for (const action of [TOGGLE, made('crash', 'S3'), made('elect', 'S1')]) {
    texts.unshift(page.text());
    page.dispatch(action);
  }
  page.effects.run.recorder.history = page.historyFromLink();
  for (const text of texts) {
    page.dispatch(UNDO);
    expect(page.text()).toBe(text);
  }
});

test.each([
  ['lost', { fate: 'WillBeLost' }],
  ['survives', { reason: 'Committed' }],
] as const)('Show how (%s) turns the switch on, and is one undo', async (ending, verdict) => {
  const page = await stage(given('partition S3 S4 C1 | S1 S2 S5\nC1 put x=2 via S3'));
  await page.wait(50);
  const text = page.text();
  await page.act({ type: 'endingRequested', write: 1, ending });
  expect(page.session().writeFates()[1]?.verdict).toMatchObject(verdict);
  await page.click(/^Undo “Show how/);
  expect(page.text()).toBe(text);
});

test('a run or a move that is too long changes nothing', async () => {
  const page = await stage();
  vi.spyOn(page.session(), 'forkRefusal').mockReturnValueOnce('tooLong');
  await page.act(TOGGLE);
  expect([page.typed(), page.notice()]).toEqual([undefined, expect.stringContaining('too long')]);
  await page.act(TOGGLE, { type: 'movesMade', moves: Array(500).fill(['heal']) });
  expect([page.typed(), page.notice()]).toEqual([[], expect.stringMatching(/too long|at most/)]);
});

test('a failed download can be tried again, and clicks wait for it in order', async () => {
  const page = await stage();
  vi.spyOn(MOVE_BY_MOVE, 'value', 'get').mockReturnValueOnce(null).mockReturnValueOnce(null);
  vi.spyOn(MOVE_BY_MOVE, 'load').mockRejectedValueOnce(new TypeError('offline'));
  await page.act(TOGGLE);
  expect([page.typed(), page.state().problem]).toEqual([undefined, { type: 'partNotLoaded' }]);
  await page.act(TOGGLE, given('crash S1'), given('crash S2'), UNDO, given('crash S4'));
  expect(page.typed()).toEqual(['crash S1', 'crash S4']);
});

test('the sentence says that a click waits for the download', async () => {
  const page = await stage();
  const code = await MOVE_BY_MOVE.load();
  let arrive = () => {};
  vi.spyOn(MOVE_BY_MOVE, 'value', 'get').mockReturnValueOnce(null);
  vi.spyOn(MOVE_BY_MOVE, 'load').mockReturnValueOnce(
    new Promise((resolve) => (arrive = () => resolve(code))),
  );
  await page.act(TOGGLE);
  expect(page.sentence()).toMatch(/^Loading Move by move…/);
  arrive();
  await page.act();
  expect(page.sentence()).toMatch(/^Time waits for your move/);
});

test('the switch replays a long past in slices, and a click meanwhile waits', async () => {
  const page = await stage(given('load C1 put every 20ms'), { type: 'scrubbed', atUs: 10_000_000 });
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000)); // each slice is over at once
  page.dispatch(TOGGLE);
  clock.mockRestore();
  expect([page.typed(), page.state().progress]).toEqual([undefined, 0]);
  await page.act(given('crash S1'));
  expect([page.typed(), page.state().progress]).toEqual([['crash S1'], null]);
});

test('undo knows the kind of each change, also after a reload', async () => {
  const page = await stage(given('crash S1'));
  const { run } = page.effects;
  const kinds = [run.undoable?.kind];
  for (const action of [TOGGLE, made('crash', 'S2'), TOGGLE]) {
    await page.act(action);
    kinds.push(run.undoable?.kind);
  }
  expect(kinds).toEqual(['command', 'switchOn', 'command', 'edit']);
  await page.act(UNDO, UNDO);
  expect(page.historyFromLink().undo.at(-1)?.change.kind).toBe('switchOn');
});

/** *Your own case*, with the helpers to build a case by clicks. */
async function ownCase() {
  const page = await usedPage(OWN_CASE_URL);
  return {
    ...page,
    servers: () => page.drawn.frame().servers,
    isWaiting: () => page.drawn.effects.run.scenario.fork !== null,
    async find(query: string, button: string | RegExp) {
      await page.click('More…');
      await page.fill(/^Find|^Search/, query);
      await page.click(button);
    },
    async moveOf(id: string, button: string) {
      await page.click('More…');
      await page.click(id, '.moves-server');
      await page.click(button);
    },
  };
}

test('a reply is lost, another client writes, and the first one retries', async () => {
  const page = await ownCase();
  await page.find('reply lost', 'C1 writes x=1, and S1’s reply is lost');
  expect(page.drawn.frame().clients[0]?.current).not.toBeNull();
  await page.click('Another client, C2, writes x=2');
  await page.click('Let C1 retry');
  const { servers, clients } = page.drawn.frame();
  expect(clients.map(({ last }) => last?.outcome)).toEqual(['ok', 'ok']);
  expect(servers[0]?.lastIndex).toBe(4);
  expect(servers[0]?.state).toEqual([{ key: 'x', value: '2' }]);
});

test('with CheckQuorum, the leader of two servers steps down when its follower is cut off', async () => {
  const page = await ownCase();
  await page.click('2 servers');
  await page.click('CheckQuorum');
  await page.click('More…');
  await page.click('Split off S2');
  await page.click('Let it run');
  expect([page.servers().length, page.isWaiting()]).toEqual([2, true]);
  expect(page.servers()[0]?.role).not.toBe('leader');
});

test('a server that joins after a snapshot gets that snapshot', async () => {
  const page = await ownCase();
  await page.press('a');
  await page.moveOf('S1', 'Take a snapshot on S1');
  await page.click('More…');
  await page.click('Add S6 as a voter');
  expect([page.servers()[5]?.snapshot?.lastIndex, page.isWaiting()]).toEqual([2, true]);
});

test('a single voter commits a write that its two learners lack', async () => {
  const page = await ownCase();
  await page.click('1 server');
  for (const move of ['Add S2 as a learner', 'Add S3 as a learner', 'C1’s x=1 reaches only S1']) {
    await page.click('More…');
    await page.click(move);
  }
  expect(page.servers().map(({ lastIndex }) => lastIndex)).toEqual([4, 3, 3]);
  expect([page.servers()[0]?.commitIndex, page.isWaiting()]).toEqual([4, true]);
});

test('two servers time out together, from a choice of servers or from one command', async () => {
  const page = await ownCase();
  await page.find('time out together', 'Time out together…');
  await page.click('S2', '.moves-server');
  expect(page.texts('.move-menu').join()).not.toContain('would change nothing');
  await page.click('S3', '.moves-server');
  await page.click('Let S2 and S3 time out together');
  const votes = page.drawn.frame().servers.map(({ term, votedFor }) => `${term} ${votedFor}`);
  expect(votes.slice(1, 3)).toEqual(['2 S2', '2 S3']);
  const text = page.scenario();
  await page.press('z');
  page.drawn.dispatch(given('timeout S2 S3'));
  await page.drawn.settle();
  expect(page.scenario()).toBe(text);
});

test.each([
  ['write C1 x=2', 'Let it finish', /^write C1 x=2$/],
  ['write C1 x=2', 'C1’s x=2 reaches only S3', /^append C1 x=2 S3$/],
  ['write C1 x=2', 'C1 writes x=2, and S3 still waits for the replies', /^writeStored C1 x=2 S3$/],
  ['write C1 x=2', 'C1 writes x=2, and only S3 knows it is committed', /^writeCommitted C1 x=2 S3$/],
  ['run 1s', 'Stop it here', /^run 9[78]\dms$/],
])('a crash in the middle of “%s” asks first, and “%s” answers', async (first, answer, kept) => {
  const page = await stage(TOGGLE, made('run', '1s'), made(...(first.split(' ') as unknown as Move)));
  await page.wait(-20);
  const text = page.text();
  await page.click('Crash S3');
  expect(page.text()).toBe(text);
  expect(page.texts('[role=alertdialog]').join()).toContain('“Crash S3” will happen after it.');
  await page.click(answer);
  expect(page.typed()).toEqual(['run 1s', expect.stringMatching(kept), 'crash S3']);
  expect(page.texts('[role=alertdialog]')).toEqual([]);
  await page.press('z');
  expect(page.text()).toBe(text);
});
