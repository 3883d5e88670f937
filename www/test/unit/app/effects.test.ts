// The effects of actions, with the real engine and with one that fails.

import { beforeAll, expect, test, vi } from 'vitest';
import { READ_COMPARISON } from '../../../features/reads/latency-runs.ts';
import { scenarioText } from '../../../run/scenario/catalog.ts';
import { variationsOf } from '../../../stage/state/history/history.ts';
import { commandsOf, given, startEngine } from '../../engine.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

/** Waits until an expectation holds. The limit is long, because the machine may be busy. */
const until = (expectation: () => void) => vi.waitFor(expectation, { timeout: 60_000 });

beforeAll(async () => {
  for (const name of ['leader-crash', 'four-ways-to-read']) await scenarioText(name);
  startEngine();
});

const DOUBLE_VOTE = 'raft 1;servers 3;off one-vote\n@100ms timeout S1\n@101ms timeout S2\n@120ms end';

/** Plays at ten times real time until playback pauses, and returns that time. */
function play({ dispatch, state }: ReturnType<typeof unrenderedPage>): number {
  dispatch({ type: 'playToggled' });
  for (let i = 0; state().scene.playing && i < 100; i++)
    dispatch({ type: 'ticked', atUs: state().scene.atUs + 166_000 });
  return state().scene.atUs;
}

test('playback pauses at the event that violates a property, and only once', () => {
  const page = unrenderedPage();
  const { dispatch, state, frame } = page;
  dispatch({ type: 'scenarioApplied', text: DOUBLE_VOTE });
  const pausedAt = play(page);
  const [violation] = frame().violations;
  expect(violation).toMatchObject({ property: 'OneVotePerTerm', atUs: pausedAt });
  expect(frame()).toMatchObject({ atUs: pausedAt, live: true });
  expect(frame().seq, 'no event follows the violation').toBe((violation?.seq ?? 0) + 1);
  expect(play(page), 'playback continues to the end').toBe(120_000);
  dispatch({ type: 'scrubbed', atUs: 50_000 });
  expect(frame().violations, 'before the violation').toEqual([]);
  expect(play(page), 'no second pause at the same violation').toBe(120_000);
  dispatch({ type: 'scrubbed', atUs: 50_000 });
  dispatch({ type: 'pauseAtViolationToggled' });
  dispatch({ type: 'pauseAtViolationToggled' });
  expect(play(page), 'after pausing was switched off and on').toBe(pausedAt);
  dispatch({ type: 'scrubbed', atUs: 105_000 });
  dispatch(given('C1 get x'));
  expect(play(page), 'the violation on another branch').toBe(pausedAt);
  expect(state().scene.playing).toBe(false);
});

test('playback does not pause before the violation that the scenario expects, unless the reader has changed the run', () => {
  const page = unrenderedPage();
  const text = `${DOUBLE_VOTE.replace('120ms', '200ms')}\nexpect violation ElectionSafety`;
  page.dispatch({ type: 'scenarioApplied', text });
  const pausedAt = play(page);
  const [earlier, expected] = page.frame().violations;
  expect([earlier?.property, expected?.property]).toEqual(['OneVotePerTerm', 'ElectionSafety']);
  expect(pausedAt).toBe(expected?.atUs);
  page.dispatch({ type: 'startChanged', changes: { clients: 2 } });
  expect(page.text()).toContain('expect violation ElectionSafety');
  expect(play(page)).toBe(earlier?.atUs);
});

test('playback does not pause at a violation if the reader has switched that off', () => {
  const page = unrenderedPage();
  page.dispatch({ type: 'scenarioApplied', text: DOUBLE_VOTE });
  page.dispatch({ type: 'pauseAtViolationToggled' });
  expect(play(page)).toBe(120_000);
  expect(page.frame().violations).toHaveLength(1);
});

test('opening the share dialog creates a link', async () => {
  const { dispatch, state } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  expect(state().sharing, 'the dialog is closed').toBeNull();
  dispatch({ type: 'shareRequested' });
  await until(() => expect(state().sharing?.run?.builtIn).toBe('first-value'));
});

test('a built-in scenario opens at its start, with the caption of that time', () => {
  const { dispatch, state, frame } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  expect(state().preset).toBe('first-value');
  expect(frame()).toMatchObject({ atUs: 0, said: expect.stringContaining('no leader') });
});

