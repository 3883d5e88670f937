import { expect, test } from 'vitest';
import {
  type AppAction,
  type AppReport,
  type AppState,
  INITIAL_APP_STATE,
  update,
} from '../../../app/state.ts';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import { shownTabOf } from '../../../stage/scene/screen.ts';
import { SPEEDS } from '../../../stage/scene/speed.ts';
import { problem } from '../../../stage/state/actions.ts';
import { commandsOf, given, startEngine } from '../../engine.ts';
import { withScene } from '../../unrendered-page.ts';

startEngine();

const WRITTEN = {
  text: 'raft 1\n',
  canonical: 'raft 1\nservers 5\n',
  canonicalAtOpening: 'raft 1\nservers 5\n',
  opened: NO_SCENARIO,
  titleSource: 'page',
} as const;
const after = (state: AppState, ...actions: (AppAction | AppReport)[]): AppState =>
  actions.reduce(update, state);

test('selecting a server inspects it, and selecting it again clears the selection', () => {
  const selected = after(INITIAL_APP_STATE, { type: 'serverSelected', id: 'S2' });
  expect(selected.scene.selection).toEqual({ type: 'server', id: 'S2' });
  const deselected = after(selected, { type: 'serverSelected', id: 'S2' });
  expect(deselected.scene.selection).toBeNull();
});

test('a command closes the menu of a server on the stage, and keeps the selection in the workbench', () => {
  const actions: AppAction[] = [{ type: 'serverSelected', id: 'S2' }, given('timeout S2')];
  expect(after(withScene({ view: 'stage' }), ...actions).scene.selection).toBeNull();
  expect(after(withScene({ view: 'workbench' }), ...actions).scene.selection).toMatchObject({ id: 'S2' });
});

test('the editor opens in the drawer, and a lesson on the stage', () => {
  const open = { type: 'lessonCommanded', command: { type: 'open', name: '01-consensus' } } as const;
  const stage = after(INITIAL_APP_STATE, open);
  expect(stage.scene.view).toBe('stage');
  expect(after({ ...withScene({ view: 'logs' }), isEmbedded: true }, open).scene.view).toBe('logs');
  expect(after(stage, { type: 'editorToggled' }).scene).toMatchObject({ view: 'stage', drawer: 'script' });
  expect(after({ ...stage, isEmbedded: true }, { type: 'editorToggled' }).scene).toMatchObject({
    view: 'workbench',
    drawer: 'script',
  });
  expect(after(stage, { type: 'shareRequested' }).scene.view).toBe('stage');
});

test('the stage chooses the speed until the reader does', () => {
  expect(INITIAL_APP_STATE.scene.speed).toBeNull();
  const chosen = after(INITIAL_APP_STATE, { type: 'speedChanged', speed: 3 });
  expect(chosen.scene.speed).toBe(3);
  expect(after(chosen, { type: 'speedChanged', speed: null }).scene.speed).toBeNull();
});

test('while a partition is drawn, a click on a server chooses its group', () => {
  const chosen = after(
    INITIAL_APP_STATE,
    { type: 'partitionStarted' },
    { type: 'serverSelected', id: 'S3' },
    { type: 'serverSelected', id: 'S1' },
    { type: 'serverSelected', id: 'S2' },
    { type: 'serverSelected', id: 'S3' },
  );
  expect(chosen.partitionChoice).toEqual(['S1', 'S2']);
  expect(chosen.scene.selection).toBeNull();
  expect(
    after(chosen, { type: 'partitionConfirmed', commands: commandsOf('partition S1 S2 | S3') })
      .partitionChoice,
  ).toBeNull();
});

test.each<AppAction['type']>([
  'steppedForward',
  'steppedBack',
  'storyForward',
  'storyBack',
  'jumpedToStart',
  'jumpedToEnd',
])('%s stops playback', (type) => {
  const playing = after(INITIAL_APP_STATE, { type: 'playToggled' });
  expect(playing.scene.playing).toBe(true);
  expect(after(playing, { type } as AppAction).scene.playing).toBe(false);
});

