// @vitest-environment happy-dom
// Which parts the stage shows at each size, and what *Explain* and the sentence do.

import { beforeAll, expect, test } from 'vitest';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const RUN = '#raft+1/0ms+timeout+S1/300ms+crash+S2/400ms+crash+S3/view=stage/at=500ms';
const SIZES = {
  laptop: { width: 1366, height: 598 },
  tablet: { width: 768, height: 972 },
  phone: { width: 390, height: 792 },
};
const SELECTORS = {
  logs: '.stage-logs',
  card: '.inspect-card',
  panel: '.stage-panel',
  table: '.lines-table .stage-analysis',
  summary: '.lines-summary .stage-analysis',
  headline: '.lines-headline .stage-analysis',
  flow: '.stage-flow',
};

const partsOf = ({ root }: DrawnPage): string =>
  Object.entries(SELECTORS)
    .flatMap(([name, selector]) => (root.querySelector(selector) ? name : []))
    .join(' ');

test.each([
  ['laptop', '', 'logs summary flow'],
  ['laptop', '/analysis=all', 'logs table flow'],
  ['laptop', '/select=S1', 'logs card'],
  ['laptop', '/panel=timeouts', 'logs panel'],
  ['laptop', '/panel=reads', 'panel'],
  ['laptop', '/flow=0', 'logs'],
  ['laptop', '/flow=0/analysis=all', 'logs table'],
  ['laptop', '/analysis=none', 'logs flow'],
  ['laptop', '/answers=cluster', 'logs summary flow'],
  ['tablet', '', 'logs'],
  ['tablet', '/flow=1', 'logs summary flow'],
  ['phone', '', 'logs'],
  ['phone', '/flow=1', 'headline flow'],
  ['phone', '/analysis=all', 'table'],
  ['phone', '/select=S1', 'card'],
  ['phone', '/flow=1/select=S1.1', 'logs card'],
] as const)('a %s with “%s” shows: %s', async (device, fields, parts) => {
  expect(partsOf(await drawnPage(RUN + fields, SIZES[device]))).toBe(parts);
});

test('Move by move opens the column, or on a phone only the main line', async () => {
  for (const [size, parts] of [
    [SIZES.laptop, 'logs summary flow'],
    [SIZES.phone, 'logs headline'],
  ] as const) {
    const page = await drawnPage(`${RUN}/flow=0`, size);
    await page.click('Move by move');
    expect(partsOf(page)).toBe(parts);
  }
});

test('on a phone, Explain leads to the moves and the whole analysis, and back to the logs', async () => {
  const page = await drawnPage(RUN, SIZES.phone);
  await page.click('Explain');
  expect(partsOf(page)).toBe('headline flow');
  await page.click('Cluster', '.stage-analysis');
  expect(partsOf(page)).toBe('table');
  await page.click('Show less');
  expect(partsOf(page)).toBe('headline flow');
  await page.click('Explain');
  expect([partsOf(page), page.scene().analysis]).toEqual(['logs', 'auto']);
});

test('a phone shows the reasons of a laptop’s link, and Explain closes them', async () => {
  const page = await drawnPage(`${RUN}/reasons=leader`, SIZES.phone);
  expect(partsOf(page)).toBe('table');
  expect(page.root.querySelector('.analysis-reasons')?.textContent).toContain('A winner needs');
  await page.click('Explain');
  expect(partsOf(page)).toBe('logs');
  expect(page.scene().openLine).toBeNull();
});

test('Explain uncovers the column, if a card has its place', async () => {
  const page = await drawnPage(`${RUN}/select=S1`, SIZES.laptop);
  await page.click('Explain');
  expect(partsOf(page)).toBe('logs summary flow');
});

test('a new link says whether the column is open, and one without that keeps its default', async () => {
  for (const [device, flow] of [
    ['laptop', 1],
    ['phone', 0],
  ] as const) {
    const page = await drawnPage(RUN, SIZES[device]);
    expect(await page.url()).toContain(`/flow=${flow}`);
    await page.click('Explain');
    expect(await page.url()).toContain(`/flow=${1 - flow}`);
  }
  const visitor = await drawnPage(`${RUN}/flow=0`, SIZES.laptop);
  visitor.store.apply({ type: 'hostChanged', host: { prefersColumn: false } });
  await visitor.open(RUN);
  await visitor.settle();
  expect(partsOf(visitor)).toBe('logs summary flow');
});

const START = '#raft+1/clients+2/set+client-retry+never/0ms+timeout+S1/100ms+C1+put+x=1+via+S1';
const linksOf = ({ root }: DrawnPage) =>
  [...root.querySelectorAll('.stage-text .link')].map((one) => one.textContent);

test.each([
  ['a crash', '300ms+crash+S2', 'See the messages'],
  ['a write on two servers', '300ms+crash+S3+S4+S5/310ms+C1+put+x=2+via+S1', 'Show how x=2 can be lost'],
  ['three crashes', '300ms+crash+S1+S2+S3', 'Why, and what helps'],
])('after %s, the sentence offers one link', async (_, moves, link) => {
  const page = await drawnPage(`${START}/${moves}/view=stage/at=3000ms/flow=0`, SIZES.laptop);
  page.store.apply({ type: 'hostChanged', host: { home: './' } });
  await page.settle();
  expect(linksOf(page)).toEqual([link]);
  await page.click(link);
  if (link.startsWith('Why')) expect(page.scene().overlay).toBe('why');
  else expect(partsOf(page)).toBe('logs summary flow');
  expect(linksOf(page)).not.toContain('See the messages');
});

test('a link to Move by move has its analysis on a small laptop too', async () => {
  const link = '#raft+1/leader+S1/start/move-by-move/view=stage';
  expect(partsOf(await drawnPage(link, { width: 1024, height: 700 }))).toBe('logs summary flow');
  expect(partsOf(await drawnPage(`${link}/flow=0`, { width: 1024, height: 700 }))).toBe('logs');
});
