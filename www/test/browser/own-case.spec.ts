// *Your own case*: the ways to it, four questions that people have asked, and the panels that released links keep.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { RELEASED_CASE_URL } from '../released-case.mjs';
import { choosePreset, chooseSize, moveSwitch, pressMoves } from './case-page.ts';
import { button } from './editor-page.ts';
import {
  accessibilityProblems,
  captionsOf,
  expect,
  freshTest,
  galleryButton,
  open,
  openShareOptions,
  rendered,
  sample,
  test,
} from './page.ts';

const captions = (page: Page) => page.locator('.story-caption:not(.story-deciding *)');
const sizeMenu = (page: Page) => page.getByRole('combobox', { name: 'Number of servers' });
const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

interface AskedCase {
  readonly name: string;
  readonly size?: number;
  readonly rules?: readonly RegExp[];
  readonly buttons: readonly string[];
  /** The caption of each panel, and the number of servers in its picture. */
  readonly panels: readonly (readonly [RegExp, number])[];
}

const CASES: AskedCase[] = [
  {
    name: 'seven servers split three to four',
    size: 7,
    buttons: [
      'Split…',
      'S1',
      'S2',
      'S3',
      'Split off S1, S2 and S3',
      'Write x=1',
      'Let S4 time out',
      'Heal the network',
      'Let it run',
    ],
    panels: [
      [/7 servers/, 7],
      [/S1, S2 and S3 are cut off/, 7],
      [/on 3 of 7/, 7],
      [/S4 wins term 2/, 7],
      [/x=1 fails/, 7],
    ],
  },
  {
    name: 'four servers split two to two',
    size: 4,
    buttons: [
      'Split…',
      'S1',
      'S2',
      'Split off S1 and S2',
      'Write x=1',
      'Let S3 time out',
      'S3',
      'Write x=2 at S3',
      'Let it run',
    ],
    panels: [
      [/4 servers/, 4],
      [/S1 and S2 are cut off/, 4],
      [/too few to commit/, 4],
      [/S3 gets 2 of 4 votes/, 4],
      [/S3 does not serve C1/, 4],
      [/No side of the partition has a majority/, 4],
    ],
  },
  {
    name: 'a follower loses its link to the leader',
    rules: [/PreVote/, /leases/i],
    buttons: [
      'Cut or delay a link…',
      'S1',
      'S5',
      'Cut the links S1 → S5 and S5 → S1',
      'Let S5 time out',
      'Let it run',
    ],
    panels: [
      [/5 servers.*PreVote and leases/, 5],
      [/between S1 and S5/, 5],
      [/S5 gets 1 of 5 pre-votes/, 5],
      [/S1 still leads term 1 and can commit/, 5],
    ],
  },
  {
    name: 'one of three dies, a fourth joins, and another dies',
    size: 3,
    buttons: ['Crash S3', 'Add S4 as a voter', 'S2', 'Crash S2', 'Write x=1', 'Let it run'],
    panels: [
      [/3 servers/, 3],
      [/S3 crashes/, 3],
      [/Voters: S1, S2, S3 and S4/, 4],
      [/S2 crashes/, 4],
      [/too few to commit/, 4],
      [/nothing can be committed.*3 of 4 voters are needed/, 4],
    ],
  },
];

async function openSharedLink(page: Page): Promise<void> {
  await expect(toCopy(page)).toHaveValue(/\/is=.*story=1/);
  const link = await toCopy(page).inputValue();
  await page.goto('about:blank');
  await page.goto(link);
}

