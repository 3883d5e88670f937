// One :has() on an ancestor of the cluster, or one selector that ends in `+ *`, is enough to make Chromium restyle it for each message.

import { type Browser, expect } from '@playwright/test';
import { freshTest as test } from './fixtures.ts';
import { rendered } from './page.ts';

interface TraceEvent {
  readonly name: string;
  readonly ts: number;
  readonly args: { elementCount?: number; beginData?: { partialLayout: boolean } };
}

/** Stops the tracing, and returns the first event of this name after the page's `console.timeStamp()`. */
async function firstTraced(browser: Browser, wanted: string): Promise<TraceEvent | undefined> {
  const events: TraceEvent[] = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const start = events.find(({ name }) => name === 'TimeStamp')?.ts ?? Infinity;
  return events.find(({ name, ts }) => name === wanted && ts >= start);
}

test('a new shape in the cluster restyles nothing else', async ({ page, browser }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=100ms/select=S1');
  // The styles of the cards load on use.
  await expect(page.locator('.inspect-card')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.inspect-card')).toBeHidden();
  // Chromium remembers which elements a :has() has looked at, so the stage must be new.
  await page.keyboard.press('q');
  await expect(page.locator('.ask-text')).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.locator('.stage-grid')).toBeVisible();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.locator('.stage svg.cluster').evaluate((cluster) => {
    cluster.getBoundingClientRect();
    console.timeStamp();
    // Sibling selectors cost nothing at the end of a list.
    cluster.lastElementChild?.before(document.createElementNS(cluster.namespaceURI, 'circle'));
    cluster.getBoundingClientRect();
  });
  const restyle = await firstTraced(browser, 'UpdateLayoutTree');
  expect(restyle?.args.elementCount).toBeLessThan(5);
});

test('a change in the moves or the analysis does not lay out the page @slow', async ({ page, browser }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=100ms');
  await expect(page.locator('.analysis-text')).toBeVisible();
  for (const selector of ['.flow-rows', '.analysis-text']) {
    await browser.startTracing(page, { categories: ['devtools.timeline'] });
    await page.locator(selector).evaluate((part) => {
      part.getBoundingClientRect();
      console.timeStamp();
      part.append('More');
      part.getBoundingClientRect();
    });
    const layout = await firstTraced(browser, 'Layout');
    expect(layout?.args.beginData?.partialLayout, selector).toBe(true);
  }
});

test('a new row does not resize the drawing of the other rows @slow', async ({ page }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/100ms+load+C1+put+every+200ms/view=stage/speed=0.5/at=150ms');
  const drawing = page.locator('.move-lines > svg').last();
  // The column is measured in one frame, and drawn at its size in the next.
  await drawing.waitFor();
  await rendered(page);
  await rendered(page);
  const height = await drawing.getAttribute('height');
  const rows = await drawing.getByRole('row').count();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await drawing.getByRole('row').nth(rows).waitFor();
  expect(await drawing.getAttribute('height')).toBe(height);
});
