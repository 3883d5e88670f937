// A presenter's remote has only Page Down and Page Up. They must lead through a figure, and on to the slides around it.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { buildSite, siteOf } from './sites.ts';

const TALK = readFileSync('examples/figures/talk.raft', 'utf8');
const DECK = `# Before\n\n---\n\n\`\`\`raft\n${TALK}\`\`\`\n\n---\n\n# After\n`;
const STOPS = 20;

test.use({ viewport: { width: 1280, height: 720 } });

for (const name of ['reveal.js', 'Marp'])
  test(`a remote gives the talk in ${name}`, async ({ page }) => {
    test.slow();
    const playground = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
    buildSite(name, { talk: DECK }, { 'https://your.host/raft/': playground.address }, `${name} talk`);
    const deck = await serve(siteOf(`${name} talk`), '0');
    const slide = page.locator('section.present, .bespoke-marp-active');
    const figure = slide.locator('raft-playground');
    const counter = figure.locator('.figure-stops span');
    await page.goto(`${deck.address}talk.html`);
    await expect(slide).toHaveText('Before');
    for (let stop = 1; stop <= STOPS; stop++) {
      await page.keyboard.press('PageDown');
      await expect(counter).toHaveText(`${stop} of ${STOPS}`);
      await expect(figure).toHaveJSProperty('paused', true, { timeout: 30_000 });
    }
    await expect(figure.locator('.figure')).toBeInViewport({ ratio: 0.99 });
    await figure.getByRole('button', { name: 'Back' }).focus(); // the focus must not trap the keys
    await page.keyboard.press('PageDown');
    await expect(slide).toHaveText('After');
    for (let stop = STOPS; stop >= 1; stop--) {
      await page.keyboard.press('PageUp');
      await expect(counter).toHaveText(`${stop} of ${STOPS}`);
    }
    await page.keyboard.press('PageUp');
    await expect(slide).toHaveText('Before');
    deck.close();
    playground.close();
  });

const SHORT =
  '```raft\nraft 1\nservers 3\nleader S1\nsay "One"\nput x=1\nsay "Two"\nput x=2\nsay "Three"\n```';
const SHORT_DECK = `${SHORT}\n\n---\n\n# After\n`;

test.describe('a short talk', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });
  const servers: Awaited<ReturnType<typeof serve>>[] = [];
  test.afterEach(() => {
    for (const server of servers.splice(0)) server.close();
  });

  /** Returns the address of the deck's directory. */
  async function publish(name: string, site: string, posts: Record<string, string>): Promise<string> {
    const playground = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
    buildSite(name, posts, { 'https://your.host/raft/': playground.address }, site);
    const deck = await serve(siteOf(site), '0');
    servers.push(playground, deck);
    return deck.address;
  }

  const sentence = (page: Page) => page.locator('.figure-sentence').first();
  const slide = (page: Page) => page.locator('section.present, .bespoke-marp-active').first();

  async function expectSentences(page: Page, ...presses: [key: string, sentence: string][]): Promise<void> {
    for (const [key, text] of presses) {
      await page.keyboard.press(key);
      await expect(sentence(page), key).toHaveText(text);
    }
  }

  for (const name of ['reveal.js', 'Marp'])
    test(`the vertical arrows and Shift+Space go through the stops in ${name}`, async ({ page }) => {
      await page.goto(`${await publish(name, `${name} arrows`, { talk: SHORT_DECK })}talk.html`);
      await expect(sentence(page)).toHaveText('One');
      await expectSentences(page, ['ArrowDown', 'Two'], ['ArrowUp', 'One'], ['Space', 'Two']);
      await page.getByRole('button', { name: 'Next', exact: true }).focus();
      await expectSentences(page, ['Shift+Space', 'One'], ['ArrowDown', 'Two'], ['ArrowDown', 'Three']);
      await page.keyboard.press('ArrowDown');
      await expect(slide(page)).toHaveText('After');
    });

  test('in the overview of Marp, the arrows move the selection', async ({ page }) => {
    await page.goto(`${await publish('Marp', 'Marp overview', { talk: SHORT_DECK })}talk.html?view=overview`);
    await expect(sentence(page)).toHaveText('One');
    await page.keyboard.press('ArrowRight');
    await expect(slide(page)).toHaveText('After');
    await expect(sentence(page)).toHaveText('One');
  });

  for (const [where, talk] of Object.entries({ first: SHORT_DECK, only: SHORT }))
    for (const condition of [null, 'focused'])
      test(`the ${where} slide of an embedded reveal.js with the keyboard condition ${condition}`, async ({
        page,
      }) => {
        const site = `embedded ${where} ${condition}`;
        const address = await publish('reveal.js', site, { talk });
        const file = `${siteOf(site)}/talk.html`;
        const options = `embedded: true, keyboardCondition: ${JSON.stringify(condition)},`;
        writeFileSync(
          file,
          readFileSync(file, 'utf8')
            .replace('class="reveal"', '$& style="height: 500px"')
            .replace(
              'window.Reveal.initialize({',
              `new Reveal(document.querySelector('.reveal')).initialize({ ${options}`,
            ),
        );
        await page.goto(`${address}talk.html`);
        await expect(sentence(page)).toHaveText('One');
        if (condition) {
          await page.keyboard.press('PageDown');
          await page.locator('.reveal').click({ position: { x: 2, y: 2 } });
        }
        await expectSentences(page, ['PageDown', 'Two'], ['PageDown', 'Three'], ['PageUp', 'Two']);
        await expect(slide(page).locator('raft-playground')).toBeVisible();
      });

  test('after a click on Next, a remote goes on and leaves the slide of Slidev', async ({ page }) => {
    test.slow();
    const address = await publish('Slidev', 'Slidev talk', { html: '', talk: SHORT_DECK });
    await page.goto(`${address}#/talk`);
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(sentence(page)).toHaveText('Two');
    await expectSentences(page, ['PageDown', 'Three']);
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('heading', { name: 'After' })).toBeVisible();
  });
});
