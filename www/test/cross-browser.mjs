// What the tests in Firefox and in WebKit share.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { cargoTarget } from '../../scripts/tasks/cargo-target.mjs';

export const SELECTORS = {
  button: 'button:not([role=tab]), [role=button]',
  tab: '[role=tab]',
  link: 'a',
  field: 'input, textarea, [role=textbox]',
  list: 'select',
  option: '[role=option]',
  status: '[role=status]',
  text: 'p, li, dd, text, .finding-text',
  image: '[role=img]',
};

/** Longer than the pause within a double click, in either browser. */
const DOUBLE_CLICK_MS = 700;
let lastClick = { x: -Infinity, y: -Infinity, at: 0 };

/**
 * Clicks or taps. At the place of the last click it waits first, because the browser would take the two for a double click.
 *
 * @param {{ x: number, y: number }} point
 * @param {() => Promise<unknown>} click
 */
export async function singleClick({ x, y }, click) {
  if (Math.hypot(x - lastClick.x, y - lastClick.y) < 20)
    await sleep(Math.max(0, lastClick.at + DOUBLE_CLICK_MS - Date.now()));
  await click();
  lastClick = { x, y, at: Date.now() };
}

/** Runs in the page. Returns the first element that the selector finds and whose name matches, or the number of such elements. */
export function findByName(selector, source, counts = false) {
  const root = document.querySelector('raft-playground')?.shadowRoot;
  if (!root) return counts ? 0 : null;
  const name = (element) =>
    element.getAttribute('aria-label') ?? element.labels?.[0]?.textContent ?? element.textContent ?? '';
  const matches = (element) => new RegExp(source).test(name(element).trim());
  // *Share* is in the website's bar.
  const inBar = document.querySelector('.site-bar')?.querySelectorAll(selector) ?? [];
  const found = [...root.querySelectorAll(selector), ...inBar].filter(matches);
  return counts ? found.length : (found[0] ?? null);
}

/**
 * The files that the published service worker lists. The page must not ask for them: a request during a handover restarts the old worker,
 * and Chromium then delays the new one.
 */
export async function offlineFiles(address) {
  const worker = await (await fetch(new URL('sw.js', address))).text();
  return worker.match(/(?<=url:["`])[^"`]+/g) ?? assert.fail('sw.js lists no files.');
}

/** Runs in the page. Asks for batches as a page does, until the service worker has no more to download. Returns its last reply. */
export async function finishStoring(extent) {
  const registration = await navigator.serviceWorker.ready;
  for (;;) {
    const { port1, port2 } = new MessageChannel();
    (registration.waiting ?? registration.active).postMessage({ type: 'STORE', extent, visited: [] }, [
      port2,
    ]);
    const { data } = await new Promise((resolve) => {
      port1.onmessage = resolve;
    });
    if (data.state !== 'unfinished') return data;
  }
}

/** Runs in the page. */
export async function isAllStored(files) {
  const name = (await caches.keys()).find((one) => one.startsWith('workbox-precache'));
  if (!name) return false;
  const stored = new Set((await (await caches.open(name)).keys()).map(({ url }) => url.split('?')[0]));
  const { scope } = await navigator.serviceWorker.ready;
  return files.every((file) => stored.has(new URL(file, scope).href));
}

export const STAGE_WITH_LEADER = '?stage#raft+1/0ms+timeout+S1/view=stage/at=100ms';

/**
 * Uses each of the five controls on `STAGE_WITH_LEADER`, and undoes their commands.
 *
 * @param {import('./firefox/playground.mjs').Playground | import('./webkit/driver.mjs').WebKit} app
 * @param {(name: RegExp, key: string) => Promise<void>} press
 */
export async function useFiveControls(app, press) {
  for (const [name, key, sentence] of [
    [/^Crash S1$/, 'c', /^S1 crashed/],
    [/^Split$/, 'i', /can no longer reach/],
    [/^Write /, 'a', /^C\d (asks|will) /],
  ]) {
    await press(name, key);
    await app.find('text', sentence);
  }
  for (let n = 0; n < 3; n += 1) await app.click('button', /^Undo /);
  for (const [name, key, control] of [
    [/^Timeouts$/, 't', 'timeouts'],
    [/^Compare reads$/, 'm', 'reads'],
  ]) {
    await press(name, key);
    await app.box(`[data-control=${control}][aria-expanded=true]`);
    await press(name, key);
    await app.box(`[data-control=${control}][aria-expanded=false]`);
  }
}

/** Runs in the page. The link in *Share*, once it has its fingerprint. */
function sharedLink() {
  const link = document.querySelector('raft-playground').shadowRoot.querySelector('.share-text')?.value;
  return link?.includes('/is=') && link;
}

/**
 * Loses a write in *Your own case*, and plays the shared story on the command line.
 *
 * @param {import('./firefox/playground.mjs').Playground | import('./webkit/driver.mjs').WebKit} app
 * @param {(inPage: () => unknown) => Promise<string>} until waits for a truthy result
 */
export async function loseWriteMoveByMove(app, until) {
  await app.click('button', /x=1 reaches only S\d and S\d$/);
  await app.find('button', /^Show how it is lost$/);
  await app.click('button', /^Crash S1$/);
  await app.find('button', /^S1, .*crashed/);
  await app.click('button', /^Show how it is lost$/);
  await app.find('button', /x=1 (is|will be) lost/);
  await app.click('button', /^Share$/);
  const link = await until(sharedLink);
  assert.match(link, /move\+crash\+S1.*story=1/);
  const { fingerprint } = JSON.parse(execFileSync(cargoTarget('debug/raft'), ['run', '--json', link]));
  assert.ok(link.includes(`/is=${fingerprint.slice(0, 8)}/`), `${link} must have ${fingerprint}`);
}
