// Takes screenshots of the stage and its drawer in `screenshots/`. Look at all of them after each change to the page.
// Also renews the pictures in docs/gallery, which the README and the previews of links show.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { type Page, test } from '@playwright/test';
import { editorUrl, runUrl } from '../../../scripts/site/live-figures.mjs';
import { expectText, line, openEditor, press, saved, sentence } from '../browser/editor-page.ts';
import { chooseScenario, open } from '../browser/page.ts';
import { Film } from './film.ts';
import { README_GIF, readmeFigure, stamped } from './readme-figure.ts';

const SCENARIO = 'In a partition, only the majority commits';
const SIZES = [
  { width: 1920, height: 1080 },
  { width: 1440, height: 900 },
  { width: 800, height: 580 },
  { width: 390, height: 844 },
];

for (const colorScheme of ['light', 'dark'] as const) {
  for (const viewport of SIZES) {
    const name = `${colorScheme}-${viewport.width}x${viewport.height}`;
    test(name, async ({ page }) => {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await open(page);
      await chooseScenario(page, SCENARIO);
      for (let n = 0; n < 26; n += 1) await page.keyboard.press('n');
      for (let n = 0; n < 4; n += 1) await page.keyboard.press('ArrowRight');
      await page.locator(':focus').last().blur(); // the focus ring of the menu would cover the title
      await page.screenshot({ path: `screenshots/drawer-${name}.png` });
      if (name === 'light-1440x900') await page.screenshot({ path: 'docs/gallery/drawer.png' });
    });
  }
}

test('the first scenario as an animated and as a static picture', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page);
  for (const key of ['End', '0', 'x']) await page.keyboard.press(key);
  for (const [format, file] of [
    ['Animated SVG', 'first-value.svg'],
    ['SVG', 'first-value.still.svg'],
  ]) {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: `Cluster: ${format}`, exact: true }).click();
    await (await download).saveAs(`docs/gallery/${file}`);
  }
});

/** The moments of the stage that the gallery shows: how many steps to continue, then what to do. */
const MOMENTS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  '1-start': () => Promise.resolve(),
  '2-crash': (page) => goOn(page, 2),
  '3-write': (page) => goOn(page, 4),
  '4-majority': (page) => goOn(page, 3),
  '5-election': (page) => goOn(page, 4),
  '6-menu': async (page) => {
    await page.keyboard.press('3');
    await page.keyboard.press('ArrowRight');
  },
  '7-end': async (page) => {
    await page.keyboard.press('Escape');
    await page.keyboard.press('End');
  },
  '8-timeouts': (page) => page.keyboard.press('t'),
  '9-reads': (page) => page.keyboard.press('m'),
  '10-broken': async (page) => {
    await page.goto('./?break=one-vote&shortest');
    await page.getByRole('heading', { name: 'Two leaders in one term' }).waitFor();
  },
};

async function goOn(page: Page, steps: number): Promise<void> {
  for (let n = 0; n < steps; n += 1) await page.keyboard.press('ArrowRight');
}

