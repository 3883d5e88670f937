// The first screen of a shared link answers the question that its sender has typed.

import type { Page } from '@playwright/test';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { chooseSize, pressMoves } from './case-page.ts';
import { button } from './editor-page.ts';
import { accessibilityProblems, expect, freshTest, inTurn, playUntil, test } from './page.ts';

const SCREENS = [
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];

const CASES = [
  {
    question: 'Two servers with CheckQuorum, and the follower is cut off. Why does the leader give up?',
    servers: 2,
    rules: 'CheckQuorum',
    clicks: ['Split off S2', 'Let it run'],
    answer: /S1 steps down, because no majority has answered it/,
    rule: /With CheckQuorum, a leader steps down unless/,
  },
  {
    question:
      'A write is committed, its reply is lost, another client overwrites it, and the first client retries. Does it take effect twice?',
    clicks: ['C1 writes x=1, and S1’s reply is lost', 'Another client, C2, writes x=2', 'Let C1 retry'],
    answer: /takes effect only once/,
    rule: /remember each client’s latest request/,
  },
  {
    question: 'The leader has taken a snapshot, and a server joins. Does it get the snapshot or the entries?',
    clicks: ['Write x=1', 'Take a snapshot on S1', 'Add S4 as a voter'],
    answer: /S4 installs a snapshot/,
    rule: /cannot send entries that it has compacted/,
  },
  {
    question: 'One voter and two learners. Why is a write committed that no learner has?',
    servers: 1,
    clicks: ['Add S2 as a learner', 'Add S3 as a learner', 'C1’s x=1 reaches only S1'],
    answer: /is on 1 of 1 voter and is committed/,
    rule: /Learners do not count/,
  },
  {
    question: 'Two servers time out together. Do they vote for each other?',
    clicks: ['Crash S1', 'Time out together…', 'S2', 'S3', 'Let S2 and S3 time out together'],
    answer: /S3 has voted for itself/,
    rule: /votes only once per term/,
  },
];

const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

/** The playhead, and what the stage says about each server and each entry. */
const momentOn = (page: Page) =>
  page.locator('raft-playground').evaluate((stage: HTMLElementTagNameMap['raft-playground']) => ({
    ms: stage.currentTime,
    isPaused: stage.paused,
    labels: Array.from(stage.shadowRoot?.querySelectorAll('.server, .entry') ?? [], (one) => one.ariaLabel),
  }));

async function expectAnswered(page: Page, question: string, ...texts: RegExp[]): Promise<void> {
  await page.getByRole('textbox', { name: 'Question' }).fill(question);
  await expect(toCopy(page)).toHaveValue(/\/is=.*\/asked=[A-Z]/);
  expect(await accessibilityProblems(page)).toEqual([]);
  const link = await toCopy(page).inputValue();
  for (const screen of SCREENS) {
    await page.goto('about:blank');
    await page.setViewportSize(screen);
    await page.goto(link);
    await expect(page.getByRole('heading', { name: question })).toBeInViewport({ ratio: 1 });
    for (const text of texts) await expect(page.locator('p', { hasText: text })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.story-deciding [role=img]').first()).toBeInViewport({ ratio: 0.99 });
  }
  expect(await accessibilityProblems(page)).toEqual([]);
}

for (const { question, servers = 3, rules, clicks, answer, rule } of inTurn(CASES, 0))
  freshTest(`a case answers “${question}” @slow`, async ({ page }) => {
    await page.goto(`./${OWN_CASE_URL}`);
    await chooseSize(page, servers);
    if (rules) {
      await button(page, /^Rules/).click();
      await page.getByRole('switch', { name: rules }).click();
      await page.keyboard.press('Escape');
    }
    await pressMoves(page, clicks);
    await button(page, 'Share').click();
    await expectAnswered(page, question, answer, rule);
  });

freshTest(
  'a run from the stage answers a question, which can be typed with an input method @slow',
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
    await expectAnswered(page, 'Who leads after a crash?', /S\d (is the leader|now leads)/);
  },
);

freshTest(
  'a won election is shared with its sentence and its rule, and the recipient continues from that moment @main',
  async ({ page }) => {
    const size = { width: 1366, height: 768 };
    await page.setViewportSize(size);
    await page.goto('./');
    await button(page, 'Skip').click();
    await page.locator('[data-control]', { hasText: 'Crash' }).click();
    const sentence = page.locator('.stage-text');
    await playUntil(page, sentence.filter({ hasText: /S\d wins term 2/ }), 'ArrowRight');
    const [won = ''] = /S\d wins term 2[^.]*/.exec((await sentence.textContent()) ?? '') ?? [];
    await expect.poll(async () => (await momentOn(page)).isPaused).toBe(true);
    const sent = await momentOn(page);
    await button(page, 'Share').click();
    await expectAnswered(
      page,
      'Why does it lead?',
      new RegExp(won),
      /needs votes from a majority \(3 of 5\)/,
    );
    await page.setViewportSize(size);
    await button(page, 'Continue on the stage').click();
    await expect(sentence).toContainText(won);
    await expect.poll(() => momentOn(page)).toEqual(sent);
    await page.locator('[data-control]', { hasText: 'Write' }).click();
    await playUntil(page, sentence.filter({ hasText: /x=2.* committed/ }), 'ArrowRight');
  },
);

freshTest('on a phone, a long question leaves its sentence and its rule in view @slow', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const run = './#raft+1/0ms+timeout+S2/300ms+C1+put+x=2+via+S2/view=stage/at=345ms/answered=345ms/pointed=1';
  await page.goto(`${run}/answers=cluster/brief=1/asked=${'Is+this+write+safe+now+'.repeat(7)}`);
  for (const part of ['h2', '.finding-sentence', '.findings', '.finding-rule'])
    await expect(page.locator(`.shared-answer ${part}`)).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('Untitled scenario')).toHaveCount(0);
});

test('a click on a panel of the preview leads with it @slow', async ({ page }) => {
  await page.goto(`./${OWN_CASE_URL}`);
  await pressMoves(page, ['Write x=1', 'Crash S1']);
  await button(page, 'Share').click();
  const answer = page.getByRole('textbox', { name: 'Answer' });
  await expect(answer).toHaveValue(/^S1 crashes/);
  await page.locator('.share-panel[data-panel="2"]').click();
  await expect(answer).toHaveValue(/^Entry 2 \(x=1\) is on 5 of 5/);
  await expect(toCopy(page)).toHaveValue(/\/deciding=2\//);
});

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
