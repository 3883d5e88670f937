// @vitest-environment happy-dom
// The sequence diagram on the stage: from a client, from a row of Compare reads, and in a lesson.

import { beforeAll, expect, test } from 'vitest';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage, 60_000);

const RUN = '#raft+1/servers+3/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/view=stage';
const diagram = ({ root }: DrawnPage) => root.querySelector('svg.sequence');
const spoken = (page: DrawnPage) => diagram(page)?.getAttribute('aria-label');

test('a client shows the messages of its operation, a link restores them, and Escape closes them', async () => {
  const page = await drawnPage(`${RUN}/at=300ms`);
  await page.click('Client C1');
  expect(spoken(page)).toMatch(/C1 to S1: put x=1\..*2 of 3: commits entry 2.*S1 to C1: done/);
  expect(spoken(await drawnPage(await page.share()))).toBe(spoken(page));
  await page.press('Escape');
  expect(diagram(page)).toBeNull();
});

test('the diagram of an operation in progress fills in, and keeps its height', async () => {
  const page = await drawnPage(`${RUN}/at=105ms`);
  await page.click('Client C1');
  const height = diagram(page)?.getAttribute('height');
  expect(diagram(page)?.querySelectorAll('.transmission')).toHaveLength(1);
  page.dispatch({ type: 'scrubbed', atUs: 300_000 });
  await page.settle();
  expect(diagram(page)?.querySelectorAll('.transmission')).toHaveLength(6);
  expect(diagram(page)?.getAttribute('height')).toBe(height);
});

test('a row of Compare reads shows its messages without changing the run, also while another row plays', async () => {
  const page = await drawnPage(`${RUN}/at=300ms/panel=reads`);
  const text = page.session().text();
  await page.click('Show the messages: ReadIndex');
  const readIndex = spoken(page);
  expect(readIndex).toMatch(/2 of 3: still the leader.*x=1/);
  expect(page.session().text()).toBe(text);
  expect(spoken(await drawnPage(await page.share()))).toBe(readIndex);
  await page.press('Escape');
  expect(diagram(page)).toBeNull();

  const other = await drawnPage(`${RUN}/at=300ms/panel=reads`);
  other.dispatch({ type: 'readPlayed', way: 'log', readCase: null });
  other.dispatch({ type: 'scrubbed', atUs: 330_000 });
  await other.click('Show the messages: ReadIndex');
  expect(spoken(other)).toBe(readIndex);
  await other.press('Escape');
  await other.click('Show the messages: Lease');
  expect(spoken(other)).toContain('lease read: asks nobody');
});

test('a lesson can show the diagram', async () => {
  expect(spoken(await drawnPage('?lesson=01-consensus&show=cluster+sequence'))).toMatch(/S\d to S\d: /);
});
