// The first screen of a shared link answers the question that its sender has typed.

import type { Page } from '@playwright/test';
import { OWN_CASE_URL } from '../../scenario/own-case-url.mjs';
import { choosePreset, chooseSize, pressMoves } from './case-page.ts';
import { button } from './editor-page.ts';
import { accessibilityProblems, expect, freshTest, sample } from './page.ts';

const SCREENS = [
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];

const CASES = [
  {
    question: 'The leader of three etcd servers crashes. How long is there no leader?',
    rules: 'etcd',
    clicks: ['Crash S1', 'Let it run'],
    answer: /No working leader for 1(\.\d+)?\ss/,
  },
  {
    question: 'S1 misses a write, all three servers stop, and S1 and S2 return. Who can lead?',
    clicks: [
      ...['Crash S1', 'Let it run', 'Write x=1'],
      ...['Crash several servers…', 'S2', 'S3', 'Crash S2 and S3'],
      ...['Restart several servers…', 'S1', 'S2', 'Restart S1 and S2'],
    ],
    answer: /Only S2 can win/,
  },
  {
    question: 'A write has reached two of three servers. Can two clients read different values?',
    clicks: [
      'Write x=1',
      'Let it run',

      'Write to some servers…',
      'S2',
      'C1 sends x=2 to S1, which replicates it only to S2',
    ],
    line: /^Reads from any server/,
    answer: /S3 would return x=1.*stale.*ReadIndex/s,
  },
  {
    question:
      'One follower of three is cut off for a while, and returns. Why do the other two lose their leader?',
    clicks: ['Split off S3', 'Let it run', 'Heal the network', 'Let it run'],
    answer: /S3 came back with a higher term, so S1 stepped down/,
  },
  {
    question:
      'A leader in the minority accepts a write, and the network heals. Was an acknowledged write lost?',
    servers: 5,
    clicks: [
      'Split…',
      'S1',
      'S2',
      'Split off S1 and S2',
      'Write x=1',
      'Let it run',
      'Heal the network',
      'Let it run',
    ],
    answer: /x=1 is lost.*It was never acknowledged/,
  },
  {
    question:
      'A write is on a majority, and its leader crashes before it replies. The next leader commits it. Is the client answered?',
    clicks: ['C1 writes x=1, and S1 still waits for the replies', 'Crash S1', 'Let it run'],
    answer: /C1 gets no answer unless it retries/,
  },
  {
    question: 'An entry of an old term is on three of five servers. Is it committed?',
    servers: 5,
    clicks: [
      ...['Write to some servers…', 'S2', 'C1 sends x=1 to S1, which replicates it only to S2'],
      ...['Crash S1', 'S2 runs for leader', 'S2’s log reaches S3'],
    ],
    answer: /x=1 is not committed, although it is on 3 of 5 voters: its term is old/,
  },
];

const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

async function expectAnswered(page: Page, question: string, answer: RegExp): Promise<void> {
  await page.getByRole('textbox', { name: 'Question' }).fill(question);
  await expect(toCopy(page)).toHaveValue(/\/is=.*\/asked=/);
  expect(await accessibilityProblems(page)).toEqual([]);
  const link = await toCopy(page).inputValue();
  for (const screen of SCREENS) {
    await page.goto('about:blank');
    await page.setViewportSize(screen);
    await page.goto(link);
    await expect(page.getByRole('heading', { name: question })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.finding-row', { hasText: answer }).first()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.server').first()).toBeInViewport();
  }
  expect(await accessibilityProblems(page)).toEqual([]);
}

for (const { question, servers = 3, rules, clicks, line, answer } of sample(CASES, 2))
  freshTest(`a case answers “${question}”`, async ({ page }) => {
    await page.goto(`./${OWN_CASE_URL}`);
    if (servers !== 5) await chooseSize(page, servers);
    if (rules) await choosePreset(page, rules);
    await pressMoves(page, clicks);
    await button(page, 'Share').click();
    // Nobody has read in that case, so the line on reads is not ticked.
    if (line) await page.getByRole('checkbox', { name: line }).check();
    await expectAnswered(page, question, answer);
    if (!line) await expect(page.locator('.story-deciding')).toBeInViewport({ ratio: 0.9 });
  });

freshTest(
  'a run from the stage answers a question, which can be typed with an input method',
  async ({ page, context }) => {
    await page.goto('./#raft+1/servers+3/0ms+timeout+S1/view=stage/at=200ms');
    await page.locator('[data-control]', { hasText: 'Crash' }).click();
    await page.evaluate(() => document.querySelector('raft-playground')?.seek(900));
    await button(page, 'Share').click();
    const field = page.getByRole('textbox', { name: 'Question' });
    await field.pressSequentially('s w/?1');
    const browser = await context.newCDPSession(page);
    await browser.send('Input.imeSetComposition', { text: 'shei', selectionStart: 4, selectionEnd: 4 });
    await expect(toCopy(page)).toHaveValue(/shei/); // the form has rendered during the composition
    await browser.send('Input.insertText', { text: '谁' });
    await expect(field).toHaveValue('s w/?1谁');
    await expectAnswered(page, 'How long is there no leader after a crash?', /No working leader for \d+\sms/);
  },
);

freshTest('on a phone, the question makes room for a card, and then returns', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const run = './#raft+1/0ms+timeout+S2/300ms+C1+put+x=2/view=stage/at=303ms';
  await page.goto(`${run}/asked=Is+it+safe/answers=cluster+writes+leader/answered=303ms`);
  const question = page.getByRole('heading', { name: 'Is it safe' });
  await expect(question).toBeVisible();
  await page.keyboard.press('o');
  await expect(page.locator('.inspect-card')).toBeInViewport({ ratio: 1 });
  await button(page, 'Close the inspector').click();
  await expect(question).toBeInViewport();
});
