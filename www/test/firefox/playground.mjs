// Helpers for the tests in Firefox, which Playwright cannot operate: they start a browser, open the built page and use it.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import puppeteer from 'puppeteer-core';
import { findBrowser, findFirefox } from '../../../scripts/tasks/browser.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { strict } from '../browser/policy.mjs';
import { findByName, SELECTORS, singleClick } from '../cross-browser.mjs';

/** A browser to test. If it is not installed, `skip` says so, and its tests are skipped. */
const browser = (name, path) => ({
  name,
  path,
  skip: path === undefined && `${name} is not installed, and cannot be installed from here`,
});
export const CHROMIUM = browser('chrome', await findBrowser());
export const FIREFOX = browser('firefox', findFirefox());

/** Skips a test whose journey `npm test` has in Chromium. `npm run test:slow` runs it. */
export const SLOW = !process.env.SWEEP && 'only in npm run test:slow';

/** The key for shortcuts such as select all and paste. */
const COMMAND = process.platform === 'darwin' ? 'Meta' : 'Control';

const CHROMIUM_ARGS = [
  '--disable-gpu',
  '--force-prefers-reduced-motion',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

/** Starts a browser without a window. It prefers reduced motion, so a run stays at its first moment until a test moves it. */
export const launch = ({ name, path }) =>
  puppeteer.launch({
    browser: name,
    executablePath: path,
    headless: true,
    args: name === 'chrome' ? CHROMIUM_ARGS : [],
    extraPrefsFirefox: { 'ui.prefersReducedMotion': 1 },
  });

/**
 * Starts a browser and a server of the built page for all tests of the surrounding suite. `pageTest` defines a test that opens the page. The
 * test fails if the browser's console reports an error.
 */
export function browserSuite(kind) {
  const running = { browser: undefined, server: undefined };
  before(async () => {
    running.server = await serve(SITE, '0', strict);
    running.browser = await launch(kind);
  });
  after(async () => {
    await running.browser?.close();
    running.server?.close();
  });
  const pageTest = (title, steps, skip = false) =>
    test(title, { timeout: 240_000, skip }, async () => {
      const app = await Playground.open(running.browser, running.server.address);
      await steps(app);
      assert.deepEqual(app.problems, [], 'errors in the console');
      await app.page.close();
    });
  return { running, pageTest, slowPageTest: (title, steps) => pageTest(title, steps, SLOW) };
}

/**
 * Calls a function in the page until it returns something, and returns a handle to that. Under a strict Content-Security-Policy, Puppeteer's
 * `waitForFunction` does not work in the long-term version of Firefox.
 */
export async function until(page, find, ...args) {
  let problem = 'it returned nothing';
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(50)) {
    try {
      const handle = await page.evaluateHandle(find, ...args);
      if (await handle.evaluate((found) => Boolean(found))) return handle;
      await handle.dispose();
    } catch (error) {
      problem = error.message; // the page may just have opened another address
    }
  }
  throw new Error(`Waited 60 s for ${find} with ${JSON.stringify(args)}: ${problem}`);
}

/** Sets the size of the page. The long-term version of Firefox does so too, and then refuses to set the orientation of the screen. */
export async function resize(page, viewport) {
  await page.setViewport(viewport).catch((error) => {
    if (!error.message.includes('setScreenOrientationOverride')) throw error;
  });
}

/** An open playground. Its elements are found by their accessible names, which a screen reader reads aloud. */
export class Playground {
  /** @param {import('puppeteer-core').Browser} browser */
  constructor(browser) {
    this.browser = browser;
    this.problems = [];
  }

  /** Opens the page and waits until it is ready. An address that names no run gets the default scenario, and not the opening. */
  static async open(browser, address) {
    const app = new Playground(browser);
    await app.visit(address.endsWith('/') ? `${address}?view=workbench` : address);
    await app.find('button', /^S1, /);
    return app;
  }

