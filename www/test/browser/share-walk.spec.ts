// Whatever a reader has done, the link, the image and the embed of *Share* show what is on their screen.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { type Pick, picker } from '../sample.ts';
import { button, expectText } from './editor-page.ts';
import { hosts } from './hosts.ts';
import { captionsOf, expect, freshTest, openShareOptions, rendered, sample, test } from './page.ts';

const STORY =
  './#raft+1/servers+A+B+C/leader+A/say+.qOne.q/put+x=1/say+.qTwo.q/crash+C/say+.qThree.q/figure=1/story=1';
const PARTITION = './questions/partition.html';

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Share' });
/** The website's bar has a *Share* too, until the story has loaded. */
const storyShare = (page: Page) => page.locator('[data-story=share]').last();
const choose = (page: Page, name: string) => dialog(page).getByRole('button', { name, exact: true }).click();
const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

/** The captions of the visible panels, or else the sentence and the state of each server. */
async function screenOf(page: Page): Promise<{ words: string[]; servers: unknown[] }> {
  const captions = await captionsOf(page.locator('.story-body .story-panel:not([data-fold]):visible'));
  const sentence = await page.locator('.figure-sentence, .stage-text').allTextContents();
  const pictures = captions.length > 0 ? '.story-body .added [role=img]' : '.server[aria-label]';
  return {
    words: (captions.length > 0 ? captions : sentence.map((text) => text.split(/(?<=\.)\s/)[0] ?? '')).map(
      (text) => text.trim(),
    ),
    // The stage and a figure list the same facts in different orders.
    servers: await page
      .locator(pictures)
      .evaluateAll((all) => all.map((one) => one.ariaLabel?.split(', ').sort())),
  };
}

/** A narrow flow has a row's sender in parentheses, and a wide one on a second line. */
const letters = (text: string): string => text.replace(/[\s()]/g, '');

async function saved(page: Page, label: string): Promise<Buffer> {
  await openShareOptions(page);
  const [download] = await Promise.all([page.waitForEvent('download'), choose(page, label)]);
  return readFileSync(await download.path());
}

async function copiedFrame(page: Page): Promise<{ src: string; height: number }> {
  await choose(page, 'Embed');
  await openShareOptions(page);
  await choose(page, 'Copy iframe');
  await expect(toCopy(page)).toHaveValue(/^<iframe .*\/is=/);
  const [, src = '', height] = /src="(.*?)".* height="(\d+)"/.exec(await toCopy(page).inputValue()) ?? [];
  return { src: src.replaceAll('&amp;', '&'), height: Number(height) };
}

async function command(page: Page, pick: Pick): Promise<void> {
  await page
    .getByRole('button', { name: pick([/^Write/, /^(Crash|Restart)/]), disabled: false })
    .first()
    .click();
  for (let steps = pick([1, 2]); steps > 0; steps--) await page.keyboard.press('ArrowRight');
}

async function move(page: Page, pick: Pick): Promise<void> {
  if ((await page.locator('.moves').count()) === 0)
    await page
      .locator('.what-if:visible')
      .nth(pick([1, 2]))
      .click();
  await button(page, 'More…').click();
  await page.locator('.moves-more').first().waitFor();
  await pick(await page.locator('.moves-row > button:not([aria-expanded])').all()).click();
}

async function step(page: Page): Promise<void> {
  if ((await page.locator('.figure').count()) === 0) await button(page, 'Play').click();
  const forwardOrBack = page.locator('.figure-stops button:not([aria-disabled=true], :disabled)').last();
  // Playback can reach the end meanwhile and disable *Next*. An ordinary click would then wait for ever.
  await forwardOrBack.click({ force: true });
}

const PLACES: [name: string, url: string, act: typeof move, share: string][] = [
  ['the stage', './#raft+1/0ms+timeout+S1/view=stage/at=100ms', command, '.site-share'],
  ['an answer', './questions/majority-down.html', move, '[data-story=share]:visible'],
  ['an answer’s player', PARTITION, step, '[data-story=share]:visible'],
  ['a story', STORY, move, '[data-story=share]'],
  ['a variation', PARTITION, move, '[data-action=share]'],
];

