// The embedded element: www/test/embeds is served from one origin, the built files from another.

import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { hosts } from './hosts.ts';
import { expect, freshTest, openShareOptions, scenarioTitle, test } from './page.ts';

const embedded = (page: Page, id: string) => page.locator(`raft-playground#${id}`);

test('five elements on a page of another origin share one script @long', async ({ page }) => {
  const { blog, close } = await hosts();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(new URL(request.url()).pathname));
  await page.goto(blog);
  await expect(embedded(page, 'content').getByRole('button', { name: /^S1, / })).toBeVisible();
  await expect(embedded(page, 'content').getByText('An election, from the first timeout on.')).toBeVisible();
  // Elements out of sight are not loaded yet.
  await expect(embedded(page, 'tiny').getByRole('button', { name: /^S1, / })).toHaveCount(0);
  await embedded(page, 'src').scrollIntoViewIfNeeded();
  await expect(embedded(page, 'src').getByRole('button', { name: /^S5, / })).toBeVisible();
  await expect(embedded(page, 'src').getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(scenarioTitle(embedded(page, 'src'))).toHaveCount(0);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(page.locator('iframe')).toHaveAttribute('height', '420'); // the height that the frame asked for
  await embedded(page, 'themed').scrollIntoViewIfNeeded();
  await expect(embedded(page, 'themed').getByText('Logs').first()).toBeVisible();
  const colorScheme = (id: string) =>
    embedded(page, id).evaluate((element) => getComputedStyle(element).colorScheme);
  expect(await colorScheme('themed')).toBe('dark');
  await embedded(page, 'tiny').scrollIntoViewIfNeeded();
  await expect(embedded(page, 'tiny').getByRole('button', { name: /^S1, / })).toBeVisible();
  expect(requests.filter((path) => path.endsWith('/raft-playground.js'))).toHaveLength(1);
  close();
});

test('the address of a frame can name the address of a scenario, a link and a poster @slow', async ({
  page,
}) => {
  const scenario = 'raft 1\ntitle Mine\nservers 7\n@1s end\n';
  await page.route('**/mine.raft', (route) => route.fulfill({ body: scenario }));
  await page.goto('./?embed&src=mine.raft&poster=data:,');
  await expect(page.getByRole('button', { name: /^S7, / })).toBeVisible();
  await expect(page.locator('raft-playground')).toHaveAttribute('poster', 'data:,');
  await page.goto(`./?embed&link=${encodeURIComponent('raft+1/servers+4/1s+end')}`);
  await expect(page.getByRole('button', { name: /^S4, / })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S5, / })).toHaveCount(0);
});

