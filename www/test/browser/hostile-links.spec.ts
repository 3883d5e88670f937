// Opens damaged and malicious links. The page must open each one or refuse it with a reason, without running scripts or freezing.

import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { ALL_FIELDS } from '../../stage/scene/scene.ts';
import { LARGE_SCENES, summaryOf } from '../field-values.ts';
import { sample } from '../sample.ts';
import { cpuClock, dice, HANG_MS, MARKUP, watchForHangs } from './hostile.ts';
import { expect, test } from './page.ts';

test.use({ bypassCSP: true }); // a policy would hide that a script could run

/** How many links to test. Set `HOSTILE=20000` for a long run. */
const COUNT = Number(process.env.HOSTILE ?? (process.env.SWEEP ? 300 : 40));

const PIECES = [
  ...MARKUP.map((markup) => markup.replace(/\s/g, '+')),
  ...[
    '%',
    '/',
    '+',
    '.x',
    '.',
    '=',
    'deflate=',
    'length=',
    '%00',
    '%FF',
    '%E2%80%AE',
    '@',
    'raft+2',
    'servers+99',
  ],
  ...[
    'at=9e99ms',
    'at=99999999999ms',
    'speed=NaN',
    'view=__proto__',
    'from=constructor',
    'is=zzzz',
    '1s+say+.q',
  ],
  'load+C1+put+every+1us',
  'x'.repeat(5000),
];

/** A short link that decompresses to fifty million characters. */
const BOMB = deflateRawSync(Buffer.alloc(50e6, 97))
  .toString('base64')
  .replaceAll('=', '')
  .replaceAll('+', '-')
  .replaceAll('/', '=');

test('malicious links', async ({ page }) => {
  test.setTimeout(60_000 + COUNT * 400);
  page.on('dialog', () => expect(null, 'a dialog').toBe('none'));
  const known = readFileSync('crates/raft-cli/tests/links.txt', 'utf8').trim().split('\n');
  const links = known.map((line) => line.slice(line.indexOf('#') + 1));
  const roll = dice(20_001);
  const below = (most: number) => Math.floor(roll() * most);
  const make = (n: number): string => {
    if (n % 50 === 0) return `raft+1/deflate=${BOMB}/length=60000`;
    if (n % 50 === 1) return `raft+1/${'x'.repeat(300_000)}`;
    if (n % 50 === 2) return `raft+1/${'('.repeat(60_000)}`;
    let link = links[below(links.length)] ?? '';
    if (n % 3 === 0) {
      const field = ALL_FIELDS[below(ALL_FIELDS.length)];
      return `${link}/${field?.inFragment ?? field?.name}=${PIECES[below(PIECES.length)]}`;
    }
    for (let times = 1 + below(4); times > 0; times--) {
      const at = below(link.length);
      const piece = below(3) === 0 ? '' : (PIECES[below(PIECES.length)] ?? '');
      link = link.slice(0, at) + piece + (piece === '' ? '' : link.slice(at + below(9)));
    }
    return link;
  };
  await page.goto('./#raft+1/servers+3/1s+end');
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await watchForHangs(page);
  const cpuMs = await cpuClock(page);
  let refused = 0;
  for (let n = 0; n < COUNT; n++) {
    const link = make(n);
    const before = await cpuMs();
    const seen = await page.evaluate(async (link) => {
      const root = document.querySelector('raft-playground')?.shadowRoot;
      window.longest = 0;
      location.hash = link;
      await new Promise((done) => setTimeout(done, 50));
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      // A field can ask for a part of the page that has to load first.
      const begun = performance.now();
      while (root?.querySelector('.page.centred') && performance.now() - begun < 20_000)
        await new Promise((done) => setTimeout(done, 10));
      return {
        runs: root?.querySelector('.page:not(.centred), .story-page, .work-progress') !== null,
        ran: 'ran' in window,
        scripts: root?.querySelectorAll('script, iframe, object, embed').length,
        longest: window.longest,
        refused: (root?.querySelectorAll('[role=alert], .mistakes').length ?? 0) > 0,
      };
    }, link);
    const about = `number ${n}: ${link.slice(0, 300)}`;
    expect({ ...seen, longest: 0, refused: 0 }, about).toEqual({
      runs: true,
      ran: false,
      scripts: 0,
      longest: 0,
      refused: 0,
    });
    // On a busy machine a task also waits for a core, which is not the page's fault.
    expect(Math.min(seen.longest, (await cpuMs()) - before), about).toBeLessThan(HANG_MS);
    refused += Number(seen.refused);
  }
  expect(refused).toBeGreaterThan(COUNT / 10);
});

test('large valid fields on a long run @slow', async ({ page }) => {
  // That dialog leads to the page Learn, which learn.spec.ts tests.
  const scenes = sample(LARGE_SCENES, 33).filter(({ dialog }) => dialog !== 'lessons');
  test.setTimeout(60_000 + scenes.length * 5000);
  for (const [n, scene] of scenes.entries()) {
    // Each page's engine reserves gigabytes of address space until Chromium collects the page. A tab runs out after about a hundred loads.
    if (n % 20 === 19) await page.requestGC();
    await page.goto(`./?case=${n}#raft+1/1s+end`);
    await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
    await watchForHangs(page);
    // A server would refuse a query of this length.
    await page.evaluate(
      async (url) => {
        history.pushState(null, '', url);
        dispatchEvent(new PopStateEvent('popstate'));
        await new Promise((done) => setTimeout(done, 300));
        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      },
      `?${new URLSearchParams(scene)}#raft+1/36000s+end`,
    );
    await expect(page.locator('.trouble button'), summaryOf(scene)).toHaveCount(0);
    expect.soft(await page.evaluate(() => window.longest), summaryOf(scene)).toBeLessThan(HANG_MS);
  }
});
