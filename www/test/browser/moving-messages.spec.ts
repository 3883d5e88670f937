// A moving message is easy to hit. The test controls the page's clock, so the speed of the machine does not matter.

import { expect, type Locator } from '@playwright/test';
import { inTurn } from '../sample.ts';
import { freshTest as test } from './fixtures.ts';

/** The first message is sent at 0 ms, and takes a second on the screen. */
const RUN = '#raft+1/servers+2/set+latency+10ms/0ms+timeout+S1/1s+end/speed=0.01/at=7ms';

async function centreOf(part: Locator): Promise<[number, number]> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await part.boundingBox()) ?? {};
  return [x + width / 2, y + height / 2];
}

test.use({ hasTouch: true });

for (const [n, view] of ['stage', 'all'].entries())
  for (const input of inTurn(['mouse', 'finger'], n + 1))
    test(`a ${input} selects the message that it aimed at a moment ago, in the view ${view}`, async ({
      page,
    }) => {
      await page.clock.install();
      await page.goto(`./${RUN}/view=${view}`);
      const [x, y] = await centreOf(page.locator('.cluster .message .hit'));
      await page.clock.pauseAt(Date.now() + 60_000);
      await page.keyboard.press('Space');
      await page.clock.runFor(250);
      if (input === 'finger') await page.touchscreen.tap(x + 10, y + 10);
      else {
        await page.mouse.move(x + 8, y + 8);
        await page.mouse.down();
        await page.clock.runFor(100);
        await page.mouse.up();
      }
      await page.clock.resume();
      await expect(page).toHaveURL(/select=message\.[01]\./);
    });