test('playback ends when there are no more events', () => {
  const playing = after(
    INITIAL_APP_STATE,
    { type: 'playToggled' },
    { type: 'playheadMoved', atUs: 10, over: false },
  );
  expect(playing.scene.playing).toBe(true);
  expect(after(playing, { type: 'playheadMoved', atUs: 20, over: true }).scene.playing).toBe(false);
});

test('during playback the window follows the playhead and shows mostly the past', () => {
  const playing = after(INITIAL_APP_STATE, { type: 'playToggled' });
  const span = INITIAL_APP_STATE.scene.window.toUs - INITIAL_APP_STATE.scene.window.fromUs;
  const near = after(playing, { type: 'playheadMoved', atUs: span * 0.79, over: false });
  expect(near.scene.window).toEqual(INITIAL_APP_STATE.scene.window);
  const on = after(near, { type: 'playheadMoved', atUs: span * 0.9, over: false });
  expect(on.scene.window.toUs - on.scene.window.fromUs).toBe(span);
  expect(on.scene.window.fromUs).toBeCloseTo(span * 0.1, 0);
});

test('after a long jump, the playhead is in the middle of the window', () => {
  const { window } = after(INITIAL_APP_STATE, { type: 'playheadMoved', atUs: 5_000_000, over: false }).scene;
  expect((window.fromUs + window.toUs) / 2).toBeCloseTo(5_000_000, 0);
});

test('moving the playhead within the window does not move the window', () => {
  const state = after(INITIAL_APP_STATE, {
    type: 'playheadMoved',
    atUs: INITIAL_APP_STATE.scene.window.toUs - 1,
    over: false,
  });
  expect(state.scene.window).toEqual(INITIAL_APP_STATE.scene.window);
});

test('the window has a minimum and a maximum size and never begins before 0', () => {
  const moved = after(INITIAL_APP_STATE, { type: 'windowMoved', fromUs: -500, toUs: -400 });
  expect(moved.scene.window.fromUs).toBe(0);
  expect(moved.scene.window.toUs).toBe(100);
  const huge = after(INITIAL_APP_STATE, { type: 'windowMoved', fromUs: 0, toUs: 1e12 });
  expect(huge.scene.window.toUs - huge.scene.window.fromUs).toBe(4_000_000_000);
  const tiny = after(INITIAL_APP_STATE, { type: 'windowMoved', fromUs: 700, toUs: 702 });
  expect(tiny.scene.window).toEqual({ fromUs: 700, toUs: 750 });
});

test('the speed stays within its limits', () => {
  expect(after(INITIAL_APP_STATE, { type: 'speedChanged', speed: -3 }).scene.speed).toBe(0);
  expect(after(INITIAL_APP_STATE, { type: 'speedChanged', speed: 99 }).scene.speed).toBe(SPEEDS.length - 1);
  expect(SPEEDS[0]).toBe(0.001);
  expect(SPEEDS[SPEEDS.length - 1]).toBe(10);
});

test('a wrong text is kept with its error and does not change the run', () => {
  const running = after(
    INITIAL_APP_STATE,
    { type: 'scenarioOpened', preset: 'a', written: WRITTEN, isDraft: false },
    { type: 'playheadMoved', atUs: 7, over: false },
  );
  const error = {
    line: 2,
    column: 1,
    found: 'x',
    expected: 'y',
    nearest: null,
    correction: null,
    manual: null,
    reason: 'No.',
    message: 'No.',
  };
  const refused: AppReport = { type: 'scenarioRefused', errors: [error], text: 'raft 1\nx', isDraft: false };
  const wrong = after(running, refused);
  expect(wrong).toMatchObject({
    draft: 'raft 1\nx',
    errors: [error],
    preset: 'a',
    scene: { drawer: 'script', atUs: 7 },
  });
  expect(after(wrong, { type: 'draftDiscarded' })).toMatchObject({ draft: null, errors: [] });
  const typing = after(running, { type: 'playToggled' }, { type: 'draftEdited', text: 'raft 1\ny' });
  expect(after(typing, { ...refused, isDraft: true })).toMatchObject({
    draft: 'raft 1\ny',
    errors: [error],
    scene: { editing: false, playing: true },
  });
});

