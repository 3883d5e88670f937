// Figures in the containers of other people's pages.

import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { expect, test } from './page.ts';

const TEXT = 'raft 1\n#| at: end\nservers A B C\nleader A\nput x=1';
const PROSE = 'Raft elects a leader, which replicates its log to the followers. '.repeat(4);
/** The width of the text on a wide screen. */
const COLUMN = 760;
const MARGIN = 8;

/** Each `@` stands for a figure. */
const CONTAINERS: Readonly<Record<string, string>> = {
  block: '@',
  'table cell': '<table><tr><td>@</td></tr></table>',
  'cell beside text': `<table><tr><td>${PROSE}</td><td>@</td></tr></table>`,
  'two cells': '<table><tr><td>@</td><td>@</td></tr></table>',
  float: `<div style="float:right">@</div>${PROSE}`,
  'inline block': '<div style="display:inline-block">@</div>',
  'flex row': '<div style="display:flex">@</div>',
  'two items of a flex row': '<div style="display:flex"><div>@</div><div>@</div></div>',
  'flex item beside text': `<div style="display:flex"><p>${PROSE}</p><div>@</div></div>`,
  'centred flex column':
    '<div style="display:flex;flex-direction:column;align-items:center"><div>@</div></div>',
  'auto track': '<div style="display:grid;grid-template-columns:auto 1fr"><div>@</div><p>Beside</p></div>',
  'centred grid': '<div style="display:grid;place-items:center"><div>@</div></div>',
  'fit-content': '<figure style="width:fit-content;margin:auto">@</figure>',
  absolute: '<div style="position:absolute">@</div>',
  details: '<details open><summary>More</summary>@</details>',
  dialog: '<dialog open>@</dialog>',
  fieldset: '<fieldset>@</fieldset>',
  'list item': '<ul><li>@</li></ul>',
  blockquote: '<blockquote>@</blockquote>',
  columns: `<div style="columns:2">${PROSE}@</div>`,
  'right to left': '<div dir="rtl" style="float:left">@</div>',
};

async function openPost(page: Page, script: string, figure: string): Promise<void> {
  const sections = Object.entries(CONTAINERS).map(
    ([name, markup]) =>
      `<section title="${name}" style="display:flow-root;position:relative">${markup.replaceAll('@', () => figure)}</section>`,
  );
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
    ${script && `<script type="module" src="embed/${script}"></script>`}
    <body style="max-width:${COLUMN}px;margin:${MARGIN}px">${sections.join('')}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./post.html');
}

const boxes = (page: Page) =>
  page.locator('.figure:visible').evaluateAll((figures) =>
    figures.map((figure) => {
      const { host } = figure.getRootNode() as ShadowRoot;
      const { left, right, width, height } = figure.getBoundingClientRect();
      const isCut = [...figure.querySelectorAll('.figure-stops > *')].some(
        (control) => control.getBoundingClientRect().right > right,
      );
      return { container: host.closest('section')?.title, left, right, width, height, isCut };
    }),
  );

test('figures have a usable width in containers of every kind, and fit a phone @slow', async ({ page }) => {
  const ahead: typeof import('../../embed/types/first-picture.d.ts') = await import(
    pathToFileURL(`${SITE}/embed/first-picture.js`).href
  );
  const prerendered = async (options: Parameters<typeof ahead.firstPicture>[0]) =>
    `<raft-playground>${await ahead.firstPicture(options)}</raft-playground>`;
  const forms = [
    ['code block', 'markdown.js', `<pre><code class="language-raft">${TEXT}</code></pre>`],
    ['element', 'raft-playground.js', `<raft-playground style="display:block">${TEXT}</raft-playground>`],
    ['prerendered figure', '', await prerendered({ text: TEXT })],
    ['prerendered stage', '', await prerendered({})],
  ] as const;
  const count = Object.values(CONTAINERS).join('').split('@').length - 1;

  for (const [form, script, figure] of forms) {
    await openPost(page, script, figure);
    for (const [screen, least] of [
      [1280, 240],
      [390, 150],
    ] as const) {
      await page.setViewportSize({ width: screen, height: 720 });
      await expect(page.locator('.figure:visible')).toHaveCount(count);
      const column = Math.min(COLUMN, screen - 2 * MARGIN);
      const unusable = async () =>
        (await boxes(page)).filter(
          ({ left, right, width, height, isCut }) =>
            isCut ||
            width < least ||
            left < MARGIN ||
            right > MARGIN + column + 0.5 ||
            height < 200 ||
            height > 720,
        );
      await expect.poll(unusable, `${form} at ${screen} px`).toEqual([]);
      const widths = new Map((await boxes(page)).map(({ container, width }) => [container, width]));
      expect(widths.get('block'), form).toBe(column);
      expect(widths.get('float'), form).toBe(Math.min(column, 680));
    }
  }
});