test('"to the end" goes to the end of the scenario, and after that to the end of the known history', () => {
  const { dispatch, state, frame } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  dispatch({ type: 'jumpedToEnd' });
  expect(frame().ended).toBe(true);
  dispatch({ type: 'jumpedToStart' });
  expect(state().scene.atUs).toBe(0);
  dispatch({ type: 'jumpedToEnd' });
  expect(frame().ended).toBe(true);
  dispatch({ type: 'playToggled' }); // at the end, playback starts again from 0
  expect(state().scene).toMatchObject({ atUs: 0, playing: true });
});

test('playback stops at the end', () => {
  const { dispatch, state } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\n@10ms end\n' });
  dispatch({ type: 'playToggled' });
  dispatch({ type: 'ticked', atUs: 5_000 });
  expect(state().scene).toMatchObject({ atUs: 5_000, playing: true });
  dispatch({ type: 'ticked', atUs: 50_000 });
  expect(state().scene).toMatchObject({ atUs: 10_000, playing: false });
});

test('a tick that arrives after the pause has no effect', () => {
  const { dispatch, state } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\n@10ms end\n' });
  dispatch({ type: 'playToggled' });
  dispatch({ type: 'ticked', atUs: 5_000 });
  dispatch({ type: 'playToggled' });
  dispatch({ type: 'ticked', atUs: 6_000 });
  expect(state().scene).toMatchObject({ atUs: 5_000, playing: false });
});

test('a command in the past starts a new branch', () => {
  const { dispatch, state, frame } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  dispatch({ type: 'jumpedToEnd' });
  dispatch({ type: 'scrubbed', atUs: 500_000 });
  dispatch(given('crash S3'));
  expect(variationsOf(state().history.present)).toHaveLength(2);
  expect(frame().servers[2]?.up).toBe(false);
  dispatch({ type: 'branchChosen', id: 0 });
  expect(frame().servers[2]?.up).toBe(true);
});

test('a partition puts all other servers into the second group', () => {
  const { dispatch, frame } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  dispatch({ type: 'partitionConfirmed', commands: commandsOf('partition S2 S4 | S1 S3 S5') });
  expect(frame().groups).toEqual([
    ['S2', 'S4'],
    ['S1', 'S3', 'S5'],
  ]);
});

test('the reader can jump to the next and the previous notable event', () => {
  const { dispatch, state, frame } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\nseed 5\n' });
  const seen: number[] = [];
  for (let i = 0; i < 4; i++) {
    dispatch({ type: 'storyForward' });
    seen.push(state().scene.atUs);
  }
  expect(new Set(seen).size).toBe(4);
  expect(frame().servers.some(({ role }) => role === 'candidate')).toBe(true);
  dispatch({ type: 'storyBack' });
  expect(state().scene.atUs).toBe(seen[2]);
});

test('changing a header line restarts the scenario', () => {
  const { dispatch, frame, session } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\ntitle Mine\n' });
  dispatch({ type: 'startChanged', changes: { servers: 3 } });
  expect(frame()).toMatchObject({ title: 'Mine', atUs: 0 });
  expect(frame().servers).toHaveLength(3);
  const { seed } = frame();
  dispatch({ type: 'freshSeedRequested' });
  expect(frame().seed).not.toBe(seed);
  expect(session().text()).toContain(`seed ${frame().seed}`);
});

test('a wrong scenario and a wrong command do not change the run', () => {
  const { dispatch, state, session } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  const before = session();
  dispatch({ type: 'scenarioApplied', text: 'raft 9\n' });
  expect(state().errors).toMatchObject([{ line: 1 }]);
  expect(session()).toBe(before);
  dispatch(given('crash S77'));
  expect(state().problem).toMatchObject({ found: 'S77' });
  expect(session()).toBe(before);
});

test('an edited text runs after a pause, at the same time; an edit without a new meaning changes nothing', () => {
  vi.useFakeTimers();
  const { dispatch, state, session, frame } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\nservers 3\n@1s heal\n' });
  dispatch({ type: 'scrubbed', atUs: 500_000 });
  const before = session();
  dispatch({ type: 'draftEdited', text: 'raft 1\nservers 4' });
  vi.advanceTimersByTime(200);
  dispatch({ type: 'draftEdited', text: 'raft 1\n# Four.\nservers 4\n@200ms crash S4\n' });
  vi.advanceTimersByTime(299);
  expect(session()).toBe(before);
  vi.advanceTimersByTime(1);
  expect(frame()).toMatchObject({ atUs: 500_000, servers: [{}, {}, {}, { up: false }] });
  expect(state()).toMatchObject({ draft: null, written: { text: expect.stringContaining('# Four.') } });
  const runs = session();
  dispatch({ type: 'draftEdited', text: 'raft 1\n# 4\nservers 4\n@0.2s crash S4' });
  vi.advanceTimersByTime(300);
  expect(session()).toBe(runs);
  expect(state()).toMatchObject({ draft: null, written: { text: expect.stringContaining('# 4') } });
  vi.useRealTimers();
});

