// Playwright's `test`, as the browser tests use it.

import { type Browser, test as base, expect, type Page } from '@playwright/test';

const problems = new WeakMap<Page, string[]>();

/** Ignores the console's errors so far, for tests that cause them on purpose. */
export const expectProblems = (page: Page): void => {
  problems.set(page, []);
};

const STILL = { reducedMotion: 'reduce' } as const;

/**
 * The tab that the tests of one worker use one after another. Each test loads the page anew, but the tab keeps the compiled code. That saves
 * two fifths of a short test's time.
 */
class SharedTab {
  readonly #browser: Browser;
  #page: Page | undefined;

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  async open(): Promise<Page> {
    if (this.#page !== undefined) return this.#page;
    const context = await this.#browser.newContext(STILL);
    this.#page = await context.newPage();
    this.#page.addInitScript = () => Promise.reject(new Error('Later tests would get it: use freshTest.'));
    return this.#page;
  }

  /** Removes all that a test has left behind. */
  async clean(): Promise<void> {
    const page = await this.open();
    const context = page.context();
    for (const other of context.pages()) if (other !== page) await other.close();
    for (const each of [page, context]) {
      await each.removeAllListeners(undefined, { behavior: 'ignoreErrors' });
      await each.unrouteAll({ behavior: 'ignoreErrors' });
    }
    await context.setOffline(false);
    await context.clearPermissions();
    await page.emulateMedia({ ...STILL, forcedColors: 'none', media: null });
    await page.goto('start/start.css'); // it has the origin of the page, and no script
    await page.mouse.move(-1, -1);
    await page.evaluate(() => [localStorage.clear(), sessionStorage.clear()]);
    const session = await context.newCDPSession(page);
    await session.send('Storage.clearDataForOrigin', {
      origin: new URL(page.url()).origin,
      storageTypes: 'indexeddb',
    });
    await session.send('Page.resetNavigationHistory');
    await session.detach();
  }
}

interface Fixtures {
  /** Whether the test may run in the shared tab. */
  sharesTab: boolean;
  /** The shared tab; `null` if the test needs a browser with other settings. */
  sharedPage: Page | null;
  failOnConsoleErrors: undefined;
}

/**
 * In these tests nothing plays by itself, and an error in the console is a failure. These are fixtures, because a hook in this file would
 * apply only to the first test file that a worker loads.
 */
export const test = base.extend<Fixtures, { sharedTab: SharedTab }>({
  contextOptions: STILL,
  sharesTab: [true, { option: true }],
  sharedTab: [({ browser }, use) => use(new SharedTab(browser)), { scope: 'worker' }],
  sharedPage: async (
    {
      sharesTab,
      sharedTab,
      contextOptions,
      hasTouch,
      bypassCSP,
      javaScriptEnabled,
      serviceWorkers,
      viewport,
      colorScheme,
    },
    use,
  ) => {
    const isUsual =
      contextOptions === STILL && !hasTouch && !bypassCSP && javaScriptEnabled && serviceWorkers === 'block';
    if (!sharesTab || !isUsual || viewport === null) return use(null);
    const page = await sharedTab.open();
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await use(page);
    await sharedTab.clean();
  },
  context: ({ context, sharedPage }, use) => use(sharedPage?.context() ?? context),
  page: async ({ context, sharedPage }, use) => use(sharedPage ?? (await context.newPage())),
  failOnConsoleErrors: [
    async ({ page }, use) => {
      const found: string[] = [];
      problems.set(page, found);
      page.on('console', (message) => message.type() === 'error' && found.push(message.text()));
      page.on('pageerror', (error) => found.push(error.message));
      await use(undefined);
      expect(problems.get(page), 'errors in the console').toEqual([]);
    },
    { auto: true },
  ],
});

/** A test in a browser that has never seen the page: for tests of loading, and for those that add scripts to the page. */
export const freshTest = test.extend({ sharesTab: false });

/** A test that only reads the built website, and opens no tab. */
export const fileTest = base;
