// markdown.js on a page of another origin. www/test/generators tries it in real site generators.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { PUBLISHED, SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import type { RaftPlaygroundElement } from '../../embed/raft-playground.d.ts';
import { accessibilityProblems, expect, expectProblems, freshTest, test } from './page.ts';

let folder: string;
let host: Awaited<ReturnType<typeof serve>>;
let blog: typeof host;

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'blog-'));
  blog = await serve(folder, '0');
  host = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
});

test.afterAll(() => {
  blog.close();
  host.close();
  rmSync(folder, { recursive: true });
});

const block = (id: string, text: string) =>
  `<pre id="${id}"><code class="language-raft">raft 1\n${text}\n</code></pre>`;
const servers = (page: Page) => page.locator('raft-playground .server');

async function openPost(
  page: Page,
  content: string,
  { type = 'module', root = '', head = '' } = {},
): Promise<void> {
  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html><html ${root}><meta charset="utf-8"><link rel="icon" href="data:,">
    ${head}<script type="${type}" src="${host.address}embed/markdown.js"></script><main>${content}</main>`,
  );
  await page.goto(blog.address);
}

const navigate = (page: Page, content: string) =>
  page.locator('main').evaluate((main, html) => {
    main.innerHTML = html;
  }, content);

test('code blocks become figures, also after navigation, and the engine waits for the first @long', async ({
  page,
}) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await openPost(page, block('plain', '#| figure: false'));
  await expect(page.locator('#plain')).toBeVisible();
  expect(requests.filter((url) => url.startsWith(host.address))).toEqual([
    `${host.address}embed/markdown.js`,
  ]);

  await navigate(page, block('good', 'servers 3') + block('bad', 'servers many'));
  await expect(servers(page)).toHaveCount(3);
  await expect(page.locator('#good')).toBeHidden();
  await page.locator('#bad + raft-playground').scrollIntoViewIfNeeded();
  await expect(page.getByRole('alert')).toContainText('servers many');
  await expect(page.locator('#bad')).toBeVisible();

  // A framework removes only its own nodes, and a live preview edits them.
  await page.locator('#good').evaluate((pre) => pre.remove());
  await page.locator('#bad code').evaluate((code) => {
    (code.firstChild as Text).data = 'raft 1\nservers 2';
  });
  await expect(servers(page)).toHaveCount(2);
  await expect(page.locator('raft-playground')).toHaveCount(1);
  await expect(page.locator('#bad')).toBeHidden();
});

test('a classic script works too, and waits for hydration', async ({ page }) => {
  await openPost(page, block('one', 'servers 3'), {
    type: 'text/javascript',
    root: 'data-has-hydrated="false"',
  });
  await page.waitForLoadState('networkidle');
  await expect(page.locator('raft-playground')).toHaveCount(0);
  await page.locator('html').evaluate((root) => root.setAttribute('data-has-hydrated', 'true'));
  await expect(servers(page)).toHaveCount(3);
});

for (const [name, head] of Object.entries({
  'Next.js': '<script>self.__next_f = []</script>',
  Rspress: '<div id="__rspress_root"></div>',
}))
  test(`in ${name}, a block waits until React has hydrated it`, async ({ page }) => {
    await openPost(page, block('one', 'servers 3'), { head });
    const hydrate = (element: Element) => void Object.assign(element, { __reactProps$x: {} });
    await page.locator('main').evaluate(hydrate);
    await page.waitForLoadState('networkidle');
    await expect(page.locator('#one')).not.toHaveAttribute('translate');
    await page.locator('#one').evaluate(hydrate);
    await expect(servers(page)).toHaveCount(3);
  });

test('in SvelteKit, a block waits until the page is mounted', async ({ page }) => {
  await openPost(page, block('one', 'servers 3'), { head: '<script>__sveltekit_abc = {}</script>' });
  await expect(page.locator('#one')).not.toHaveAttribute('translate');
  await page.evaluate(() =>
    document.body.insertAdjacentHTML('beforeend', '<div id="svelte-announcer"></div>'),
  );
  await expect(servers(page)).toHaveCount(3);
});

test('if the engine cannot be loaded, the block stays and says why', async ({ page }) => {
  await page.route('**/{raft-playground*,assets/*.bin}', (route) => route.abort());
  await openPost(page, block('one', 'servers 3'));
  await expect(page.getByRole('alert')).toContainText('raft-playground.js could not be loaded');
  await expect(page.locator('#one')).toBeVisible();
  expectProblems(page);
});

for (const [what, files] of Object.entries({
  script: '**/{raft-playground*,assets/*.bin}',
  imports: '**/{assets/*,*.whole.js*}',
  WebAssembly: '**/{assets/engine-*,*.whole.js*}',
}))
  test(`after a failed download of the engine’s ${what}, the next block tries again`, async ({ page }) => {
    await page.route(files, (route) => route.abort());
    await openPost(page, block('one', 'servers 3'));
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.unroute(files);
    await page
      .locator('main')
      .evaluate((main, html) => main.insertAdjacentHTML('beforeend', html), block('two', 'servers 2'));
    await expect(servers(page)).toHaveCount(5);
    await expect(page.getByRole('alert')).toHaveCount(0);
    expectProblems(page);
  });

for (const [what, answer] of Object.entries({
  'is missing': { status: 404 },
  'is answered with a home page': { contentType: 'text/html', body: '<h1>Home</h1>' },
}))
  freshTest(
    `if the engine’s own file ${what}, the figure gets the engine from a script`,
    async ({ page }) => {
      test.skip(SITE !== PUBLISHED.folder, 'The draft has no such file.');
      await page.route('**/embed/assets/*.bin', (route) => route.fulfill(answer));
      const script = page.waitForRequest('**/assets/engine-*.js');
      await openPost(page, block('one', 'servers 3'));
      await script;
      await expect(servers(page)).toHaveCount(3);
      await expect(page.getByRole('alert')).toHaveCount(0);
      if ('status' in answer) expectProblems(page);
    },
  );

/** Runs in the page. The engine's bindings register each object that they create, and unregister it when it is freed. */
function countEngineObjects(): void {
  const live = new Set<unknown>();
  class Registry {
    register = (object: unknown) => live.add(object);
    unregister = (object: unknown) => live.delete(object);
  }
  Object.assign(window, { FinalizationRegistry: Registry, live });
}

const engineObjects = (page: Page) => expect.poll(() => page.evaluate<number>('live.size'));

freshTest('live edits of a block leave no sessions behind', async ({ page }) => {
  await page.addInitScript(countEngineObjects);
  await openPost(page, '');
  for (const count of [2, 3, 4]) {
    await navigate(page, block('one', `#| cases: One: seed 1\n#| cases: Two: seed 2\nservers ${count}`));
    await expect(servers(page)).toHaveCount(2 * count);
    await engineObjects(page).toBe(3);
  }
  await navigate(page, '');
  await engineObjects(page).toBe(0);
});

