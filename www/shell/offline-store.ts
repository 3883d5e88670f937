// The service worker's copy of the website. Workbox names the cache and its keys. Its own installation is not used, because that fetches
// all files one by one, and Firefox ends an installation after a minute.

import { PrecacheController, type PrecacheEntry } from 'workbox-precaching';

/** From scripts/lib/service-worker.mjs. */
declare const STORED_FILES: PrecacheEntry[];

/** Over HTTP/1.1, a browser has six connections to a host. Two stay free for the page. */
const PARALLEL_REQUESTS = 4;

export const precache = new PrecacheController();
precache.addToCacheList(STORED_FILES);
export const { cacheName } = precache.strategy;

/** The file that a static host serves for a URL: `questions/no-op?x` is `questions/no-op.html`. */
export function fileAt(url: string): string {
  const path = url.replace(/[?#].*/, '').replace(/\/$/, '/index.html');
  return precache.getCacheKeyForURL(`${path}.html`) ? `${path}.html` : path;
}

/** Stores a copy of the response, if it is a file of this release. Returns whether it is. */
export async function keep(file: string, response: Response): Promise<boolean> {
  const key = precache.getCacheKeyForURL(file);
  if (key === undefined || response.status !== 200) return false;
  const copy = response.clone();
  // Some hosts redirect `x.html` to `x`, and a navigation refuses a response that is marked as redirected.
  await (await caches.open(cacheName)).put(key, copy.redirected ? new Response(copy.body, copy) : copy);
  return true;
}

/** Those of these files that belong to this release, and are not stored yet. */
export async function missingOf(files: readonly string[]): Promise<string[]> {
  const requests = await (await caches.open(cacheName)).keys();
  const stored = new Set(requests.map(({ url }) => url));
  return files.filter((file) => {
    const key = precache.getCacheKeyForURL(file);
    return key !== undefined && !stored.has(key);
  });
}

/** Returns how many files it has added. It skips one that the server refuses, and gives up if the network or the storage fails. */
export async function store(files: readonly string[], mayContinue = () => true): Promise<number> {
  const queue = (await missingOf(files)).values();
  let added = 0;
  async function work(): Promise<void> {
    for (const file of queue) {
      // Only a file with a hash in its name is its own key. Of any other, the browser's cache may have an earlier release.
      const cache = precache.getCacheKeyForURL(file) === file ? 'default' : 'no-cache';
      if (await keep(file, await fetch(file, { cache, priority: 'low' }))) added += 1;
      if (!mayContinue()) return;
    }
  }
  await Promise.allSettled(Array.from({ length: PARALLEL_REQUESTS }, work));
  return added;
}