test('the single-file element makes no further requests', async ({ page }) => {
  const folder = mkdtempSync(join(tmpdir(), 'embed-'));
  copyFileSync(`${SITE}/embed/raft-playground.whole.js`, join(folder, 'raft.js'));
  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html><title>A post</title><link rel="icon" href="data:,"><script type="module" src="raft.js"></script>
    <raft-playground scenario="split-vote"></raft-playground>`,
  );
  const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; img-src data:";
  const { address, close } = await serve(folder, '0', { 'Content-Security-Policy': policy });
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(address);
  const first = page.getByRole('button', { name: /^S1, / });
  await first.click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(page.getByRole('button', { name: /^S1, .*crashed/ })).toBeVisible();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByRole('button', { name: /^S1, .*crashed/ })).toHaveCount(0);
  expect(requests.filter((url) => url.startsWith('http'))).toEqual([address, `${address}raft.js`]);
  close();
});

freshTest('an embedded element sends events to its page and links to the playground', async ({ page }) => {
  const { blog, close } = await hosts();
  await page.addInitScript(() => {
    const events: { type: string; detail: Record<string, unknown> }[] = [];
    Object.assign(window, { events });
    for (const type of ['raft-change', 'raft-event', 'raft-violation'])
      window.addEventListener(type, (event) => events.push({ type, detail: (event as CustomEvent).detail }));
  });
  await page.goto(blog);
  const there = embedded(page, 'content');
  await expect(there.getByRole('button', { name: /^S1, / })).toBeVisible();
  await page.evaluate(() =>
    document.querySelector('#content')?.shadowRoot?.querySelector<HTMLElement>('[aria-label=Play]')?.click(),
  );
  const events = () =>
    page.evaluate(
      () => (window as never as { events: { type: string; detail: Record<string, never> }[] }).events,
    );
  await expect.poll(async () => (await events()).map(({ type }) => type)).toContain('raft-event');
  expect((await events()).find(({ type }) => type === 'raft-change')?.detail).toMatchObject({
    scenario: expect.stringContaining('title An election'),
    branch: 0,
  });
  const open = there.getByRole('link', { name: 'Open in Raft Playground' });
  expect(decodeURIComponent((await open.getAttribute('href')) ?? '')).toContain('title+An+election');
  const remix = there.getByRole('link', { name: 'Remix' });
  await expect(remix).toHaveAttribute('href', /\?edit#raft\+1\/by=\S+\/title\+An\+election[\w+/.=-]*$/);
  await expect(open).toHaveAttribute('href', /\/#raft\+1\/by=\S+\/title\+An\+election/);
  close();
});

/** Records the events of all elements on the page, and returns a function that reads them. */
async function recordEvents(
  page: Page,
): Promise<(type: string, id?: string) => Promise<Record<string, unknown>[]>> {
  await page.addInitScript(() => {
    const events: { type: string; id: string; detail: Record<string, unknown> }[] = [];
    Object.assign(window, { events });
    for (const type of ['raft-change', 'raft-event', 'raft-violation'])
      window.addEventListener(type, (event) =>
        events.push({ type, id: (event.target as Element).id, detail: (event as CustomEvent).detail }),
      );
  });
  return (type, id) =>
    page.evaluate(
      ([type, id]) =>
        (
          window as never as { events: { type: string; id: string; detail: Record<string, unknown> }[] }
        ).events
          .filter((one) => one.type === type && (id === undefined || one.id === id))
          .map(({ detail }) => detail),
      [type, id] as const,
    );
}

/** Adds an element to the page. */
const addElement = (page: Page, attributes: Record<string, string>, text = '') =>
  page.evaluate(
    ([attributes, text]) => {
      const element = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
      element.textContent = text;
      document.body.append(element);
    },
    [attributes, text] as const,
  );

freshTest('commands cause events at once, and playback leaves out no event @slow', async ({ page }) => {
  const { empty, close } = await hosts();
  const events = await recordEvents(page);
  await page.goto(empty);
  const text = 'raft 1\nservers 3\nseed 7\n@400ms C1 put x=1\n@1s crash S2\n@1500ms end';
  for (const id of ['slow', 'quick']) {
    await addElement(page, { id, speed: '1' }, text);
    await expect(embedded(page, id).getByRole('button', { name: /^S1, / })).toBeVisible();
  }
  await embedded(page, 'slow').getByRole('button', { name: 'Play' }).click();
  await embedded(page, 'quick').getByRole('slider', { name: 'Time' }).press('End');
  const of = async (id: string) => (await events('raft-event', id)).map(({ seq }) => seq);
  await expect.poll(async () => (await of('quick')).length).toBeGreaterThan(8);
  await expect.poll(() => of('slow')).toEqual(await of('quick'));
  // A command changes the text and causes an event at the same time.
  await embedded(page, 'quick').getByRole('button', { name: /^S1, / }).click();
  await embedded(page, 'quick').getByRole('button', { name: 'Crash', exact: true }).click();
  await expect
    .poll(async () => (await events('raft-event', 'quick')).at(-1))
    .toMatchObject({ event: { type: 'Crashed' } });
  expect((await events('raft-change', 'quick')).at(-1)).toMatchObject({
    scenario: expect.stringContaining('crash S1'),
  });
  expect(await of('quick')).toHaveLength((await of('slow')).length + 1); // events that both branches share are sent once
  close();
});

test('shortcuts apply to the element with the focus, and a key that presses a button has no other effect', async ({
  page,
}) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  await addElement(page, { id: 'one', view: 'cluster' });
  const one = embedded(page, 'one');
  await one.getByRole('button', { name: /^S1, / }).focus();
  for (const key of ['2', 'c', '3']) await page.keyboard.press(key);
  await one.getByRole('button', { name: 'Play' }).press(' ');
  await expect(one.getByTitle(/\(Space\)$/)).toHaveAccessibleName('Pause'); // the space bar did not also toggle playback
  await expect(one.getByRole('button', { name: /^S2, .*crashed/ })).toBeVisible();
  await expect(one.getByRole('button', { name: /^S3, / })).toHaveAttribute('aria-pressed', 'true');
  await expect(one.getByRole('button', { name: /^S1, .*crashed/ })).toHaveCount(0);
  close();
});

test('the title row fits into an embedded element on a phone', async ({ page }) => {
  const { empty, close } = await hosts();
  for (const width of [390, 360]) {
    await page.setViewportSize({ width, height: 700 });
    await page.goto(empty);
    await addElement(page, { id: 'all' });
    await expect(embedded(page, 'all').getByRole('button', { name: 'Details' })).toBeVisible();
    const [room, needed] = await embedded(page, 'all')
      .locator('.title-row')
      .evaluate((head) => [head.clientWidth, head.scrollWidth]);
    expect(needed, `at ${width}`).toBeLessThanOrEqual(room ?? 0);
  }
  close();
});

test('the single-file page opens without a server', async ({ page }) => {
  await page.goto(pathToFileURL(`${SITE}/raft-playground.html`).href);
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await page.getByRole('button', { name: /^S1, / }).click();
  await page
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click();
  await expect(page.getByRole('button', { name: /^S1, .*crashed/ })).toBeVisible();
});

test('an unknown scenario causes an error message, and an author’s own scenario is not marked as changed', async ({
  page,
}) => {
  const tags = `<raft-playground id="none" scenario="no-such"></raft-playground>
    <raft-playground id="own">raft 1;title My own;@1s end</raft-playground>`;
  await page.route('**/post.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>Post</title><script type="module" src="embed/raft-playground.js"></script>${tags}`,
    }),
  );
  await page.goto('post.html');
  await expect(embedded(page, 'none').getByText('There is no scenario named “no-such”')).toBeVisible();
  await embedded(page, 'own').scrollIntoViewIfNeeded();
  await expect(scenarioTitle(embedded(page, 'own'))).toHaveText('My own');
});

