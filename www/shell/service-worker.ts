// The service worker. It stores one release of the website, and answers from that when the network does not. offline.ts registers it.

import { cleanupOutdatedCaches, matchPrecache, type PrecacheEntry, precache } from 'workbox-precaching';

/** From scripts/lib/service-worker.mjs. */
declare const STORED_FILES: PrecacheEntry[];

/** TypeScript cannot check one project against the types of both windows and workers. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'activate' | 'message', listener: (event: MessageEvent) => void): void;
  addEventListener(
    type: 'fetch',
    listener: (event: { request: Request; respondWith(response: Promise<Response>): void }) => void,
  ): void;
};

/** A slow mobile network delivers a page of a few kB within this time. */
const NETWORK_TIMEOUT_MS = 2_000;

const { scope } = self.registration;

precache(STORED_FILES);
cleanupOutdatedCaches();

// The page of the first visit works offline too.
self.addEventListener('activate', () => void self.clients.claim());

// A new release waits until a page asks for it, because open pages need the old files.
self.addEventListener('message', ({ data }) => {
  if (data?.type === 'SKIP_WAITING') void self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { method, url, cache, mode } = event.request;
  const asksServer = cache === 'no-store' && mode !== 'navigate'; // as new-release.ts does
  if (method === 'GET' && url.startsWith(scope) && !asksServer) event.respondWith(respond(event.request));
});

async function respond(request: Request): Promise<Response> {
  const file = request.url.replace(/[?#].*/, '').replace(/\/$/, '/index.html');
  const stored = await matchPrecache(file).catch(() => undefined); // damaged storage must not block the network
  if (stored === undefined)
    return fetch(request).catch(() => (request.mode === 'navigate' ? offlinePage() : Response.error()));
  // The name of an asset has a hash of its content, so the files of two releases never mix.
  if (file.startsWith(`${scope}assets/`)) return stored;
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

function offlinePage(): Response {
  const page = `<!doctype html><html lang="en"><title>Offline · Raft Playground</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<main><h1>This page is not available offline</h1>
<p>The <a href="${scope}">playground</a> and its <a href="${scope}docs/">manual</a> work without a network.</main>`;
  return new Response(page, { status: 503, headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}
