// Exported SVG files that an author pastes into a page.

import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { openEditor, press, saved, write } from './editor-page.ts';
import { expect, open, openShareOptions, test } from './page.ts';

test.use({ viewport: { width: 1440, height: 900 } });

const STEPS = 'servers A B C\nleader A\nput x=1\npause B\nwait 50ms';

/** The page is another one than the playground's, whose policy forbids the styles of an SVG. */
async function inPlainPage<Result>(page: Page, use: (plain: Page) => Promise<Result>): Promise<Result> {
  const plain = await page.context().newPage();
  const result = await use(plain);
  await plain.close();
  return result;
}

async function figureFiles(page: Page, texts: readonly string[]): Promise<string[]> {
  const files: string[] = [];
  await openEditor(page);
  for (const text of texts) {
    await write(page, `raft 1\n${text}`);
    await press(page, 'Export');
    files.push(String(await saved(page, 'SVG')));
    await page.keyboard.press('Escape');
  }
  return files;
}

async function workbenchFiles(page: Page, scenario: string): Promise<string[]> {
  const files: string[] = [];
  await open(page, scenario);
  await page.keyboard.press('End');
  await press(page, 'Share');
  await openShareOptions(page);
  await press(page, 'Pictures and data');
  for (const name of ['Cluster: Animated SVG', 'Space-time diagram: SVG']) {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
    files.push(await readFile(await download.path(), 'utf8'));
  }
  return files;
}

/** Animations stop at the same time. */
async function inline(page: Page, files: readonly string[], before = ''): Promise<void> {
  await page.setContent(`<!doctype html><meta charset="utf-8">${before}<section>${files.join('')}</section>`);
  await page.locator('section > svg').evaluateAll((all: SVGSVGElement[]) => {
    for (const svg of all) {
      svg.pauseAnimations();
      svg.setCurrentTime(1.5);
    }
  });
}

const CROWDED_PAGE = `<style>
  section { direction: rtl; font: italic small-caps bold 30px serif; letter-spacing: 2px; text-transform: uppercase }
  svg { fill: red; stroke: red } path { stroke: blue } text { font: italic 9px serif }
  .a, .b, .still, .moving, #title, #bars { opacity: 0.5 }
</style><p class="a b c still moving" id="m0"><svg id="space-time-window"><path class="a" d="M0 0H9V9z"/><text y="9">Own</text></svg></p>`;

/** The paint and the place of each shape and text in these pictures. */
const looks = (pictures: Locator): Promise<string[]> =>
  pictures.evaluateAll((all) =>
    all.map((picture) =>
      Array.from(
        picture.querySelectorAll<SVGGraphicsElement>('g, path, rect, circle, text, tspan'),
        (one) => {
          const { display, opacity, fill, stroke, strokeWidth, clipPath, fontSize, fontWeight } =
            getComputedStyle(one);
          const font = one.matches('text, tspan') ? [fontSize, fontWeight] : [];
          const { x, y, width } = one.getBBox();
          return [display, opacity, fill, stroke, strokeWidth, clipPath, ...font, x, y, width].join(' ');
        },
      ).join('\n'),
    ),
  );

test('inlined files keep their look, and leave the page as it is @slow', async ({ page }) => {
  const files = [
    ...(await workbenchFiles(page, 'leader-crash')),
    ...(await figureFiles(page, [
      `#| show: space-time\n${STEPS}`,
      `#| show: logs\n#| storyboard: true\n${STEPS}`,
      '#| chart:\nvary servers 3, 5\nruns 3\nmeasure leaderless\n@500ms crash leader\n@2s end',
    ])),
  ];
  expect(new Set(files).size).toBe(files.length);
  expect(files.join('')).toMatch(/url\('?#/); // the window of the space-time diagram
  for (const file of files)
    for (const [, id] of file.matchAll(/(?:url\('?|href=")#([\w-]+)/g)) expect(file).toContain(` id="${id}"`);

  await inPlainPage(page, async (plain) => {
    const pictures = plain.locator('section > svg');
    const alone: string[] = [];
    for (const file of files) {
      await inline(plain, [file]);
      alone.push(...(await looks(pictures)));
    }
    await inline(plain, [], CROWDED_PAGE);
    const own = await looks(plain.locator('p'));

    await inline(plain, files, CROWDED_PAGE);
    const ids = await plain.locator('[id]').evaluateAll((all) => all.map(({ id }) => id));
    expect(new Set(ids).size).toBe(ids.length);
    await expect(pictures.nth(1)).toHaveAccessibleName(/^Space-time diagram: The leader crashes .* Seed/);

    await inline(plain, [...files, ...files], CROWDED_PAGE);
    expect(await looks(pictures)).toEqual([...alone, ...alone]);
    expect(await looks(plain.locator('p'))).toEqual(own);
  });
});

/** For each text with Hebrew in it: whether its first visible character stands to the right of its last. */
const directions = (page: Page): Promise<[text: string, isRightToLeft: boolean][]> =>
  page.locator('svg text', { hasText: /[א-ת]/ }).evaluateAll((texts: SVGTextElement[]) =>
    texts.map((text) => {
      const content = text.textContent;
      const xOf = (pattern: RegExp) => text.getExtentOfChar(content.search(pattern)).x;
      return [content.replace(/\p{Cf}/gu, ''), xOf(/\P{Cf}/u) > xOf(/\P{Cf}\p{Cf}*$/u)];
    }),
  );

test('right-to-left text has the order of dir="auto", in a figure and in its file @slow', async ({
  page,
}) => {
  const short = 'שלום (Raft) עובד!';
  const long = `שלום ${'Raft Raft Raft Raft א! '.repeat(8)}`.trim();
  const told = `servers A B C\nleader A\nsay "${short}"\nput x=1\nnote A "${short}"\nsay "${long}"`;
  for (const fields of ['#| show: cluster', '#| show: logs\n#| storyboard: true', '#| show: sequence']) {
    const [file = ''] = await figureFiles(page, [`${fields}\n#| caption: ${short}\n#| at: end\n${told}`]);
    const inFigure = await directions(page);
    const inFile = await inPlainPage(page, async (plain) => {
      await inline(plain, [file]);
      return directions(plain);
    });
    expect(inFigure.length, fields).toBeGreaterThan(0);
    expect(inFile.filter(([text]) => text.startsWith('Raft')).length, fields).toBeGreaterThan(0);
    expect(
      [...inFigure, ...inFile].filter(([, isRightToLeft]) => !isRightToLeft),
      fields,
    ).toEqual([]);
  }
});
