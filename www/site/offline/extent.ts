// Decides which files the service worker keeps: those that were used, the stage once it was opened, and the whole website on request.

import { download, notFound, retryAt } from './download.ts';
import {
  type DownloadState,
  EXTENTS,
  type Extent,
  type OfflineRequest,
  type OfflineStatus,
  type WebsiteSize,
} from './messages.ts';
import { fileAt, missingOf, precache, readRecord, remove, SITE, storedKeys, writeRecord } from './store.ts';

/** From scripts/site/service-worker.mjs. */
declare const STAGE_FILES: string[];
declare const WEBSITE_SIZE: WebsiteSize;

/** Between two batches, the page shows the progress, the reader can cancel, and a new release can take over. */
const BATCH_MS = 1_000;

const FILES: Readonly<Record<Extent, readonly string[]>> = {
  visited: [],
  stage: STAGE_FILES.map((file) => SITE + file),
  website: precache.getCachedURLs(),
};

export const hasStage = async (): Promise<boolean> => (await missingOf(FILES.stage)).length === 0;

const keptExtent = async (): Promise<Extent> => (await readRecord('extent')) ?? 'visited';

/**
 * Stores this release's version of all that is stored. Until that has succeeded, the installation fails and the earlier release stays
 * complete. The next attempt fetches only the missing files.
 */
export async function carryOver(): Promise<void> {
  const names = new Set((await storedKeys()).map((key) => withoutHash(fileAt(key))));
  const used = FILES.website.filter((file) => names.has(withoutHash(file)));
  const extent = await keptExtent();
  const state = await download([...FILES[extent], ...used]);
  if (state !== 'complete' || (extent !== 'visited' && !(await hasStage())))
    throw new Error('The new release could not be stored completely.');
}

/** `assets/editor-Bx3_k9aQ.js` becomes `assets/editor.js`. */
const withoutHash = (file: string): string => file.replace(/-[\w-]{8}(\.\w+)*\.(js|css|wasm|bin)$/, '.$2');

export async function handle(request: OfflineRequest): Promise<OfflineStatus> {
  const work = request.type === 'STORE' ? storeBatch(request.extent, request.visited) : keepOnlyStage();
  const state = await work.catch((): DownloadState => 'full'); // only writing to the storage throws
  const storedFiles = FILES.website.length - (await missingOf(FILES.website)).length;
  return { extent: await keptExtent(), state, retryAt: await retryAt(), storedFiles, website: WEBSITE_SIZE };
}

async function storeBatch(wanted: Extent, visited: readonly string[]): Promise<DownloadState> {
  if (EXTENTS.indexOf(wanted) > EXTENTS.indexOf(await keptExtent())) await writeRecord('extent', wanted);
  if (wanted === 'website') notFound.clear(); // the reader tries again
  const extent = await keptExtent();
  const state = await download(visited, { wereLoaded: true });
  if (state !== 'complete') return state;
  // The stage is a single batch, so that it is complete even after a short visit.
  return download(FILES[extent], extent === 'website' ? { limitMs: BATCH_MS } : {});
}

async function keepOnlyStage(): Promise<DownloadState> {
  await remove(FILES.website.filter((file) => !FILES.stage.includes(file)));
  await writeRecord('extent', (await hasStage()) ? 'stage' : 'visited');
  return 'complete';
}
