// @vitest-environment happy-dom
// The pictures that only lessons draw.

import { render } from 'lit-html';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { LOADERS } from '../../../../features/figures/pictures/load.ts';
import { lessonPictures } from '../../../../features/lessons/view/pictures.ts';
import { supposedViewModel } from '../../../../features/lessons/view/supposed-run.ts';
import { lessonView } from '../../../../features/lessons/view/view.ts';
import { leadersOf } from '../../../../run/explain/quorum.ts';
import { ViewModelBuilder } from '../../../../stage/state/view-model.ts';
import { goToStep, openLesson, resetBrowser, startLessons } from '../../../lessons.ts';

beforeAll(async () => {
  startLessons();
  await Promise.all(Object.values(LOADERS).map((loader) => loader.load()));
});
beforeEach(resetBrowser);

/** The first screen of a step, or the explanation of its question. */
async function pictureOf(name: string, step: number, isAnswered = false) {
  const page = await openLesson(name);
  const half = { width: 620, height: 420 };
  const size = { cluster: half, logs: half, 'space-time': half };
  page.dispatch({ type: 'viewChosen', view: 'stage' });
  page.dispatch({ type: 'resized', layout: 'wide', page: { width: 1280, height: 668 }, size });
  goToStep(page, step);
  page.act(isAnswered ? { type: 'help' } : { type: 'goTo', step });
  const state = page.state();
  const built = new ViewModelBuilder(page.session()).build(state, null);
  const viewModel = { ...built, ui: { ...built.ui, glides: false } };
  const view = lessonView({ viewModel, state, dispatch: () => {} });
  if (view === null) throw new Error('The lesson has closed.');
  const picture = document.createElement('div');
  render(lessonPictures(view), picture);
  const labels = (selector: string) =>
    [...picture.querySelectorAll(selector)].map((one) => one.getAttribute('aria-label'));
  return { page, view, picture, labels };
}

test('a direct switch shows two leaders with different voters, and leaves the run alone', async () => {
  const { page, view, labels } = await pictureOf('17-membership', 3);
  if (!view.screen.supposed) throw new Error('This screen supposes nothing.');
  const { frame } = supposedViewModel(view.screen.supposed, view.viewModel, view.state);
  expect(leadersOf(frame).map(({ id, configuration }) => `${id}: ${configuration.voters}`)).toEqual([
    'S1: S1,S4,S5',
    'S3: S1,S2,S3',
  ]);
  expect(labels('svg.time-lanes')[0]).toMatch(/S1: [^.]*leader.*S3: [^.]*leader/);
  expect(leadersOf(page.frame())).toHaveLength(1);
});

test('two leaders with different voters each get an outline', async () => {
  const { labels } = await pictureOf('17-membership', 10);
  expect(labels('.voters')).toEqual([
    'leader S1, voters S1, S4, S5: 3 of 3 reachable ✓',
    'leader S3, voters S1, S2, S3: 2 of 3 reachable ✓',
  ]);
});

test('memory outlives a crash but not a power failure, and the disks keep the term and the vote', async () => {
  const { picture } = await pictureOf('10-durability', 1, true);
  const texts = (selector: string) =>
    [...picture.querySelectorAll(selector)].map((one) => one.textContent.trim());
  expect(texts('.of-memory')).toEqual(['no power', 'memory', 'no power']);
  expect(texts('.of-disk')).toEqual(Array(3).fill('disk: term 1, vote S1'));
});
