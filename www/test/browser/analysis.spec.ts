// The analysis in a browser: the keyboard, the highlights, and what a screen reader gets.

import { accessibilityProblems, expect, rendered, server, test } from './page.ts';

const RUN = '0ms timeout S1/100ms C1 put x=1 via S1/300ms isolate S5/310ms C1 put x=2 via S1';

test('the keyboard reads the analysis, and compares reads at a stale server', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`./#raft+1/${RUN.replaceAll(' ', '+')}/view=stage/at=600ms`);
  const analysis = page.getByRole('region', { name: 'Analysis' });
  const reads = analysis.getByRole('button', { name: /^Reads from any server/ });
  const lines = analysis.locator('.analysis-line');
  await expect(reads).toBeVisible();
  await expect(lines).toHaveCount(1);
  for (const [name, count] of [
    [/Show the full analysis$/, 4],
    [/^Show less$/, 1],
  ] as const) {
    await analysis.getByRole('button', { name }).press('Enter');
    await expect(lines).toHaveCount(count);
    await expect(analysis.locator('.analysis-toggle')).toBeFocused();
  }

  await page.keyboard.press('y');
  await expect(analysis).toBeFocused();
  const box = await analysis.boundingBox();
  await expect(analysis).toHaveAccessibleDescription(
    /S1 can commit writes.*S5 would return x=1, which is stale/,
  );
  for (let line = 0; line < 4; line += 1) await page.keyboard.press('Tab');
  await rendered(page); // the line before has put several servers in the spotlight
  await expect(server(page, /^S\d, .*in the spotlight/)).toHaveAccessibleName(/^S5/);

  await page.keyboard.press('Enter');
  await expect(analysis).toContainText('ReadIndex reads are not affected.');
  expect(await analysis.boundingBox()).toEqual(box);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(reads).toHaveAttribute('aria-expanded', 'false');
  await expect(reads).toBeFocused();

  for (const key of ['Enter', 'Tab', 'Tab']) await page.keyboard.press(key);
  await expect(analysis.getByRole('button', { name: 'Compare reads at S5' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/ask=[^/]*S5/);
  await expect(page.locator('.stage-aside :focus')).toHaveCount(1);
});

test('with etcd’s storage, a stalled leader is not said to commit, until another one has taken over @slow', async ({
  page,
}) => {
  const run = 'set storage blocking/0ms timeout S1/200ms stall S1 60s/300ms C1 put x=1 via S1';
  await page.goto(`./#raft+1/${run.replaceAll(' ', '+')}/view=stage/at=250ms/speed=1`);
  const line = page.locator('.analysis-line[data-line=cluster]');
  await expect(line).toContainText(
    'S1 leads, but in a test it was replaced before it committed a write. S1 has a stalled disk.',
  );
  await expect(line).toHaveAttribute('data-tone', 'warning');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(line).toContainText(/S[2-5] can commit writes/);
});

test('a line that is too long for its box ends with a whole sentence @slow', async ({ page }) => {
  const tooShort = '0ms timeout S3/200ms set election-timeout 20ms..40ms/view=stage/at=1500ms';
  const longKey =
    '0ms timeout S1/100ms C1 put replicas=10/300ms isolate S4 S5/310ms C1 put replicas=20/view=stage/at=600ms';
  const texts = page.locator('.analysis-text');
  for (const link of [`${tooShort}/flow=1`, `${longKey}/flow=1`, `${longKey}/analysis=all`]) {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`./#raft+1/${link.replaceAll(' ', '+')}`);
    await expect(texts.last()).toContainText(link.startsWith(tooShort) ? 'A round trip' : 'stale');
    for (const [width, height] of [
      [1280, 720],
      [844, 390],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await rendered(page);
      const cut = () =>
        texts.evaluateAll((all) =>
          all.filter((one) => one.scrollHeight > one.clientHeight + 4).map((one) => one.textContent),
        );
      await expect.poll(cut, { message: `${width} px` }).toEqual([]);
    }
  }
});
