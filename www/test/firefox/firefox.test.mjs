// What differs between browsers, in Firefox: gestures, the editor, the clipboard, saved files, other origins and work offline. www/test/browser
// tests the rest in Chromium.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { initSync, linkOf } from '../../pkg/raft_wasm.js';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { strict } from '../browser/policy.mjs';
import {
  finishStoring,
  isAllStored,
  loseWriteMoveByMove,
  offlineFiles,
  STAGE_WITH_LEADER,
  useFiveControls,
} from '../cross-browser.mjs';
import { browserSuite, CHROMIUM, FIREFOX, launch, Playground, resize, SLOW, until } from './playground.mjs';

const LEADER = /^S\d, .*leader/;
const SPACE_TIME = '[data-picture=drawer] > svg';

describe('Firefox', { skip: FIREFOX.skip }, () => {
  const { running, pageTest, slowPageTest } = browserSuite(FIREFOX);

  slowPageTest(
    'a trace is read in a worker, kept and continued, and the file of raft judge opens',
    async (app) => {
      const page = await app.visit(`${running.server.address}?run`);
      const trace = join(process.cwd(), 'www/tools/judge/example.ndjson');
      const inPage = (selector, text) =>
        [...document.querySelector('raft-run, [data-runs]').shadowRoot.querySelectorAll(selector)].find(
          (one) => one.textContent.includes(text),
        );
      const find = async (selector, text = '') => (await until(page, inPage, selector, text)).asElement();
      await (await find('input[type=file]')).uploadFile(trace);
      await (await find('button', 'Keep')).click();
      await find('button', 'Kept');
      await page.reload();
      await (await find('button', 'What should have happened?')).click();
      await find('.outcome', 'The leader S0 has the committed entry 7.');
      const file = join(mkdtempSync(join(tmpdir(), 'raft-trace-')), 'failure.html');
      assert.throws(() => execFileSync(cargoTarget('debug/raft'), ['judge', trace, '--html', file]), {
        status: 1,
      });
      await page.goto(`file://${file}`);
      await find('.entry', 'x=149');
    },
  );

  slowPageTest('each of the five controls of the stage takes one click, tap or key', async (app) => {
    const page = await app.visit(running.server.address + STAGE_WITH_LEADER);
    const tap = async (name) => {
      const { x, y } = await app.centre('button', name);
      await page.touchscreen.tap(x, y);
    };
    for (const press of [(name) => app.click('button', name), tap, (_, key) => app.press(key)]) {
      await useFiveControls(app, press);
    }
  });

  pageTest('Your own case loses a write, with the same fingerprint as on the command line', async (app) => {
    await app.visit(running.server.address + OWN_CASE_URL);
    await loseWriteMoveByMove(app, async (inPage) => (await until(app.page, inPage)).jsonValue());
  });

  pageTest('leaving full screen reveals no later move, and a second Escape ends the talk', async (app) => {
    const run = '#raft+1/leader+S1/start/move-by-move/move/crash+S1/move/restart+S1/view=stage/present=1';
    const page = await app.visit(running.server.address + run);
    await app.find('button', /^Stop presenting$/);
    await app.click('button', /^Next step$/);
    await until(page, () => document.fullscreenElement);
    await app.press('Escape');
    await until(page, () => !document.fullscreenElement);
    await app.find('text', /Press Esc again/);
    assert.doesNotMatch(await app.text('.page'), /restart S1/i);
    await app.press('PageDown');
    await app.press('F5');
    await until(page, () => document.fullscreenElement);
    assert.match(await app.text('h1'), /^1 Crash the leader, S1/);
    // Firefox may keep the Escape that ends full screen to itself. The page then sees only the change.
    await page.evaluate(() => document.exitFullscreen());
    await app.find('text', /Press Esc again/);
    await app.press('Escape');
    await app.find('button', /^Present$/);
  });

  slowPageTest('a run plays to its end, and on to a new leader after a crash', async (app) => {
    for (let n = 0; n < 3; n += 1) await app.press('+');
    await app.click('button', /^Play$/);
    await app.find('button', /^Play again$/);
    await app.find('text', /All five servers have the same log/);
    await app.click('button', LEADER);
    await app.click('button', /^Crash$/);
    await app.find('text', /^S\d now leads, and x=10 survives/);
  });

  slowPageTest(
    'a loop around a server offers to split it off, and a line between two servers cuts their link',
    async (app) => {
      await app.pressUntil('button', LEADER);
      const { x, y } = await app.centre('button', /^S1, /);
      const loop = [
        [-60, -28],
        [60, -28],
        [60, 40],
        [-60, 40],
      ];
      await app.drag(loop.map(([right, down]) => ({ x: x + right, y: y + down })));
      await app.click('button', /^Split off$/);
      await app.find('text', /^1( of |\/)5/);
      await app.press('h');
      await app.press('Escape');
      await app.drag([await app.centre('button', /^S2, /), await app.centre('button', /^S5, /)]);
      await app.find('button', /^Link S2 to S5, cut in this direction/);
    },
  );

  slowPageTest(
    'an election timer can be dragged to zero, and messages dropped, held, duplicated and delivered at once',
    async (app) => {
      const { centre, width } = await app.box('.server .body');
      const radius = width / 2 + 6;
      const ring = [
        [-1, 0],
        [-0.7, 0.7],
        [0.7, 0.7],
        [1, 0],
        [0.05, -1],
      ];
      await app.drag(
        ring.map(([right, down]) => ({ x: centre.x + right * radius, y: centre.y + down * radius })),
      );
      await app.find('button', /^S1, .*candidate/);
      await app.visit(`${running.server.address}#raft+1/seed+1/set+latency+10ms/0ms+timeout+S1/at=8ms`);
      const apply = async (to, action) => {
        const { centre } = await app.box(`[aria-label^="S1 to ${to}, "] .hit`);
        await app.page.mouse.click(centre.x, centre.y);
        await app.drawn(); // the buttons of the last message are gone
        await app.click('button', action);
      };
      await apply('S2', /^Drop$/);
      await app.find('button', /^S1 to S2, lost$/);
      await apply('S3', /^Hold$/);
      await app.find('button', /^S1 to S3, .*, held/);
      await apply('S4', /^Duplicate$/);
      await until(
        app.page,
        () =>
          document.querySelector('raft-playground').shadowRoot.querySelectorAll('[aria-label^="S1 to S4, "]')
            .length === 2,
      );
      await apply('S5', /^Deliver now$/);
      await app.find('button', /^S5, .*voted for S1/);
      await app.find('button', /^Undo “Deliver /);
    },
  );

  pageTest(
    'the space-time diagram pans and zooms with wheel, mouse and fingers, and shows the causes of an event',
    async (app) => {
      await app.pressUntil('button', LEADER);
      const { x, y, width } = await app.box(SPACE_TIME);
      const at = (part) => ({ x: x + width * part, y: y + 75 });
      const ticks = () => app.text(SPACE_TIME);
      const changesTicks = async (gesture) => {
        const before = await ticks();
        await gesture();
        await app.drawn();
        assert.notEqual(await ticks(), before);
      };
      const { mouse, touchscreen } = app.page;
      await mouse.move(at(0.5).x, at(0.5).y);
      await changesTicks(() => mouse.wheel({ deltaX: 200 }));
      await changesTicks(() => app.drag([at(0.5), at(0.7)]));
      await changesTicks(async () => {
        await app.page.keyboard.down('Control');
        await mouse.wheel({ deltaY: 240 });
        await app.page.keyboard.up('Control');
      });
      await changesTicks(async () => {
        const finger = await touchscreen.touchStart(at(0.6).x, at(0.6).y);
        for (const part of [0.55, 0.45, 0.35]) await finger.move(at(part).x, at(part).y);
        await finger.end();
      });
      await changesTicks(async () => {
        const fingers = [
          await touchscreen.touchStart(at(0.4).x, at(0.4).y),
          await touchscreen.touchStart(at(0.6).x, at(0.6).y),
        ];
        await fingers[0].move(at(0.3).x, at(0.3).y);
        await fingers[1].move(at(0.7).x, at(0.7).y);
        for (const finger of fingers) await finger.end();
      });
      await app.press('0');
      await (await app.find('button', /leader, term/)).evaluate((mark) => mark.focus());
      await app.press('Enter');
      await until(app.page, () =>
        document.querySelector('raft-playground').shadowRoot.querySelector('.chain')?.getAttribute('d'),
      );
      await app.find('text', /Elected with 3 of 5 votes, a majority/);
    },
  );

  pageTest(
    'the editor reports and corrects an error, and shows the commands given on the page',
    async (app) => {
      await app.click('tab', /^Script$/);
      await app.typeOver(/^Scenario$/, 'raft 1\nservers 3\n@100ms crsh S1\n');
      await app.find('text', /line 3, column 8/i);
      await app.click('button', /^Write @100ms crash S1$/);
      await app.find('status', /^This text is running$/);
      assert.equal(await app.count('button', /^S\d, /), 3);
      await app.click('button', /^S2, /);
      await app.click('button', /^Crash$/);
      // The later command belongs to another variation, so this text has it as a comment.
      assert.match(await app.text('.cm-content'), /^raft 1servers 3@\d+(us|ms) crash S2# @100ms crash S1$/);
      await (await app.find('field', /^Scenario$/)).focus();
      await app.page.keyboard.press('ArrowDown'); // the correction has left the cursor on its line
      await app.page.keyboard.type('@2s rest');
      await app.find('option', /^restart/);
    },
  );

  pageTest('a copied link opens the same run, and diagrams and the trace are saved', async (app) => {
    await app.pressUntil('button', LEADER);
    await app.page.click('.site-share');
    await until(app.page, () =>
      /\/is=\w{8}\//.test(
        document.querySelector('raft-playground').shadowRoot.querySelector('.share-text')?.value ?? '',
      ),
    );
    await app.click('button', /^Copy link$/);
    await app.find('status', /^Copied$/);
    await app.press('Escape');
    const copied = await app.clipboardText();
    assert.match(copied, /^http\S+#raft\+1\/by=[\d.]+\/is=\w{8}\/\S+\/at=[\d.]+ms\/since=0ms/);
    const at = await app.timeMs();
    await app.visit(copied);
    await app.find('button', LEADER);
    assert.equal(await app.timeMs(), at);
    await app.press('x');
    for (const [name, file] of [
      [/^Cluster: SVG$/, 'cluster\\.svg'],
      [/^Cluster: PNG$/, 'cluster\\.png'],
      [/^Cluster: Animated SVG$/, 'cluster\\.animated\\.svg'],
      [/^Trace: JSON Lines$/, 'trace\\.jsonl'],
    ]) {
      await app.click('button', name);
      await app.find('text', new RegExp(`^Saved first-value\\.${file}, `));
    }
  });

  pageTest('the program in a link runs as on the command line', async (app) => {
    const read = (file) => readFileSync(`crates/raft-program/tests/${file}`);
    initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
    const link = linkOf(read('programs/mistakes.raft').toString());
    const [, fingerprint] = /^mistakes (\w{8})/m.exec(read('fingerprints.txt'));
    await app.visit(`${running.server.address}#${link}/at=2000ms`);
    await until(app.page, (is) => location.hash.includes(`/is=${is}`), fingerprint);
  });

  test('the element works on a page of another origin with a strict policy, and sends it events', {
    skip: SLOW,
    timeout: 180_000,
  }, async () => {
    const ownServer = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
    const policy = `default-src 'none'; script-src ${ownServer.address} 'wasm-unsafe-eval'; connect-src ${ownServer.address}; img-src data:`;
    const folder = mkdtempSync(join(tmpdir(), 'embed-'));
    writeFileSync(
      join(folder, 'index.html'),
      `<!doctype html><title>A post</title><link rel="icon" href="data:,">
      <script type="module" src="${ownServer.address}embed/raft-playground.js"></script>
      <raft-playground>raft 1;servers 3;@0ms timeout S1;@3s end</raft-playground>`,
    );
    const otherServer = await serve(folder, '0', { 'Content-Security-Policy': policy });
    const app = await Playground.open(running.browser, otherServer.address);
    await resize(app.page, { width: 1280, height: 620 }); // as high as the element, so that the keys go to it
    await app.page.evaluate(() => {
      window.received = [];
      addEventListener('raft-event', ({ detail }) => window.received.push(detail.event.type));
    });
    await app.pressUntil('button', LEADER);
    await app.click('button', LEADER);
    await app.click('button', /^Crash$/);
    await app.find('button', /^S1, .*crashed/);
    const received = await app.page.evaluate(() => window.received);
    assert.ok(received.includes('Crashed'), received.join());
    assert.deepEqual(app.problems, [], 'errors in the console');
    await app.page.close();
    otherServer.close();
    ownServer.close();
  });

  /** Adds a slow network's latency to each file. */
  const serveSlowly = (port) =>
    serve(SITE, port, strict, (path) => (/(\/|playground\.html)$/.test(path) ? undefined : sleep(150)));

  test('at 150 ms a request, the stage works offline after a short visit, and the manual’s button stores the rest', {
    timeout: 480_000,
  }, async (t) => {
    const first = await serveSlowly('0');
    t.after(first.close);
    const page = await running.browser.newPage();
    await page.goto(first.address);
    while ((await page.evaluate(finishStoring, 'visited')).extent !== 'stage')
      await sleep(500, null, { signal: t.signal });
    await page.close();
    first.close();
    const app = new Playground(running.browser);
    await app.visit(first.address + STAGE_WITH_LEADER);
    await useFiveControls(app, (name) => app.click('button', name));

    const second = await serveSlowly(new URL(first.address).port);
    t.after(second.close);
    await app.page.goto(`${second.address}docs/playground.html#offline`);
    await until(app.page, () => !document.querySelector('[name=store]').hidden);
    await app.page.click('[name=store]');
    const files = await offlineFiles(second.address);
    while (!(await app.page.evaluate(isAllStored, files))) await sleep(2_000, null, { signal: t.signal });
    second.close();
    await app.page.goto(`${first.address}questions/up-to-date-vote`);
    await until(app.page, () => document.querySelector('.story-panel'));
    await app.page.close();
  });

  test('the page requests nothing from other hosts, and works offline once it is stored', {
    skip: SLOW,
    timeout: 180_000,
  }, async () => {
    const ownServer = await serve(SITE, '0', strict);
    const page = await running.browser.newPage();
    const origins = new Set();
    page.on('request', (request) => origins.add(new URL(request.url()).origin));
    await page.goto(ownServer.address);
    await until(page, () => navigator.serviceWorker.controller !== null);
    await page.evaluate(finishStoring, 'website');
    await until(page, isAllStored, await offlineFiles(ownServer.address));
    assert.deepEqual(
      [...origins].filter((origin) => origin.startsWith('http')),
      [new URL(ownServer.address).origin],
    );
    await page.close();
    ownServer.close();
    await assert.rejects(fetch(ownServer.address), 'the server must be stopped');
    const app = await Playground.open(running.browser, ownServer.address);
    await app.pressUntil('button', LEADER);
    await app.click('button', LEADER);
    await app.click('button', /^Crash$/);
    await app.pressUntil('button', /^S\d, .*crashed/);
    await app.click('tab', /^Script$/);
    await app.find('field', /^Scenario$/);
    await app.find('status', /^This text is running$/);
    assert.equal(await app.count('text', /could not be loaded/), 0);
    await app.page.close();
  });
});

test('a link made in one browser gives the same run in the other and on the command line', {
  skip: FIREFOX.skip || CHROMIUM.skip || SLOW,
  timeout: 360_000,
}, async () => {
  const server = await serve(SITE, '0', strict);
  const { link, clock } = await inBrowser(CHROMIUM, server.address, async (app) => {
    await app.pressUntil('button', LEADER);
    await app.click('button', LEADER);
    await app.click('button', /^Crash$/);
    await app.find('button', /^S\d, .*crashed/);
    await until(app.page, () => /\/is=.*crash\+S\d/.test(location.hash));
    return { link: await app.page.evaluate(() => location.href), clock: await app.timeMs() };
  });
  await inBrowser(FIREFOX, link, async (app) => {
    await app.find('button', /^S\d, .*crashed/);
    assert.equal(await app.timeMs(), clock);
    await until(app.page, (was) => location.href !== was || performance.now() > 4000, link);
    assert.equal(
      await app.page.evaluate(() => location.href),
      link,
      'the address must keep the same fingerprint',
    );
    assert.equal(await app.count('text', /different/), 0);
  });
  const output = execFileSync(cargoTarget('debug/raft'), ['run', link], { encoding: 'utf8' }); // the Rust tests have built it
  assert.match(output, new RegExp(`fingerprint ${/is=([\da-f]{8})\//.exec(link)?.[1]}`));
  server.close();
});

/** Opens an address in a new browser and does these steps. Fails if the console reports an error. */
async function inBrowser(kind, address, steps) {
  const browser = await launch(kind);
  try {
    const app = await Playground.open(browser, address);
    const result = await steps(app);
    assert.deepEqual(app.problems, [], 'errors in the console');
    return result;
  } finally {
    await browser.close();
  }
}

test('a link has the same tables for regions in both browsers', {
  skip: FIREFOX.skip || CHROMIUM.skip || SLOW,
  timeout: 240_000,
}, async (t) => {
  const server = await serve(SITE, '0', strict);
  t.after(() => server.close());
  const link = `${server.address}?scenario=around-the-world&view=stage&at=900ms&panel=reads`;
  const readTables = () => {
    const root = document.querySelector('raft-playground')?.shadowRoot;
    return root?.querySelector('.placement-tables[aria-busy=false]')?.textContent;
  };
  const tablesIn = (kind) =>
    inBrowser(kind, link, async (app) => (await until(app.page, readTables)).jsonValue());
  const tables = await tablesIn(CHROMIUM);
  assert.match(tables, /A write99\sms192\sms268\sms/);
  assert.equal(await tablesIn(FIREFOX), tables);
});
