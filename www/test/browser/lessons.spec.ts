// The lessons on the stage, with the keyboard and by touch. The unit tests play all lessons to their end, and so does `npm run test:slow` here.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { itemsOf, lessonGroups } from '../../../scripts/site/catalog.mjs';
import { goThroughLesson, hintedMove, largeButton, options } from './lesson-moves.ts';
import {
  accessibilityProblems,
  chooseMore,
  expect,
  freshTest,
  goToPage,
  inTurn,
  leader,
  open,
  openDrawer,
  rendered,
  server,
  test,
} from './page.ts';
import { smallTexts } from './small-text.ts';

const LESSONS = itemsOf(lessonGroups()).map(({ name }) => name);

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
/** What the lesson says, and what a screen reader hears. */
const told = (page: Page): Locator => page.getByRole('status').filter({ has: page.getByRole('heading') });
/** A lesson's line on the page of its topic. */
const listed = (page: Page, name: string): Locator => page.locator(`li:has(> [href$="lesson=${name}"])`);
const openTopic = (page: Page) => page.getByRole('heading', { level: 1 }).getByRole('link').click();

async function openLesson(page: Page, name: string): Promise<void> {
  await page.goto(`./?lesson=${name}`);
  await expect(largeButton(page)).toBeFocused();
}

async function goToStep(page: Page, title: string): Promise<void> {
  const name = new URL(page.url()).searchParams.get('lesson');
  const titles: readonly string[] =
    readFileSync(`lessons/${name}/lesson.md`, 'utf8').match(/(?<=^## ).*/gm) ?? [];
  await page.getByRole('button', { name: `Step ${titles.indexOf(title) + 1}:` }).click();
  await expect(told(page).getByRole('heading')).toHaveText(title);
}

/** Runs in the page: the words and buttons that are not wholly in the window after the next rendering. */
async function cutOff(stage: Element): Promise<(string | null)[]> {
  await new Promise(requestAnimationFrame);
  return [...stage.querySelectorAll('.lesson-words *, .lesson-options *, .stage-controls *')].flatMap(
    (element) => {
      const { left, right, bottom } = element.getBoundingClientRect();
      return left < 0 || right > innerWidth || bottom > innerHeight ? [element.textContent] : [];
    },
  );
}

/** Goes through all screens of the open lesson. None is cut off. */
async function goThrough(page: Page, by: 'keyboard' | 'touch', check = async () => {}): Promise<void> {
  await goThroughLesson(page, by, async () => {
    await expect.poll(() => page.locator('.stage').evaluate(cutOff)).toEqual([]);
    await check();
  });
  await expect(told(page)).toContainText('is complete');
}

async function expectAccessible(page: Page, part: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect.poll(() => accessibilityProblems(page, part), colorScheme).toEqual([]);
  }
}

for (const name of process.env.SWEEP ? LESSONS : ['19-figure-7'])
  test(`${name}: the keyboard alone leads to the end, and no text is smaller than 16 px @slow`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await openLesson(page, name);
    await goThrough(page, 'keyboard', () => expect.poll(() => smallTexts(page)).toEqual([]));
    await expect(page.getByRole('link', { name: /^Read / }).first()).toHaveAttribute('href', /^https:/);
    await openTopic(page);
    await expect(listed(page, name).getByText('✓ Done')).toBeVisible();
  });

// These lessons have no partition, which would move servers to their islands.
for (const [n, name] of inTurn(['02-elections', '01-consensus', '10-durability'], 0).entries())
  for (const viewport of inTurn(
    [
      { width: 1024, height: 768 },
      { width: 1366, height: 768 },
      { width: 1920, height: 1080 },
    ],
    n,
  ))
    test(`no server moves during ${name} at ${viewport.width}×${viewport.height}`, async ({ page }) => {
      await page.setViewportSize(viewport);
      await openLesson(page, name);
      const centres = () =>
        page.locator('.lesson-cluster .server').evaluateAll((servers) =>
          servers.flatMap((one) => {
            const { x, y, width, height } = (one.querySelector('circle') ?? one).getBoundingClientRect();
            return [x + width / 2, y + height / 2];
          }),
        );
      await expect(server(page, /^S1, /)).toBeVisible();
      await rendered(page);
      const first = (await centres()).map((at) => expect.closeTo(at, 0));
      await goThrough(page, 'keyboard', () => expect.poll(centres).toEqual(first));
    });

const SMALL_SIZES = [
  { width: 390, height: 844 },
  { width: 667, height: 375 },
  { width: 844, height: 390 },
];

test.describe('by touch', () => {
  test.use({ hasTouch: true });
  for (const [n, name] of inTurn(LESSONS, 11).entries())
    for (const viewport of inTurn(SMALL_SIZES, n))
      test(`${name} can be completed at ${viewport.width}×${viewport.height} @slow`, async ({ page }) => {
        await page.setViewportSize(viewport);
        await openLesson(page, name);
        await goThrough(page, 'touch');
      });
});

