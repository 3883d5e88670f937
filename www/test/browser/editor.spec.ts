// The editor for the scenario's text. It runs changes, reports errors, completes words and shows the commands that the reader gives.

import type { Page } from '@playwright/test';
import {
  chooseControls,
  expect,
  expectProblems,
  freshTest,
  leader,
  open,
  openEditor,
  openText,
  playUntil,
  runText,
  server,
  test,
  timeMs,
  write,
} from './page.ts';

/** All lines of the text, including those outside the visible area. */
const textOf = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const root = document.querySelector('raft-playground')?.shadowRoot;
    const content = root?.querySelector('.cm-content') as (Element & { cmTile?: never }) | null;
    return [...(content?.querySelectorAll('.cm-line') ?? [])].map((line) => line.textContent).join('\n');
  });

const errorList = (page: Page) => page.getByRole('list', { name: 'Errors' });
const region = (page: Page) => page.getByRole('region', { name: 'Drawer' });
/** Waits until the page has drawn the latest edit, and then until that runs. */
async function runs(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await expect(region(page).locator('.standing:not(.pending)')).toHaveText('This text is running');
}

test('the editor loads when it is opened, and shows the text as its author wrote it', async ({ page }) => {
  const later: string[] = [];
  page.on('request', (request) => request.url().includes('/assets/editor') && later.push(request.url()));
  await open(page, 'leader-crash');
  await page.keyboard.press('n');
  expect(later).toEqual([]);
  await page.keyboard.press('e');
  const editor = page.getByRole('textbox', { name: 'Scenario' });
  await expect(editor).toBeFocused();
  await expect(editor).toContainText('# The leader crashes. The other servers only notice');
  expect(later).toContainEqual(expect.stringMatching(/\/assets\/editor-[\w-]{8}\.js$/));
  await page.keyboard.press('Escape');
  await page.keyboard.press('e');
  await expect(editor).toHaveCount(0);
});

test('an error is underlined and explained while the last valid text keeps running; the corrected text runs at the same time @main', async ({
  page,
}) => {
  await openText(page, 'raft 1\nservers 3\n@100ms timeout S1\n');
  await playUntil(page, leader(page));
  const before = await timeMs(page);
  const editor = await openEditor(page);
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('@120ms crsh S2');
  await expect(errorList(page)).toContainText('Line 4, column 8', { ignoreCase: true });
  await expect(editor.locator('.ed-wrong')).toHaveText('crsh');
  await expect(editor).toHaveAccessibleDescription(/found "crsh"/);
  await expect(region(page)).toContainText('1 error: the last valid text is running');
  await expect(server(page, /^S2, .*follower/)).toBeVisible();

  await page.getByRole('button', { name: 'Write @120ms crash S2' }).click();
  await expect(editor).toContainText('@120ms crash S2');
  await runs(page);
  await expect(errorList(page)).toHaveCount(0);
  await expect(server(page, /^S2, .*crashed/)).toBeVisible();
  expect(await timeMs(page)).toBeCloseTo(before, 0);
});

test('a warning stands on its line, and a key writes its correction', async ({ page }) => {
  await open(page);
  const editor = await openEditor(page);
  await write(editor, 'servers A B C\nleader A\n// then\ncrash B\nrecover B');
  const line = (text: string) => editor.locator('.cm-line', { hasText: text });
  await expect(line('recover B')).toHaveAttribute('data-outcome', /^A majority is running/);
  await expect(line('crash B')).toHaveAttribute('data-outcome', 'B crashes.');
  await editor.press('ControlOrMeta+.');
  await expect(line('restart B')).toHaveAttribute('data-outcome', 'B restarts.');
  await expect(editor.locator('.ed-help')).toHaveCount(0);
});

test('all errors are listed, and the changes can be discarded @slow', async ({ page }) => {
  await open(page);
  const editor = await openEditor(page);
  await expect(editor).toContainText('# Five servers start');
  await write(editor, 'raft 1\nbad 1\nset loss 300%\n');
  await expect(errorList(page).getByRole('listitem')).toHaveCount(2);
  await expect(editor.locator('.ed-wrong')).toHaveText(['bad', '300%']);
  await page.getByRole('button', { name: 'Discard changes' }).click();
  await runs(page);
  await expect(editor).toContainText('# Five servers start');
});