for (const [n, [seed, [name, url, act, share]]] of sample([...PLACES.entries()], 4).entries())
  freshTest(`a random walk on ${name} shares what the screen shows @slow`, async ({ page, context }) => {
    const pick = picker(seed);
    // Only a second round finds a dialog that keeps its old content, so the first place has one.
    const rounds = process.env.SWEEP ? 6 : n === 0 ? 2 : 1;
    const recipient = await context.newPage();
    await page.goto(url);
    for (let round = 0; round < rounds; round++) {
      for (let count = pick([1, 2]); count > 0; count--) await act(page, pick);
      await rendered(page);
      const screen = await screenOf(page);
      expect([screen.words.length, screen.servers.length]).not.toContain(0);
      await page.locator(share).click();
      await expect(toCopy(page)).toHaveValue(/\/by=.*\/is=.*\/length=/);
      const link = await toCopy(page).inputValue();
      await choose(page, 'Image');
      const drawn = letters(String(await saved(page, 'Save SVG')).replace(/<desc.*?<\/desc>|<[^>]*>/gs, ''));
      const flow = await page.locator('.stage-flow :is(.flow-label, .move-title)').allTextContents();
      for (const text of [...screen.words, ...flow.slice(-3)]) expect(drawn).toContain(letters(text));
      const { src } = await copiedFrame(page);
      await choose(page, 'Close');
      for (const address of [link, src]) {
        await recipient.goto('about:blank');
        await recipient.goto(address);
        await expect.poll(() => screenOf(recipient), address).toEqual(screen);
        await expect(recipient.getByRole('alert')).toHaveCount(0);
      }
    }
  });

for (const [name, url] of Object.entries({ 'an answer': PARTITION, 'a story': STORY }))
  test(`Edit in the header of ${name} opens the variation @slow`, async ({ page }) => {
    await page.goto(url);
    await page.locator('.what-if:visible').nth(1).click();
    await button(page, 'More…').click();
    await button(page, 'B crashes').click();
    await page.locator('.story-buttons').getByText('Edit').click();
    await expectText(page).toContain('title What if B crashes?');
  });

freshTest('in a post, Share and Open in Raft Playground send the variation @slow', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  await page.evaluate(() => {
    const text = 'servers A B C\nleader A\nput x=1 to B\ncrash A\ntry elect C';
    document.body.innerHTML = `<raft-playground story><pre>${text}</pre></raft-playground>`;
  });
  await page.locator('.what-if').nth(1).click();
  for (const name of ['A crashes', 'Let it run', 'Share']) await button(page, name).click();
  await expect(toCopy(page)).toHaveValue(/title\+What\+if\+A\+crashes/);
  await expect(dialog(page).getByRole('img')).toBeVisible();
  await openShareOptions(page);
  await page.getByRole('radio', { name: 'The original story' }).check();
  await expect(toCopy(page)).toHaveValue(/elect\+C/);
  await page.keyboard.press('Escape');
  await expect(button(page, 'Share')).toBeFocused();
  const screen = await screenOf(page);
  const link = page.getByRole('link', { name: 'Open in Raft Playground' });
  await link.hover();
  await expect(link).toHaveAttribute('href', /\/is=/);
  await page.goto((await link.getAttribute('href')) ?? '');
  await expect.poll(() => screenOf(page)).toEqual(screen);
  close();
});

test('an answer’s address that has lost a move says so', async ({ page }) => {
  await page.goto(`${PARTITION}#what-if-3`);
  await button(page, 'B crashes').click();
  await expect(page.locator('.added .story-caption')).toContainText('B crashes'); // the buttons have changed places
  await button(page, 'The network heals').click();
  await page.waitForURL(/\+heal$/);
  await page.goto(page.url().replace(/\+heal$/, ''));
  await expect(page.getByRole('alert')).toContainText('cut off');
  await page.reload();
  await expect(page.getByRole('alert')).toContainText('cut off');
});

for (const [name, url] of Object.entries({
  'an answer': PARTITION,
  'an answer with cases': './questions/up-to-date-vote.html',
  'a link': STORY,
  'a link with an answer': `${STORY}/after=1/asked=Why/answers=cluster+leader`,
  'a link with a rule': `${STORY.replace('say+.qTwo.q', 'say')}/after=1/asked=Why/deciding=2/pointed=1`,
}))
  freshTest(`the iframe of ${name} is as high as its story @slow`, async ({ page }) => {
    await page.goto(url);
    await storyShare(page).click();
    const { src, height } = await copiedFrame(page);
    await page.setViewportSize({ width: 680, height });
    await page.goto(src);
    await page.locator('.story-body:not([aria-busy])').waitFor();
    await expect(page.getByRole('alert')).toHaveCount(0);
    const needed = await page.locator('raft-playground').evaluate((one) => {
      one.style.height = 'auto';
      return one.clientHeight;
    });
    expect(height).toBeGreaterThanOrEqual(needed);
    expect(height).toBeLessThan(1.15 * needed);
  });

test('the stage’s image has the sequence diagram that is open @slow', async ({ page }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/view=stage/at=200ms');
  for (const clicks of [['.client'], ['.flow-cell[aria-label*="append x=1"]', 'text=Show each message']]) {
    for (const selector of clicks) await page.locator(selector).dispatchEvent('click');
    await page.locator('.site-share').click();
    await choose(page, 'Image');
    expect(String(await saved(page, 'Save SVG'))).toContain('commits entry 2');
    await choose(page, 'Close');
    await button(page, 'Close the messages').click();
  }
});

