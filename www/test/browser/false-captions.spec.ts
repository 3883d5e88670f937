// The editor tells an author who shares a false caption, and repairs it.

import { copied, expectText, line, openEditor, press, sentence, write } from './editor-page.ts';
import { expect, test } from './page.ts';

const TEXT =
  'servers A B C D E\noff one-vote\nleader A\nput x=1 to B C\nsay "Two of five are no majority."\nexpect C1 open';

test('copying and exporting offer to replace a false caption', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openEditor(page);
  await write(page, TEXT);
  await expect(sentence(page)).toContainText('This does not hold here');
  await expect(line(page, /^off/)).toHaveAttribute('data-outcome', /changes nothing/);

  await press(page, 'Copy Markdown', 'Replace it with the results');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/\nsay\n+```$/);

  await press(page, 'Undo', 'Export');
  await page.getByRole('dialog').getByRole('button', { name: 'Replace it with the results' }).click();
  await expectText(page).toMatch(/\nsay\n?$/);
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(page.getByRole('dialog')).not.toContainText('does not hold');
});

test('the page of its link marks it @slow', async ({ page }) => {
  await openEditor(page);
  await write(page, `${TEXT}\ncrash A\nelect B\nsay`);
  await page.goto(await copied(page, 'link'));
  await expect(page.getByText(/This does not hold here.*’s write succeeds/).first()).toBeVisible();
  await expect(page.getByText(/A crashes\. B wins term 2/).first()).toBeVisible();
});
