// @ts-check
// Bundles www/shell/service-worker.ts with the list of the files that it stores.

import { readFileSync } from 'node:fs';
import { bundleScript } from './bundle-script.mjs';
import { Stop } from './shell.mjs';
import { firstVisit } from './size.mjs';

/** Lists the scripts of the stage. chunks.ts writes it. */
export const STAGE_CHUNKS = '.stage-chunks.json';

/**
 * All pages with their engines, the front page, the answers, the manual and the search. Screenshots, link previews and the element for other websites
 * would double the size. Without the element, the front page shows its figures as still pictures.
 */
const STORED = [
  'index.html',
  'assets/*',
  'start/{index.html,zh/index.html,*.css}',
  'docs/**/*.{html,svg,js}',
  '{questions/*.{html,css,js},questions/pictures/*.svg,search/*}',
];

/**
 * Writes `sw.js`.
 *
 * @param {string} folder with the built website
 */
export async function writeServiceWorker(folder) {
  const { getManifest } = await import('workbox-build');
  const { manifestEntries, warnings } = await getManifest({
    globDirectory: folder,
    globPatterns: STORED,
    dontCacheBustURLsMatching: /^assets\//, // their names have a hash
    maximumFileSizeToCacheInBytes: 10_000_000, // the engine of the draft is larger than the default allows
  });
  if (warnings.length > 0) throw new Stop(warnings.join('\n'));
  const script = /<script type="module"[^>]* src="([^"]+)"/.exec(
    readFileSync(`${folder}/index.html`, 'utf8'),
  )?.[1];
  if (script === undefined) throw new Stop(`${folder}/index.html has no main script.`);
  const stage = [
    ...firstVisit(folder).map(({ name }) => name),
    ...JSON.parse(readFileSync(`${folder}/${STAGE_CHUNKS}`, 'utf8')),
  ];
  const define = {
    STORED_FILES: JSON.stringify(manifestEntries),
    STAGE_FILES: JSON.stringify([...new Set(stage)]),
    MAIN_SCRIPT: JSON.stringify(script),
  };
  await bundleScript(
    folder,
    'www/shell/service-worker.ts',
    { format: 'iife', entryFileNames: 'sw.js' },
    define,
  );
}
