// @ts-check
// Reads files from the published website, by its URL or its directory.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Stop } from './shell.mjs';

/** As many as a browser makes to one host. */
const PARALLEL_REQUESTS = 6;
const TIMEOUT_MS = 60_000;

/** @typedef {(path: string) => Promise<Buffer | null>} Reader `null` if there is no such file */

/**
 * Returns the files that do not exist.
 *
 * @type {(files: string[], read: Reader, output: string) => Promise<Set<string>>}
 */
export async function copyFiles(files, read, output) {
  const missing = new Set();
  const queue = files.values();
  async function work() {
    for (const file of queue) {
      const content = await read(file);
      mkdirSync(dirname(join(output, file)), { recursive: true });
      if (content === null) missing.add(file);
      else writeFileSync(join(output, file), content);
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_REQUESTS }, work));
  return missing;
}

/** @type {(folder: string) => Reader} */
export const folderReader = (folder) => async (path) =>
  existsSync(join(folder, path)) ? readFileSync(join(folder, path)) : null;

/** @type {(site: string, list: string) => Reader} `list` is the file that names the others. */
export const urlReader = (site, list) => async (path) => {
  // After a deploy a moment ago, a CDN may still have the list before it.
  const url = `${site.replace(/\/?$/, '/')}${path}${path === list ? `?${Date.now()}` : ''}`;
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const content = Buffer.from(await response.arrayBuffer());
    if (response.status === 404) return null;
    // Some hosts answer a missing file with their home page. In place of the list, that is reported as a wrong address.
    const isPage = response.headers.get('Content-Type')?.startsWith('text/html');
    if (response.ok) return isPage && path !== list ? null : content;
    throw new Error(`status ${response.status}`);
  } catch (error) {
    // To go on would delete files that open pages need.
    const { cause, message } = /** @type {Error} */ (error);
    throw new Stop(
      `${url} could not be downloaded (${cause instanceof Error ? cause.message : message}). Try again.`,
    );
  }
};
