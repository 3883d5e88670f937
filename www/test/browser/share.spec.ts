// Sharing a scenario and opening one from a file, a drop or a paste.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, freshTest, inTurn, open, openShareOptions, scenarioTitle, server, test } from './page.ts';

const TEXT = 'raft 1\ntitle A <b>small</b> one\nservers 3\nseed 7\n@100ms timeout S1\n@2s end\n';

const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

/** Drops a file on the page, or pastes a text. */
const give = (
  page: Page,
  type: 'drop' | 'paste',
  given: { text?: string; bytes?: number[]; name?: string },
) =>
  page.evaluate(
    ([type, { text, bytes, name }]) => {
      const data = new DataTransfer();
      if (name) data.items.add(new File([new Uint8Array(bytes ?? [])], name));
      else data.setData('text', text ?? '');
      const target = type === 'drop' ? document.querySelector('raft-playground') : document.body;
      const Kind = type === 'drop' ? DragEvent : ClipboardEvent;
      target?.dispatchEvent(
        new Kind(type, { dataTransfer: data, clipboardData: data, bubbles: true, cancelable: true }),
      );
    },
    [type, given] as const,
  );

test('the keyboard can create and copy a link with options', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page);
  for (const key of ['n', '2', 'c', 'k', 's']) await page.keyboard.press(key);
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeAttached(); // it has paused
  await openShareOptions(page);
  await dialog.getByRole('radio', { name: 'From your first command' }).check();
  await expect(toCopy(page)).toHaveValue(
    /\/206\d+us\+crash\+S2\/at=206ms\/since=206ms\/watched=[\d.]+ms\/others=[^/]*600ms\+C1\+put\+x=10[^/]*$/,
  );
  await page.goto('about:blank');
  await page.goto('./?scenario=first-value');
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  for (const key of ['n', 's']) await page.keyboard.press(key);
  await openShareOptions(page);
  await expect(dialog.getByRole('radio', { name: 'This moment' })).toBeChecked();
  await expect(toCopy(page)).toHaveValue(
    /#raft\+1\/by=[\d.]+\/is=[\da-f]{8}\/rest=\d+\/scenario=first-value\/at=[\d.]+ms\/since=0ms\/flow=1\/zoom=0ms\.\.400ms$/,
  );
  await dialog.getByRole('combobox', { name: 'View' }).selectOption('Space-time');
  await expect(toCopy(page)).toHaveValue(/\/view=space-time\//);
  await dialog.getByRole('button', { name: 'Markdown' }).click();
  await expect(toCopy(page)).toHaveValue(/^\[Electing a leader and committing a value\]\(http:\S+\)$/);
  await dialog.getByRole('button', { name: 'Embed', exact: true }).click();
  await dialog.getByRole('button', { name: 'Copy iframe' }).click();
  await expect(toCopy(page)).toHaveValue(
    /^<iframe src="http:\S+\?embed&amp;view=space-time&amp;theme=light#raft\+1\S+" title="[^"]+"/,
  );
  await expect(dialog).toContainText('On a slide, copy the HTML instead.');
  await dialog.getByRole('button', { name: 'Copy HTML' }).click();
  await dialog.getByRole('radio', { name: 'This moment' }).check();
  await expect(toCopy(page)).toHaveValue(
    /^<div>\n<script type="module" .*\n<raft-playground view="space-time" at="[\d.]+ms" zoom="0ms..400ms" theme="page" Style="[^"]+">\n<pre hidden>raft 1.*<\/pre>\n<a href="http/s,
  );
  await dialog.getByRole('button', { name: 'Link', exact: true }).click();
  await expect(toCopy(page)).toHaveValue(/^http/); // it appears with the next frame
  await dialog.getByRole('button', { name: 'Copy link' }).press('Enter');
  await expect(dialog.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(scenarioTitle(page)).toHaveText('Electing a leader and committing a value');
  await expect(page.getByRole('heading', { name: 'Space-time' })).toBeVisible();
});

