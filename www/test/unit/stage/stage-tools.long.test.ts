// @vitest-environment happy-dom
// The stage's toolbar, *Start over*, and the lease experiments of Compare reads, by clicks.

import { beforeAll, expect, test } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { OPENING } from '../../../run/scenario/catalog.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { PRESETS } from '../../../stage/state/presets.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load(), MOVE_BY_MOVE.load(), PRESETS.load()]));

const TOOL_ROW = '.scenario-title > button, .title-row > button';
const AS_IN_PAPER = 'The rules are as in the paper.';

async function newCluster() {
  const page = await usedPage(`?scenario=${OPENING}&view=stage`);
  await page.click('Skip');
  return page;
}

test('the title row has seven tools, and names the rules that are on', async () => {
  const page = await newCluster();
  expect(page.texts(TOOL_ROW)).toEqual([
    'Scenarios',
    '5 servers',
    'Rules',
    'Move by move',
    'Share',
    'Options',
    'Explain',
  ]);
  expect(page.texts('#rules-menu > p').join()).toContain(AS_IN_PAPER);
  for (const rule of ['Leases', 'PreVote', 'CheckQuorum', 'Leases']) await page.click(rule);
  expect(page.names(/^Rules/)).toEqual(['Rules: PreVote, CheckQuorum']);
  expect(page.texts('[role=switch][aria-checked=true] b')).toEqual(['PreVote', 'CheckQuorum']);
  expect(page.texts('#rules-menu > p').join()).not.toContain(AS_IN_PAPER);
});

test.each([
  ['#raft+1/protocol+two-phase-commit/view=stage', []],
  ['?scenario=broken/one-vote&view=stage', ['Rules: modified']],
  ['#raft+1/set+no-op+off/view=stage', ['Rules']],
  ['#raft+1/0ms+timeout+S1/100ms+remove+S2/view=stage', ['Rules']],
])('%s does not claim the rules of the paper', async (link, names) => {
  const page = await usedPage(link);
  expect(page.names(/^Rules/)).toEqual(names);
  expect(page.drawn.root.textContent).not.toContain(AS_IN_PAPER);
});

test('move by move, another size and a preset keep the moves', async () => {
  const page = await newCluster();
  expect(page.names('etcd')).toEqual([]);
  for (const name of ['Move by move', 'Crash S3']) await page.click(name);
  await page.click('7 servers');
  await page.click('etcd');
  expect(page.scenario()).toMatch(/servers 7.*move-by-move.*move crash/s);
  expect(page.names(/^Rules/)).toEqual(['Rules: etcd']);
  await page.click('none');
  expect(page.names(/^Rules/)).toEqual(['Rules']);
});

test('the card of an undecided entry shows how it survives, and turns the switch on', async () => {
  const page = await newCluster();
  for (const name of ['Move by move', /x=2 reaches only/, 'Crash S3', 'Move by move']) await page.click(name);
  expect(page.scenario()).not.toContain('move-by-move');
  await page.click(/x=2/, '.entry');
  await page.click('Show how it survives', '.inspect-card button');
  await expect.poll(page.scenario).toContain('move-by-move');
  await page.press('y');
  expect(page.texts('[data-line=writes]').join()).toMatch(/x=2 (is|are) (safe|committed)/);
  expect(page.names(/^Show how/)).toEqual([]);
});

test('a card freezes its server, and Start over takes that back', async () => {
  const page = await newCluster();
  const start = page.scenario();
  for (const name of [/^S3, /, 'Freeze']) await page.click(name);
  expect(page.scenario()).toContain('freeze S3');
  await page.click('Start over');
  expect(page.scenario()).toBe(start);
});

/** Plays a cell of the column *Now*. */
async function playRow(page: DrawnPage, mode: string): Promise<void> {
  const row = [...page.root.querySelectorAll('.read-table tbody tr')].find((one) =>
    one.textContent.includes(mode),
  );
  row?.querySelector<HTMLElement>('.read-cell')?.click();
  await page.settle();
}

const reasonsOf = ({ root }: DrawnPage) =>
  [...root.querySelectorAll('.read-table th + td .read-cell')].map((cell) => cell.getAttribute('title'));

/** Compare reads in the scenario of a stale read, while C1 waits for the answer that will be stale. */
const DURING_STALE_READ = '?scenario=leader-local-read&view=stage&at=1600ms&panel=reads';

