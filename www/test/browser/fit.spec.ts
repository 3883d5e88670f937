// Checks that nothing overlaps, leaves the page or is cut off, from a phone to a large screen.

import type { Page } from '@playwright/test';
import { GROUPS } from '../../run/scenario/control-groups.ts';
import { PANES } from '../../stage/scene/fields.ts';
import { VIEW_NAMES } from '../../stage/state/layout.ts';
import {
  accessibilityProblems,
  chooseControls,
  chooseScenario,
  expect,
  inTurn,
  leader,
  open,
  openDrawer,
  openEditor,
  openShareOptions,
  playUntil,
  runText,
  sample,
  scenarioTitle,
  test,
} from './page.ts';

const SIZES = [
  [390, 844],
  [800, 580],
  [1440, 900],
  [1920, 1080],
  [1100, 700],
] as const;

async function openEmbed(page: Page, run = '&view=workbench'): Promise<void> {
  await page.goto(`./?embed${run}`);
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
}

/** Elements that leave the page, or a box that cuts them off. Scrolling boxes may hide content below, but not beside them. */
function elementsThatDoNotFit(page: Page): Promise<string[]> {
  return page.locator('body > raft-playground').evaluate((host) => {
    const found: string[] = [];
    const name = (element: Element) =>
      `${element.tagName.toLowerCase()}.${element.getAttribute('class') ?? ''} “${(element.textContent ?? '').trim().slice(0, 30)}”`;
    if (document.documentElement.scrollWidth > window.innerWidth) found.push('the page scrolls sideways');
    for (const element of host.shadowRoot?.querySelectorAll('*') ?? []) {
      if (element.closest('.visually-hidden, svg, .veil')) continue;
      const box = element.getBoundingClientRect();
      if (box.width === 0 || box.height === 0) continue;
      if (box.left < -0.5 || box.right > window.innerWidth + 0.5)
        found.push(`${name(element)} leaves the page`);
      if (element.matches('.title span, div.title, .drawer .standing')) continue; // like a drop-down list, they shorten their text
      const style = getComputedStyle(element);
      if (style.clipPath === 'inset(50%)') continue; // only for screen readers
      if (style.overflowY === 'hidden' && element.scrollHeight > element.clientHeight + 1)
        found.push(`${name(element)} is cut off below: ${element.scrollHeight} > ${element.clientHeight}`);
      // A drop-down list shortens its text; fields and editors scroll horizontally.
      if (element.matches('select, textarea, input, pre')) continue;
      const cut = element.scrollWidth > element.clientWidth + 1 && style.display !== 'inline';
      if (cut && element.clientWidth > 0)
        found.push(`${name(element)} is cut off or spills: ${element.scrollWidth} > ${element.clientWidth}`);
    }
    for (const picture of host.shadowRoot?.querySelectorAll('.drawing > svg') ?? []) {
      const frame = picture.getBoundingClientRect(); // the size of the drawing; a lower area scrolls
      for (const text of picture.querySelectorAll('text')) {
        const box = text.getBoundingClientRect();
        if (text.closest('[clip-path], .inert') || box.width === 0) continue;
        if (
          box.left < frame.left - 1 ||
          box.right > frame.right + 1 ||
          box.top < frame.top - 1 ||
          box.bottom > frame.bottom + 1
        )
          found.push(`text “${text.textContent}” leaves its picture`);
      }
    }
    return found;
  });
}

/** Parts that overlap. */
function overlappingParts(page: Page): Promise<string[]> {
  return page.locator('body > raft-playground').evaluate((host) => {
    const parts = [
      ...(host.shadowRoot?.querySelectorAll(
        '.bar > *, .timeline-row > *, .control, .card, .drawer, .drawer-head > *, .stage-cluster, .stage-text',
      ) ?? []),
    ].filter((part) => !part.matches('.spring, .visually-hidden') && !part.parentElement?.closest('.card'));
    const found: string[] = [];
    for (const [i, a] of parts.entries())
      for (const b of parts.slice(i + 1)) {
        if (a.contains(b) || b.contains(a)) continue;
        const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
        const wide = Math.min(p.right, q.right) - Math.max(p.left, q.left);
        const high = Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top);
        if (wide > 1 && high > 1) found.push(`${a.className || a.tagName} and ${b.className || b.tagName}`);
      }
    return found;
  });
}