test('a changed run is shared with a title that says what happens', async ({ page }) => {
  await open(page);
  for (const key of ['n', '2', 'c']) await page.keyboard.press(key);
  await expect(scenarioTitle(page)).toHaveText('Your run');
  await page.keyboard.press('s');
  await expect(toCopy(page)).toHaveValue(/\/is=[\da-f]{8}\//);
  const link = await toCopy(page).inputValue();
  await page.getByRole('button', { name: 'Embed', exact: true }).click();
  await openShareOptions(page);
  await page.getByRole('button', { name: 'Copy iframe' }).click();
  await expect(toCopy(page)).toHaveValue(/ title="Crash S2"/);
  await page.goto('about:blank');
  await page.goto(link);
  expect(link).toContain('title+Your+run.k+crash+S2/');
  await expect(scenarioTitle(page)).toHaveText('Crash S2');
});

test('a shortcut works right after a dialog closes', async ({ page }) => {
  await open(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await toCopy(page).evaluate((field) => {
    for (const key of ['Escape', 'x'])
      field.dispatchEvent(
        new KeyboardEvent('keydown', { key, bubbles: true, composed: true, cancelable: true }),
      );
  });
  await expect(page.getByRole('dialog', { name: 'Pictures and data' })).toBeVisible();
});

for (const how of inTurn(['refused', 'missing'], 0))
  freshTest(
    `if the clipboard is ${how}, the text is selected and the page explains how to copy it @slow`,
    async ({ page }) => {
      await page.addInitScript((refused) => {
        const writeText = () => Promise.reject(new DOMException('no', 'NotAllowedError'));
        Object.defineProperty(navigator, 'clipboard', { value: refused ? { writeText } : undefined });
      }, how === 'refused');
      await open(page);
      await page.getByRole('button', { name: 'Share' }).click();
      await expect(toCopy(page)).toHaveValue(/\/is=[\da-f]{8}\//);
      const dialog = page.getByRole('dialog', { name: 'Share' });
      const says = (words: string | RegExp) =>
        expect(dialog.getByRole('status').filter({ hasText: words })).toBeVisible();
      await dialog.getByRole('button', { name: 'Copy link' }).click();
      await says(/is selected: press Ctrl\+C/);
      await openShareOptions(page);
      await dialog.getByRole('button', { name: 'Copy Markdown' }).click();
      await says(/is selected: press Ctrl\+C/);
      await expect(toCopy(page)).toBeFocused();
      const selected = await toCopy(page).evaluate((field: HTMLTextAreaElement) =>
        field.value.slice(field.selectionStart, field.selectionEnd),
      );
      expect(selected).toMatch(/^\[Electing a leader and committing a value\]\(http:\S+\)$/);
      await page.keyboard.press('Escape');
      await page.keyboard.press('x');
      await page.getByRole('button', { name: 'Space-time diagram: Copy Mermaid' }).click();
      await expect(page.getByText(/The Mermaid button saves the same text as a file/)).toBeVisible();
    },
  );

test('a scenario is saved as a file and opened again by choosing, dropping and pasting', async ({ page }) => {
  await open(page);
  await give(page, 'drop', { name: 'small.raft', bytes: [...Buffer.from(TEXT)] });
  await expect(server(page, /^S\d, /)).toHaveCount(3);
  await expect(scenarioTitle(page)).toContainText('A <b>small</b> one');
  await page.getByRole('button', { name: 'Share' }).click();
  await openShareOptions(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: /^Save as/ }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('a-b-small-b-one.raft');
  const saved = readFileSync(await download.path(), 'utf8');
  expect(saved).toContain('title A <b>small</b> one');
  const file = {
    name: 'x.raft',
    mimeType: 'text/plain',
    buffer: Buffer.from(saved.replace('servers 3', 'servers 4')),
  };
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(server(page, /^S\d, /)).toHaveCount(4);
  await give(page, 'paste', { text: 'raft 1\nservers 6\n' });
  await expect(server(page, /^S\d, /)).toHaveCount(6);
  const wide = Buffer.from('\ufeffraft 1\r\nservers 7\r\n', 'utf16le'); // as Notepad saves it
  await give(page, 'drop', { name: 'wide.raft', bytes: [...wide] });
  await expect(server(page, /^S\d, /)).toHaveCount(7);
  await give(page, 'paste', { text: '```\nRaft 1\nservers: 5\n```\n' });
  await expect(server(page, /^S\d, /)).toHaveCount(5);
  await give(page, 'paste', { text: 'https://example.org/#raft+1/servers+2' });
  await expect(server(page, /^S\d, /)).toHaveCount(2);
  await give(page, 'paste', { text: '> <https://example.org/#raft+1/serv\r\n> ers+4>.' });
  await expect(server(page, /^S\d, /)).toHaveCount(4);
});

test('files that are not scenarios are refused with a reason, and other texts are ignored', async ({
  page,
}) => {
  await open(page);
  await give(page, 'paste', { text: 'lunch at noon?' });
  await give(page, 'drop', { name: 'big.raft', bytes: new Array(70_000).fill(97) });
  await expect(page.getByRole('alert')).toContainText('“big.raft” is too large');
  await give(page, 'drop', { name: 'cat.png', bytes: [0x89, 0x50, 0x4e, 0x47, 0, 1, 2] });
  await expect(page.getByRole('alert')).toContainText('“cat.png” cannot be opened: this is not a text file');
  await expect(server(page, /^S\d, /)).toHaveCount(5);
});
