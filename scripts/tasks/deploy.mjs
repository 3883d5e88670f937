// @ts-check
// Prepares a deploy that breaks nothing. An open tab, or a script that a browser has cached, loads its later parts by their hashed names. So
// the new website keeps the hashed files of the builds before it.

import { cpSync, existsSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { copyFiles, folderReader, urlReader } from './published-site.mjs';
import { Stop, say } from './shell.mjs';

/** Not `dist/`: the service worker and the npm package take all of its assets. */
export const DEPLOY_FOLDER = 'target/deploy';

/**
 * A static host lists no directories, so the website has this list for the next deploy. It has an array of files for each build, the newest
 * first. A file that several builds share belongs to the newest of them.
 */
const LIST = 'hashed-files.json';
/** Every release has this file. */
const ELEMENT = 'embed/raft-playground.js';
const HASHED_FOLDERS = ['assets', 'embed/assets'];
const HASHED_FILE = /^(embed\/)?assets\/[\w-][\w.-]*$/;

/** A build has less than 20 MB of hashed files, and this many outlast any cache, even on a day of many deploys. */
export const KEPT_BUILDS = 10;

/** The limit of GitHub Pages. */
const MAX_MEGABYTES = 1000;

/**
 * Copies a build to `output`, and adds the hashed files of the earlier builds from the website that it will replace.
 *
 * @param {string} built the folder of the new build
 * @param {string} published the URL or the folder of the current website. Before the first deploy, it has no files.
 * @param {string} output
 */
export async function prepareDeploy(built, published, output, maxMegabytes = MAX_MEGABYTES) {
  const isUrl = /^https?:\/\//.test(published);
  if (!isUrl && resolve(published) === resolve(output))
    throw new Stop(`${output} is about to be replaced: name the website that is published.`);
  if (!isUrl && !(existsSync(published) && statSync(published).isDirectory()))
    throw new Stop(
      `Expected the URL or the directory of the published website, found "${published}". For a first deploy, name an empty directory.`,
    );
  const read = isUrl ? urlReader(published, LIST) : folderReader(published);
  const listed = await read(LIST);
  if (isUrl && !listed && (await read(ELEMENT)))
    throw new Stop(
      `${published} has a playground but no ${LIST}, so its files would be lost. Name its directory to keep them, or an empty directory to drop them.`,
    );
  const earlier = listed ? parseList(listed, published) : [isUrl ? [] : hashedFilesIn(published)];
  const [current = [], ...kept] = keptBuilds([hashedFilesIn(built), ...earlier]);

  rmSync(output, { recursive: true, force: true });
  cpSync(built, output, { recursive: true });
  const missing = await copyFiles(kept.flat(), read, output);
  const found = kept.map((files) => files.filter((file) => !missing.has(file)));
  writeFileSync(join(output, LIST), JSON.stringify([current, ...found]));
  const megabytes = bytesIn(output) / 1e6;
  if (megabytes > maxMegabytes) {
    rmSync(output, { recursive: true });
    throw new Stop(
      `The website would have ${Math.ceil(megabytes)} MB, and GitHub Pages takes at most ${maxMegabytes} MB. Name an empty directory to drop the files of earlier builds.`,
    );
  }
  if (missing.size > 0) say(`${published} lacks ${missing.size} of the files that it lists`);
  say(`${output}/ is ready to upload. Files kept from earlier builds: ${found.flat().length}`);
}

/**
 * Leaves each file in the newest build that has it. A build without files of its own does not count, so a change to the manual costs none.
 *
 * @param {string[][]} builds the newest first
 */
function keptBuilds(builds) {
  const seen = new Set();
  const kept = [];
  for (const files of builds) {
    const own = files.filter((file) => !seen.has(file));
    for (const file of own) seen.add(file);
    if (own.length > 0) kept.push(own);
  }
  return kept.slice(0, 1 + KEPT_BUILDS);
}

/** @type {(folder: string) => number} */
function bytesIn(folder) {
  let bytes = 0;
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) bytes += statSync(join(entry.parentPath, entry.name)).size;
  return bytes;
}

/** @type {(site: string) => string[]} */
function hashedFilesIn(site) {
  const folders = HASHED_FOLDERS.filter((folder) => existsSync(join(site, folder)));
  const files = folders.flatMap((folder) =>
    readdirSync(join(site, folder)).map((name) => `${folder}/${name}`),
  );
  return files.filter((file) => HASHED_FILE.test(file)).sort();
}

/** @type {(json: Buffer, published: string) => string[][]} */
function parseList(json, published) {
  const isBuild = (/** @type {unknown} */ files) =>
    Array.isArray(files) && files.every((file) => typeof file === 'string' && HASHED_FILE.test(file));
  try {
    const builds = JSON.parse(json.toString());
    if (builds.every(isBuild)) return builds;
  } catch {
    // Reported below.
  }
  throw new Stop(`${LIST} of ${published} is not a list of hashed files. Is that the playground's address?`);
}
