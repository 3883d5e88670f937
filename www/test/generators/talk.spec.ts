// A presenter's remote has only Page Down and Page Up. They must lead through a figure, and on to the slides around it.

import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { SITE } from '../../../scripts/lib/builds.mjs';
import { serve } from '../../../scripts/lib/server.mjs';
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
