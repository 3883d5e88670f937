// @vitest-environment happy-dom

// The links from the stage to the answers.

import { beforeAll, expect, test } from 'vitest';
import { fetchLesson, LESSONS } from '../../../features/lessons/lesson.ts';
import { RULES } from '../../../generated/rules.ts';
import { ANSWER_SLUGS } from '../../../run/explain/answer-slugs.ts';
import { isAnswer } from '../../../run/scenario/answer-list.ts';
import { answerStory } from '../../../run/scenario/answer-stories.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { REFUSED_VOTE } from '../../refused-vote.ts';

beforeAll(loadPage);

async function slugsIn(page: DrawnPage, part: string, home = 'start/') {
  page.store.apply({ type: 'hostChanged', host: { home } });
  await page.settle();
  const links = page.root.querySelectorAll(`${part} a[href^="questions/"]`);
  return Array.from(links, (link) => link.getAttribute('href')?.replace(/^questions\/|\.html$/g, ''));
}

test('every slug that the stage links to has an answer', () => {
  const used = [...ANSWER_SLUGS, ...RULES.map(([name]) => name)];
  expect(used.filter((slug) => !isAnswer(slug))).toEqual([]);
});

test('each lesson links to answers by their questions', async () => {
  for (const { name } of LESSONS) {
    const { answers } = (await fetchLesson(name)).lesson;
    expect(answers, name).not.toEqual([]);
    for (const [question, slug] of answers)
      expect(answerStory(slug)?.question, `${name}: ${slug}`).toContain(question);
  }
});

test('each read mode links to its answer, but only on the website', async () => {
  const page = await drawnPage('?scenario=first-value&view=stage&at=1s');
  await page.click('Compare reads');
  expect(await slugsIn(page, '.read-table')).toEqual([
    'stale-read',
    'read-round',
    'lease-drift',
    'how-reads-work',
    'how-reads-work',
  ]);
  expect(await slugsIn(page, '', '')).toEqual([]);
});

test('a check links to its rule, and keeps its text without a link', async () => {
  const page = await drawnPage(`${REFUSED_VOTE}/view=stage/at=0ms`);
  const refusal = page.view().narration?.steps.find(({ kind }) => kind === 'refused');
  page.dispatch({ type: 'scrubbed', atUs: (refusal?.atUs ?? 0) + 1 });
  expect(await slugsIn(page, '.stage-text')).toEqual(['up-to-date-vote']);
  page.dispatch({ type: 'scrubbed', atUs: 8_000 }); // the requests are in flight
  const { id = 0, seq = 0 } =
    page.view().frame.messages.find(({ kind }) => kind.startsWith('RequestVote')) ?? {};
  page.dispatch({ type: 'messageSelected', id, seq });
  expect(await slugsIn(page, '.checks-made')).toContain('one-vote');
  expect(await slugsIn(page, '', '')).toEqual([]);
  expect(page.root.textContent).toContain('vote still free?');
});

test.each([
  ['leader-local-read', 'read-round'],
  ['minority-partition', 'log-repair'],
])('the turning point of %s links to %s', async (scenario, slug) => {
  const page = await drawnPage(`?scenario=${scenario}&view=stage`);
  const step = page.view().narration?.steps.find(({ explainedIn }) => explainedIn === slug);
  page.dispatch({ type: 'scrubbed', atUs: step?.atUs ?? 0 });
  expect(await slugsIn(page, '.stage-text')).toEqual([slug]);
});