for (const attributes of ['figure', 'view="stage"', ''])
  freshTest(`<raft-playground ${attributes}> comes back as it was removed`, async ({ page }) => {
    await page.addInitScript(countEngineObjects);
    await openPost(page, `<raft-playground ${attributes}>raft 1\nservers 3</raft-playground>`);
    await expect(servers(page)).toHaveCount(3);
    const element = await page.evaluateHandle(
      () => document.querySelector('raft-playground') as RaftPlaygroundElement,
    );
    await element.evaluate((one) => one.seek(900));
    await expect(page.locator('.server.leader')).toHaveCount(1);
    const events = await element.evaluateHandle((one) => {
      const sent: unknown[] = [];
      one.addEventListener('raft-event', ({ detail }) => sent.push(detail));
      one.remove();
      return sent;
    });
    await engineObjects(page).toBe(0);

    await element.evaluate((one) => document.body.append(one));
    await expect(page.locator('.server.leader')).toHaveCount(1);
    expect(await element.evaluate((one) => one.currentTime)).toBe(900);
    expect(await events.jsonValue()).toEqual([]);

    // A call wakes it too, and what the call has changed survives the next removal.
    await element.evaluate((one) => one.remove());
    await engineObjects(page).toBe(0);
    expect(await element.evaluate((one) => one.command('crash leader'))).toEqual({ ok: true });
    await element.evaluate(async (one) => {
      document.body.appendChild(one).remove();
      await new Promise((resolve) => setTimeout(resolve, 50));
      document.body.append(one);
    });
    await expect(servers(page)).toHaveCount(3);
    await expect(page.locator('.server.leader')).toHaveCount(0);
  });

