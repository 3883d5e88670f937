// @ts-check
// The copy of an earlier release on the website. Old tools and packages disappear, so one day it may be the only way to get that release.

import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyFiles, urlReader } from './published-site.mjs';
import { Stop } from './shell.mjs';

/** A static host lists no directories, so each copy has this list of its files. */
const LIST = 'release-files.json';
/** No part begins with a dot: hosts drop such files, and `..` would leave the folder. */
const PUBLIC_FILE = /^([^./][^/]*\/)*[^./][^/]*$/;

const NO_INDEX = '<meta name="robots" content="noindex" />';

/**
 * Copies a build to its folder of the website. Search engines must list only today's pages.
 *
 * @type {(built: string, output: string, commit: string) => void}
 */
export function writeReleaseCopy(built, output, commit) {
  cpSync(built, output, { recursive: true });
  const files = readdirSync(built, { recursive: true, encoding: 'utf8' })
    .filter((file) => PUBLIC_FILE.test(file) && statSync(join(built, file)).isFile())
    .sort();
  for (const file of files.filter((name) => name.endsWith('.html'))) {
    let page = readFileSync(join(built, file), 'utf8').replace(/<link rel="canonical"[^>]*>/, '');
    if (!page.includes(NO_INDEX)) page = page.replace(/<title>|<\/head>/, `${NO_INDEX}$&`);
    writeFileSync(join(output, file), page);
  }
  writeFileSync(join(output, LIST), JSON.stringify({ commit, files }));
}

/** Leaving out such a release breaks no URL that has ever worked. */
export class NeverPublished extends Stop {}

/**
 * Downloads what `writeReleaseCopy` wrote. Stops unless it is complete, and of this commit.
 *
 * @type {(url: string, output: string, commit: string) => Promise<void>}
 */
export async function downloadReleaseCopy(url, output, commit) {
  const read = urlReader(url, LIST);
  const files = listedFiles(await read(LIST), commit);
  if (files === null && (await read('index.html')) === null)
    throw new NeverPublished(`${url} does not exist.`);
  if (files === null) throw new Stop(`${url} has no valid ${LIST} for commit ${commit}.`);
  rmSync(output, { recursive: true, force: true });
  const [missing] = await copyFiles(files, read, output);
  if (missing !== undefined) throw new Stop(`${url} is incomplete: it lacks ${missing}.`);
}

/** @type {(json: Buffer | null, commit: string) => string[] | null} */
function listedFiles(json, commit) {
  const isFile = (/** @type {unknown} */ file) => typeof file === 'string' && PUBLIC_FILE.test(file);
  try {
    const list = JSON.parse(String(json));
    return list.commit === commit && list.files.includes('index.html') && list.files.every(isFile)
      ? list.files
      : null;
  } catch {
    return null;
  }
}