test('the page controls the element like a video', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  await addElement(page, { id: 'a', at: '600ms', view: 'cluster' }, 'raft 1\nservers 3\nseed 7\n@3s end');
  const there = embedded(page, 'a');
  await expect(there.getByRole('button', { name: /^S1, / })).toBeVisible();
  type Media = HTMLElement &
    Record<'play' | 'pause', () => Promise<void>> & {
      currentTime: number;
      paused: boolean;
      command(line: string): Promise<void>;
    };
  const ask = <T>(what: (element: Media) => T) => there.evaluate(what as (element: HTMLElement) => T);
  await expect.poll(() => ask(({ currentTime }) => currentTime)).toBe(600);
  await ask((element) => element.command('crash S2'));
  await expect(there.getByRole('button', { name: /^S2, .*crashed/ })).toBeVisible();
  await ask((element) => element.setAttribute('playing', ''));
  await expect.poll(() => ask(({ paused }) => paused)).toBe(false);
  await ask((element) => element.pause());
  await expect.poll(() => ask(({ paused }) => paused)).toBe(true);
  await ask((element) => {
    element.currentTime = 0;
  });
  await expect(there.getByRole('button', { name: /^S2, .*crashed/ })).toHaveCount(0);
  await ask((element) => {
    element.textContent = '';
    element.setAttribute('scenario', 'leader-crash');
  });
  await expect(there.getByRole('button', { name: /^S5, / })).toBeVisible();
  close();
});

test('keys that the element uses do not reach the page around it', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  await addElement(page, { id: 'a', view: 'cluster' });
  const first = embedded(page, 'a').getByRole('button', { name: /^S1, / });
  await first.focus();
  await page.evaluate(() => {
    const heard: string[] = [];
    Object.assign(window, { heard });
    document.addEventListener('keydown', ({ key }) => heard.push(key));
  });
  for (const key of ['n', 'ArrowRight', ' ', 'F2']) await page.keyboard.press(key);
  expect(await page.evaluate(() => (window as never as { heard: string[] }).heard)).toEqual(['F2']);
  close();
});

test('the scenario can be a code block or paragraphs, as Markdown makes them', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  const scenario = 'raft 1\nservers 2\n@100ms say “Two servers”';
  await page.evaluate((scenario) => {
    const [first, ...rest] = scenario.split('\n');
    document.body.innerHTML = `<div><raft-playground id="code" view="cluster"><pre><code>${scenario}</code></pre></raft-playground></div>
      <raft-playground id="text" view="cluster"><p>${first}</p>\n<p>${rest.join('\n')}</p></raft-playground>
      <raft-playground id="lines" view="cluster"><pre>${scenario.replaceAll('\n', '<br>')}</pre></raft-playground>`;
    (document.body.firstElementChild as HTMLElement).style.display = 'flex';
  }, scenario);
  for (const id of ['code', 'text', 'lines']) {
    await embedded(page, id).scrollIntoViewIfNeeded();
    await expect(embedded(page, id).getByRole('button', { name: /^S\d, / })).toHaveCount(2);
    expect((await embedded(page, id).boundingBox())?.width, 'also in a flex container').toBeGreaterThan(600);
  }
  close();
});

