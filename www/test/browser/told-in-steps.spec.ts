// A scenario with steps, from the editor to the stage.

import { expect, open, openEditor, test, write } from './page.ts';

test('the editor shows the result of each step, and the stage plays them one by one', async ({ page }) => {
  await open(page);
  const editor = await openEditor(page);
  await write(editor, 'servers A B C\nleader A\nput x=1 to B\nstart\ncrash A\nelect C\nheal\n');
  const line = (text: string) => editor.locator('.cm-line', { hasText: text });
  await expect(line('leader A')).toHaveAttribute('data-outcome', 'A wins term 1 with the votes of B and C.');
  await expect(line('elect C')).toHaveAttribute('data-outcome', /^C cannot win.*The run stops here/);

  await line('start').click();
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.getByRole('button', { name: 'Close the drawer' }).click();
  await page.getByLabel('Speed').selectOption({ label: 'Auto speed' });
  const sentence = page.locator('.stage-text');
  await expect(sentence).toContainText('on 2 of 3 servers and is committed');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(sentence).toContainText('A crashes.');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(sentence).toContainText('The run stops at “elect C”');
  await expect(page.getByRole('button', { name: 'Restart A' })).toBeVisible();
});
