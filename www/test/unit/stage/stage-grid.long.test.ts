// @vitest-environment happy-dom
// Which parts the stage shows at each size, and what its tabs write into a link.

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
  tabs: '.stage-tabs',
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
  ['laptop', '/select=S1', 'logs card headline'],
  ['laptop', '/panel=timeouts', 'logs panel headline'],
  ['laptop', '/panel=reads', 'panel headline'],
  ['laptop', '/flow=0', 'logs summary'],
  ['laptop', '/analysis=none', 'logs flow'],
  ['laptop', '/answers=cluster', 'logs summary flow'],
  ['tablet', '', 'tabs logs summary'],
  ['phone', '', 'tabs logs'],
  ['phone', '/flow=1', 'tabs headline flow'],
  ['phone', '/select=S1', 'card headline'],
  ['phone', '/flow=1/select=S1.1', 'logs card headline'],
] as const)('a %s with “%s” shows: %s', async (device, fields, parts) => {
  expect(partsOf(await drawnPage(RUN + fields, SIZES[device]))).toBe(parts);
});

test('an upright phone shows the main line while time waits, and otherwise only its tone', async () => {
  const waiting = await drawnPage('#raft+1/0ms+timeout+S1/300ms+move-by-move/view=stage', SIZES.phone);
  expect(partsOf(waiting)).toBe('tabs logs headline');
  const stuck = await drawnPage(RUN.replace('S3', 'S3+S4'), SIZES.phone);
  expect(stuck.root.querySelector('.stage-tabs [data-tone=bad]')?.textContent).toBe('Analysis');
});

test('each tab leads to the others, and leaves nothing hidden for a laptop', async () => {
  const page = await drawnPage(RUN, SIZES.phone);
  await page.click('Analysis');
  expect(partsOf(page)).toBe('tabs table');
  await page.click('Moves (2)');
  expect(partsOf(page)).toBe('tabs headline flow');
  page.dispatch({ type: 'analysisChosen', extent: 'all' });
  await page.settle();
  expect(partsOf(page)).toBe('tabs table');
  await page.click('Logs');
  expect(page.scene()).toMatchObject({ hasFlow: null, analysis: 'auto' });
});

test('a phone shows the reasons of a laptop’s link, and another tab closes them', async () => {
  const page = await drawnPage(`${RUN}/reasons=leader`, SIZES.phone);
  expect(partsOf(page)).toBe('tabs table');
  expect(page.root.querySelector('.analysis-reasons')?.textContent).toContain('A winner needs');
  await page.click('Logs');
  expect(partsOf(page)).toBe('tabs logs');
  expect(page.scene().openLine).toBeNull();
});
