// The stage: what a visitor sees first.

import type { Page } from '@playwright/test';
import {
  accessibilityProblems,
  chooseScenario,
  expect,
  hold,
  leader,
  openShareOptions,
  rendered,
  sample,
  server,
  test,
} from './page.ts';
import { smallTexts } from './small-text.ts';

const story = (page: Page) => page.getByRole('group', { name: 'Story' });
const sentence = (page: Page) => page.locator('.stage-text');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function visit(page: Page): Promise<void> {
  await page.goto('./');
  await expect(story(page)).toBeVisible();
  await expect(server(page, /^S1, /)).toBeVisible();
}

test('a first visit shows the opening, without tabs or tools', async ({ page }) => {
  await visit(page);
  await expect(sentence(page)).toHaveText(/^Raft keeps the same data on several servers, even if some crash/);
  await expect(page.getByRole('tab')).toHaveCount(0);
  await expect(page.locator('.title-row').locator('button, select')).toHaveText(['Scenarios']);
});

test('the first story can be completed by keyboard, and ends with a crash of the leader', async ({
  page,
}) => {
  await visit(page);
  const told: string[] = [];
  const crash = page.locator('.control.invited');
  while ((await crash.count()) === 0) {
    told.push((await sentence(page).textContent()) ?? '');
    expect(told.length).toBeLessThan(30);
    await expect(page.locator('.run-timeline')).toHaveCount(0);
    await page.keyboard.press('ArrowRight');
    await rendered(page);
  }
  expect(told.join(' ')).toMatch(/majority.*x=4.*commit/s);
  await expect(sentence(page)).toHaveText(/^Now it is your turn/);
  await expect(page.locator('.run-timeline')).toBeVisible();
  await crash.press('Enter');
  await expect(sentence(page)).toContainText('S3 crashed');
});

test('other stories end with their sequel, or with a broken rule @slow', async ({ page }) => {
  await page.goto('./?scenario=figure-8-overwritten&view=stage');
  await expect(page.getByRole('heading', { name: /^Figure 8: an entry/ })).toBeVisible();
  await page.keyboard.press('End');
  await button(page, 'Now part (e)').click();
  await expect(page.getByRole('heading', { name: /^Figure 8 \(e\)/ })).toBeVisible();
  await page.keyboard.press('End');
  await page.getByRole('link', { name: 'Now break it' }).click();
  await expect(
    page.getByRole('heading', { name: 'Why can a server vote only once per term?' }),
  ).toBeVisible();
});

test('a menu next to the selected server offers what can be done there, each with its key', async ({
  page,
}) => {
  await visit(page);
  await page.keyboard.press('End');
  await rendered(page); // the leader changes
  await leader(page).focus();
  await page.keyboard.press('Enter');
  const menu = page.locator('.inspect-card');
  await expect(menu).toBeFocused();
  await expect(menu.locator('.inspect-actions > button')).toHaveText(['Crash', 'Pause', 'Split off', 'More']);
  await expect(menu.locator('#card-menu b')).toHaveText([
    'Power off',
    'Freeze',
    'Move far away…',
    'Remove',
    /^Write /,
    /^Read /,
  ]);
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
  await expect(leader(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await menu.getByRole('button', { name: 'Crash' }).click();
  await expect(server(page, /^S3, .*crashed/)).toBeVisible();
  await expect(sentence(page)).toContainText('S3 crashed');
  await expect(menu).toHaveCount(0);
  await story(page).getByRole('button', { name: 'Undo' }).click();
  await expect(server(page, /^S3, .*leader/)).toBeVisible();
});

test('a follower that is cut off says why its entry is not committed @slow', async ({ page }) => {
  await page.goto('./?embed&view=stage&controls=all&scenario=minority-partition');
  await expect(story(page)).toBeVisible();
  const menu = page.locator('.inspect-card');
  const question = menu.getByRole('button', { name: /^Why is .* not known to be committed\?/ });
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    for (const id of ['1', '2']) {
      await page.keyboard.press(id);
      await rendered(page);
      if ((await question.count()) > 0) return;
    }
    expect(await question.count()).toBe(1);
  }).toPass({ intervals: [20] });
  await question.click();
  await expect(menu.locator('.inspect-answer p').first()).toContainText(/^It is on \d of 5 servers/);
});

test.describe('by touch', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('the first story can be completed, and a server crashed from its menu @slow', async ({ page }) => {
    await visit(page);
    const goOn = button(page, /^Continue/);
    await expect(async () => {
      if ((await goOn.count()) > 0) await goOn.tap({ timeout: 1000 });
      expect(await page.locator('.control.invited').count()).toBe(1);
    }).toPass({ intervals: [20] });
    await leader(page).tap();
    await page.locator('.inspect-card').getByRole('button', { name: 'Crash' }).tap();
    await expect(page.locator('.inspect-card')).toHaveCount(0);
    await expect(server(page, /^S3, .*crashed/)).toBeVisible();
  });
});