test('an element whose scenario is stranded says so, and plays no other', async ({ page }) => {
  await openPost(page, '<p><raft-playground names="A, B"></p><p>raft 1\nservers 2</p>');
  await expect(page.getByRole('alert')).toContainText('The scenario is outside its element');
  await expect(servers(page)).toHaveCount(0);
  await page
    .locator('raft-playground')
    .evaluate((element) => element.setAttribute('scenario', 'leader-crash'));
  await expect(servers(page)).toHaveCount(5);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the page for iframes shows no picture', async ({ page }) => {
    await page.goto('./frame.html?embed#raft+1/servers+3');
    expect((await page.locator('body').innerText()).trim()).toBe('This simulation needs JavaScript.');
    await expect(page.locator('svg')).toHaveCount(0);
  });
});

freshTest('lines without effect get a warning in the console, and readers see none', async ({ page }) => {
  const warnings: string[] = [];
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()));
  await openPost(
    page,
    block(
      'a',
      '#| fig-cap: Votes\n#| names: [A, B, C]\n#| at: end\nservers 3\n@0ms timeout S1\n@1ms remove S3\n@99ms end\nexpect leader S2',
    ),
  );
  await expect
    .poll(() => warnings)
    .toEqual([
      expect.stringMatching(/line 2: .*“caption”/),
      expect.stringMatching(/line 7: .*no leader\.\n {2}@1ms remove S3/),
      expect.stringMatching(/line 9: .*S1 is the leader/),
    ]);
  await expect(servers(page)).toHaveCount(3);
  await expect(page.locator('raft-playground')).toHaveJSProperty('currentTime', 99);
  await expect(page.locator('raft-playground .notice')).toBeHidden();
});

test('another script named markdown.js is not taken for this one', async ({ page }) => {
  writeFileSync(join(folder, 'markdown.js'), '');
  // Only a retry needs the script's URL in every build.
  const files = '**/{raft-playground.js,assets/*.bin}';
  await page.route(files, (route) => route.abort());
  await openPost(page, block('one', 'servers 3'), { head: '<script src="markdown.js"></script>' });
  await expect(page.getByRole('alert')).toContainText('could not be loaded');
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await expect(servers(page)).toHaveCount(3);
  await page.unroute(files);
  expectProblems(page);
});

test('figures shrink to the room that is left on their slide, unless it scrolls', async ({ page }) => {
  const steps = 'servers 5\nleader S1\nput x=1\nsay "Done"';
  const slide = (style = '') => `<section style="display:flow-root;${style}"><p>Before</p>
    <div style="display:grid;grid-template-columns:1fr 1fr">${`<div>${block('', steps)}</div>`.repeat(2)}</div><p>After</p></section>`;
  await openPost(
    page,
    `<div class="reveal" style="--slide-height:600px;font-size:40px"><div class="slides" style="width:960px;scale:0.5">
    ${slide()}${slide('overflow:auto')}</div></div>`,
  );
  await expect(servers(page)).toHaveCount(20);
  const heightOf = (n: number) =>
    page
      .locator('.slides > section')
      .nth(n)
      .evaluate((one) => one.scrollHeight);
  await expect.poll(() => heightOf(0)).toBe(600);
  expect(await heightOf(1)).toBeGreaterThan(600);
});

test('a client whose read is refused has the colour of ordinary text, not of an error', async ({ page }) => {
  await openPost(page, block('one', 'servers 3\nleader S1\nstart\nget x leader-local via S2\nsay "Refused"'));
  await page.getByRole('button', { name: 'Next' }).click();
  const neutral = await page
    .locator('.log-index')
    .first()
    .evaluate((text) => getComputedStyle(text).fill);
  await expect(page.locator('.client.failed .body')).toHaveCSS('stroke', neutral);
});

test('a dark deck prints its background, so its figures stay dark on paper', async ({ page }) => {
  await openPost(page, block('one', 'servers 3'), {
    root: 'class="reveal-print" style="background:#111;color:#fff"',
  });
  await expect(servers(page)).toHaveCount(3);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('raft-playground')).toHaveCSS('color-scheme', 'dark');
  await page.emulateMedia({ media: null });
});

const FAILOVER = 'servers A B C\nleader A\nput x=1 to B\ncrash A\ntry elect C';

