// @ts-check
// Bundles www/site/offline/service-worker.ts with the list of the files that it can store.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Stop } from '../tasks/shell.mjs';
import { firstVisit, total, weigh } from '../tasks/size.mjs';
import { bundleScript } from './bundle-script.mjs';

/** Lists the scripts of the stage. chunks.ts writes it. */
export const STAGE_CHUNKS = '.stage-chunks.json';
/** Lists the scripts of a lesson, which *Learn* fetches ahead. chunks.ts writes it. */
export const LESSON_CHUNKS = 'learn/lesson-chunks.json';

/**
 * All pages with their engines, the front page, the answers, the manual and the search. Screenshots, link previews and the element for other websites
 * would double the size. Without the element, the front page shows its figures as still pictures.
 */
const STORED = [
  'index.html',
  'assets/*',
  'start/*.{html,css}',
  'start/*/*.html',
  'start/pictures/**/*.svg',
  'figures/**/*.{html,css,js}',
  'docs/**/*.{html,svg,js}',
  'learn/**/*.{html,css,js,json}',
  '{questions/*.{html,css,js},questions/pictures/**/*.svg,search/*}',
];

/** *Learn* is stored with the stage. */
const LEARN = [
  'learn/index.html',
  'learn/zh/index.html',
  'learn/learn.js',
  'learn/topic.css',
  LESSON_CHUNKS,
  'questions/pictures.css',
  'search/field.js',
  'start/start.css',
];

/**
 * The files in the form of Workbox's precache manifest. Browsers keep a stored file as long as its revision stays the same.
 *
 * @type {(folder: string) => Promise<{ url: string, revision: string | null }[]>}
 */
export async function storedFiles(folder) {
  const { glob } = await import('tinyglobby');
  const files = [];
  for (const pattern of STORED) {
    const urls = await glob(pattern, { cwd: folder, expandDirectories: false });
    if (urls.length === 0) throw new Stop(`No file in ${folder} matches ${pattern}.`);
    for (const url of urls.sort()) {
      const isNamedByHash = url.startsWith('assets/');
      files.push({ url, revision: isNamedByHash ? null : revisionOf(`${folder}/${url}`) });
    }
  }
  return files;
}

/**
 * A short hash, because every visitor downloads the list.
 *
 * @type {(file: string) => string}
 */
const revisionOf = (file) => createHash('md5').update(readFileSync(file)).digest('hex').slice(0, 8);

/**
 * Writes `sw.js`.
 *
 * @param {string} folder with the built website
 */
export async function writeServiceWorker(folder) {
  const script = /<script type="module"[^>]* src="([^"]+)"/.exec(
    readFileSync(`${folder}/index.html`, 'utf8'),
  )?.[1];
  if (script === undefined) throw new Stop(`${folder}/index.html has no main script.`);
  const stage = [
    ...firstVisit(folder).map(({ name }) => name),
    ...JSON.parse(readFileSync(`${folder}/${STAGE_CHUNKS}`, 'utf8')),
    ...LEARN,
  ];
  const files = await storedFiles(folder);
  const { bytes, gzip } = total(
    '',
    files.map(({ url }) => weigh(folder, url)),
  );
  const define = {
    STORED_FILES: JSON.stringify(files),
    WEBSITE_SIZE: JSON.stringify({ files: files.length, bytes, gzip }),
    STAGE_FILES: JSON.stringify([...new Set(stage)]),
    MAIN_SCRIPT: JSON.stringify(script),
  };
  await bundleScript(
    folder,
    'www/site/offline/service-worker.ts',
    { format: 'iife', entryFileNames: 'sw.js' },
    define,
  );
}