test('the editor completes words where they are allowed, with an explanation @slow', async ({ page }) => {
  await open(page);
  const editor = await openEditor(page);
  await write(editor, 'raft 1\n');
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('set election-ti');
  const offered = page.getByRole('listbox', { name: 'Completions' }).getByRole('option');
  await expect(offered).toHaveCount(1);
  await expect(offered).toContainText('1ms–60s, default 150ms..300ms');
  await expect(region(page)).toContainText('How long a server waits for a leader');
  const seen = () => page.waitForTimeout(150); // the list ignores keys that are pressed right after it opens
  await seen();
  await page.keyboard.press('Tab');
  await expect(editor).toContainText('set election-timeout');
  // The editor then suggests the value, and single servers.
  await expect(offered).toHaveText([/^150ms\.\.300ms/, 'S1', 'S2', 'S3', 'S4', 'S5']);
  await seen();
  await page.keyboard.press('Enter');
  await page.keyboard.type('\n@1s crash ');
  await expect(offered).toHaveText(['S1', 'S2', 'S3', 'S4', 'S5', 'leader']);
  await page.keyboard.type('S1');
  await expect(offered).toHaveCount(0);
  await page.keyboard.type('\n');
  await runs(page);
  expect(await textOf(page)).toBe('raft 1\nset election-timeout 150ms..300ms\n@1s crash S1\n');
});

test('Tab leaves the editor if there is no suggestion', async ({ page }) => {
  await open(page);
  const editor = await openEditor(page);
  await editor.focus();
  await page.keyboard.press('Tab');
  await expect(editor).not.toBeFocused();
});