test('Compare reads calls a client new until the run has it', async () => {
  const page = await drawnPage(DURING_STALE_READ);
  const panelText = () => page.root.querySelector('.five-reads')?.textContent;
  expect(page.state().fiveReads?.question.client).toBe('C3');
  expect(page.root.textContent).not.toContain('C3');
  expect(panelText()).toMatch(/A .*new client asks/);
  await playRow(page, 'ReadIndex');
  expect(page.root.querySelector('svg.cluster')?.textContent).toContain('C3');
  expect(panelText()).toMatch(/Client .*C3 asks/);
  expect(page.root.querySelector('.lane-names')?.textContent).toContain('C3');
});

test('the reasons of Compare reads describe a new client', async () => {
  const page = await drawnPage('#raft+1/clients+0/1s+crash+S1..S5/view=stage/at=2000ms/panel=reads');
  expect(reasonsOf(page)[0]).toBe('the new client reaches no running server');
  expect(page.root.textContent).not.toContain('C1');
});

test.each([
  ['ReadIndex', /^Another read used the mode “Leader alone”: S1 answers 1, but x is already 2/],
  ['Through the log', /^Another read used the mode “Leader alone”: S1 answers 1/],
  ['Leader alone', /^S1 answers 1, but x is already 2/],
])('beside the played cell of %s, a stale answer of another mode names that mode', async (row, sentence) => {
  const page = await drawnPage(DURING_STALE_READ);
  await playRow(page, row);
  page.dispatch({ type: 'scrubbed', atUs: 1_621_200 });
  await page.settle();
  expect(page.root.querySelector('.stage-text.bad')?.textContent).toMatch(sentence);
});

test('beside a played cell, a correct answer of another mode names that mode too', async () => {
  const script = '0ms+timeout+S1/100ms+C1+put+x=1+via+S1/400ms+C1+get+x+stale+via+S2';
  const page = await drawnPage(`#raft+1/${script}/view=stage/at=410ms/panel=reads`);
  await playRow(page, 'ReadIndex');
  const said = [];
  for (let step = 0; step < 6; step++) {
    await page.press('PageDown');
    said.push(page.root.querySelector('.stage-text')?.textContent);
  }
  expect(said.join()).toContain('Another read used the mode “Any server”: C1 reads x and gets 1.');
  expect(said.filter((text) => text?.startsWith('Another read'))).toHaveLength(1);
  expect(said).toContainEqual(expect.stringMatching(/^C2 reads x and gets 1/));
});

test('a case that cannot be played says why', async () => {
  const page = await usedPage('#raft+1/servers+2/500ms+C1+put+x=1/view=stage/at=1s/panel=reads');
  expect(page.texts('.read-table .obstacle')).toEqual(Array(3).fill('This needs three to nine voters.'));
  expect(page.texts('.read-cell')).toHaveLength(5);
});

test('a leader that waits for its followers has a lane for them', async () => {
  const script =
    'set+client-retry+never/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/300ms+isolate+S1/310ms+C1+put+x=2+via+S1';
  const page = await usedPage(`#raft+1/${script}/view=stage/at=900ms/panel=reads`);
  page.drawn.dispatch({ type: 'readWished', wish: { client: 'C2', server: 'S1', key: 'x' } });
  await page.drawn.settle();
  expect(reasonsOf(page.drawn).at(-1)).toBe('S1 reaches nobody');
  expect(page.texts('.lane-names > :first-child').map(Boolean)).toEqual([false, false, true, true, true]);
});

test('a link that opens in Present keeps the name of the current variation', async () => {
  const page = await drawnPage('#raft+1/0ms+timeout+S1/view=stage/at=300ms');
  await page.click('Crash S1');
  page.dispatch({ type: 'scrubbed', atUs: 250_000 });
  await page.click('Split');
  page.dispatch({ type: 'branchNamed', id: page.state().history.present.current.id, name: 'plan' });
  const link = await page.share('Open in Present');
  for (const field of ['present=1', 'branch=plan']) expect(link).toContain(field);
});

test('Share leads to the pictures and data', async () => {
  const page = await drawnPage('#raft+1/0ms+timeout+S1/view=stage/at=300ms');
  await page.click('Share');
  await page.settle(); // the form loads when it is first drawn
  await page.click('Options', '.share');
  await page.click('Pictures and data');
  expect(page.root.querySelector('[aria-label="Trace: JSON Lines"]')).not.toBeNull();
});
