// No text of the figures in figures/ and examples/figures, or of one with random notes, is covered, crossed, cut off or too small.

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { allFigures } from '../figure-files.ts';
import { NOTED_MS, randomNotes } from '../random-notes.ts';
import { collisions } from './collisions.ts';
import { expect, inTurn, rendered, sample, test } from './page.ts';
import { smallFigureTexts } from './small-text.ts';

const FOLDER = 'examples/figures';

async function expectReadable(page: Page, text: string, attributes: Record<string, string>): Promise<void> {
  await page.evaluate(
    ([content, all]) => {
      const figure = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(all)) figure.setAttribute(name, value);
      figure.textContent = content;
      figure.style.height = 'auto';
      document.querySelector('raft-playground')?.replaceWith(figure);
    },
    [text, attributes] as const,
  );
  await expect(page.locator('.figure .picture').first()).toBeVisible();
  await expect(page.locator('.figure-problem')).toHaveCount(0);
  await expectClear(page, JSON.stringify(attributes));
}

/** The widths of an article, and the sizes of its text. */
const SIZES = [
  [680, 16],
  [680, 19],
  [680, 22],
  [390, 22],
  [390, 16],
] as const;

async function expectClear(page: Page, what: string): Promise<void> {
  for (const [width, textSize] of sample(SIZES, 2)) {
    await page.evaluate((size) => document.body.style.setProperty('font-size', `${size}px`), textSize);
    if (page.viewportSize()?.width !== width) await page.setViewportSize({ width, height: 2000 });
    await rendered(page);
    const found = [
      ...(await collisions(page)),
      ...(await smallFigureTexts(page)),
      ...(await coveredByNotes(page)),
    ];
    expect.soft(found, `${what} at ${width} px, beside text of ${textSize} px`).toEqual([]);
  }
}

/** The notes whose labels touch another note, a server, a client, an entry or a message. */
const coveredByNotes = (page: Page): Promise<string[]> =>
  page.locator('.figure').evaluate((figure) => {
    const shapes = [...figure.querySelectorAll('.annotation rect, .body, .glyph, .crown, .round .tip')];
    return [...figure.querySelectorAll('.annotation rect')].flatMap((label) => {
      const a = label.getBoundingClientRect();
      const covered = shapes.filter((shape) => {
        const b = shape.getBoundingClientRect();
        return (
          shape !== label &&
          a.left + 1 < b.right &&
          b.left + 1 < a.right &&
          a.top + 1 < b.bottom &&
          b.top + 1 < a.bottom
        );
      });
      return covered.map(
        (shape) => `${label.parentElement?.ariaLabel} covers ${shape.parentElement?.classList}`,
      );
    });
  });

for (const [n, [file, text]] of sample([...allFigures()], 14).entries())
  test(`the figure ${file}`, async ({ page }) => {
    await page.goto('./?embed');
    for (const lang of inTurn(['en', 'zh'], n)) await expectReadable(page, text, { lang });
  });

const examplesIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.raft'))
    .map((name) => `${folder}/${name}`);

