// @vitest-environment happy-dom

// The opening, the ways on from it, and a presenter's keys.

import { beforeAll, expect, test } from 'vitest';
import { FIRST_PICTURE_US } from '../../explain/opening.ts';
import { wordCount } from '../../explain/steps.ts';
import { loadedText, OPENING } from '../../scenario/catalog.ts';
import { type DrawnPage, drawnPage, loadPage } from '../drawn-page.ts';
import { stage } from '../stage.ts';

beforeAll(loadPage);

const opening = () => drawnPage(`?scenario=${OPENING}&view=stage&at=202ms`);
const names = ({ root }: DrawnPage, selector: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.getAttribute('aria-label') ?? one.textContent);

test('the opening has twelve sentences, each with time to read and to look, and says what a term is', () => {
  const { dispatch, play } = stage(loadedText(OPENING) ?? '', FIRST_PICTURE_US);
  dispatch({ type: 'playToggled' });
  const said = play(60);
  for (const { text, frames } of said) expect(frames / 10, text).toBeGreaterThan(0.3 * wordCount(text) + 1.5);
  const all = said.map(({ text }) => text).join(' ');
  expect(all.split('. ')).toHaveLength(12);
  expect(all).toContain('a term is a numbered period');
  expect(all).not.toContain('no-op');
});

test('the progress dot moves with each sentence, and the five controls stay', async () => {
  const page = await opening();
  for (let step = 0; step < 11; step++) {
    expect(names(page, '.stage-progress .past')).toHaveLength(step);
    expect(names(page, '.control:not([data-control=restart])')).toHaveLength(5);
    if (step === 1) expect(names(page, '[data-control=restart]')).toEqual(['Restart S3, S5']);
    await page.press('PageDown');
  }
});

test('Skip leads to the end of the opening, which offers the lessons', async () => {
  const page = await opening();
  await page.click('Skip');
  await page.click('start the lessons');
  expect(page.root.querySelector('.title')?.textContent).toContain('Lesson 1');
});

test.each([[['Skip']], [['Skip', 'Crash']], [['Crash', 'Undo']]])(
  'after %s, going back into the opening removes no control',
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

test('the gallery has a button, and folds the broken rules', async () => {
  const page = await opening();
  await page.click('Scenarios');
  const folded = names(page, '.gallery details:not([open]) button');
  expect(names(page, '.gallery summary')).toEqual([
    `What breaks if a rule is off? ${folded.length} scenarios`,
  ]);
  expect(folded).toContain('Two leaders: servers vote twice');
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
