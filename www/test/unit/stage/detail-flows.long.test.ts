// @vitest-environment happy-dom
// What an embed's drawer, cards and *More…* say after a user's clicks and keys. The browser tests check that these controls get real events.

import { beforeAll, expect, test } from 'vitest';
import { loadPage } from '../../drawn-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

const LEADER = /^S\d, .*leader/;

const open = () => usedPage('?scenario=first-value&pane=logs', true);
const openText = (text: string) => usedPage(`?view=cluster#${encodeURIComponent(`raft 1\n${text}`)}`, true);

test('a written value is committed on every server', async () => {
  const page = await open();
  await page.pressUntil('n', LEADER);
  await page.click('More…');
  await page.click(/^Clients/);
  await page.fill('Key', 'colour');
  await page.fill('Value', 'blue');
  await page.click('Send');
  await page.wait(200);
  expect(page.names(/^S\d entry \d+: colour=blue, term 1, committed/).length).toBeGreaterThanOrEqual(5);
  expect(page.names(/^Client C1/)).toEqual([expect.stringMatching(/colour=blue.*written/)]);
});

test('a step forward and a step back return to the same time', async () => {
  const page = await usedPage('?scenario=first-value&view=events', true);
  for (let i = 0; i < 12; i++) await page.press('ArrowRight');
  expect(page.texts('.drawer .event.current')).toHaveLength(1);
  const now = () => [page.texts('[aria-label="Simulated time"], .drawer .event.current'), page.atUs()];
  const there = now();
  await page.press('ArrowRight');
  expect(now()).not.toEqual(there);
  await page.press('ArrowLeft');
  expect(now()).toEqual(there);
});

test('Checks shows the figures of the run so far', async () => {
  const page = await usedPage('?scenario=stale-read&dialog=verdict', true);
  expect(page.texts('.drawer')[0]).toContain('Elections0, 0 won');
  await page.press('End');
  expect(page.texts('.drawer')[0]).toMatch(/Elections[1-9]\d*, 1 won/);
  expect(page.texts('.drawer')[0]).toContain('Stale reads1');
});

test('faults of servers are drawn, labelled and explained', async () => {
  const page = await openText(
    'servers 7\nvoters 5\n@0ms timeout S1\n@100ms C1 put x=1\n@200ms pause S2\n@210ms power-off S3\n@220ms set disk S4 lies\n' +
      '@230ms set drift S5 20000ppm\n@235ms clock-jump S1 -500ms\n@240ms learner S6\n@250ms stall S5 10s\n@260ms C1 put y=2\n@400ms end\n',
  );
  await page.press('End');
  for (const name of [
    /^S2, .*paused/,
    /^S3, .*no power/,
    /^S4, .*disk lies, 2 not on disk/,
    /^S5, .*disk stalls, .*clock \+2\s%/,
    /^S1, .*clock −500\sms/,
    /^S6, .*learner/,
    /^S7, .*not a member/,
  ])
    expect(page.names(name), `${name}`).toHaveLength(1);
  const inspector = () => page.texts('.inspect-card')[0];
  await page.click(/^S4, /);
  expect(inspector()).toContain('Its disk reports writes as synced before they are.');
  await page.click(/^S1, /);
  expect(inspector()).toContain('−500 ms off');
  expect(inspector()).toContain('voters S1, S2, S3, S4 and S5; learners S6');
  for (const row of [/^nextIndex ?5$/, /^matchIndex ?4$/, /^S6 ?replicate ?0/])
    expect(page.texts('.inspect-card tr')).toContainEqual(expect.stringMatching(row));
  await page.click(/^S7, /);
  expect(inspector()).toContain('not a member; voters');
});

test('a card explains why a vote was refused and why an entry is not committed', async () => {
  // Two servers become candidates at the same time, so each refuses the other its vote.
  const page = await openText('servers 3\n@100ms timeout S1\n@100ms timeout S2\n@1s end\n');
  const answers = () => page.texts('.inspect-card .inspect-answer');
  const refusal = /^S2 to S1, .*, no$/;
  await page.pressUntil('ArrowRight', refusal);
  await page.click(refusal);
  expect(page.texts('.inspect-card .stops')[0]).toContain('It voted for itself');
  expect(answers()).toEqual([expect.stringMatching(/^Why was this refused\?.*vote/)]);

  await page.pressUntil('n', LEADER);
  for (const key of ['2', 'i']) await page.press(key);
  await page.click('Write x=1 here');
  await page.click('Show all');
  page.drawn.dispatch({ type: 'drawerChosen', drawer: 'logs' });
  const entry = /^S2 entry 2: x=1, .*not known to be committed/;
  await page.pressUntil('n', entry);
  await page.click(entry);
  expect(page.texts('.inspect-card')[0]).toContain('1 of 3 servers; 2 are needed');
  expect(answers()).toEqual([expect.stringMatching(/^Why is it not committed\?/)]);
});
