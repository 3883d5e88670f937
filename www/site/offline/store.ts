// The service worker's copy of the website. Workbox names the cache and its keys. Its own installation is not used, because that fetches
// all files.

import { PrecacheController, type PrecacheEntry } from 'workbox-precaching';
import type { Extent } from './messages.ts';

/** From scripts/site/service-worker.mjs. */
declare const STORED_FILES: PrecacheEntry[];

export const SITE = new URL('./', location.href).href;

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

export async function remove(files: readonly string[]): Promise<void> {
  const cache = await caches.open(cacheName);
  await Promise.all(files.map((file) => cache.delete(precache.getCacheKeyForURL(file) ?? file)));
}

/** The keys of all releases. */
export async function storedKeys(): Promise<string[]> {
  const requests = await (await caches.open(cacheName)).keys();
  return requests.map(({ url }) => url);
}

/** Of these URLs, one for each file that belongs to this release and is not stored yet. */
export async function missingOf(urls: readonly string[]): Promise<string[]> {
  const seen = new Set(await storedKeys());
  const missing: string[] = [];
  for (const url of urls) {
    const key = precache.getCacheKeyForURL(fileAt(url));
    if (key === undefined || seen.has(key)) continue;
    seen.add(key);
    missing.push(url.replace(/#.*/, ''));
  }
  return missing;
}

/** What the cache holds beside the files. All releases share these records (STORAGE.md). */
interface Records {
  readonly extent: Extent;
  readonly retryAt: number;
}

export const RECORDS = `${SITE}offline-records/`;

export async function readRecord<Name extends keyof Records>(name: Name): Promise<Records[Name] | undefined> {
  try {
    return await (await caches.match(RECORDS + name, { cacheName }))?.json();
  } catch {
    return undefined; // damaged storage must not block the network
  }
}

export async function writeRecord<Name extends keyof Records>(
  name: Name,
  value: Records[Name],
): Promise<void> {
  await (await caches.open(cacheName)).put(RECORDS + name, Response.json(value));
}
