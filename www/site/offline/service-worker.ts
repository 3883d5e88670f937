// The service worker. It stores files of one release of the website, and answers from them when the network does not. It also keeps
// the assets of earlier releases that open tabs still run. offline-client.ts registers it.
//
// A new release installs only when it has its own version of all that is stored. Each tab holds a Web Lock named after its build, which
// tells the worker to keep that build. HTML comes from the server if it answers within two seconds.

import { cleanupOutdatedCaches } from 'workbox-precaching';
import { fetchAndNotePause, isThrottled } from './download.ts';
import { carryOver, handle, hasStage } from './extent.ts';
import { releaseLock } from './release-lock.ts';
import { cacheName, fileAt, keep, precache, RECORDS, storedKeys } from './store.ts';

/** From scripts/site/service-worker.mjs. */
declare const MAIN_SCRIPT: string;

type LifecycleEvent = Event & { waitUntil(work: Promise<unknown>): void };
type FetchEvent = LifecycleEvent & { request: Request; respondWith(response: Promise<Response>): void };

/** TypeScript cannot check one project against the types of both windows and workers. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: LifecycleEvent) => void): void;
  addEventListener(type: 'message', listener: (event: LifecycleEvent & MessageEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
};

/** A slow mobile network delivers a page of a few kB within this time. */
const NETWORK_TIMEOUT_MS = 2_000;

const { scope } = self.registration;

const ASSETS = `${scope}assets/`;
/** The cache has a list of each release's assets, at the URL of its main script with this ending. */
const LIST = '?assets';

const ownList = new URL(MAIN_SCRIPT, scope).href + LIST;
cleanupOutdatedCaches();

self.addEventListener('install', (event) => event.waitUntil(carryOver().then(storeList)));

self.addEventListener('activate', (event) => {
  // The page of the first visit works offline too.
  event.waitUntil(Promise.all([self.clients.claim(), deleteUnusedFiles()]));
});

/** The requests of all tabs take turns, so that no file is fetched twice. */
let lastRequest = Promise.resolve();

self.addEventListener('message', (event) => {
  const { data, ports } = event;
  // A new release waits until a page asks for it, so that offline, an open page still reloads as the release that it is.
  if (data?.type === 'SKIP_WAITING') void self.skipWaiting();
  if (data?.type !== 'STORE' && data?.type !== 'REMOVE') return;
  lastRequest = lastRequest
    .then(() => handle(data))
    .then((status) => ports[0]?.postMessage(status), console.error);
  event.waitUntil(lastRequest);
});

self.addEventListener('fetch', (event) => {
  const { method, url, cache, mode } = event.request;
  const asksServer = cache === 'no-store' && mode !== 'navigate'; // as new-release.ts does
  if (method === 'GET' && url.startsWith(scope) && !asksServer) event.respondWith(respond(event));
});

async function storeList(): Promise<void> {
  const assets = precache.getCachedURLs().filter((url) => url.startsWith(ASSETS));
  await (await caches.open(cacheName)).put(ownList, new Response(JSON.stringify(assets)));
}

/** Workbox would delete all files of other releases. Those that stay here go at a later activation, once their tabs are closed. */
async function deleteUnusedFiles(): Promise<void> {
  const cache = await caches.open(cacheName);
  const stored = (await storedKeys()).filter((key) => !key.startsWith(RECORDS));
  const { held = [] } = await navigator.locks.query();
  const used = new Set([ownList, ...precache.getURLsToCacheKeys().values()]);
  for (const list of stored.filter((url) => url.endsWith(LIST))) {
    const lock = releaseLock(list.slice(0, -LIST.length));
    if (!held.some(({ name }) => name === lock)) continue;
    const assets: string[] = (await (await cache.match(list))?.json()) ?? [];
    for (const url of [list, ...assets]) used.add(url);
  }
  await Promise.all(stored.filter((url) => !used.has(url)).map((url) => cache.delete(url)));
}

async function respond(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const file = fileAt(request.url);
  const isAsset = file.startsWith(ASSETS);
  const lookup = isAsset ? caches.match(file, { cacheName }) : precache.matchPrecache(file);
  const stored = await lookup.catch(() => undefined); // damaged storage must not block the network
  if (stored === undefined) {
    const response = await fetchAndNotePause(request).catch(() => null);
    if (response === null) return request.mode === 'navigate' ? offlinePage(request.url) : Response.error();
    event.waitUntil(keep(file, response));
    return response;
  }
  // The name of an asset has a hash of its content, so the files of two releases never mix.
  if (isAsset) return stored;
  if (await isThrottled()) return stored;
  // Other files come from the server if possible, so that a visitor gets a new release at once.
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, null));
  return (await Promise.race([fromServer(request), timeout])) ?? stored;
}

/** `null` if the network or the server fails, or the server is busy. */
async function fromServer(request: Request): Promise<Response | null> {
  try {
    const response = await fetchAndNotePause(request);
    await response.clone().arrayBuffer(); // a network can also hang after the headers
    return response.status < 500 && response.status !== 429 ? response : null;
  } catch {
    return null;
  }
}

async function offlinePage(url: string): Promise<Response> {
  // Online, `404.html` restores a link's encoded `#`.
  if (new URL(url).pathname.includes('%23')) return Response.redirect(url.replace('%23', '#'));
  // Redirects `questions` to `questions/`, because its relative URLs need the trailing slash.
  const directory = `${fileAt(url)}/`;
  if (precache.getCacheKeyForURL(fileAt(directory)))
    return Response.redirect(directory + new URL(url).search);
  const stage = (await hasStage()) ? `, and so does the <a href="${scope}">playground</a>` : '';
  const page = `<!doctype html><html lang="en"><title>Offline · Raft Playground</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<main><h1>This page is not available offline</h1>
<p>The pages that you have visited work without a network${stage}.
<p>When you are back online, you can <a href="${scope}docs/playground.html#offline">download the whole website</a>.</main>`;
  return new Response(page, { status: 503, headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}