test('a wrong text does not change the run, and all its errors are reported', () => {
  vi.useFakeTimers();
  const { dispatch, state, session } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\n' });
  dispatch({ type: 'playToggled' });
  const before = session();
  const text = 'raft 1\n@1s crsh S1\n@2s heal\n@3s crash S9\n';
  dispatch({ type: 'draftEdited', text });
  vi.advanceTimersByTime(300);
  expect(session()).toBe(before);
  expect(state()).toMatchObject({ draft: text, scene: { playing: true } });
  expect(state().errors).toMatchObject([
    { line: 2, nearest: 'crash' },
    { line: 4, found: 'S9' },
  ]);
  // While the number of servers is wrong, errors about single servers would be misleading.
  dispatch({ type: 'scenarioApplied', text: 'raft 1\nservers x\n@1s crash S9\n' });
  expect(state().errors).toMatchObject([{ line: 2 }]);
  vi.useRealTimers();
});

test('one undo removes a whole series of edits, and undoing the choice of another scenario restores the edits', () => {
  vi.useFakeTimers();
  const { dispatch, state, frame } = unrenderedPage();
  const type = (text: string) => {
    dispatch({ type: 'draftEdited', text });
    vi.advanceTimersByTime(300);
  };
  dispatch({ type: 'presetChosen', name: 'first-value' });
  type('raft 1\nservers 3\n');
  type('raft 1\nservers 4\n');
  dispatch({ type: 'undoRequested' });
  expect(state()).toMatchObject({ preset: 'first-value', written: { text: expect.stringContaining('#') } });
  expect(frame().servers).toHaveLength(5);
  dispatch({ type: 'draftEdited', text: 'raft 1\nserv' });
  dispatch({ type: 'presetChosen', name: 'leader-crash' });
  vi.advanceTimersByTime(1000);
  expect(state()).toMatchObject({ preset: 'leader-crash', draft: null });
  dispatch({ type: 'undoRequested' });
  expect(state()).toMatchObject({ preset: 'first-value', draft: 'raft 1\nserv' });
  vi.advanceTimersByTime(300);
  expect(state().errors).toHaveLength(1);
  vi.useRealTimers();
});

test('a failure of the engine is not treated as a refusal, and the engine restarts with the same run', () => {
  const silence = vi.spyOn(console, 'error').mockImplementation(() => {});
  const { dispatch, state, session, frame } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  dispatch(given('crash S2'));
  vi.spyOn(session(), 'stepForward').mockImplementation(() => {
    throw new WebAssembly.RuntimeError('unreachable');
  });
  dispatch({ type: 'steppedForward' });
  expect(state()).toMatchObject({ phase: 'broken', failure: 'unreachable' });
  dispatch({ type: 'restartRequested' });
  expect(state()).toMatchObject({ phase: 'ready', preset: 'first-value' });
  expect(frame().atUs).toBe(0);
  dispatch({ type: 'playToggled' });
  dispatch({ type: 'ticked', atUs: 1_000 });
  expect(frame().servers[1]?.up).toBe(false);
  silence.mockRestore();
});

const HOSTS = [
  { host: 'the page', isEmbedded: false },
  { host: 'an embed', isEmbedded: true },
];