freshTest('the console says once why a scenario stays code', async ({ page }) => {
  const warnings: string[] = [];
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()));
  await openPost(page, block('cut', 'say "A leads …') + block('whole', 'servers 3'));
  await expect(servers(page)).toHaveCount(3);
  await expect(page.locator('#cut')).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  expect(warnings).toEqual([expect.stringContaining('ends with an ellipsis')]);
});

test('a player prints its end, unless the reader has chosen a stop', async ({ page }) => {
  await openPost(page, block('one', FAILOVER));
  await expect(servers(page)).toHaveCount(3);
  const figure = page.locator('raft-playground');
  await figure.evaluate((element) => {
    addEventListener('beforeprint', () => {
      document.title = element.shadowRoot?.querySelector('.figure-sentence')?.textContent ?? '';
    });
  });
  await page.pdf();
  await expect(page).toHaveTitle(/C cannot win/);
  await expect(figure).toHaveJSProperty('currentTime', 0);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(figure).toHaveJSProperty('paused', true);
  await page.pdf();
  await expect(page).toHaveTitle(/^A .*term 1/);
});

test('an Arabic caption runs from right to left, although it begins with a Latin name', async ({ page }) => {
  const text = 'servers A B C\nelect B by A\nsay "A يصوّت لصالح B"';
  await openPost(page, block('story', `#| story: true\n${text}`) + block('player', `#| at: end\n${text}`));
  for (const caption of ['.story-caption', '.figure-sentence'])
    await expect(page.locator(caption)).toHaveCSS('direction', 'rtl');
});

freshTest('the result of a move stays below the page’s sticky header', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const header = '<header style="position:sticky;top:0;height:96px;z-index:9">Site</header>';
  const story = '#| story: true\nservers A B C\nleader A\nput x=1 to B';
  await openPost(page, `${header}${block('one', story)}<p style="height:900px">`);
  await page.getByRole('button', { name: 'What if…?' }).click();
  for (const name of ['A crashes', 'Let it run']) await page.getByRole('button', { name }).first().click();
  const caption = page.locator('.variation figcaption', { hasText: 'B leads term 2' });
  await expect(caption).toBeInViewport();
  await page.evaluate(() => new Promise(requestAnimationFrame)); // the page scrolls after the rendering
  expect((await caption.boundingBox())?.y).toBeGreaterThanOrEqual(96);
});

test('a reader solves the puzzle in a code block, and the text below it stays in place @slow', async ({
  page,
}) => {
  const text = readFileSync('examples/puzzle.raft', 'utf8').replace('raft 1\n', '');
  await openPost(
    page,
    `<title>Post</title><h1>Post</h1>${block('puzzle', text)}<p id="below">More text</p>`,
    {
      root: 'lang="en"',
    },
  );
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const place = () => page.locator('#below').evaluate(({ offsetTop }: HTMLElement) => offsetTop);
  await press('Run for leader…');
  const before = await place();
  for (const name of ['Select C', 'Select D', 'Select E']) await press(name);
  expect(await accessibilityProblems(page)).toEqual([]);
  await press('C runs for leader and asks only D and E');
  await expect(page.getByRole('heading', { name: 'Your move' })).toBeFocused();
  for (const name of ['Replicate…', 'Select C', 'All of them']) await press(name);
  await expect(page.getByText('Solved in 2 moves')).toBeVisible();
  await expect(page.getByText('The author needs 2 moves.')).toBeVisible();
  expect(await place()).toBe(before);
  const [stage] = await Promise.all([page.context().waitForEvent('page'), press('Open in Raft Playground')]);
  await expect(stage.getByRole('region', { name: 'Puzzle' })).toContainText('Solved in 2 moves');
});

test('on a phone, Show a solution brings the solution’s first move into view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const text = readFileSync('examples/puzzle.raft', 'utf8').replace('raft 1\n', '');
  await openPost(page, `<title>Post</title><h1>Post</h1>${'<p>Text</p>'.repeat(8)}${block('puzzle', text)}`, {
    root: 'lang="en"',
  });
  for (const name of ['Hint', 'Show a solution']) await page.getByRole('button', { name }).click();
  await expect(page.getByRole('heading', { name: 'Move 1 of the solution' })).toBeFocused();
  await expect(page.getByRole('button', { name: /^C runs for leader/ })).toBeInViewport({ ratio: 0.99 });
});
