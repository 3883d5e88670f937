// @vitest-environment happy-dom

// The analysis on the stage: when it changes, and where its lines lead.

import { beforeAll, expect, test } from 'vitest';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const open = (script: string, fields: string) =>
  drawnPage(
    `#raft 1/0ms timeout S1/100ms C1 put x=1 via S1/${script}/view=stage/${fields}`.replaceAll(' ', '+'),
  );
const texts = ({ root }: DrawnPage, selector = '.analysis-text') =>
  Array.from(root.querySelectorAll(selector), ({ textContent }) => textContent.trim());

const STUCK = '300ms crash S3 S4 S5/310ms C1 put x=2 via S1';
/** The toggle names the hidden lines. */
const SHOW_ALL = 'More: Next leader · Writes · Reads Show the full analysis';

test('the analysis has one line, and the rest on request', async () => {
  const page = await open(STUCK, 'at=250ms');
  expect(texts(page)).toEqual(['Cluster S1 can commit writes, with 2 servers to spare.']);
  await page.click(SHOW_ALL);
  expect(texts(page)).toHaveLength(4);
  await page.click('Show less');
  expect(texts(page)).toHaveLength(1);
  expect(texts(await open(STUCK, 'at=400ms/analysis=none'))).toEqual([]);
});

test.each([
  ['closed', 'auto', 1],
  ['open', 'all', 4],
])('the analysis stays %s while trouble comes and goes', async (_, extent, count) => {
  const page = await open(`${STUCK}/400ms restart S3 S4 S5`, `at=250ms/analysis=${extent}`);
  for (const [atUs, state] of [
    [390_000, /Stuck/],
    [2_000_000, /can commit writes/],
  ] as const) {
    page.dispatch({ type: 'scrubbed', atUs });
    await page.settle();
    expect(texts(page)).toHaveLength(count);
    expect(texts(page)[0]).toMatch(state);
  }
});

test('the opened analysis stays open after a command, and after a card', async () => {
  const page = await open(STUCK, 'at=250ms');
  for (const label of [SHOW_ALL, 'Crash', 'S2, ']) await page.click(label);
  expect(texts(page)).toEqual([]);
  await page.press('Escape');
  expect(texts(page)).toHaveLength(4);
});

test('a past outage is among the reasons, and not in the line', async () => {
  const page = await open('300ms crash S1', 'at=1500ms');
  expect(texts(page)).toEqual([
    expect.stringMatching(/^Cluster S\d can commit writes, with 1 server to spare.$/),
  ]);
  await page.click('Cluster');
  expect(texts(page, '.analysis-reasons p').at(-1)).toMatch(/^No working leader for \d+\sms in this run.$/);
});

test('the first two lines lead to the diagnosis and to Ask the logs', async () => {
  const page = await open(STUCK, 'at=400ms/analysis=all');
  page.store.apply({ type: 'hostChanged', host: { home: './' } });
  await page.click('Cluster');
  expect(texts(page, '.link').filter((text) => text === 'Why, and what helps')).toHaveLength(1);
  await page.click('Cluster');
  await page.click('Next leader');
  expect(texts(page, '.analysis-reasons p')).toContain('S3, S4 and S5 cannot win while down.');
  expect(texts(page, '.analysis-next')).toEqual(['Ask the logs']);
});

test('a leader that has only failed in the trial offers no diagnosis', async () => {
  const page = await open('300ms set disk S1 full', 'at=400ms');
  page.store.apply({ type: 'hostChanged', host: { home: './' } });
  await page.click('Cluster');
  expect(texts(page, '.analysis-reasons p')).toContain('S1 stops as soon as it has to write.');
  expect(texts(page, '.analysis-next')).toEqual([]);
});

test('an entry’s card begins with its fate', async () => {
  const page = await open(STUCK, 'at=400ms/select=S1.3');
  expect(texts(page, '.inspect-body > :first-child')[0]).toMatch(/^It can still go either way\./);
});

test('at high speed the lines change twice a second, and a pause shows the exact moment', async () => {
  const page = await open('200ms load C1 put every 20ms', 'at=300ms/speed=1');
  page.dispatch({ type: 'playToggled' });
  const seen = new Set<unknown>();
  for (let frame = 0; frame < 80; frame += 1) {
    page.dispatch({ type: 'ticked', atUs: page.scene().atUs + 16_667, restUs: null });
    seen.add(page.view().analysis()?.lines);
  }
  expect(seen.size).toBe(3);
  page.dispatch({ type: 'paused' });
  expect(page.view().analysis()?.facts).toEqual(page.session().analysis());
});

test('a change that was held back appears even if no event follows', async () => {
  const page = await open('300ms crash S1 S2 S3 S4 S5', 'at=290ms/speed=1');
  const builder = new ViewModelBuilder(page.session());
  page.dispatch({ type: 'playToggled' });
  let text: string | undefined;
  for (let atUs = 290_000; atUs < 850_000; atUs += 20_000) {
    page.dispatch({ type: 'ticked', atUs, restUs: null });
    if (!builder.move(page.state())) text = builder.build(page.state(), null).analysis()?.lines[0]?.text;
  }
  expect(text).toBe('Stuck: no voter is running.');
});