test('the stage’s image has the open sequence diagram of a read mode @slow', async ({ page }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/view=stage/at=200ms/panel=reads');
  await button(page, 'Show the messages: ReadIndex').click();
  await page.locator('.site-share').click();
  await choose(page, 'Image');
  const svg = String(await saved(page, 'Save SVG'));
  expect(svg).toContain(encodeURIComponent('show: sequence'));
  expect(svg).toContain('of 5: still the leader');
});

test('the link to an answer keeps the follow-up question, also after the player has loaded @slow', async ({
  page,
}) => {
  await page.goto(PARTITION);
  await page.locator('.follow-up h2 a').first().click();
  await page.waitForURL(/#./);
  for (const presses of [[], ['Play', 'Show all steps']]) {
    for (const name of presses) await button(page, name).first().click();
    await page.locator('.story-panel:visible').first().waitFor();
    await page.locator('[data-story=share]:visible').click();
    await expect(toCopy(page)).toHaveValue(page.url());
    await choose(page, 'Close');
  }
});

freshTest(
  'the embed of a run fits a wide and a narrow post, and replays the run @slow',
  async ({ page, context }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto('./#raft+1/0ms+timeout+S1/50ms+C1+put+x=1+via+S1/view=stage/at=200ms');
    for (const [name, ms] of Object.entries({ Split: 210, Write: 800, Heal: 1000 })) {
      await page.locator('[data-control]', { hasText: name }).click();
      await page.evaluate((ms) => document.querySelector('raft-playground')?.seek(ms), ms);
    }
    await page.locator('.site-share').click();
    await choose(page, 'Embed');
    await expect(toCopy(page)).toHaveValue(/^<div>.*\/is=/s);
    const body = `<!doctype html><meta charset="utf-8"><body style="margin:20px">${await toCopy(page).inputValue()}`;
    const post = await context.newPage();
    await post.route('**/post.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
    for (const width of [740, 390]) {
      await post.setViewportSize({ width, height: 1000 });
      await post.goto('./post.html');
      const slider = post.getByRole('slider', { name: 'Time' });
      await expect(slider).toHaveValue(/^(1000000|1e\+6)$/);
      await expect(slider).toBeInViewport();
      expect(await post.locator('raft-playground').evaluate((one) => one.clientHeight)).toBeLessThan(760);
      for (const part of ['.removed[role=img]', '.figure-sentence'])
        await expect(post.locator(part).first()).toBeVisible();
      const squeeze = await post
        .locator('.figure-pictures div > svg')
        .first()
        .evaluate((svg) => svg.clientHeight / Number(svg.getAttribute('height')));
      expect(squeeze).toBeGreaterThan(0.9);
      const firstMs = await post.evaluate(async () => {
        const embed = document.querySelector('raft-playground');
        await embed?.play();
        await embed?.pause();
        return embed?.currentTime;
      });
      expect(firstMs).toBeLessThan(210);
    }
  },
);

async function openImageOf(page: Page, stops: number): Promise<void> {
  await page.goto(
    `./#raft+1/servers+5/leader+S1/start${'/put+x=1/say'.repeat(stops)}/play=0/figure=1/story=1`,
  );
  await storyShare(page).click();
  await choose(page, 'Image');
}

test('the PNG of a long story fits Safari’s canvas @slow', async ({ page }) => {
  await openImageOf(page, 16);
  await expect(dialog(page)).toContainText('lower resolution');
  const { width, height } = await sharp(await saved(page, 'Save PNG')).metadata();
  expect(width * height).toBeLessThanOrEqual(4096 * 4096);
  expect(width).toBeGreaterThan(650);
});

test('a story with too many stops for one image offers its current stop', async ({ page }) => {
  await openImageOf(page, 40);
  await expect(dialog(page)).toContainText('40 stops, too many for one image');
  expect(String(await saved(page, 'Save SVG'))).toContain('S1 wins term 1');
});

freshTest(
  'the preview and the main button are in sight on a laptop and on a phone @slow',
  async ({ page }) => {
    await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=100ms');
    await page.locator('.site-share').click();
    for (const [width, height] of [
      [1366, 768],
      [844, 390],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const tab of ['Link', 'Image', 'Embed']) {
        await choose(page, tab);
        await expect(page.locator('.share-button.primary')).toBeInViewport({ ratio: 0.99 });
        if (width > height) await expect(page.locator('.share-preview')).toBeInViewport({ ratio: 0.99 });
      }
    }
  },
);