freshTest('paper shows playgrounds that nobody has scrolled to @slow', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.addInitScript(() => {
    const { instantiateStreaming } = WebAssembly;
    WebAssembly.instantiateStreaming = async (...given) => {
      const module = await instantiateStreaming(...given);
      document.title = 'The engine is ready';
      return module;
    };
  });
  await page.goto(empty);
  await page.evaluate(() => {
    document.body.innerHTML = `<div></div>
      <raft-playground view="cluster">raft 1\nservers 2</raft-playground>
      <raft-playground view="cluster" scenario="leader-crash"></raft-playground>`;
    (document.body.firstElementChild as HTMLElement).style.height = '3000px';
    // What is ready in time is complete before the next listener is called.
    addEventListener('beforeprint', () => {
      const servers = Array.from(
        document.querySelectorAll('raft-playground'),
        ({ shadowRoot }) => shadowRoot?.querySelectorAll('svg.cluster [aria-label^="S"]').length,
      );
      document.title = `Servers: ${servers}`;
    });
  });
  await expect(page).toHaveTitle('The engine is ready');
  const scripts = () =>
    performance
      .getEntriesByType('resource')
      .filter(({ name }) => /assets\/(drawer|later-sheets|catalog-files)/.test(name));
  await expect.poll(() => page.evaluate(`(${scripts})().length`)).toBe(3);
  await page.evaluate(`Promise.all((${scripts})().map(({ name }) => import(name)))`);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText('Starting the cluster').first()).toBeHidden();
  const first = page.locator('raft-playground').first();
  expect((await first.boundingBox())?.height, 'only its text').toBeLessThan(200);
  await page.emulateMedia({ media: null });
  await page.pdf();
  await expect(page).toHaveTitle('Servers: 2,5');
  close();
});

freshTest(
  'paper shows a figure and a stage from files, although nobody has scrolled to them',
  async ({ page }) => {
    const { empty, close } = await hosts();
    await page.route('**/figure.raft', (route) => route.fulfill({ body: '#| show: cluster\nservers 2' }));
    await page.route('**/stage.raft', (route) => route.fulfill({ body: 'servers 4' }));
    await page.goto(empty);
    const script = await page.locator('script').getAttribute('src'); // the page's policy allows only its host
    await page.evaluate(
      (host) => {
        document.body.innerHTML = `<div></div>
      <raft-playground src="${host}/figure.raft"></raft-playground>
      <raft-playground src="${host}/stage.raft"></raft-playground>`;
        (document.body.firstElementChild as HTMLElement).style.height = '3000px';
      },
      new URL(script ?? '').origin,
    );
    await expect(page.locator('svg.cluster')).toHaveCount(2);
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('svg.cluster [aria-label^="S"]').filter({ visible: true })).toHaveCount(6);
    close();
  },
);

test('Share leads to the playground, not to the page around the element @slow', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  const script = (await page.locator('script').getAttribute('src')) ?? '';
  await page.evaluate(() => {
    document.body.innerHTML = '<raft-playground id="one" scenario="leader-crash"></raft-playground>';
  });
  const text = () => page.getByLabel('Text to copy').inputValue();
  const setHome = (home: string) =>
    embedded(page, 'one').evaluate((one, home) => one.setAttribute('home', home), home);
  await page.getByRole('button', { name: /^Share/ }).click();
  await expect.poll(text).toContain(`${new URL('..', script)}#raft+1/`);
  await page.getByRole('button', { name: 'Embed', exact: true }).click();
  await openShareOptions(page);
  await expect(page.getByRole('link', { name: 'Edit this run' })).toHaveAttribute(
    'href',
    /\/\?editor&steps#raft\+1\//,
  );
  await page.getByRole('button', { name: 'Copy HTML' }).click();
  await expect.poll(text).toContain(`src="${script}"`);
  await setHome('/raft');
  await expect.poll(text).toContain(`href="${new URL('/raft/', empty)}#raft+1/`);
  await setHome('');
  await expect(page.getByText('This page does not name a playground')).toBeVisible();
  close();
});

test('calls wait for a seek that goes on in slices @slow', async ({ page }) => {
  const { empty, close } = await hosts();
  await page.goto(empty);
  const seen = await page.evaluate(async () => {
    await customElements.whenDefined('raft-playground');
    const element = document.createElement('raft-playground');
    element.textContent = 'raft 1';
    document.body.append(element);
    void element.seek(300_000);
    const results = await Promise.all([element.command('crash S99'), element.command('crash S1')]);
    const commandedMs = Math.round(element.currentTime);
    await element.seek(600_000);
    return [results.map(({ ok }) => ok), commandedMs, element.currentTime];
  });
  expect(seen).toEqual([[false, true], 300_000, 600_000]);
  close();
});
