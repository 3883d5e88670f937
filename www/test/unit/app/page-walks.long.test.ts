// @vitest-environment happy-dom

// Random walks between the pages of one browser tab. Wherever the visitor goes, *Play* returns to their run as they left it.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { editScenario } from '../../../base/engine/engine.ts';
import { ASK_THE_LOGS } from '../../../features/ask/state/state.ts';
import { FIRST_PICTURE_US } from '../../../run/explain/opening.ts';
import { readersStartUs } from '../../../run/scenario/readers-start.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE, given } from '../../engine.ts';
import { picker } from '../../sample.ts';
import { playOn, Tab } from '../../site-tab.ts';

beforeAll(loadPage);
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const COUNTEREXAMPLE = '/#raft+1/scenario=broken.sone-vote/view=stage';

const EXCURSIONS: Record<string, (tab: Tab) => Promise<unknown>> = {
  Learn: (tab) => tab.go('/learn/'),
  Editor: (tab) => tab.go('/?editor'),
  'Break Raft': (tab) => tab.go('/?break'),
  'a link to a lesson': (tab) => tab.go('/?lesson=02-elections'),
  'a link to logs': (tab) => tab.go('/?logs=figure-7'),
  'a counterexample': (tab) => tab.go(COUNTEREXAMPLE),
  async 'a built-in scenario'(tab) {
    await tab.play();
    tab.page?.dispatch({ type: 'presetChosen', name: 'leader-crash' });
  },
  reload: (tab) => tab.reload(),
  async 'Learn and Back'(tab) {
    await tab.go('/learn/');
    await tab.back();
  },
  async 'Ask the logs'(tab) {
    if (tab.page) tab.page.dispatch(ASK_THE_LOGS);
    else await tab.go('/?logs');
  },
  async 'a lesson'(tab) {
    if (tab.page)
      tab.page.dispatch({ type: 'lessonCommanded', command: { type: 'open', name: '01-consensus' } });
    else await tab.go('/?lesson=01-consensus');
  },
  async 'a lesson, left'(tab) {
    await tab.go('/?lesson=02-elections');
    tab.page?.dispatch({ type: 'modeLeft' });
  },
  async 'a lesson and Back'(tab) {
    await EXCURSIONS['a lesson']?.(tab);
    await tab.settle();
    await tab.back();
  },
};

/** The title is left out, because a link has one that says what happened. */
function runOf({ page }: Tab) {
  if (page === null) throw new Error('The playground is not shown.');
  const { atUs, view, mode, overlay } = page.scene();
  const storyUs = readersStartUs(page.session().scenario(), page.state().written.opened);
  return {
    text: editScenario(page.text(), { title: '' }),
    undoable: page.effects.run.undoable?.label ?? null,
    storyUs,
    atUs,
    view,
    mode,
    overlay,
    notice: page.notice(),
  };
}

test.each(Array.from({ length: 4 * Number(process.env.SWEEP ?? 1) }, (_, seed) => seed))(
  'Play returns to the run, and knows where the visitor’s story begins: seed %i',
  async (seed) => {
    const [tab, pick] = [new Tab(), picker(seed)];
    await tab.go('/');
    const skips = seed % 2 === 0;
    if (skips) tab.page?.dispatch({ type: 'jumpedToEnd' });
    const path = [skips ? 'Skip' : 'in the opening'];
    for (let round = 0; round < 5; round += 1) {
      path.push(playOn(tab, pick));
      await tab.settle();
      const left = runOf(tab);
      expect(left.storyUs, path.join(' › ')).toBe(skips ? 199_000 : FIRST_PICTURE_US - 1000);
      for (let n = pick([1, 2, 3]); n > 0; n -= 1) {
        const [name, go] = pick(Object.entries(EXCURSIONS));
        path.push(name);
        await go(tab);
        await tab.settle();
      }
      await tab.play();
      expect(runOf(tab), path.join(' › ')).toEqual(left);
      path.push('Play');
    }
  },
  240_000,
);

test.each([
  ['Ask the logs', 'Learn and Back'],
  ['Break Raft', 'a counterexample'],
  ['a counterexample', 'reload'],
  ['a counterexample', 'Learn and Back'],
  ['a built-in scenario', 'Editor'],
  ['a link to logs', 'a lesson and Back'],
])('Play returns to the run after %s, then %s', async (...names) => {
  const tab = new Tab();
  await tab.go('/');
  playOn(tab, picker(0));
  await tab.settle();
  const left = runOf(tab);
  for (const name of names) {
    await EXCURSIONS[name]?.(tab);
    await tab.settle();
  }
  await tab.play();
  expect(runOf(tab)).toEqual(left);
});