/** A text with times has no steps, a storyboard shows all its stops at once, and a timeline is veiled on purpose before its end. */
const isCheckedAtStops = (file: string): boolean =>
  !/^(@|#\| (storyboard|show: timeline))/m.test(readFileSync(file, 'utf8'));

for (const file of [
  ...sample(examplesIn('examples/steps'), 24),
  ...examplesIn(FOLDER).filter(isCheckedAtStops),
])
  test(`each stop of ${file}${file.startsWith(FOLDER) ? ' @slow' : ''}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./?embed');
    const fromStart = readFileSync(file, 'utf8').replace('#| at: end\n', '');
    await expectReadable(page, fromStart, { figure: '', controls: 'steps' });
    const next = page.getByRole('button', { name: 'Next' });
    await expect(next).toBeEnabled();
    for (let stop = 1; await next.isEnabled(); stop++) {
      await next.click();
      await expectClear(page, `stop ${stop}`);
    }
  });

/** Every kind of state and arrow that the examples do not have. */
const BUSY = `raft 1
servers 7
voters 5
set pre-vote on
set stickiness on
@0ms timeout S1
@100ms learner S6
@200ms crash S5
@250ms C1 put colour=ultramarine
@300ms partition S4 | S1 S2 S3 S5 S6 S7 C1
@600ms transfer S1->S2
@700ms end`;

for (const show of sample(
  [
    'roles',
    'logs state',
    'cluster arrows',
    'cluster quorums',
    'cluster voters terms indexes',
    'sequence heartbeats numbers',
    'flow',
  ],
  2,
))
  test(`a busy figure of ${show}`, async ({ page }) => {
    await page.goto('./?embed');
    const fields = { figure: '', show, narration: 'none', clip: '590ms..660ms', at: '660ms' };
    await expectReadable(page, BUSY, fields);
    await expectReadable(page, BUSY, {
      ...fields,
      lang: 'zh',
      names: 'S1=etcd-frankfurt-1, S2=北京市朝阳区数据中心',
    });
  });

const WITH_NOTES = [
  'cluster logs',
  'cluster voters arrows',
  'logs state',
  'sequence',
  'timeline',
  'cluster arrows terms indexes',
  'cluster regions links',
  'cluster quorums leases values',
  'cluster disks',
  'logs disks values',
  'timeline members',
];

for (const [n, show] of WITH_NOTES.entries())
  for (const seed of sample([0, 1, 2, 3], 4).map((i) => 5 * n + i))
    test(`random notes in ${show}, seed ${seed}${n < 5 ? '' : ' @slow'}`, async ({ page }) => {
      await page.goto('./?embed');
      // Before its end, a picture of the whole clip is veiled on purpose.
      for (const ms of /sequence|timeline/.test(show) ? [440] : NOTED_MS)
        await expectReadable(page, randomNotes(seed, show), { at: `${ms}ms` });
    });

for (const show of sample(
  ['cluster voters logs', 'cluster logs', 'cluster arrows logs state', 'cluster disks'],
  4,
))
  test(`a reader’s partitions keep ${show} readable`, async ({ page }) => {
    await page.goto('./?embed');
    const text = 'raft 1\nleader S1\nput x=1\nnote S1 "leads"\nnote S2:2 "a copy"';
    await expectReadable(page, text, { show, 'server-click': 'cut', at: 'end' });
    await expect(page.locator('.annotation')).not.toHaveCount(0);
    for (const n of [0, 1, 2]) {
      await page.locator('.figure-servers button').nth(n).click();
      await expect(page.locator('.island')).toHaveCount(n + 2);
      await expect(page.locator('.annotation')).toHaveCount(0);
      await expectClear(page, `${n + 1} cut off`);
    }
  });

test('a text that is scaled down is found', async ({ page }) => {
  await page.goto('./?embed');
  await expectReadable(page, 'raft 1', { figure: '', show: 'roles' });
  await page.evaluate(() => document.body.style.setProperty('font-size', '16px'));
  await rendered(page);
  await page
    .locator('.token')
    .first()
    .evaluate((token) => token.setAttribute('transform', 'scale(0.5)'));
  expect(await smallFigureTexts(page)).toContain('S1: 6.0 px');
});

test('a text that its picture cuts off is found', async ({ page }) => {
  await page.goto('./?embed');
  await expectReadable(page, 'raft 1', { figure: '', show: 'roles' });
  await page
    .locator('.transition text', { hasText: 'finds a higher term' })
    .evaluate((label) => label.setAttribute('transform', 'translate(0 6)'));
  expect(await collisions(page)).toContain('svg.picture roles cuts off “finds a higher term” (wide font)');
});

const AUTHORS_WORDS = {
  en: ['Ann takes the lock', 'Bob waits while Ann holds it', 'Who has the lock?'],
  zh: ['小安加锁', '小明在租约到期之后重新申请这把锁，并且等待多数派确认', '锁在谁手里？'],
};

for (const show of sample(['cluster logs', 'logs values', 'cluster arrows disks', 'sequence', 'timeline'], 2))
  test(`the author’s words in ${show}`, async ({ page }) => {
    await page.goto('./?embed');
    for (const [lang, [first, second, read]] of Object.entries(AUTHORS_WORDS)) {
      const text = `servers A B C\nleader A\nput lock=Ann as "${first}"\nget lock as "${read}"\nput lock=Bob as "${second}" to B`;
      await expectReadable(page, text, { show, lang, at: 'end' });
    }
  });
