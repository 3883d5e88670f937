// @vitest-environment happy-dom

// The opening, the ways on from it, and a presenter's keys.

import { beforeAll, expect, test } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import { notesOf } from '../../../diagrams/timeline/faults.ts';
import { FIRST_PICTURE_US, INVITATION } from '../../../run/explain/opening.ts';
import { wordCount } from '../../../run/explain/word-count.ts';
import { loadedText, OPENING, scenarioText } from '../../../run/scenario/catalog.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { stage } from '../../stage.ts';

beforeAll(loadPage);

const opening = () => drawnPage(`?scenario=${OPENING}&view=stage&at=202ms`);
const names = ({ root }: DrawnPage, selector: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.getAttribute('aria-label') ?? one.textContent);

test('the opening has twelve sentences, each with time to read and to look, and says what a term is', () => {
  const { dispatch, play } = stage(loadedText(OPENING) ?? '', FIRST_PICTURE_US);
  dispatch({ type: 'playToggled' });
  const said = play(75);
  for (const { text, frames } of said) expect(frames / 10, text).toBeGreaterThan(0.3 * wordCount(text) + 1.5);
  const all = said.map(({ text }) => text).join(' ');
  expect(said.map(({ text }) => text).slice(12)).toEqual([INVITATION.text]);
  expect(all).toMatch(/^Raft keeps the same data/);
  expect(all).toContain('a term is a numbered period');
  expect(all).toContain('A no-op changes nothing');
});

test('the progress dot moves with each sentence, and the controls stay', async () => {
  const page = await opening();
  for (let step = 0; step < 12; step++) {
    expect(names(page, '.stage-progress .past')).toHaveLength(step);
    expect(names(page, '.control:not([data-control=restart])')).toHaveLength(6); // with More…
    if (step === 1) expect(names(page, '[data-control=restart]')).toEqual(['Restart S3, S5']);
    await page.press('PageDown');
  }
});

test.each<[string, (page: DrawnPage) => Promise<void>]>([
  ['Skip', (page) => page.click('Skip')],
  ['the End key', (page) => page.press('End')],
  [
    'the last step, with reduced motion,',
    async (page) => {
      page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
      for (let step = 0; step < 12; step++) await page.press('PageDown');
    },
  ],
])('%s starts a fresh run, in which Undo has nothing to take back', async (_, leave) => {
  const page = await opening();
  await leave(page);
  expect(page.text()).toBe(FRESH_RUN);
  expect(
    page.frame().servers.map(({ up, role, lastIndex, commitIndex }) => [up, role, lastIndex, commitIndex]),
  ).toEqual(['follower', 'follower', 'leader', 'follower', 'follower'].map((role) => [true, role, 2, 2]));
  expect(page.root.querySelector('.stage-text')?.textContent).toContain(INVITATION.text);
  expect(page.view().undoable).toBeNull();
});

test('after Skip, a key explains the picture until the first move', async () => {
  const page = await opening();
  await page.click('Skip');
  expect(names(page, '.stage-key dt')).toEqual(['C1', 'A ring', 'A term', 'A no-op', 'A committed entry']);
  await page.click('Crash');
  expect(names(page, '.stage-key')).toEqual([]);
});

test('the first experiment of the manual adds only the visitor’s commands to the fresh run', () => {
  const { dispatch, press, session } = stage(loadedText(OPENING) ?? '', FIRST_PICTURE_US);
  dispatch({ type: 'jumpedToEnd' });
  expect(press('split').join()).toMatch(/S3 still thinks it is leader/);
  expect(press('write').join()).toMatch(/x=3 is committed/);
  expect(press('split').join()).toMatch(/S3 .*steps down.*x=2/);
  expect(
    session()
      .scenario()
      .script.map(({ command }) => command.type),
  ).toEqual(['timeout', 'operation', 'clients', 'partition', 'operation', 'operation', 'heal']);
});

test('the first crash shows that a committed write survives', () => {
  expect(stage(FRESH_RUN, FRESH_RUN_US).press('crash').at(-1)).toMatch(/x=1 survives. It was committed/);
});

test('Compare reads has a value to read at once', async () => {
  const page = await opening();
  for (const label of ['Skip', 'Compare reads']) await page.click(label);
  expect(names(page, 'th + td .read-cell')).toEqual(Array(5).fill(expect.stringMatching(/^x=1 \d+ ms$/)));
});

test('a link to the empty cluster of earlier releases gains no write, and the cases of Compare reads make one', async () => {
  const page = await drawnPage(
    '#raft+1/servers+5/clients+1/seed+1/set+storage+write-first/0ms+timeout+S3/view=stage/at=200ms',
  );
  expect(page.frame().servers.map(({ lastIndex }) => lastIndex)).toEqual([1, 1, 1, 1, 1]);
  await page.click('Compare reads');
  expect(names(page, '.read-cell.stale')).toEqual(Array(6).fill('stale 1, not 2'));
});

