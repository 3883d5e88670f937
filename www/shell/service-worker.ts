// The service worker. It stores one release of the website, the stage first, and answers from that when the network does not. It also keeps
// the assets of earlier releases that open tabs still run. offline.ts registers it.

import { cleanupOutdatedCaches } from 'workbox-precaching';
import { cacheName, fileAt, keep, missingOf, precache, store } from './offline-store.ts';
import { releaseLock } from './release-lock.ts';

/** From scripts/lib/service-worker.mjs. */
declare const STAGE_FILES: string[];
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
/** Firefox ends a worker a minute after its last event. The downloads that have begun need some of that time. */
const BATCH_MS = 20_000;

const { scope } = self.registration;

const ASSETS = `${scope}assets/`;
/** The cache has a list of each release's assets, at the URL of its main script with this ending. */
const LIST = '?assets';

const ownList = new URL(MAIN_SCRIPT, scope).href + LIST;
cleanupOutdatedCaches();

self.addEventListener('install', (event) => event.waitUntil(storeStage().then(storeList)));

self.addEventListener('activate', (event) => {
  // The page of the first visit works offline too.
  event.waitUntil(Promise.all([self.clients.claim(), deleteUnusedFiles()]));
});

self.addEventListener('message', (event) => {
  const { data, ports } = event;
  // A new release waits until a page asks for it, so that offline, an open page still reloads as the release that it is.
  if (data?.type === 'SKIP_WAITING') void self.skipWaiting();
  const reply = (added: number) => ports[0]?.postMessage(added);
  if (data?.type === 'STORE_VISITED') event.waitUntil(store(data.urls.map(fileAt)).then(reply));
  if (data?.type === 'STORE_MORE') event.waitUntil(storeBatch().then(reply));
});

self.addEventListener('fetch', (event) => {
  const { method, url, cache, mode } = event.request;
  const asksServer = cache === 'no-store' && mode !== 'navigate'; // as new-release.ts does
  if (method === 'GET' && url.startsWith(scope) && !asksServer) event.respondWith(respond(event));
});

/** If this fails, the browser installs the worker again at the next visit, and only the missing files are fetched. */
async function storeStage(): Promise<void> {
  const files = STAGE_FILES.map((file) => scope + file);
  await store(files);
  const [missing] = await missingOf(files);
  if (missing) throw new Error(`${missing} could not be stored.`);
}

/** All tabs share it. */
let batch: Promise<number> | null = null;

/** Ends early when a new release arrives, which cannot take over while this worker is busy. */
function storeBatch(): Promise<number> {
  const deadline = performance.now() + BATCH_MS;
  const { waiting } = self.registration;
  const mayContinue = () => performance.now() < deadline && self.registration.waiting === waiting;
  batch ??= store(precache.getCachedURLs(), mayContinue).finally(() => {
    batch = null;
  });
  return batch;
}

async function storeList(): Promise<void> {
  const assets = precache.getCachedURLs().filter((url) => url.startsWith(ASSETS));
  await (await caches.open(cacheName)).put(ownList, new Response(JSON.stringify(assets)));
}

/** Workbox would delete all files of other releases. Those that stay here go at a later activation, once their tabs are closed. */
async function deleteUnusedFiles(): Promise<void> {
  const cache = await caches.open(cacheName);
  const stored = (await cache.keys()).map(({ url }) => url);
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
    const response = await fetch(request).catch(() => null);
    if (response === null) return request.mode === 'navigate' ? offlinePage(request.url) : Response.error();
    event.waitUntil(keep(file, response));
    return response;
  }
  // The name of an asset has a hash of its content, so the files of two releases never mix.
  if (isAsset) return stored;
  // Other files come from the server if possible, so that a visitor gets a new release at once.
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, null));
  return (await Promise.race([download(request), timeout])) ?? stored;
}

/** `null` if the network or the server fails. */
async function download(request: Request): Promise<Response | null> {
  try {
    const response = await fetch(request);
    await response.clone().arrayBuffer(); // a network can also hang after the headers
    return response.status < 500 ? response : null;
  } catch {
    return null;
  }
}

function offlinePage(url: string): Response {
  // Redirects `questions` to `questions/`, because its relative URLs need the trailing slash.
  const directory = `${fileAt(url)}/`;
  if (precache.getCacheKeyForURL(fileAt(directory)))
    return Response.redirect(directory + new URL(url).search);
  const page = `<!doctype html><html lang="en"><title>Offline · Raft Playground</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<main><h1>This page is not available offline</h1>
<p>The <a href="${scope}">playground</a> works without a network.</main>`;
  return new Response(page, { status: 503, headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}
