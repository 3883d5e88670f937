import { existsSync, readFileSync } from 'node:fs';
import { defineConfig } from '@playwright/test';
import { findBrowser } from './scripts/tasks/browser.mjs';

// Chromium's sandbox does not work as root, nor where the system forbids user namespaces to unknown programs.
const restriction = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';
const restricted = existsSync(restriction) && readFileSync(restriction, 'utf8').trim() === '1';
const chromiumSandbox = process.getuid?.() !== 0 && !restricted;
const executablePath = await findBrowser();

export default defineConfig({
  projects: [
    // `npm test`: each main way through the page once. Only the engine, the page, Learn and some answers are built.
    { name: 'main', testDir: 'www/test/browser', grep: /@main/ },
    // The main ways that need the rest of the draft, or `raft`.
    { name: 'long', testDir: 'www/test/browser', grep: /@long/ },
    // The others. A sweep repeats the main ones, and adds those with @slow, which take too long for CI.
    {
      name: 'tests',
      testDir: 'www/test/browser',
      testIgnore: 'draft.spec.ts',
      ...(!process.env.SWEEP && { grepInvert: /@slow|@main|@long/ }),
    },
    // The website as it is published.
    { name: 'website', testDir: 'www/test/website' },
    // Share's snippets in real site generators, which scripts/tasks/generators.mjs installs.
    { name: 'generators', testDir: 'www/test/generators' },
    // No test: `npm run gallery` takes screenshots.
    { name: 'gallery', testDir: 'www/test/gallery', testMatch: 'screens.ts' },
  ],
  // Some tests import these bundles of several megabytes, which Babel need not transform.
  build: { external: ['**/embed/first-picture.js', '**/embed/remark.js'] },
  outputDir: 'test-results',
  forbidOnly: Boolean(process.env.CI),
  fullyParallel: true,
  workers: 3, // tests wait now and then
  // Much longer than any test takes, because a busy machine is slow.
  timeout: 480_000,
  expect: { timeout: 150_000 },
  use: {
    baseURL: process.env.PAGE_ADDRESS,
    screenshot: 'only-on-failure',
    serviceWorkers: 'block', // the tests of offline use allow them
    launchOptions: {
      ...(executablePath && { executablePath }),
      chromiumSandbox,
      args: [
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // A test's page lives for a few seconds, so optimising any but its hottest functions costs more than it saves.
        '--js-flags=--invocation-count-for-maglev=10000 --invocation-count-for-turbofan=60000 --no-flush-bytecode --single-threaded-gc',
      ],
    },
  },
  // Serves the folder SITE at any free port. Playwright sets PAGE_ADDRESS to the address that the server prints.
  webServer: {
    command: 'node www/test/browser/strict-server.mjs',
    wait: { stdout: /(?<page_address>http:\S+)/ },
  },
});
