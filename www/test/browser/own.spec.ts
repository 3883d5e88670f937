// The page "Write Raft".

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { accessibilityProblems, expect, test } from './page.ts';

/** What a reader writes into the functions of the starter for the first stage. */
const TIMEOUT = `
me.role = "candidate";
me.currentTerm += 1;
me.votedFor = me.id;
me.votes = [me.id];
for (const peer of me.peers) send(peer, "RequestVote", { term: me.currentTerm, lastLogIndex: 0, lastLogTerm: 0 });`;
const VOTE = `
if (request.term > me.currentTerm) {
me.currentTerm = request.term;
me.votedFor = null;
me.role = "follower";
}
if (request.term === me.currentTerm && me.votedFor === null) {
me.votedFor = request.from;
return { term: me.currentTerm, voteGranted: true };
}`;
const REPLY = `
if (me.role !== "candidate" || !reply.voteGranted) return;
me.votes.push(reply.from);
if (me.votes.length > 1) me.role = "leader";`;

const code = (page: Page) => page.getByRole('textbox', { name: 'Your program' });
const line = (page: Page, text: string) => code(page).locator('.cm-line', { hasText: text });

/** Writes at the end of a line of the program, as with the keyboard. */
async function writeAfter(page: Page, text: string, written: string): Promise<void> {
  await line(page, text).first().click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(written);
}