test.each(HOSTS)(
  'in $host, undo removes the last command, and then returns to the previous scenario',
  ({ isEmbedded }) => {
    // On a busy machine, a jump would go on in slices after `dispatch` has returned.
    using _clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const { dispatch, state, frame, effects, store } = unrenderedPage();
    store.apply({ type: 'hostChanged', host: { isEmbedded } });
    dispatch({ type: 'presetChosen', name: 'first-value' });
    dispatch({ type: 'startChanged', changes: { servers: 7 } });
    dispatch({ type: 'jumpedToEnd' });
    dispatch({ type: 'scrubbed', atUs: 500_000 });
    dispatch(given('crash S3'));
    dispatch(given('crash S2'));
    expect(effects.run.undoable).toEqual({
      kind: 'command',
      label: 'crash S2',
      moveUs: 500_001,
    });
    dispatch({ type: 'undoRequested' });
    expect(frame().servers.filter(({ up }) => !up)).toMatchObject([{ id: 'S3' }]);
    dispatch({ type: 'undoRequested' });
    expect(frame()).toMatchObject({ atUs: 500_000 });
    expect(effects.run.undoable).toEqual({ kind: 'scenario', label: 'the change of scenario' });
    dispatch({ type: 'undoRequested' });
    expect(frame().servers).toHaveLength(5);
    expect(state().preset).toBe('first-value');
    expect(effects.run.undoable).toBeNull();
  },
);

test.each([false, true])(
  'undoing a change of the scenario restores the variations and the undo history of the earlier run (embedded: %s)',
  (isEmbedded) => {
    const { dispatch, state, frame, effects, store } = unrenderedPage();
    store.apply({ type: 'hostChanged', host: { isEmbedded } });
    const names = () => variationsOf(state().history.present).map(({ name }) => name);
    dispatch({ type: 'presetChosen', name: 'first-value' });
    dispatch({ type: 'jumpedToEnd' });
    dispatch({ type: 'scrubbed', atUs: 500_000 });
    dispatch(given('crash S3'));
    dispatch({ type: 'branchNamed', id: 1, name: 'without S3' });
    const before = frame();
    dispatch({ type: 'scenarioApplied', text: 'raft 1\nservers 3\n', isDraft: true });
    expect([frame().servers.length, names()]).toEqual([3, [null]]);
    dispatch({ type: 'undoRequested' });
    expect(frame()).toEqual(before);
    expect(names()).toEqual(['without S3', null]);
    expect(effects.run.undoable).toEqual({ kind: 'command', label: 'crash S3', moveUs: 500_000 });
  },
);

test('after an edit, a long run is simulated up to the playhead in slices, until the reader moves the playhead', async () => {
  const { dispatch, state } = unrenderedPage();
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 100)); // a slow machine
  const text = (put: string) => `raft 1\nservers 3\n@100ms ${put}\n@100ms load C1 put every 20ms\n@9s end\n`;
  dispatch({ type: 'scenarioApplied', text: text('C1 put y=1') });
  dispatch({ type: 'scrubbed', atUs: 3_000_000 });
  await until(() => expect(state().scene.atUs).toBe(3_000_000));
  dispatch({ type: 'scenarioApplied', text: text('C1 put y=2'), isDraft: true });
  expect(state().scene.atUs, 'the first slice ends before the playhead').toBeLessThan(3_000_000);
  await until(() => expect(state().scene.atUs).toBe(3_000_000));
  dispatch({ type: 'scenarioApplied', text: text('C1 put y=3'), isDraft: true });
  dispatch({ type: 'jumpedToStart' });
  await new Promise((done) => setTimeout(done, 50));
  expect(state().scene.atUs).toBe(0);
  clock.mockRestore();
});

test('choosing a read mode opens the same run with that mode at its first stale read, and can be undone', async () => {
  const { dispatch, state, frame, session, effects } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'four-ways-to-read' });
  dispatch({ type: 'scrubbed', atUs: 1_000_000 });
  await READ_COMPARISON.load();
  effects.latencies.follow(session().text());
  const done = { running: false, table: { ways: [{ stale: 82 }, {}, {}, {}, {}] } };
  await until(() => expect(state().reads).toMatchObject(done));
  const stale = state().reads.table?.ways[0]?.staleReads[4] ?? null;
  dispatch({ type: 'readModeChosen', mode: 'stale', stale });
  expect(session().text()).toContain('set reads stale');
  expect(frame().atUs).toBe(stale?.atUs);
  expect(state()).toMatchObject({
    preset: null,
    scene: { selection: { type: 'event', seq: stale?.invoked } },
  });
  expect(session().events(stale?.invoked ?? 0, 1)[0]?.event).toMatchObject({
    type: 'Invoked',
    op: stale?.op,
  });
  dispatch({ type: 'undoRequested' });
  expect(state().preset).toBe('four-ways-to-read');
  expect(frame().atUs).toBe(1_000_000);
  effects.latencies.follow(null);
});