async function settled(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** Shows all parts of the page, one after the other. */
async function* looks(page: Page): AsyncGenerator<string> {
  yield 'start';
  await playUntil(page, leader(page));
  yield 'leader';
  for (const group of Object.values(GROUPS)) {
    await chooseControls(page, group);
    yield group;
  }
  await page.locator('[data-control=more]').click();
  for (const tab of ['Timers', 'Events', 'Log details', 'Checks']) {
    await openDrawer(page, tab);
    yield tab;
  }
  const editor = await openEditor(page);
  yield 'text';
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('@1s crsh S1');
  await expect(page.getByRole('button', { name: 'Write @1s crash S1' })).toBeInViewport({ ratio: 0.9 });
  yield 'mistake';
  await page.getByRole('button', { name: 'Discard changes' }).click();
  await openDrawer(page, 'Space-time');
  await settled(page);
  await leader(page).click();
  yield 'inspector';
  await page.keyboard.press('i');
  for (let i = 0; i < 3; i++) await page.keyboard.press('n');
  await expect(page.locator('.inspect-card').getByRole('button', { name: 'Heal' })).toBeVisible();
  yield 'split';
  await page.keyboard.press('c');
  for (let i = 0; i < 6; i++) await page.keyboard.press('n');
  await page.keyboard.press('p');
  await page.keyboard.press('c');
  yield 'variations';
  expect((await scenarioTitle(page).locator('..').boundingBox())?.width).toBeGreaterThan(90);
  for (const key of ['?', 'b']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    yield `the dialog of ${key}`;
    await page.keyboard.press('Escape');
  }
  await page.keyboard.press('x');
  await expect(page.getByText(/^(Loading|Creating) ?.*…$/)).toHaveCount(0);
  yield 'pictures and data';
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('heading', { name: /^Preview/ })).toBeVisible();
  await page.getByRole('button', { name: 'Embed', exact: true }).click(); // this form has the most options
  await openShareOptions(page);
  // The preview starts when it comes into view.
  await page.getByRole('heading', { name: /^Preview/ }).scrollIntoViewIfNeeded();
  await expect(page.locator('.figure')).toBeVisible();
  yield 'share';
  await page.keyboard.press('Escape');
  await chooseScenario(page, 'Five ways to read');
  await settled(page);
  await openDrawer(page, 'Read statistics');
  await expect(page.getByRole('row', { name: /^ReadIndex/ })).toContainText('11.1');
  yield 'read modes';
  await page.getByRole('button', { name: '82 stale: list them' }).click();
  await page.getByRole('slider', { name: 'Answered within' }).focus();
  yield 'stale reads';
  await page.getByRole('slider', { name: 'Answered within' }).blur();
  await page.keyboard.press('End');
  await settled(page);
  await page.keyboard.press('h'); // only a move before another one starts a variation
  for (let i = 0; i < 5; i++) await page.keyboard.press('p');
  await page.keyboard.press('h');
  await page.keyboard.press('b');
  await page.getByRole('button', { name: /^Compare with the current variation/ }).click();
  yield 'two variations';
  await page.getByRole('button', { name: /^Rename: main/ }).click();
  yield 'the name of a variation';
}