for (const colorScheme of ['light', 'dark'] as const)
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
    [390, 844],
  ] as const)
    test(`the stage, ${colorScheme}, ${width}×${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.goto('./');
      await page.getByRole('button', { name: /^S1, / }).waitFor();
      for (const [name, go] of Object.entries(MOMENTS)) {
        await go(page);
        await page.waitForTimeout(300); // animations end
        await page.screenshot({ path: `screenshots/${name}-${colorScheme}-${width}x${height}.png` });
      }
    });

test('the first experiment of the guide, moving and still', async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 1200, height: 675 });
  await page.emulateMedia({ colorScheme: 'light' });
  await page.clock.install();
  await page.goto(`./${runUrl(readFileSync('examples/split.raft', 'utf8'), '')}/view=stage/at=600ms`);
  await page.locator('.flow-rows[aria-busy=false]').waitFor();
  const film = await Film.start(page);
  await film.hold(1500);
  for (const [name, untilMs] of [
    ['Write on each side', 670],
    ['Heal', 748],
  ] as const) {
    await page.getByRole('button', { name }).first().dispatchEvent('click');
    await film.playUntil(untilMs);
    await film.hold(2000);
  }
  await page.screenshot({ path: 'docs/gallery/stage.png' });
  writeFileSync('docs/gallery/stage.gif', await film.finish());
});

async function edit(page: Page, text: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(editorUrl(text, ''));
  await page.locator('.figure').waitFor();
  await expectText(page).toBe(text);
}

test.describe('the examples of the manual', () => {
  test.use({ colorScheme: 'light', contextOptions: { reducedMotion: 'reduce' } });

  test('the figure of the README', async ({ page }) => {
    test.slow();
    const text = readmeFigure();
    await edit(page, text);
    await press(page, 'Export', /^Phone/);
    writeFileSync('docs/gallery/readme.svg', await saved(page, 'SVG'));
    writeFileSync(README_GIF, stamped(await saved(page, 'GIF'), text));
  });

  test('What if…? in the guide', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 1400 });
    await page.goto('./questions/partition.html');
    await page.locator('.what-if:visible').nth(2).click();
    await press(page, 'B crashes', 'Let it run', 'The network heals', 'Let it run');
    await page.locator('.story-panel.added', { hasText: 'survives' }).waitFor();
    await page.mouse.move(0, 0);
    await page.locator('.variation').screenshot({ path: 'docs/gallery/what-if.png', animations: 'disabled' });
  });

  test('the editor', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 860 });
    await openEditor(page, '=figure-8-committed');
    await line(page, 'try elect E').click();
    await sentence(page).getByText('cannot win').first().waitFor();
    await page.screenshot({ path: 'docs/gallery/editor.png', animations: 'disabled' });
  });

  test('the first scenario', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`./${runUrl(readFileSync('examples/first.raft', 'utf8'), '')}/view=stage`);
    await page.getByRole('button', { name: /^S1, / }).waitFor();
    await page.keyboard.press('End');
    await page.getByRole('button', { name: 'Play again' }).waitFor();
    await page.screenshot({ path: 'docs/gallery/first.png' });
  });

  test('the recipes for figures', async ({ page }) => {
    test.slow();
    const recipes = readFileSync('docs/EMBEDDING.md', 'utf8').matchAll(
      /```raft\n([^`]+)```\n\n!\[.*\]\((.+)\)/g,
    );
    for (const [, text = '', file] of recipes) {
      await edit(page, text);
      await press(page, 'Export');
      // A story's image names its website, which here is the test server.
      const svg = String(await saved(page, 'SVG')).replaceAll(new URL(page.url()).host, 'your.host/raft');
      writeFileSync(`docs/${file}`, svg);
    }
  });

  test('the command line', () => {
    const [, flags = ''] = /^raft (picture .*) -o /m.exec(readFileSync('docs/CLI.md', 'utf8')) ?? [];
    execFileSync('cargo', ['run', '-qp', 'raft-cli', ...`${flags} -o docs/gallery/crash.svg`.split(' ')]);
  });

  test('the hunt in a library', async ({ page }, info) => {
    test.slow();
    const [library, file] = [info.outputPath('library'), info.outputPath('failure.html')];
    execFileSync('python3', ['-m', 'pip', 'install', '--quiet', '--target', library, 'pysyncobj==0.3.17']);
    const hunt = ['hunt', '--program', 'python3 pysyncobj_adapter.py', '--html', file];
    const env = { ...process.env, PYTHONPATH: library };
    spawnSync('cargo', ['run', '-qp', 'raft-cli', '--', ...hunt], { cwd: 'examples/libraries', env });
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`file://${file}`);
    await page.locator('.server').first().waitFor();
    await page.screenshot({ path: 'docs/gallery/library.png' });
  });
});

test('Ask the logs for the manual', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  await page.goto('./?logs=figure-7');
  await page.getByText('These logs can arise').waitFor();
  await page.screenshot({ path: 'docs/gallery/ask.png' });
});

/** A leader on each side of a partition, and the next write on its way to the followers. */
const TWO_LEADERS = `raft 1
title Two leaders, one majority
clients 2
set latency 10ms
@0ms timeout S1
@100ms C1 put x=1
@250ms partition S1 S2 C1 | S3 S4 S5 C2
@300ms timeout S4
@400ms C1 put x=2 via S1
@400ms C2 put x=3 via S4
@500ms C2 put x=4 via S4
@512ms say "S1 and S4 both act as the leader, but only S4 can commit."
@600ms end`;

/** What chats show next to a link to each part of the playground. */
const PREVIEWS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  playground: async (page) => {
    await page.goto(`./${runUrl(TWO_LEADERS, '')}/view=stage/at=516ms`);
    await page.getByRole('button', { name: /^S4, .*leader/ }).waitFor();
    await page.locator('.flow-rows[aria-busy=false]').waitFor(); // the message flow loads later
  },
  break: async (page) => {
    await page.goto('./?break=one-vote&shortest');
    await page.getByRole('status').filter({ hasText: 'Two leaders in one term' }).waitFor(); // the search has ended
  },
  experiments: async (page) => {
    await page.goto('./?experiments');
    await page
      .getByRole('status')
      .filter({ hasText: /^[\d,]+ runs$/ })
      .waitFor();
  },
  run: async (page) => {
    await page.goto('./?run');
    await page.getByRole('button', { name: 'Try a Raft with a bug' }).click();
    await page.getByRole('button', { name: 'What should have happened?' }).waitFor();
  },
  own: async (page) => {
    await page.goto('./?own');
    await page.getByRole('button', { name: 'One vote a term' }).click();
    await page.getByRole('button', { name: 'Show a solution' }).click();
    await page.getByRole('button', { name: 'Continue with this solution' }).click();
    await page.getByRole('button', { name: /^One vote a term.*passed$/ }).waitFor();
    await page.locator('.cm-line', { hasText: 'me.votedFor !== null' }).click();
    await page.keyboard.press('ControlOrMeta+Shift+K');
    await page.keyboard.press('ControlOrMeta+Enter');
    await page.locator('.own-note.harm').waitFor();
  },
};

for (const [name, show] of Object.entries(PREVIEWS))
  test(`the preview of ${name}`, async ({ page }) => {
    await page.setViewportSize({ width: 1200, height: 630 });
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    await show(page);
    await page.waitForTimeout(300); // animations end
    await page.screenshot({ path: `docs/gallery/links/${name}.png` });
  });