for (const { name, size, rules = [], buttons, panels } of sample(CASES, 2))
  test(`clicks on the stage make a story in which ${name} @slow`, async ({ page }) => {
    await page.goto(`./${OWN_CASE_URL}`);
    if (size) await chooseSize(page, size);
    for (const rule of rules) {
      await button(page, /^Rules/).click();
      await page.getByRole('switch', { name: rule }).click();
      await expect(button(page, /^Rules/)).toContainText(rule);
      await page.keyboard.press('Escape');
    }
    const clicks = await pressMoves(page, buttons);
    // One click opens the case, and a menu takes two.
    expect(1 + (size ? 2 : 0) + 2 * rules.length + clicks).toBeLessThanOrEqual(14);
    await button(page, 'Share').click();
    await openSharedLink(page);
    await expect
      .poll(() => captionsOf(page.locator('.story-body .story-panel')))
      .toEqual(panels.map(([caption]) => expect.stringMatching(caption)));
    for (const [i, [, servers]] of panels.entries())
      await expect(page.locator('.story-body .story-panel').nth(i).locator('.server')).toHaveCount(servers);
  });

test('one click leads there from Scenarios, the questions, the search, an answer and a story @slow', async ({
  page,
}) => {
  await open(page); // the workbench, which the browser remembers
  await galleryButton(page).click();
  await page.getByRole('link', { name: 'your own case' }).click();
  await expect(moveSwitch(page)).toBeChecked();

  for (const [url, link] of [
    ['./questions/', '.own-case'],
    ['./questions/?q=what+if', '#search-results a'],
  ] as const) {
    await page.goto(url);
    await expect(page.locator(link).first()).toHaveAttribute('href', /move-by-move/);
    await page.locator(link).first().click();
    await expect(moveSwitch(page)).toBeChecked();
  }

  for (const url of ['./questions/partition.html', './#raft+1/servers+3/leader+S1/figure=1/story=1']) {
    await page.goto(url);
    await page.locator('.what-if:visible').first().click();
    await button(page, 'Start your own case').click();
    await expect(moveSwitch(page)).toBeChecked();
  }
});

test('a reload, Back, the editor and Play keep the switch and the moves @slow', async ({ page }) => {
  async function expectKept(): Promise<void> {
    await expect(moveSwitch(page)).toBeChecked();
    await expect(page.locator('.stage-flow')).toContainText(/Write x=1.*Crash the leader, S1/s);
  }
  await page.goto(`./${OWN_CASE_URL}`);
  await pressMoves(page, ['Write x=1', 'Crash S1']);
  await page.reload();
  await expectKept();
  await button(page, 'Share').click();
  await openShareOptions(page);
  await button(page, 'Edit this run').click();
  await expect(page.locator('.cm-content')).toContainText('move crash S1');
  await button(page, 'Play from here').click();
  await expectKept();
  await page.goBack();
  await expect(page.locator('.cm-content')).toBeVisible();
  await page.goBack();
  await expectKept();
  await page.goto('./questions/');
  await page.getByRole('link', { name: 'Play', exact: true }).click();
  await expectKept();
  await button(page, /^Undo/).click();
  await expect(page.locator('.stage-flow')).not.toContainText('Crash');
});

test('a released case continues on the stage, with another size and other rules', async ({ page }) => {
  await page.goto(`./${RELEASED_CASE_URL.replace('paper+0', 'paper+0+crash+S2+crash+S3+write+C1+x=1')}`);
  await button(page, 'Continue on the stage').click();
  await button(page, /^Undo/).click();
  await expect(page.locator('.stage-flow')).not.toContainText('Write x=1');
  await choosePreset(page, 'etcd');
  await chooseSize(page, 4);
  await expect(page.locator('.stage-flow')).toContainText(/Crash a follower, B.*Crash a follower, C/s);
  await expect(page.locator('.stage-analysis')).toContainText('2 of 4 voters');
  await page.goBack();
  await expect(captions(page)).toHaveCount(4);
});