test('a command of the reader appears in the text, highlighted, without moving the cursor @slow', async ({
  page,
}) => {
  await open(page);
  await runText(page, '# Mine.\nraft 1\nservers 3\n@100ms timeout S1\n@3s heal\n');
  await playUntil(page, leader(page));
  const editor = await openEditor(page);
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('# The end');
  await runs(page);
  await server(page, /^S2, /).click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(editor.locator('.cm-line.ed-lit')).toHaveText(/^@\d+us crash S2$/);
  await editor.focus();
  await page.keyboard.type('.');
  await runs(page);
  // The later command stays in another variation.
  expect(await textOf(page)).toMatch(
    /^# Mine\.\nraft 1\nservers 3\n@100ms timeout S1\n@\d+us crash S2\n# @3s heal\n# The end\.$/,
  );
  await expect(server(page, /^S2, .*crashed/)).toBeVisible();

  // This also works in a text with errors, and the edits stay.
  await page.keyboard.type('\n@4s he');
  await expect(errorList(page)).toBeVisible();
  await page.getByRole('button', { name: 'Restart', exact: true }).click();
  await expect(editor).toContainText('restart S2');
  await expect(server(page, /^S2, .*follower/)).toBeVisible();
  expect(await textOf(page)).toMatch(/crash S2\n@\d+us restart S2\n# @3s heal\n# The end\.\n@4s he$/);
});

test('a text in other spellings runs as it is, and a key formats it @slow', async ({ page }) => {
  await open(page);
  const typed = '```\nRaft 1 # typed\nServers: 3\n@ 1s crash s1,S2\n@2.5 s heal\n```';
  await runText(page, typed);
  await expect(server(page, /^S\d, /)).toHaveCount(3);
  const editor = await openEditor(page);
  await runs(page);
  expect(await textOf(page)).toContain('@ 1s crash s1,S2');
  await editor.press(process.platform === 'darwin' ? 'Shift+Meta+F' : 'Shift+Alt+F');
  const formatted = 'raft 1 # typed\nservers 3\n@1000ms crash S1 S2\n@2500ms heal\n';
  await expect.poll(() => textOf(page)).toBe(formatted);
  await runs(page);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(editor).toContainText('crash s1,S2');
});

freshTest(
  'undo in the editor removes edits, and undo on the page removes commands @slow',
  async ({ page }) => {
    await page.clock.install();
    await open(page);
    await runText(page, 'raft 1\nservers 3\n');
    const editor = await openEditor(page);
    await editor.press('ControlOrMeta+End');
    await page.keyboard.type('@1s heal');
    await runs(page);
    await server(page, /^S2, /).click();
    await page.getByRole('button', { name: 'Crash', exact: true }).click();
    await expect(editor).toContainText('crash S2');
    await editor.focus();
    // After a pause in typing, the text without the edit would run, and the page would undo that instead of the command.
    await page.clock.pauseAt(Date.now() + 600_000);
    await page.keyboard.press('ControlOrMeta+z');
    await expect(editor).not.toContainText('heal');
    await expect(editor).toContainText('crash S2');
    await page.keyboard.press('ControlOrMeta+Shift+Z');
    await expect(editor).toContainText('heal');
    await page.clock.resume();
    await runs(page);
    await page.keyboard.press('Escape');
    await page.keyboard.press('z');
    await expect(editor).not.toContainText('crash S2');
  },
);

test('a click or a key on the time of a line moves the playhead there, and past lines are marked', async ({
  page,
}) => {
  await open(page, 'leader-crash');
  const editor = await openEditor(page);
  const dots = region(page).locator('.ed-passing .cm-gutterElement:is(.ed-passed, .ed-coming)');
  await expect(editor.locator('.cm-line.ed-last')).toHaveCount(0);
  await dots.nth(2).click();
  await expect.poll(() => timeMs(page)).toBe(800);
  await expect(editor.locator('.cm-line.ed-last')).toContainText('crash S1');
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await editor.press('ControlOrMeta+Home');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect.poll(() => timeMs(page)).toBe(0);
  await editor.press('ControlOrMeta+End');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect.poll(() => timeMs(page)).toBe(2500);
});

test('the controls and the text show the same values @slow', async ({ page }) => {
  await open(page);
  await runText(page, 'raft 1 # mine\nservers 3\n');
  await chooseControls(page, 'Start');
  await page
    .getByRole('group', { name: 'Number of servers' })
    .getByRole('button', { name: 'One more' })
    .click();
  await expect(server(page, /^S\d, /)).toHaveCount(4);
  await openEditor(page);
  expect(await textOf(page)).toBe('raft 1 # mine\nservers 4\n');
});

test('the controls are beside the text and add commands to it', async ({ page }) => {
  await openText(page, 'raft 1\nservers 3\n@100ms timeout S1\n');
  await playUntil(page, leader(page));
  const editor = await openEditor(page);
  await chooseControls(page, 'Network');
  await page.getByRole('button', { name: 'Leader split off' }).click();
  await expect(editor.locator('.cm-line.ed-lit')).toHaveText(
    /^@\d+(us|ms) partition S1 C1 \| S2 S3|partition S1 \| S2 S3/,
  );
  await expect(editor).toBeVisible();
});

test('if the editor cannot be loaded, a plain text field replaces it @slow', async ({ page }) => {
  await page.route('**/assets/editor*', (route) => route.abort());
  await open(page);
  await page.keyboard.press('e');
  await expect(page.getByText('could not be loaded')).toBeVisible();
  const field = page.getByRole('textbox', { name: 'Scenario' });
  await field.fill('raft 1\nservers 3\n@1s crsh S1\n');
  await expect(errorList(page)).toContainText('Line 3, column 5', { ignoreCase: true });
  await field.fill('raft 1\nservers 3\n');
  await runs(page);
  await expect(server(page, /^S\d, /)).toHaveCount(3);
  expectProblems(page); // the browser reports the failed request
});

test('the lines of a figure are completed and checked @slow', async ({ page }) => {
  await open(page, 'leader-crash');
  const editor = await openEditor(page);
  await write(editor, 'raft 1\n');
  await page.keyboard.type('#| narr');
  await page.getByRole('option', { name: /^narration/ }).click();
  await page.getByRole('option', { name: /^own/ }).click();
  await page.keyboard.type('\n#| at: soon');
  await expect(page.locator('.ed-field-errors')).toHaveText('Line 3: “at” takes a time such as 600ms.');
  await expect(editor.locator('.ed-wrong')).toHaveText('soon');
  expect(await textOf(page)).toBe('raft 1\n#| narration: own\n#| at: soon');
  await page.keyboard.type('\n#| theme: d');
  await expect(page.getByRole('option', { name: /^dark/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.ed-field-errors')).toContainText('(1 more underlined)');
});