test('a load in the fresh run gets clients that try again', () => {
  const { give, text } = stage(FRESH_RUN, 200_000);
  give('load C1 put every 100ms');
  expect(text()).toMatch(/@\S+ set client-retry (?!never)/);
});

test('Skip leads to a sentence that offers the lessons', async () => {
  const page = await opening();
  await page.click('Skip');
  await page.click('start the lessons');
  expect(page.root.querySelector('.title')?.textContent).toContain('Lesson 1');
});

test.each([[['Skip']], [['Skip', 'Crash']], [['Crash', 'Undo']]])(
  'after %s, going back removes no control',
  async (clicks) => {
    const page = await opening();
    for (const label of clicks) await page.click(label);
    const controls = () => names(page, '.stage-controls > *, .run-timeline').slice(1);
    const before = controls();
    expect(before).toEqual(expect.arrayContaining(['Next step', 'Speed', 'Time']));
    page.dispatch({ type: 'scrubbed', atUs: 100_000 });
    await page.settle();
    expect(controls()).toEqual(before);
  },
);

test('the gallery has a button, and leaves out the broken rules', async () => {
  const page = await opening();
  await page.click('Scenarios');
  const listed = names(page, '.gallery button');
  expect(listed).toContain('The leader crashes');
  expect(listed).not.toContain('Two leaders: servers vote twice');
});

test('Figure 8 is in the gallery once, and its moves are the parts of the figure', async () => {
  const page = await opening();
  await page.click('Scenarios');
  const offered = names(page, '.gallery button').filter((name) => name?.includes('Figure 8'));
  expect(offered).toEqual([expect.stringMatching(/Figure 8: is a majority enough\?$/)]);
  const { moves } = movesOf(parseScenario((await scenarioText('figure-8-moves')) ?? ''));
  expect(moves.map(({ typed }) => typed?.caption.slice(0, 3))).toEqual(['(a)', '(b)', '(c)', '(d)']);
});

test('Page Down waits at each prepared stop, also if the run was playing', async () => {
  const page = await drawnPage('#raft+1/10ms+say+.qA.q/20ms+say+.qB.q/30ms+say+.qC.q/1s+end/view=stage');
  page.dispatch({ type: 'sceneChanged', changes: { playing: true } });
  for (const atUs of [10_000, 20_000, 30_000]) {
    await page.press('PageDown');
    expect(page.scene()).toMatchObject({ atUs, playing: false });
  }
});

test('Escape clears the selection in Ask the logs, and then closes it', async () => {
  const page = await drawnPage('?logs=112/11/13&cell=S1.1');
  for (const mode of ['logs', 'play']) {
    await page.press('Escape');
    expect(page.scene().mode.type).toBe(mode);
  }
});

test('the timeline and Undo name a preset in plain words', async () => {
  const page = await opening();
  for (const label of ['Skip', 'Timeouts', 'Too similar']) await page.click(label);
  expect(names(page, '.undo')).toEqual(['Undo “Set election timeout to 150–152 ms; crash the leader”']);
  page.dispatch({ type: 'scrubbed', atUs: 300_000 });
  const lanes = page.session().timelineLanes(0, 300_000, true);
  expect(notesOf({}, lanes, { fromUs: 0, toUs: 300_000 })[0]?.texts).toEqual([
    'election timeout 150–152 ms',
    'election timeout changed',
  ]);
});

test('on a phone, a broadcast has one label, and the selected message has its own', async () => {
  const election = (...ids: string[]) =>
    drawnPage(`#raft+1/${ids.map((id) => `0ms+timeout+${id}/`).join('')}view=stage/at=7ms`, {
      width: 390,
      height: 844,
    });
  expect(names(await election('S1'), '.message .content')).toEqual(['vote?']);
  const page = await election('S1', 'S2', 'S4', 'S5');
  expect(names(page, '.message')).toHaveLength(16);
  expect(names(page, '.message .content').length).toBeLessThanOrEqual(4);
  await page.click('S1 to S3');
  expect(names(page, '.message.selected .content')).toEqual(['vote?']);
});

test('after a write, the stage rests on its result, until the next move', () => {
  const page = stage(FRESH_RUN, FRESH_RUN_US);
  page.press('crash');
  expect(page.press('write').at(-1)).toMatch(/^x=2 is committed\. Four of five servers are still a majority/);
  expect(page.press('restart').at(-1)).toMatch(/^S\d is the leader in term/);
});
