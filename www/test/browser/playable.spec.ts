// A reader plays in the default embed, in a post on another origin.

import type { Page } from '@playwright/test';
import { scriptTag } from '../../features/share/snippets.ts';
import { hosts } from './hosts.ts';
import { accessibilityProblems, expect, freshTest, openShareOptions } from './page.ts';
import { smallPlayableTexts } from './small-text.ts';

const TIMED = '#raft+1/0ms+timeout+S1/50ms+C1+put+x=1+via+S1/view=stage/at=200ms';
const MOVES = '#raft+1/leader+S1/move-by-move/move+write+C1+x=1/put+x=1+to+S2+S3/view=stage';

/** The snippet as a generator would put it into the page. */
async function copied(page: Page, format: string, home: string): Promise<string> {
  const field = page.getByRole('textbox', { name: 'Text to copy' });
  await page.locator('.site-share').click();
  await page.getByRole('button', { name: 'Embed', exact: true }).click();
  if (format !== 'HTML') await openShareOptions(page);
  await page.getByRole('button', { name: `Copy ${format}` }).click();
  await expect(field).toHaveValue(/playable/);
  const text = await field.inputValue();
  if (format !== 'Markdown') return text;
  const code = text.split('\n').slice(1, -1).join('\n');
  return `<pre><code class="language-raft">${code}</code></pre>${scriptTag('markdown.js', home)}`;
}

for (const [format, run, tag] of [
  ['HTML', TIMED, ''],
  ['Markdown', MOVES, ' @slow'],
  ['iframe', MOVES, ' @slow'],
] as const)
  freshTest(`in the ${format} embed, a reader crashes the leader and returns${tag}`, async ({ page }) => {
    const { home, post, close } = await hosts();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(home + run);
    const address = post(await copied(page, format, home));
    for (const width of [390, 700]) {
      await page.setViewportSize({ width, height: 760 });
      await page.goto(address);
      if (format === 'iframe') await page.frameLocator('iframe').locator('.playable').waitFor();
      const embed = page.frames().at(-1) ?? page;
      const leader = embed.locator('.server[aria-label*=leader]');
      const sentence = embed.locator('.figure-sentence');
      const end = () => page.getByText('The end.').evaluate((one: HTMLElement) => one.offsetTop);
      await expect(leader).toHaveAttribute('aria-label', /^S1/);
      await expect(sentence).not.toBeEmpty();
      const [authors, height] = [await sentence.innerText(), await end()];
      expect(height).toBeLessThan(790);
      expect(await smallPlayableTexts(embed)).toEqual([]);

      await embed.getByRole('button', { name: 'Crash S1' }).click();
      await expect(leader).toHaveAttribute('aria-label', /^S[2-5]/);
      expect([await end(), await smallPlayableTexts(embed)]).toEqual([height, []]);

      await embed.getByRole('button', { name: 'Undo' }).click();
      await expect(leader).toHaveAttribute('aria-label', /^S1/);
      await embed.getByRole('button', { name: 'Redo' }).click();
      await expect(leader).toHaveAttribute('aria-label', /^S[2-5]/);

      await embed.getByRole('button', { name: 'Reset' }).click();
      await expect(leader).toHaveAttribute('aria-label', /^S1/);
      await expect(sentence).toHaveText(authors);
      expect(await end()).toBe(height);
    }
    if (format === 'HTML') expect(await accessibilityProblems(page, '.figure')).toEqual([]);
    close();
  });
