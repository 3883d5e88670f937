// The service worker's own downloads. They stop at the first sign that the network, the server or the storage is in trouble.

import type { DownloadState } from './messages.ts';
import { pauseAfter } from './retry-after.ts';
import { fileAt, keep, missingOf, precache, readRecord, writeRecord } from './store.ts';

/** Over HTTP/1.1, a browser has six connections to a host. Two stay free for the page. */
const PARALLEL_REQUESTS = 4;

/** Files that the server does not have. They are skipped, so that each batch does not ask for them again. */
export const notFound = new Set<string>();

/** Until when the server has asked for a pause. The time is stored, because a browser ends an idle worker sooner. */
export const retryAt = async (): Promise<number> => (await readRecord('retryAt')) ?? 0;

export const isThrottled = async (): Promise<boolean> => Date.now() < (await retryAt());

/** Like `fetch`, and notes a pause that the server asks for. */
export async function fetchAndNotePause(request: Request | string, options?: RequestInit): Promise<Response> {
  const response = await fetch(request, options);
  const pause = pauseAfter(response);
  if (pause !== null) await writeRecord('retryAt', Date.now() + pause).catch(() => {}); // storage is full
  return response;
}

interface DownloadOptions {
  /** Whether a page has just loaded these URLs, so that the browser's cache has them. */
  readonly wereLoaded?: boolean;
  /** After this time, no more requests begin. */
  readonly limitMs?: number;
}

/** Stores those of these URLs that belong to this release, and are missing. */
export async function download(
  urls: readonly string[],
  { wereLoaded = false, limitMs = Number.POSITIVE_INFINITY }: DownloadOptions = {},
): Promise<DownloadState> {
  const queue = (await missingOf(urls)).filter((url) => !notFound.has(url));
  const deadline = performance.now() + limitMs;
  let obstacle: DownloadState | null = null;
  async function work(): Promise<void> {
    while (obstacle === null && performance.now() < deadline) {
      const url = queue.shift();
      if (url === undefined) return;
      const state = await downloadFile(url, wereLoaded);
      if (state !== 'complete') obstacle = state;
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_REQUESTS }, work));
  return obstacle ?? (queue.length > 0 ? 'unfinished' : 'complete');
}

async function downloadFile(url: string, wasLoaded: boolean): Promise<DownloadState> {
  if (await isThrottled()) return 'throttled';
  const file = fileAt(url);
  // Only a file with a hash in its name is its own key. Of any other, the browser's cache may have an earlier release.
  let cache: RequestCache = 'no-cache';
  if (precache.getCacheKeyForURL(file) === file) cache = wasLoaded ? 'force-cache' : 'default';
  try {
    const response = await fetchAndNotePause(url, { cache, priority: 'low' });
    if (response.status === 404) notFound.add(url);
    else if (!(await keep(file, response))) return (await isThrottled()) ? 'throttled' : 'failed';
    return 'complete';
  } catch (thrown) {
    return thrown instanceof DOMException && thrown.name === 'QuotaExceededError' ? 'full' : 'failed';
  }
}
