// The key's page with a keyboard. www/test/unit/features/homework/lecturer-pages.test.ts and submissions.test.ts have the rest.

import { deflateRawSync } from 'node:zlib';
import { hashOf } from '../../run/scenario/hash.ts';
import released from '../released-homework.json' with { type: 'json' };
import { accessibilityProblems, expect, test } from './page.ts';

/** A hand-in of release 0.15.0 that names this rule for the key's third puzzle. */
function handIn(name: string, rule: string): string {
  const answers = [null, null, rule].map((rule) => ({ moves: [], rule }));
  const text = JSON.stringify({ name, assignment: '21d8a438', nonce: 'a', answers });
  const deflated = deflateRawSync(text).toString('base64url').replaceAll('_', '=');
  return `hand-in=1/is=${hashOf(text).toString(16).padStart(8, '0')}/deflate=${deflated}/length=${text.length}`;
}

test('a lecturer decides a rule from a mail, reloads, and undoes clearing the table', async ({ page }) => {
  await page.goto(`./?homework#${released.key}`);
  const mail = `From: bob@example.org\nContent-Transfer-Encoding: base64\n\n${btoa(handIn('Bob', 'election-majority'))}`;
  await page.getByLabel('Choose files…').setInputFiles([
    { name: 'bob.eml', mimeType: 'message/rfc822', buffer: Buffer.from(mail) },
    { name: 'cy.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') },
  ]);
  const rows = page.locator('tbody tr');
  await expect(rows).toHaveText([/bob@example.org.*Undecided\s*0 to 1/, /cy.pdf\s*This file cannot be read/]);
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('radio', { name: 'Accept' }).press('Space');
  await expect(rows.first()).toHaveText(/Accepted rule\s*1/);
  await page.reload();
  await page.getByRole('button', { name: 'Clear the table' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Undo' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(rows).toHaveText([/Accepted rule\s*1/, /cy.pdf/]);
});