test('editing the scenario keeps the selection and the window', () => {
  const typed = { type: 'scenarioOpened', preset: null, written: WRITTEN, isDraft: true } as const;
  const looking = after(
    INITIAL_APP_STATE,
    { type: 'serverSelected', id: 'S2' },
    { type: 'windowMoved', fromUs: 100, toUs: 1100 },
    { type: 'draftEdited', text: 'raft 1' },
  );
  expect(after(looking, typed)).toMatchObject({
    scene: { selection: { id: 'S2' }, window: { fromUs: 100 } },
    draft: null,
    written: WRITTEN,
  });
  expect(
    after(INITIAL_APP_STATE, { type: 'messageSelected', id: 3, seq: 9 }, typed).scene.selection,
  ).toBeNull();
  // A control that changes the start of the scenario keeps the text that the reader is typing.
  expect(after(looking, { ...typed, written: null, isDraft: false }).draft).toBe('raft 1');
});

test('the text takes the place of a single view, and closing it shows the whole stage', () => {
  const edited = after(INITIAL_APP_STATE, { type: 'viewChosen', view: 'cluster' }, { type: 'editorToggled' });
  expect(shownTabOf(edited)).toBe('script');
  expect(after(edited, { type: 'editorToggled' }).scene).toMatchObject({ view: 'workbench', editing: false });
});

test('a failed engine stops playback and can be restarted', () => {
  const broken = after(
    INITIAL_APP_STATE,
    { type: 'playToggled' },
    { type: 'engineBroke', message: 'unreachable' },
  );
  expect(broken).toMatchObject({ phase: 'broken', scene: { playing: false }, failure: 'unreachable' });
  expect(after(broken, { type: 'restartRequested' })).toMatchObject({ phase: 'ready', failure: null });
});

test('opening a scenario clears the selection', () => {
  const looked = after(
    INITIAL_APP_STATE,
    { type: 'serverSelected', id: 'S9' },
    { type: 'logScrolled', from: 12 },
  );
  expect(
    after(looked, { type: 'scenarioOpened', preset: null, written: WRITTEN, isDraft: false }),
  ).toMatchObject({
    scene: { selection: null, logFrom: null },
    partitionChoice: null,
    site: null,
  });
});

test('opening a scenario clears the errors of the last text and the last refusal', () => {
  const error = {
    line: 2,
    column: 1,
    found: 'x',
    expected: 'y',
    nearest: null,
    correction: null,
    manual: null,
    reason: 'No.',
    message: 'No.',
  };
  const refused = after(
    INITIAL_APP_STATE,
    { type: 'scenarioRefused', errors: [error], text: 'raft 1\nx', isDraft: true },
    problem({ type: 'commandRefused', reason: 'No.' }),
  );
  expect(refused).toMatchObject({ errors: [error], problem: { reason: 'No.' } });
  const next = after(refused, { type: 'scenarioOpened', preset: null, written: WRITTEN, isDraft: true });
  expect(next).toMatchObject({ errors: [], problem: null, draft: null });
});

test('a command continues playback that had stopped at the end of the run, unless the reader moved or paused since', () => {
  const ended: AppReport = { type: 'playheadMoved', atUs: 1_200_000, over: true };
  const stoppedAtEnd = after(INITIAL_APP_STATE, { type: 'playToggled' }, ended);
  expect(stoppedAtEnd.scene.playing).toBe(false);
  expect(after(stoppedAtEnd, given('crash S1')).scene.playing).toBe(true);
  expect(after(stoppedAtEnd, { type: 'gestureDone', commands: commandsOf('cut S1->S2') }).scene.playing).toBe(
    true,
  );
  const scrubbed = after(stoppedAtEnd, { type: 'scrubbed', atUs: 5 }, { ...ended, atUs: 5, over: false });
  expect(after(scrubbed, given('crash S1')).scene.playing).toBe(false);
  expect(after(INITIAL_APP_STATE, ended, given('crash S1')).scene.playing).toBe(false);
  expect(
    after(INITIAL_APP_STATE, { type: 'playToggled' }, { type: 'paused' }, given('crash S1')).scene.playing,
  ).toBe(false);
});
