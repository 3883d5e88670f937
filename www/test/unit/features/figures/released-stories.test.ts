// @vitest-environment happy-dom
// The links that release 0.10.0 made for stories. `stored/record-visit.mjs` recorded them in that release.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { drawnPage, loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);

const { visit } = JSON.parse(readFileSync('www/test/stored/b6841ca.json', 'utf8'));

test.each([
  ['variations=', visit.variations[0]],
  ['after=', visit.variations[1]],
])('a link with %s shows the same panels', async (field, { link, panels }) => {
  expect(link).toContain(field);
  const page = await drawnPage(link);
  do await page.settle();
  while (page.root.querySelector('[aria-busy]'));
  const shown = Array.from(page.root.querySelectorAll('.story-panel'), (panel) => ({
    isAdded: panel.classList.contains('added'),
    caption: panel.querySelector('.story-caption')?.textContent,
    picture: panel.querySelector('[role=img]')?.getAttribute('aria-label'),
  }));
  expect(shown).toEqual(panels);
});

test.each(['b6841ca', '136a96e', '613de0f'])(
  'a link of %s to the stage keeps the names of its clients',
  async (commit) => {
    const { visit } = JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8'));
    const page = await drawnPage(visit.linkWithClientNames);
    expect(page.root.querySelector('svg.cluster')?.textContent).toContain('Ann');
  },
);