freshTest(
  'in panels, the focus and newly opened moves stay in the window, and Escape returns to the server @slow',
  async ({ page }) => {
    for (const [width, height] of [
      [1366, 768],
      [683, 384],
      [390, 700],
    ] as const) {
      await page.setViewportSize({ width, height });
      await page.goto('about:blank');
      await page.goto(`./${RELEASED_CASE_URL.replace('5+paper+0', '7+nats+0+write+C1+x=1+split+S1.S2')}`);
      for (const name of ['Ann writes x=2', 'Undo', 'More…', 'What happens to B?']) {
        await button(page, name).press('Enter');
        await rendered(page);
        await expect(page.locator('.variation :focus'), name).toBeInViewport({ ratio: 0.9 });
        if (name === 'More…') await expect(page.locator('.moves-more button').first()).toBeInViewport();
      }
      await page.keyboard.press('Escape');
      await expect(button(page, 'What happens to B?')).toBeFocused();
      await expect(button(page, 'What happens to B?')).toBeInViewport();
    }
  },
);

test('in panels, the keyboard makes a split, changes the size, and undoes both', async ({ page }) => {
  await page.goto(`./${RELEASED_CASE_URL}`);
  await button(page, 'Split…').press('Enter');
  await expect(page.getByRole('heading', { name: 'Which servers are on one side?' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button(page, 'More…')).toBeFocused();
  await button(page, 'Split…').press('Enter');
  await button(page, 'Select E').press('Space');
  await expect(button(page, 'E')).toHaveAttribute('aria-pressed', 'true');
  expect(await accessibilityProblems(page)).toEqual([]);
  await button(page, 'E is cut off').press('Enter');
  await expect(captions(page)).toHaveCount(2);

  await sizeMenu(page).press('3');
  await expect(page.getByRole('alert')).toContainText('Stopped before move 1, “E is cut off”');
  await expect(sizeMenu(page)).toBeFocused();
  await expect(page).toHaveURL(/own\+3/);
  await page.reload();
  await expect(captions(page)).toHaveText([/3 servers/]);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(captions(page)).toHaveText([/5 servers/, /E is cut off/]);
  await expect(sizeMenu(page)).toHaveValue('5');
  await page.getByRole('heading', { level: 1 }).click();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(captions(page)).toHaveCount(1);
});

test('a case with no room for an example links to Ask the logs instead', async ({ page }) => {
  const moves = `append+C1+x=1+S1${'+pause+S5+resume+S5'.repeat(12)}`;
  await page.goto(`./${RELEASED_CASE_URL.replace('paper+0', `paper+0+${moves}`)}`);
  await expect(page.locator('.show-how button')).toHaveText(['Open in Ask the logs']);
  await button(page, 'Open in Ask the logs').click();
  await expect(page.getByRole('gridcell', { name: 'A, index 2, term 1, can be lost' })).toBeVisible();
});

freshTest.describe('on a phone', () => {
  freshTest.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  freshTest('a write gets a verdict, which its link and its image keep @slow', async ({ page }) => {
    const headline = page.locator('.story-analysis [data-line=writes] b');
    await page.goto(`./${OWN_CASE_URL}`);
    await pressMoves(page, ['Split…', 'S1', 'S2', 'Split off S1 and S2', 'Write x=1']);
    await expect(button(page, 'Show how it is lost')).toBeInViewport();
    expect(await accessibilityProblems(page)).toEqual([]);

    await button(page, 'Share').tap();
    await page.getByRole('dialog').getByText('Image', { exact: true }).tap();
    await openShareOptions(page);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: /SVG/ }).tap(),
    ]);
    expect(readFileSync(await download.path(), 'utf8').replace(/<desc.*?<\/desc>|<[^>]*>/gs, '')).toContain(
      'x=1 can still go either way',
    );

    await button(page, 'Link').tap();
    await openSharedLink(page);
    await expect(headline).toHaveText('x=1 can still go either way.');
    await button(page, 'Show how it survives').tap();
    await expect(headline).toHaveText('x=1 is safe.');
    await button(page, 'Continue on the stage').tap();
    await button(page, 'Explain').tap();
    await expect(page.getByRole('gridcell', { name: /^[3-9]\. / }).first()).toBeVisible();
  });
});