test('a command makes a counterexample the visitor’s run, even if they undo it', async () => {
  const tab = new Tab();
  await tab.go('/');
  await tab.go(COUNTEREXAMPLE);
  playOn(tab, picker(0));
  await tab.settle();
  tab.page?.dispatch({ type: 'undoRequested' });
  await tab.settle();
  const left = runOf(tab);
  await tab.go('/learn/');
  await tab.play();
  expect(runOf(tab)).toEqual(left);
});

test.each([
  '/',
  '/?scenario=leader-crash&view=stage',
  '/#raft+1/leader+S1/put+x=1/crash+S1/view=stage/at=100ms',
])('Undo takes back one command at a time, wherever the visitor has been: %s', async (url) => {
  const [tab, pick] = [new Tab(), picker(url.length)];
  await tab.go(url);
  const earlier = [];
  for (const name of ['reload', 'Editor', 'a lesson', 'reload']) {
    earlier.push(runOf(tab).text);
    playOn(tab, pick);
    await tab.settle();
    await EXCURSIONS[name]?.(tab);
    await tab.settle();
    await tab.play();
  }
  while (earlier.length > 0) {
    tab.page?.dispatch({ type: 'undoRequested' });
    await tab.settle();
    if (earlier.length === 3) await tab.reload();
    expect(runOf(tab).text).toBe(earlier.pop());
  }
  expect(runOf(tab).undoable).toBeNull();
});

test.each(['234d29f', '8722afa', 'b6841ca', 'aa6ae68', '2017820', '77d217a', '136a96e', '613de0f'])(
  'Play returns to a run that release %s has kept',
  async (commit) => {
    const { visit } = JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8'));
    for (const [key, text] of Object.entries<string>(visit.sessionStorage)) sessionStorage.setItem(key, text);
    const tab = new Tab();
    await tab.play();
    expect(runOf(tab)).toMatchObject({
      text: expect.stringMatching(/servers 甲 乙 丙.*put x=1.*Only 乙 has it.*crash 甲\n$/s),
      undoable: 'crash S1',
      storyUs: 194_000,
      atUs: 194_006,
      view: 'stage',
      notice: null,
    });
  },
);

test.each(['2017820', '77d217a', '136a96e', '613de0f'])(
  'Play returns to the typed moves that release %s has kept',
  async (commit) => {
    const { moveByMove } = JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8')).visit;
    for (const [key, text] of Object.entries<string>(moveByMove.tab)) sessionStorage.setItem(key, text);
    const tab = new Tab();
    await tab.play();
    expect(runOf(tab)).toMatchObject({
      text: expect.stringMatching(/move-by-move\nmove writeReachingOne.*move crash S1.*move run 1500ms/s),
      atUs: 1_634_006,
      view: 'stage',
      notice: null,
    });
  },
);

test('Back returns to the commands that choosing a case has dropped', async () => {
  const tab = new Tab();
  await tab.go(`/#${ENGINE.linkOf('leader S1; case "One"; put x=1; case "Two"; put x=2')}/view=stage`);
  tab.page?.dispatch(given('crash S2'));
  await tab.settle();
  tab.page?.dispatch({ type: 'caseChosen', position: 1 });
  await tab.settle();
  expect(tab.page?.text()).not.toContain('crash S2');
  await tab.back();
  expect(tab.page?.text()).toContain('crash S2');
});

test.each([
  ['leaves it alone', () => {}],
  ['makes a move in it', (tab: Tab) => tab.page?.dispatch(given('crash S1'))],
])('Back from a pasted link returns to the moment of playback, if the visitor %s', async (_, use) => {
  const tab = new Tab();
  await tab.go(`/#${ENGINE.linkOf('@0ms timeout S1')}/view=stage/at=200ms/play=1`);
  await tab.page?.places.leave();
  tab.page?.dispatch({ type: 'ticked', atUs: 210_000 });
  tab.page?.dispatch(given('crash S2'));
  await tab.settle();
  tab.page?.dispatch({ type: 'ticked', atUs: 220_000 });
  const left = { text: tab.page?.text(), atUs: tab.page?.scene().atUs };
  expect(left.atUs).toBeGreaterThan(200_000);
  await tab.paste(`${ENGINE.linkOf('servers 3')}/view=stage/at=600ms`);
  use(tab);
  await tab.settle();
  await tab.back();
  expect({ text: tab.page?.text(), atUs: tab.page?.scene().atUs }).toEqual(left);
});