test('a reader elects a leader with the keyboard alone @long', async ({ page }) => {
  await page.goto('./?own');
  await expect(page.getByText('Elect a leader').first()).toBeVisible();
  await expect(code(page)).toBeFocused();
  await page.keyboard.insertText(TIMEOUT);
  await writeAfter(page, 'function RequestVote(', VOTE);
  await writeAfter(page, 'function RequestVoteReply(', REPLY);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('button', { name: /^Elect a leader.*passed$/ })).toBeVisible();
  await expect(code(page)).toBeFocused();
  await expect(page.getByRole('status').filter({ hasText: 'Stage 1 passed' })).toBeAttached();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(code(page)).not.toBeFocused();
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('an error marks its line beside its run, and the last program goes on if this one does not load', async ({
  page,
}) => {
  await page.goto('./?own');
  await expect(page.getByText('Elect a leader').first()).toBeVisible();
  await expect(page.getByRole('button', { name: /^S1, term 0/ })).toBeVisible();
  await page.keyboard.insertText('\nsend(2, "RequestVote", { term: 1 });');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(
    page.getByRole('region', { name: 'Run' }).getByText(/^Line \d+: RequestVote needs lastLogIndex/),
  ).toBeVisible();
  await expect(page.locator('.own-note.error')).toContainText('RequestVote needs lastLogIndex');
  await expect(page.getByText('This crashed S1 at 100 ms.')).toBeVisible();
  await page.keyboard.insertText(' )');
  await expect(page.getByText('Your last working program is still running.')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a note leads to its line, and a wrong line stays in sight while the reader types elsewhere @slow', async ({
  page,
}) => {
  const compact = readFileSync('crates/raft-cli/tests/own/compact.js', 'utf8');
  await page.goto('./?own');
  await expect(code(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.press('Delete');
  await page.keyboard.insertText(compact.replace('save(); resetElectionTimer();', 'save();'));
  await expect(page.getByText('Note on line 18:')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.getByRole('button', { name: 'Go to line 18' }).click();
  await expect(line(page, 'voteGranted: true')).toBeInViewport();
  await expect(code(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText('function RequestVoteReply(me) { see(me, null.term); }');
  await page.keyboard.press('ControlOrMeta+Home');
  await page.getByRole('button', { name: /^↓ Line 59: function RequestVoteReply/ }).click();
  await expect(line(page, 'null.term')).toBeInViewport();
});

test('a broken rule leads to the code, to the whole run, and to a link @slow', async ({ page }) => {
  await page.goto('./?own');
  await page.getByRole('button', { name: 'One vote a term' }).click();
  await page.getByRole('button', { name: 'Show a solution' }).click();
  await expect(page.getByText('One vote per term. The same candidate may ask again')).toBeVisible();
  await page.getByRole('button', { name: 'Continue with this solution' }).click();
  await expect(page.getByRole('button', { name: /^One vote a term.*passed$/ })).toBeVisible();
  await line(page, 'me.votedFor !== null').click();
  await page.keyboard.press('ControlOrMeta+Shift+K');
  await page.keyboard.press('ControlOrMeta+Enter');
  const pictures = page.getByRole('list', { name: 'The shortest run that breaks the rule' });
  await expect(pictures.getByRole('button', { name: /takes the first wrong step/ })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await expect(page.getByText("A server's vote stands until its term ends.")).toBeVisible();
  await expect(page.getByText('Consequence')).toBeVisible();
  expect(await pictures.getByRole('button').count()).toBeLessThanOrEqual(4);
  await expect(page.locator('.own-note.harm')).toContainText('me.');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('button', { name: 'Watch this run' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(page.locator('.own-note.got')).toContainText(/^S\d/);
  await page.getByRole('button', { name: 'Built-in Raft' }).click();
  await expect(page.locator('.own-note')).toHaveCount(0);

  await page.getByRole('button', { name: 'Share' }).click();
  const toCopy = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(toCopy).toHaveValue(/\?own&show=built-in(&at=[\d.]+ms)?#raft\+1\//);
  const link = await toCopy.inputValue();
  await page.getByRole('button', { name: 'Embed', exact: true }).click();
  await expect(toCopy).toHaveValue(/^<iframe src="http\S+\?embed/);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.goto('./?own');
  await line(page, 'function ElectionTimeout').click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(' // mine');
  await page.goto('./');
  await page.goto(link);
  await expect(page.getByText('This program came from a link. Yours is safe.')).toBeVisible();
  await expect(line(page, '// mine')).toHaveCount(0);
  await page.getByRole('button', { name: 'Back to mine' }).click();
  await expect(line(page, '// mine')).toBeVisible();
  await page.getByRole('button', { name: 'Open in the playground' }).click();
  await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
});

test('a rule about entries is told with the logs, beside the line that did it @slow', async ({ page }) => {
  const solution = readFileSync('crates/raft-own/src/course/solution.js', 'utf8');
  const buffer = Buffer.from(solution.replace(/^ *(?:if \(request\.lastLogTerm|\/\/).*\n/gm, ''));
  await page.goto('./?own');
  await expect(code(page)).toBeFocused();
  await page.getByRole('button', { name: 'Versions' }).click();
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer });
  await expect(page.getByRole('heading', { name: 'Stage 7 · Who may lead' })).toBeVisible();
  const entry = page.locator('.frames .harm .logs .entry').first();
  await expect(entry).toBeVisible();
  expect((await entry.boundingBox())?.width).toBeGreaterThan(35);
  await page.getByRole('button', { name: /takes the first wrong step/ }).click();
  await expect(page.locator('.own-note.got')).toContainText('lastLogTerm');
  await expect(page.locator('.own-note.sent')).toBeInViewport();
  await expect(page.locator('.own-note.sent')).toContainText('voteGranted: true');
});

test('a program comes from a file in any encoding, and earlier versions come back, also on a phone @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./?own');
  await expect(line(page, 'function ElectionTimeout')).toBeVisible();
  await page.getByRole('button', { name: 'Versions' }).click();
  const text = '\ufefffunction ElectionTimeout(me) {\r\n  me.role = "candidate"; // été\r\n}\r\n';
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer: Buffer.from(text, 'utf16le') });
  await expect(line(page, 'été')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.getByRole('button', { name: 'Run it' }).click();
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await page.getByRole('button', { name: 'Versions' }).click();
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect(line(page, 'été')).toHaveCount(0);
  await page.getByRole('button', { name: 'Versions' }).click();
  await page.getByRole('button', { name: /3 lines/ }).click();
  await page.getByRole('button', { name: 'Code', exact: true }).click();
  await expect(line(page, 'été')).toBeVisible();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Versions' }).click();
  await page.getByRole('button', { name: 'Save as a file' }).click();
  expect((await saved).suggestedFilename()).toBe('my-raft.js');
});