for (const [width, height] of sample(SIZES, 8)) {
  test(`everything fits at ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page);
    for await (const look of looks(page)) {
      await settled(page);
      expect.soft(await elementsThatDoNotFit(page), look).toEqual([]);
      expect.soft(await overlappingParts(page), look).toEqual([]);
    }
  });
}

test('an embed fits at every width, also when a property is violated', async ({ page }) => {
  await openEmbed(page, '#raft+1/servers+3/off+one-vote/100ms+timeout+S1/101ms+timeout+S2/180ms+end');
  for (const width of sample([1700, 1260, 1100, 800, 700, 640, 390, 320], 3)) {
    await page.setViewportSize({ width, height: 580 });
    for (const key of ['Home', 'End']) {
      await page.keyboard.press(key);
      await settled(page);
      await expect.poll(() => elementsThatDoNotFit(page), `${width}`).toEqual([]);
      await expect.poll(() => overlappingParts(page), `${width}`).toEqual([]);
    }
    await expect(page.locator('.stage-text.bad')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Share' })).toBeVisible();
  }
});

test('nine servers and nine clients fit as well', async ({ page }) => {
  for (const [width, height] of inTurn(SIZES, 1)) {
    await page.setViewportSize({ width, height });
    await open(page, 'nine-servers');
    await page.keyboard.press('End');
    for (const clients of [1, 9]) {
      if (clients === 9) await runText(page, 'raft 1\nservers 9\nclients 9\n@0ms timeout S1\n@200ms end\n');
      await page.keyboard.press('End');
      await settled(page);
      expect.soft(await elementsThatDoNotFit(page), `${width}×${height}, ${clients}`).toEqual([]);
      expect.soft(await overlappingParts(page), `${width}×${height}, ${clients}`).toEqual([]);
    }
  }
});

test('every view can be shown alone at every size @slow', async ({ page }) => {
  for (const [width, height] of inTurn(SIZES, 3)) {
    await page.setViewportSize({ width, height });
    await openEmbed(page);
    await playUntil(page, leader(page));
    for (const view of PANES) {
      await page.locator('raft-playground').evaluate((host, name) => host.setAttribute('view', name), view);
      const name = view === 'controls' ? 'More…' : VIEW_NAMES[view];
      await expect(
        page.locator('.single-view').getByRole('region', { name, exact: true }).first(),
      ).toBeVisible();
      await settled(page);
      // The editor measures its lines after it has appeared, and then corrects their positions.
      const where = `${view} at ${width}×${height}`;
      await expect.poll(() => elementsThatDoNotFit(page), where).toEqual([]);
      await expect.poll(() => overlappingParts(page), where).toEqual([]);
    }
    await page.keyboard.press('v');
    await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
  }
});

test('the attribute view shows one view alone', async ({ page }) => {
  await open(page);
  const show = (view: string | null) =>
    page.locator('raft-playground').evaluate((host, name) => {
      if (name === null) host.removeAttribute('view');
      else host.setAttribute('view', name);
    }, view);
  await show('space-time');
  await expect(page.getByRole('group', { name: 'Space-time diagram' })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Cluster' })).toHaveCount(0);
  await show('nonsense');
  await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
});

/** accessibility.spec.ts checks each part once. This checks the whole page with each of them, at each size, which takes minutes. */
for (const scheme of process.env.SWEEP ? (['light', 'dark'] as const) : [])
  for (const [width, height] of SIZES)
    test(`no accessibility problems, ${scheme}, ${width}×${height}`, async ({ page }) => {
      test.slow(); // there are many parts to check
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' });
      await open(page);
      for await (const look of looks(page)) {
        await settled(page);
        expect.soft(await accessibilityProblems(page), look).toEqual([]);
      }
    });

test('the text styles of the embedding page do not change the playground', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  const measured = () =>
    page.locator('raft-playground').evaluate((host) => {
      const texts = [...(host.shadowRoot as ShadowRoot).querySelectorAll('svg text, button, h2')];
      return texts.map((text) => {
        const { x, y, width, height } = text.getBoundingClientRect();
        return [x, y, width, height].map(Math.round).join(' ');
      });
    });
  const before = await measured();
  await page.evaluate(() => {
    document.documentElement.dir = 'rtl';
    document.documentElement.lang = 'ar';
  });
  await page.evaluate(() => {
    const styles = new CSSStyleSheet();
    styles.replaceSync(
      'html { text-align: center; letter-spacing: 3px; text-transform: uppercase; word-spacing: 1em; line-height: 3 }',
    );
    document.adoptedStyleSheets = [styles];
  });
  expect(await measured()).toEqual(before);
  expect(await page.locator('.root').evaluate((root) => root.closest('[lang]')?.getAttribute('lang'))).toBe(
    'en',
  );
});

test('the chosen tab is recognizable in a high-contrast mode', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page);
  const ground = (name: string) =>
    page.getByRole('tab', { name, exact: true }).evaluate((tab) => getComputedStyle(tab).backgroundColor);
  expect(await ground('Space-time')).not.toBe(await ground('Events'));
});

test('the event at the playhead is completely visible @slow', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  await openDrawer(page, 'Events');
  for (let n = 0; n < 6; n += 1) {
    await page.keyboard.press('n');
    await expect
      .poll(() =>
        page.locator('#events').evaluate((list) => {
          const row = list.querySelector('.current')?.getBoundingClientRect();
          const box = list.getBoundingClientRect();
          return row !== undefined && row.top >= box.top && row.bottom <= box.bottom;
        }),
      )
      .toBe(true);
  }
});

test('the toolbar of an embed with a single view fits the width of an article', async ({ page }) => {
  await page.goto('./?embed&scenario=leader-crash&view=space-time&at=900ms');
  for (const width of [900, 680, 640, 358]) {
    await page.setViewportSize({ width, height: 520 });
    await settled(page);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeInViewport({ ratio: 1 });
    await expect
      .poll(() => page.locator('.title-row').evaluate((bar) => bar.scrollWidth - bar.clientWidth))
      .toBe(0);
  }
});
