// Checks the accessibility of each view, group of controls and dialog once. Sizes take turns, and some parts are checked in the dark theme too.
// `npm run test:slow` checks each at all sizes in both themes, and so does fit.spec.ts with the whole page. lessons.spec.ts checks the lessons.

import type { Page } from '@playwright/test';
import { GROUPS } from '../../run/scenario/control-groups.ts';
import {
  accessibilityProblems,
  chooseControls,
  chooseScenario,
  expect,
  inTurn,
  leader,
  open,
  playUntil,
  sample,
  test,
} from './page.ts';

const SIZES = [
  [1440, 900],
  [800, 580],
  [390, 844],
] as const;

interface Look {
  /** The only size at which the part looks like this. */
  readonly size?: (typeof SIZES)[number];
  readonly name: string;
  /** The part of the page to check. */
  readonly part: string;
  readonly show: (page: Page) => Promise<unknown>;
}

const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
const press = (key: string) => (page: Page) => page.keyboard.press(key);
/** Shows a single view, at any size. */
const alone = (page: Page, view: string) =>
  page.locator('raft-playground').evaluate((host, name) => host.setAttribute('view', name), view);

const sheet = (name: string, show: Look['show']): Look => ({ name, part: '.sheet', show });
const picked = (name: string, show: Look['show']): Look => ({ name, part: '#inspector', show });

const share = (way: string): Look =>
  sheet(`share as ${way}`, async (page) => {
    if (way === 'Link') await page.keyboard.press('s');
    await page.getByRole('group', { name: 'Share as' }).getByRole('button', { name: way }).click();
    await expect(page.getByRole('heading', { name: 'Preview' })).toBeVisible();
  });

const LOOKS: Readonly<Record<string, readonly Look[]>> = {
  sheets: [
    sheet('help', press('?')),
    sheet('pictures and data', press('x')),
    sheet('variations', press('b')),
    share('Link'),
    share('Embed'),
    sheet('two variations', async (page) => {
      await page.keyboard.press('Escape');
      for (const key of ['1', 'c', 'n', 'p', 'p', '2', 'c', 'b']) await page.keyboard.press(key);
      await click(page, /^Compare with the current variation/);
      await expect(page.getByRole('region', { name: 'Comparison of two variations' })).toBeVisible();
    }),
    sheet('the name of a variation', async (page) => {
      await page.keyboard.press('b');
      await click(page, /^Rename: main/);
    }),
  ],
  inspector: [
    picked('a message', async (page) => {
      await page.keyboard.press('.');
      await page.locator('.message[role=button]').first().focus();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('button', { name: 'Duplicate' }).first()).toBeVisible();
    }),
    picked('the leader', (page) => leader(page).click()),
    picked('a link', async (page) => {
      const link = page.getByRole('button', { name: /^Link S1 to S3/ });
      await page.keyboard.press('1');
      await link.focus();
      await page.keyboard.press('Enter');
    }),
    picked('a client', (page) => click(page, /^Client C1/)),
    picked('an entry', (page) => click(page, /^S3 entry 1, term 1: /)),
  ],
  controls: Object.values(GROUPS).map((group) => ({
    size: SIZES[0],
    name: group,
    part: '.more-panel',
    show: (page) => chooseControls(page, group),
  })),
  page: [
    ...SIZES.map((size) => ({ size, name: 'all views', part: '.page', show: async () => {} })),
    { size: SIZES[2], name: 'controls', part: '.page', show: (page) => chooseControls(page, 'Rules') },
    {
      name: 'a partition and a variation',
      part: '.page',
      show: async (page) => {
        await leader(page).click();
        for (const key of ['i', 'n', 'n', 'n', 'p', 'p', '2', 'c']) await page.keyboard.press(key);
      },
    },
  ],
  views: [
    {
      name: 'the text, with a mistake',
      part: '.single-view',
      show: async (page) => {
        await alone(page, 'scenario');
        const editor = page.getByRole('textbox', { name: 'Scenario' });
        await expect(editor).toBeVisible();
        await editor.press('ControlOrMeta+End');
        await page.keyboard.type('@1s crsh S1');
        await expect(page.getByRole('button', { name: 'Write @1s crash S1' })).toBeVisible();
      },
    },
    {
      name: 'an event, and what led to it',
      part: '.single-view',
      show: async (page) => {
        await alone(page, 'events');
        await click(page, /is elected leader/);
        await expect(page.getByText('Caused by')).toBeVisible();
      },
    },
    {
      name: 'an operation, and its client',
      part: '.page',
      show: async (page) => {
        await alone(page, 'space-time');
        for (const key of ['End', '0']) await page.keyboard.press(key);
        await click(page, /^C1: put/);
      },
    },
    sheet('properties', (page) =>
      page.locator('raft-playground').evaluate((host) => host.setAttribute('dialog', 'verdict')),
    ),
    { name: 'a scenario without reads', part: '.single-view', show: (page) => alone(page, 'reads') },
    {
      name: 'the read modes, with a list of stale reads',
      part: '.single-view',
      show: async (page) => {
        await chooseScenario(page, 'Five ways to read');
        await click(page, /^82 stale: list them$/);
        await page.getByRole('slider', { name: 'Answered within' }).focus();
      },
    },
  ],
};

/** Resizes the page and waits until it is drawn. */
async function resize(page: Page, [width, height]: readonly [number, number]): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

for (const [what, looks] of sample(Object.entries(LOOKS), 4))
  test(`${what}: no accessibility problems`, async ({ page }) => {
    test.slow(); // there are many parts to check
    await page.setViewportSize({ width: 1440, height: 900 });
    await open(page);
    await playUntil(page, leader(page));
    const inDark = sample(looks, 10);
    for (const [at, look] of looks.entries()) {
      const { size, name, part, show } = look;
      const sizes = size ? [size] : inTurn(SIZES, at);
      if (size) await resize(page, size);
      await show(page);
      await expect(page.locator(part).first(), name).toBeVisible();
      await expect(page.getByText(/^(Loading|Creating) ?.*…$/)).toHaveCount(0);
      for (const each of sizes) {
        await resize(page, each);
        for (const colorScheme of inDark.includes(look)
          ? (['dark', 'light'] as const)
          : (['light'] as const)) {
          await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
          expect
            .soft(await accessibilityProblems(page, part), `${name}, ${colorScheme}, ${each}`)
            .toEqual([]);
        }
      }
      await resize(page, SIZES[0]);
      if (part === '.sheet' && !name.startsWith('share')) await page.keyboard.press('Escape');
    }
  });
