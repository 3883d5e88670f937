// Gestures with mouse and fingers in the diagrams, and the page on a phone.

import type { Locator, Page } from '@playwright/test';
import { chooseControls, expect, leader, open, openDrawer, playUntil, server, test, timeMs } from './page.ts';

const box = async (part: Locator) => {
  const found = await part.boundingBox();
  if (!found) throw new Error(`${part} is not visible`);
  return found;
};

/** Drags the mouse along these points with the button pressed. */
async function drag(page: Page, ...points: (readonly [number, number])[]): Promise<void> {
  const [[x, y] = [0, 0]] = points;
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (const [x, y] of points) await page.mouse.move(x, y, { steps: 5 });
  await page.mouse.up();
}

/** Puts fingers on the page and moves them. The last points are those where they leave it. */
async function touch(page: Page, ...steps: (readonly (readonly [number, number])[])[]): Promise<void> {
  const session = await page.context().newCDPSession(page);
  for (const [n, fingers] of steps.entries())
    await session.send('Input.dispatchTouchEvent', {
      type: n === 0 ? 'touchStart' : 'touchMove',
      touchPoints: fingers.map(([x, y], id) => ({ x, y, id })),
    });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await session.detach();
}

test('messages can be clicked and then dropped, held, duplicated and delivered at once', async ({ page }) => {
  await page.goto('./#raft+1/seed+1/set+latency+10ms/0ms+timeout+S1/at=8ms');
  const apply = async (to: string, action: string) => {
    const { x, y, width, height } = await box(server(page, new RegExp(`^S1 to ${to}, `)).locator('.hit'));
    await page.mouse.click(x + width / 2, y + height / 2);
    // Until the page is drawn, the buttons are those of the last message.
    await page.evaluate(
      () => new Promise((then) => requestAnimationFrame(() => requestAnimationFrame(then))),
    );
    await page.getByRole('button', { name: action, exact: true }).click();
  };
  await apply('S2', 'Drop');
  await expect(server(page, /^S1 to S2, lost$/)).toBeVisible();
  await apply('S3', 'Hold');
  await expect(server(page, /^S1 to S3, .*, held/)).toBeVisible();
  await apply('S4', 'Duplicate');
  await expect(server(page, /^S1 to S4, /)).toHaveCount(2);
  await apply('S5', 'Deliver now');
  await expect(server(page, /^S5, .*voted for S1/)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Undo “Deliver / })).toBeVisible();
});

test('the space-time diagram pans and zooms with wheel, mouse and fingers', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  const diagram = page.locator('[data-picture=drawer] > svg');
  const { x, y, width } = await box(diagram);
  const at = (part: number) => [x + width * part, y + 75] as const;
  const changesTicks = async (gesture: () => Promise<unknown>) => {
    const before = (await diagram.textContent()) ?? '';
    await gesture();
    await expect(diagram).not.toHaveText(before);
  };
  await page.mouse.move(...at(0.5));
  await changesTicks(() => page.mouse.wheel(200, 0));
  await changesTicks(() => drag(page, at(0.6), at(0.8)));
  const zoom = async (deltaY: number) => {
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, deltaY);
    await page.keyboard.up('Control');
  };
  await changesTicks(() => zoom(240));
  await changesTicks(() => zoom(-480));
  const first = [at(0.6)];
  // The browser must leave the finger to the diagram after the first move as well.
  await changesTicks(() => touch(page, first, first, [at(0.45)], [at(0.35)]));
  await changesTicks(() => touch(page, [at(0.4), at(0.6)], [at(0.3), at(0.6)], [at(0.3), at(0.7)]));
});

test('a finger cuts a link, drags a server into the water, and drags it back @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await open(page);
  const centre = async (name: string) => {
    const { x, y, width, height } = await box(
      server(page, new RegExp(`^${name}, `))
        .locator('circle')
        .first(),
    );
    return [x + width / 2, y + height / 2] as const;
  };
  const [from, to] = [await centre('S1'), await centre('S3')];
  const between = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2] as const;
  await touch(page, [from], [[from[0], from[1] + 20]], [between], [to]);
  await expect(page.getByRole('button', { name: 'Undo “Cut the link S1 → S3”' })).toBeVisible();

  // Records the parts that glide, because a busy machine may look too late.
  await page.evaluate(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (this: Element, ...given) {
      this.setAttribute('data-glided', '');
      return animate.apply(this, given);
    };
  });
  const diagram = await box(page.locator('svg.cluster'));
  await touch(page, [await centre('S2')], [between], [[diagram.x + diagram.width - 4, diagram.y + 4]]);
  await expect(page.getByRole('img', { name: 'Side of S2: 1 of 5, no majority' })).toBeVisible();
  await expect(page.locator('.server[data-glided]')).toHaveCount(5);
  await server(page, /^S2, /).click({ trial: true }); // waits until it stands still
  await touch(page, [await centre('S2')], [between], [await centre('S4')]);
  await expect(page.locator('.island')).toHaveCount(0);
  await expect(page.locator('.cut-mark')).toHaveCount(1);
});

test('the focus stays on an action of the inspector, and in the inspector when the action is gone', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  await leader(page).press('Enter');
  const inspector = page.getByRole('region', { name: 'Inspector', exact: true });
  const action = (name: string | RegExp) => inspector.getByRole('button', { name, exact: true });
  await action('Pause').press('i');
  await expect(action('Heal')).toBeVisible();
  await expect(action('Pause')).toBeFocused();
  await action('Heal').press('Enter');
  await expect(action('Split off')).toBeFocused();
  await action('Pause').press('c');
  await expect(inspector).toBeFocused();
  await action('Restart').press('Enter');
  await expect(action('Crash')).toBeFocused();
});

test('the buttons for notable events work with the mouse', async ({ page }) => {
  await open(page);
  const next = page.getByRole('button', { name: 'Next notable event' });
  await next.click();
  await expect(page.getByRole('status').first()).not.toBeEmpty(); // the event is announced to screen readers
  const at = await timeMs(page);
  await next.click();
  await expect.poll(() => timeMs(page)).toBeGreaterThan(at);
  await page.getByRole('button', { name: 'Previous notable event' }).click();
  await expect.poll(() => timeMs(page)).toBe(at);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('the drawer, the controls and the help work', async ({ page }) => {
    await open(page);
    for (const shown of ['logs', 'drawer']) {
      await page.locator('.opens-drawer').tap();
      await expect(page.locator(`[data-picture=${shown}] > svg`)).toBeVisible();
    }
    await expect((await openDrawer(page, 'Events')).locator('#events')).toBeVisible();
    await expect(server(page, /^S1, /)).toBeVisible();
    await chooseControls(page, 'Rules');
    await page.getByRole('switch', { name: 'One vote per term' }).tap();
    await expect(page.getByTitle('off one-vote', { exact: true })).toBeVisible();
    await page.keyboard.press('?');
    const help = page.getByText('Go to the next notable event');
    await expect(help).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(help).toHaveCount(0);
  });
});