  /**
   * Replaces the tab with a new one at this URL. Navigating would abort the modules that the old page is still loading, and Firefox reports
   * each of them as an error of the service worker.
   */
  async visit(address) {
    await this.page?.removeAllListeners('console').close();
    const page = await this.browser.newPage();
    this.page = page;
    page.on('pageerror', (error) => this.problems.push(error.message));
    page.on('console', (message) => message.type() === 'error' && this.problems.push(message.text()));
    await resize(page, { width: 1280, height: 800 });
    await page.goto(address);
    return page;
  }

  /** Waits for an element with this role and a name that matches, and returns it. */
  async find(role, name) {
    return (await until(this.page, findByName, SELECTORS[role], name.source)).asElement();
  }

  async has(role, name) {
    return (await this.count(role, name)) > 0;
  }

  /** The number of elements with this role and a name that matches. */
  count(role, name) {
    return this.page.evaluate(findByName, SELECTORS[role], name.source, true);
  }

  async click(role, name) {
    const box = await (await this.find(role, name)).boundingBox();
    const point = box ? { x: box.x + box.width / 2, y: box.y + box.height / 2 } : { x: 0, y: 0 };
    await singleClick(point, async () => (await this.find(role, name)).click());
    await this.drawn(); // until then, the buttons are those of the last selection
  }

  async press(key) {
    await this.page.keyboard.press(key);
    await this.drawn();
  }

  /** Replaces the text in the editor by typing. */
  async typeOver(name, text) {
    await (await this.find('field', name)).focus();
    await this.page.keyboard.down(COMMAND);
    await this.page.keyboard.press('a');
    await this.page.keyboard.up(COMMAND);
    await this.page.keyboard.type(text);
  }

  /** The text in the clipboard. Pastes it into a temporary field, because a page may not read the clipboard directly. */
  async clipboardText() {
    await this.page.evaluate(() => {
      const field = document.body.appendChild(document.createElement('textarea'));
      field.focus();
    });
    await this.page.keyboard.down(COMMAND);
    await this.press('v');
    await this.page.keyboard.up(COMMAND);
    return this.page.evaluate(() => {
      const field = document.querySelector('body > textarea');
      field.remove();
      return field.value;
    });
  }

  /** Presses a key until an element appears. The default key goes to the next notable event. */
  async pressUntil(role, name, key = 'n') {
    for (let n = 0; n < 60; n += 1) {
      if (await this.has(role, name)) return;
      await this.press(key);
    }
    throw new Error(`${name} did not appear`);
  }

  /** The centre of an element, in page coordinates. */
  async centre(role, name) {
    const { x, y, width, height } = await (await this.find(role, name)).boundingBox();
    return { x: x + width / 2, y: y + height / 2 };
  }

  /** Waits for the element that a selector finds, and returns its rectangle in page coordinates. */
  async box(selector) {
    const rectangle = await until(
      this.page,
      (s) => {
        const box = document
          .querySelector('raft-playground')
          .shadowRoot.querySelector(s)
          ?.getBoundingClientRect();
        return box && { x: box.x, y: box.y, width: box.width, height: box.height };
      },
      selector,
    );
    const { x, y, width, height } = await rectangle.jsonValue();
    return { x, y, width, height, centre: { x: x + width / 2, y: y + height / 2 } };
  }

  /** Drags the mouse along these points with the button pressed. */
  async drag(points) {
    const { mouse } = this.page;
    await mouse.move(points[0].x, points[0].y);
    await mouse.down();
    for (const { x, y } of points) await mouse.move(x, y, { steps: 5 });
    await mouse.up();
    await this.drawn();
  }

  /** Waits until the page has drawn the latest change. */
  drawn() {
    return this.page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done()))),
    );
  }

  /** The text of the element that a selector finds. */
  text(selector) {
    return this.page.evaluate(
      (s) => document.querySelector('raft-playground').shadowRoot.querySelector(s)?.textContent ?? '',
      selector,
    );
  }

  /** The time of the playhead. */
  timeMs() {
    return this.page.evaluate(() => document.querySelector('raft-playground').currentTime);
  }
}