test('a question is answered in the picture, is played, and counts on its topic’s page @slow', async ({
  page,
}) => {
  await openLesson(page, '09-quorums');
  await goToStep(page, 'Committed by S1, S2 and S3');
  await largeButton(page).click();
  const question = page.getByRole('group', { name: /Which servers can win the next election\?$/ });
  await expect(question.getByRole('checkbox')).toHaveCount(3);
  await expect(page.getByRole('button', { name: /^Step 3: / })).toHaveAccessibleName('Step 3: still ahead');
  await expectAccessible(page, '.stage');
  await server(page, /^S3, /).click();
  await expect(question.getByRole('checkbox', { name: 'S3' })).toBeChecked();
  await largeButton(page).click();
  await expect(told(page)).toContainText('✓ Right: S3');
  await expectAccessible(page, '.stage');
  await question.getByRole('button', { name: 'S4, wrong' }).click();
  await expect(server(page, /^S4, .*candidate/)).toBeVisible();
  await page.reload();
  await openTopic(page);
  await expect(listed(page, '09-quorums').getByText(/^1 of \d answered without help/)).toBeVisible();
});

test('a question can be answered beside an embed’s drawer, and Tell me keeps the focus in the lesson @slow', async ({
  page,
}) => {
  await page.goto('./?embed&lesson=02-elections&view=workbench');
  await goToStep(page, 'A timer runs out too early');
  await button(page, 'Tell me').click();
  await expect(told(page).getByRole('heading')).toHaveText('The answer');
  await expect(largeButton(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await options(page).first().click();
  await expectAccessible(page, '.guided-below');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('radio', { name: 'They wait in term 1' })).toBeChecked();
  await page.keyboard.press('Enter');
  await expect(told(page)).toContainText(/✗ Not quite.*They cannot tell/);
});

test('a double click and a held key skip no text, and Space plays and pauses @slow', async ({ page }) => {
  await openLesson(page, '01-consensus');
  await largeButton(page).dblclick();
  await expect(told(page)).toContainText('Each server keeps a log');
  for (const key of ['ArrowRight', 'Enter']) {
    await page.keyboard.press('ArrowLeft');
    await expect(told(page)).toContainText('A service on a single server');
    for (let times = 0; times < 3; times++) await page.keyboard.down(key);
    await page.keyboard.up(key);
    await expect(told(page)).toContainText('Each server keeps a log');
  }
  await goToStep(page, 'Store a value');
  await expect(page.locator('svg.cluster .value')).toHaveText(Array(5).fill('x=3'));
  for (let times = 0; times < 6; times++) await page.keyboard.press('-'); // so that the run cannot end
  await page.keyboard.press('ArrowRight');
  await expect(largeButton(page)).toBeFocused();
  for (const next of ['Pause', 'Do it for me']) {
    await page.keyboard.press('Space');
    await expect(button(page, next)).toBeVisible();
  }
  await button(page, 'Write x=4').press('Enter');
  await expect(told(page)).toHaveText('✓ Done A client has been told that its write succeeded.');
  await page.keyboard.press('ArrowRight');
  await button(page, 'Do it for me').click();
  await expect(told(page)).toContainText('A write has succeeded while two servers were missing.');
  await expect(server(page, /crashed/)).toHaveCount(2);
  await page.keyboard.press('ArrowLeft');
  await expect(server(page, /crashed/)).toHaveCount(0);
});

test('the reader’s own run and the drawer lead back to the same screen @slow', async ({ page }) => {
  await openLesson(page, '06-figure-8');
  await goToStep(page, '(c) S1 leads term 4');
  await expect(page.locator('.marked .entry, .marked.entry')).toHaveCount(3);
  await expectAccessible(page, '.stage');
  await largeButton(page).click();
  await server(page, /^S2, /).click();
  await page.getByRole('button', { name: /^Crash/ }).click();
  await expect(told(page)).toHaveText('Your own run You crashed S2. The lesson waits for you at step 4.');
  await button(page, 'Undo').click();
  await expect(told(page)).toContainText('even the first entry is dashed');
  await page.keyboard.press('a');
  await expect(told(page)).toContainText('You let C1 write.');
  await expect.poll(() => smallTexts(page)).toEqual([]);
  await button(page, 'Back to the lesson').click();
  await expect(server(page, /^S2, .*follower/)).toBeVisible();
  await openDrawer(page, 'Events');
  await expect(told(page)).toContainText('even the first entry is dashed');
  await expectAccessible(page, '.stage');
  await button(page, 'Close the drawer').click();
  await expect(page.getByRole('main')).toContainText('even the first entry is dashed');
  await goToStep(page, 'Lose a committed entry');
  await button(page, 'Break it, and drop x=4').click();
  await expect(told(page)).toContainText('You broke it');
  await expectAccessible(page, '.lesson-words');
  await button(page, 'Leave the lesson').click();
  await expect(page.getByRole('group', { name: 'Story' })).toBeVisible();
});

test('a reader chooses a lesson in Learn, and completes a task with the drawer open @main', async ({
  page,
}) => {
  await open(page);
  await goToPage(page, 'Learn');
  await page.getByRole('link', { name: 'Elections', exact: true }).press('Enter');
  await expect(largeButton(page)).toBeFocused();
  await goToStep(page, 'Get a new leader');
  await openDrawer(page, 'Space-time');
  await leader(page).click();
  await chooseMore(page, 'Power off');
  await expect(largeButton(page)).toHaveText('Let time run ▸');
  await server(page, /^S1, /).focus();
  await page.keyboard.press('g');
  await expect(told(page)).toContainText('The cluster has a leader in a later term.');
  await expect(server(page, /^S1, /)).toBeFocused(); // the focus stays where the reader works
});

test('the menu of a server hands over in the task about it @slow', async ({ page }) => {
  await openLesson(page, '13-transfer');
  await goToStep(page, 'Transfer leadership');
  await server(page, /^S1, /).click();
  await chooseMore(page, 'Transfer leadership here');
  await page.keyboard.press('g');
  await expect(told(page)).toContainText('Another server leads after a transfer.');
});

test('a task with controls tells the next move only on request @slow', async ({ page }) => {
  await openLesson(page, '12-leases&step=7');
  await button(page, 'Cut off S2 and C1').click();
  await button(page, 'Show a hint').click();
  await expect(told(page)).toContainText('Hint: Write a new x');
  await expectAccessible(page, '.stage');
  await largeButton(page).click();
  await expect(hintedMove(page)).toBeFocused();
  await expect(told(page)).toContainText('Hint: Write a new x');
  await hintedMove(page).click();
  await expect(hintedMove(page)).toHaveCount(0);
  await button(page, "S2's clock −10 s").click();
  await button(page, 'Lease read').click();
  await expect(told(page)).toContainText('You broke it');
});

test('the large button does not name the move that a task asks for @slow', async ({ page }) => {
  await openLesson(page, '18-two-phase-commit&step=9');
  await expect(largeButton(page)).toHaveText('Show a hint');
  await expect(button(page, 'Do it for me')).toBeVisible();
  await button(page, 'Reboot S2 to S5').click();
  await expect(told(page)).toContainText(/You restarted S2, S3, S4 and S5\. .* locks x again/);
  await expect(page).toHaveURL(/#./);
  await page.reload();
  await expect(told(page)).toContainText('locks x again');
  await button(page, 'Restart S1').press('Enter');
  await expect(told(page)).toContainText('No server is waiting for the decision.');
});

freshTest(
  'links and results of an earlier release stay with their lessons, whatever their numbers',
  async ({ page }) => {
    const { localStorage: items } = JSON.parse(readFileSync('www/test/stored/fe11f70.json', 'utf8'));
    await page.addInitScript((stored) => Object.assign(localStorage, stored), items);
    await openLesson(page, '09-quorums&step=4&screen=3');
    await expect(told(page)).toContainText(/S4 asks for votes.*any two majorities overlap/);
    await page.keyboard.press('l');
    await expect(page.getByRole('link', { name: /\(Done\)$/ })).toHaveText([
      /Consensus and the replicated log/,
      /Figure 8/,
    ]);
    await page.goto('./learn/elections.html');
    await expect(listed(page, '02-elections').getByText('1 of 2 answered')).toBeVisible();
  },
);

freshTest('a link to the last screen does not call a lesson complete @slow', async ({ page }) => {
  await openLesson(page, '12-leases&step=8&screen=3');
  await largeButton(page).click();
  await expect(told(page).getByRole('heading')).toHaveText('The end of the lesson');
  await page.reload();
  await expect(told(page).getByRole('heading')).toHaveText('The end of the lesson');
});

test('an embed has a plain list of the lessons', async ({ page }) => {
  await page.goto('./?embed&lesson');
  const list = page.getByRole('dialog', { name: 'Lessons' });
  await expect(list.getByRole('listitem')).toHaveCount(LESSONS.length);
  await expectAccessible(page, '.sheet');
  await list.getByRole('link', { name: /^Terms and leader election/ }).click();
  await expect(page.locator('.title')).toContainText('Terms and leader election');
});

test('the last lesson leads on to writing a Raft', async ({ page }) => {
  await openLesson(page, LESSONS.at(-1) ?? '');
  await goToStep(page, 'Only the coordinator can end it');
  await goThrough(page, 'keyboard');
  await expect(page.getByRole('link', { name: /^Write Raft yourself/ })).toHaveAttribute('href', '?own');
});

test('an embedded lesson has the same button and keys', async ({ page }) => {
  await page.goto('./?embed&lesson=01-consensus');
  await largeButton(page).click();
  await page.keyboard.press('ArrowRight');
  await expect(told(page)).toContainText('Which log gets x=1 first?');
});

test('if a lesson does not exist, the stage opens and says so', async ({ page }) => {
  await page.goto('./?lesson=no-such');
  await expect(page.getByRole('alert')).toContainText('There is no lesson named “no-such”.');
  await expect(server(page, /^S1, /)).toBeVisible();
});

test('Redo takes the place of no other button', async ({ page }) => {
  await page.goto('./?lesson=01-consensus&step=4');
  await expect(button(page, 'Tell me')).toBeVisible();
  await page.keyboard.press('a');
  await button(page, 'Undo').click();
  await expect(button(page, 'Redo')).toBeVisible();
  await expect(button(page, 'Tell me')).toBeVisible();
});
