// @vitest-environment happy-dom
// *Ask the logs* calls the servers what the pasted text calls them.

import { beforeAll, expect, test } from 'vitest';
import { questionSvg } from '../../../../features/ask/picture.ts';
import type { Answered } from '../../../../features/ask/state/asking.ts';
import { loadPage } from '../../../drawn-page.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);

async function pasted(text: string) {
  const page = await usedPage('?logs=1/1/1');
  await page.click(/^(Type or paste|Paste)/);
  const field = page.drawn.root.querySelector('textarea');
  Object.assign(field ?? {}, { value: text });
  field?.dispatchEvent(new Event('input'));
  await page.drawn.settle();
  return page;
}

test.each([
  ['S0', 'S1', 'S2'],
  ['Alice', 'Bob', 'Carol'],
  ['Leader', 'Follower A', 'Follower B'],
])(
  '%s, %s and %s keep their names in the table, the link, the image and a played answer',
  async (a, b, c) => {
    const sender = await pasted(`${a}: 1 1 2\n${b}: 1 1\n${c}: 1`);
    const page = await usedPage(await sender.drawn.url());
    for (const one of [sender, page]) {
      expect(one.texts('.log-table .name')).toEqual([a, b, c]);
      expect(one.texts('.ask-text')[0]).toContain(`${a} and ${b} can win`);
    }
    const image = questionSvg(page.drawn.state().asking as Answered, 'light', null);
    expect(image).toContain(`${a}: 1 1 2; ${b}: 1 1; ${c}: 1. ${a} and ${b} can win`);
    expect(image).not.toContain('S3');

    await page.click(`Let ${b} win`);
    const played = await usedPage(await page.drawn.url());
    for (const one of [page, played]) {
      await one.wait(100);
      const servers = one.names(/^(?!.* entry ).*, term \d/).map((name) => name.replaceAll('\u2060', ''));
      expect(servers.map((name) => name.split(',')[0])).toEqual([a, b, c]);
      expect(servers[1]).toContain('leader');
      expect(one.drawn.root.textContent).not.toContain('S3');
    }
    await page.click('Back to the question');
    expect(page.texts('.log-table .name')).toEqual([a, b, c]);
    await page.click('Close');
    expect(await page.drawn.url()).not.toContain('names');
  },
);

test('the other servers keep their names when one is added or removed', async () => {
  const page = await pasted('S0: 1 1 2\nS1: 1 1\nS2: 1');
  await page.click('Add a server', '[role=gridcell]');
  await page.click(/^S1: /, '[role=rowheader]');
  await page.click('Remove S1');
  expect(page.texts('.log-table .name')).toEqual(['S0', 'S2', 'S3']);
  await page.click('Undo the last change');
  expect(page.texts('.log-table .name')).toEqual(['S0', 'S1', 'S2', 'S3']);
});
