// When the stage of the playground's own page runs, and when it rests.

import { beforeAll, expect, test } from 'vitest';
import { shortcut } from '../../../app/shortcuts.ts';
import type { AppAction } from '../../../app/state.ts';
import type { Frame } from '../../../generated/engine.ts';
import { FIRST_PICTURE_US } from '../../../run/explain/opening.ts';
import { loadedText } from '../../../run/scenario/catalog.ts';
import { actionOf, mainActions } from '../../../stage/panels/selection-actions.ts';
import { startEngine } from '../../engine.ts';
import { stage } from '../../stage.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(startEngine);

const OPENING = loadedText('two-may-crash') ?? '';
const FIRST = loadedText('first-value') ?? '';

function running(text: string, atUs: number, onFrame?: () => void) {
  const page = stage(text, atUs, onFrame);
  page.dispatch({ type: 'playToggled' });
  return page;
}

test('within nine seconds five servers have a value, two crash, and the rest store another', () => {
  const seen = new Set<string>();
  const page = running(OPENING, FIRST_PICTURE_US, () => {
    seen.add(
      page
        .frame()
        .servers.map(({ up, state }) => (up ? state[0]?.value : '-'))
        .join(''),
    );
  });
  page.play(9);
  const milestones = ['11111', '22222', '22-2-', '33-3-'];
  expect([...seen].filter((values) => milestones.includes(values))).toEqual(milestones);
});

test('the opening begins with equal values and logs, and its first sentence hardly stands above different values', () => {
  const valuesIn = ({ servers }: Frame) => new Set(servers.map(({ state }) => state[0]?.value));
  let unequalFrames = 0;
  const page = running(OPENING, FIRST_PICTURE_US, () => {
    if (page.sentence().includes('the same data') && valuesIn(page.frame()).size > 1) unequalFrames += 1;
  });
  expect(valuesIn(page.frame())).toEqual(new Set(['1']));
  expect(page.frame().servers.map(({ lastIndex, commitIndex }) => [lastIndex, commitIndex])).toEqual(
    Array(5).fill([2, 2]),
  );
  page.play(9);
  expect(unequalFrames).toBeLessThanOrEqual(3); // of ten frames a second
});

test('a command in the opening drops its later crashes', () => {
  const { press, frame } = running(OPENING, FIRST_PICTURE_US);
  expect(press('write').join()).not.toContain('crashed');
  expect(frame().servers.every(({ up }) => up)).toBe(true);
});

test.each([
  ['a link to the end of the opening', OPENING, 1_000_001],
  ['first-value', FIRST, 1_200_000],
])(
  'after %s, heartbeats go on under one sentence, and a short link restores the moment',
  async (_, text, endUs) => {
    const page = running(text, endUs - 1);
    expect(page.play(30)).toEqual([{ text: page.sentence(), frames: 300 }]);
    expect(page.frame().atUs).toBeGreaterThan(endUs + 400_000);
    const [url, reader] = [await page.url(), unrenderedPage()];
    await reader.open(url);
    expect(url.length).toBeLessThan(120);
    expect([reader.session().fingerprint(), reader.notice()]).toEqual([page.session().fingerprint(), null]);
  },
);

test.each([{ isEmbedded: true }, { prefersStill: true }])('with %o, the stage stops at the end', (host) => {
  const { store, play, scene } = running(FIRST, 1_190_000);
  store.apply({ type: 'hostChanged', host });
  play(30);
  expect(scene()).toMatchObject({ playing: false, atUs: 1_200_000 });
});

test('the sentence stays under a load', () => {
  const { play } = running('raft 1;@0ms timeout S1;@100ms load C1 put every 200ms', 2_000_000);
  play(5);
  expect(play(60).map(({ text }) => text)).toEqual(['S1 is the leader in term 1.']);
});

test('every command plays, unless the user has paused', () => {
  const { give, play, dispatch, scene, frame } = stage(FIRST, 1_200_000);
  dispatch({ type: 'serverSelected', id: 'S3' });
  give('crash S3');
  expect(play(30).at(-1)?.text).toContain('now leads, and x=10 survives');
  expect(scene().playing).toBe(true);
  dispatch({ type: 'playToggled' });
  for (const action of [actionOf(mainActions(frame()).split), { type: 'undoRequested' } as const]) {
    dispatch(action);
    expect(scene().playing).toBe(false);
  }
});

test.each<AppAction>([
  { type: 'serverSelected', id: 'S1' },
  { type: 'stagePanelToggled', panel: 'reads' },
  { type: 'overlayToggled', overlay: 'help' },
])('after $type the stage rests, and Escape leaves it as it was', (action) => {
  const { dispatch, state, scene, frame } = running(FIRST, 800_000);
  for (const wasPlaying of [true, false]) {
    dispatch(action);
    expect(scene().playing).toBe(false);
    dispatch(shortcut('Escape', state(), frame()) as AppAction);
    expect(scene().playing).toBe(wasPlaying);
    dispatch({ type: 'playToggled' });
  }
});

test('Page Down and Page Up move through the steps', () => {
  const { dispatch, state, frame, view } = running(OPENING, FIRST_PICTURE_US);
  const press = (key: string) => {
    dispatch(shortcut(key, state(), frame(), null, view().narration) as AppAction);
    return view().narration?.at;
  };
  expect(['PageDown', 'PageDown', 'PageUp'].map(press)).toEqual([1, 2, 1]);
});

test('another number of servers starts a running cluster, and Undo brings the run back', () => {
  const { dispatch, frame, scene } = stage(FIRST, 800_000);
  dispatch({ type: 'clusterStarted', servers: 3 });
  expect([frame().servers.length, frame().scenarioEndUs, scene().playing]).toEqual([3, null, true]);
  dispatch({ type: 'undoRequested' });
  expect([frame().servers.length, frame().atUs]).toEqual([5, 800_000]);
});

test('a restart of all servers says why committed entries turn dashed', () => {
  const { give, press } = stage(FIRST, 1_200_000);
  give('crash S1..S5');
  expect(press('restart', 1)[0]).toContain('Committed entries look dashed until a leader confirms them.');
});

test('a long scenario keeps running past its end', () => {
  const page = running('raft 1\n@0ms timeout S1\n@9s end', 8_999_000);
  page.play(5);
  expect(page.frame().atUs).toBeGreaterThan(9_050_000);
});