test.describe('the five controls', () => {
  test.use({ hasTouch: true, contextOptions: { reducedMotion: 'no-preference' } });

  test('each takes one click, tap or key, also before the engine has loaded @main', async ({ page }) => {
    const control = (name: RegExp) =>
      page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name });
    const release = await hold(page, /\.(wasm|bin)$/);
    await page.goto('./', { waitUntil: 'domcontentloaded' });
    await control(/^Crash S1$/).tap();
    release();
    await expect(server(page, /^S1, .*crashed/)).toBeVisible();
    await expect(control(/^Crash S\d$/)).toBeFocused();
    for (const [width, height, press] of [
      [1280, 720, (name: RegExp) => control(name).click()],
      [390, 844, (name: RegExp) => control(name).tap()],
      [844, 390, (name: RegExp) => control(name).press('Enter')],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const [name, effect] of [
        [/^Restart S\d$/, /^Crash S\d$/],
        [/^Split$/, /^Heal$/],
        [/^Write on each side$/, /^Heal$/],
        [/^Heal$/, /^Split$/],
        [/^Crash S\d$/, /^Restart S\d$/],
      ] as const) {
        await expect(control(name)).toBeInViewport({ ratio: 1 });
        await press(name);
        await expect(control(effect)).toBeVisible();
      }
      for (const name of [/^Timeouts$/, /^Compare reads$/, /^Compare reads$/]) {
        const wasOpen = await control(name).getAttribute('aria-expanded');
        await press(name);
        await expect(control(name)).not.toHaveAttribute('aria-expanded', wasOpen ?? '');
      }
    }
    await expect.poll(() => page.url().match(/C2\+put/g)).toHaveLength(3);
  });

  test('an embedded stage has them if its page asks for them, and stands still after its story', async ({
    page,
  }) => {
    await page.goto('./?embed&view=stage&controls=explore#raft+1/servers+1/0ms+timeout+S1/at=1000ms');
    await button(page, 'Crash S1').click();
    await expect(sentence(page)).toHaveText(/^No server is running\./);
    await expect(button(page, /^Play$/)).toBeVisible();
  });
});

test('everything fits and nothing overlaps, also in small windows @slow', async ({ page }) => {
  await visit(page);
  await page.keyboard.press('End');
  await expectToFit(page);
  await page.keyboard.press('c'); // *Restart* appears
  await expectToFit(page);
});

async function expectToFit(page: Page): Promise<void> {
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
    [390, 844],
    [320, 568],
    [844, 390],
    [740, 360],
    [667, 375],
    [640, 400], // 1280 by 800 at 200 %
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.locator('svg.cluster')).toBeVisible();
    await expect.poll(() => page.evaluate(overlaps), { message: `${width} by ${height}` }).toEqual([]);
  }
}

/** Runs in the page. Names the servers, buttons and sentences that overlap or leave the window. */
function overlaps(): string[] {
  const root = document.querySelector('raft-playground')?.shadowRoot;
  const parts = root?.querySelectorAll(
    '.server .body, .bar > *:not(.spring, .visually-hidden), .stage-text, .stage-controls > *, .run-timeline, .control > span',
  );
  const boxes = [...(parts ?? [])]
    .map((part) => ({ part, box: part.getBoundingClientRect() }))
    .filter(({ box }) => box.width > 0);
  const name = (part: Element) => part.closest('[aria-label]')?.getAttribute('aria-label') ?? part.className;
  const outside = boxes.filter(
    ({ box }) => box.left < 0 || box.top < 0 || box.right > innerWidth + 1 || box.bottom > innerHeight + 1,
  );
  const pairs = boxes.flatMap((a, i) =>
    boxes
      .slice(i + 1)
      .filter(
        ({ box }) =>
          a.box.left < box.right - 1 &&
          box.left < a.box.right - 1 &&
          a.box.top < box.bottom - 1 &&
          box.top < a.box.bottom - 1,
      )
      .map((b) => `${name(a.part)} overlaps ${name(b.part)}`),
  );
  return [...outside.map(({ part }) => `${name(part)} is outside`), ...pairs];
}

const SMALL_SIZES = [
  [390, 844],
  [667, 375],
] as const;

for (const colorScheme of ['light', 'dark'] as const)
  test(`the stage is accessible, ${colorScheme}${colorScheme === 'light' ? ' @main' : ''}`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme });
    await visit(page);
    await page.keyboard.press('End');
    for (const [width, height] of sample(SMALL_SIZES, 2)) {
      await page.setViewportSize({ width, height });
      expect.soft(await accessibilityProblems(page), `${width}`).toEqual([]);
    }
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.keyboard.press('3');
    expect.soft(await accessibilityProblems(page), 'with a menu').toEqual([]);
  });

test('a shared stage opens as a stage @slow', async ({ page }) => {
  await visit(page);
  await chooseScenario(page, 'The leader crashes');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('s');
  await openShareOptions(page);
  const view = page.getByRole('dialog', { name: 'Share' }).getByRole('combobox', { name: 'View' });
  await expect(view).toHaveValue('stage');
  await expect(view.getByRole('option').first()).toHaveText(/^Stage/);
  const text = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(text).toHaveValue(/is=[\da-f]{8}\/.*\/view=stage/);
  const link = await text.inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(story(page)).toBeVisible();
});

test('without the message flow, no text is smaller than 16 px on a projector', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const isReadableWith = async (selector: string) => {
    await expect(page.locator(selector).first()).toBeVisible();
    await expect.poll(() => smallTexts(page), { message: selector }).toEqual([]);
  };
  for (const servers of sample([9, 5, 3, 101], 4)) {
    await page.goto('about:blank');
    await page.goto(
      `./#raft+1/servers+${servers}/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/view=stage/flow=0/at=120ms`,
    );
    await isReadableWith('.message .content');
    await page.keyboard.press('1');
    await isReadableWith('.inspect-actions');
    await page.keyboard.press('d');
    await page.locator('.site').getByRole('button', { name: 'Split off' }).click();
    await isReadableWith('.report p');
  }
});

test('a link to the end of a story offers it from the start', async ({ page }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/500ms+end/view=stage/at=500ms');
  await button(page, 'From the start').click();
  await expect(leader(page)).toHaveCount(0);
  await expect(button(page, 'From the start')).toHaveCount(0);
});
