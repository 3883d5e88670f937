// @ts-check
// Bundles www/shell/service-worker.ts with the list of the files that it stores.

import { Stop } from './shell.mjs';

/**
 * All pages with their engines, the front page and the manual. Screenshots, the pages for link previews and the element for other websites
 * would double the size. Without the element, the front page shows a picture in place of its simulation.
 */
const STORED = [
  'index.html',
  'assets/*',
  'start/{index.html,start.css}',
  'start/pictures/*.svg',
  'docs/**/*.{html,svg}',
];

/**
 * Writes `sw.js`.
 *
 * @param {string} folder with the built website
 */
export async function writeServiceWorker(folder) {
  const [{ getManifest }, { build }] = await Promise.all([import('workbox-build'), import('vite')]);
  const { manifestEntries, warnings } = await getManifest({
    globDirectory: folder,
    globPatterns: STORED,
    dontCacheBustURLsMatching: /^assets\//, // their names have a hash
    maximumFileSizeToCacheInBytes: 10_000_000, // the engine of the draft is larger than the default allows
  });
  if (warnings.length > 0) throw new Stop(warnings.join('\n'));
  const hadNodeEnv = 'NODE_ENV' in process.env;
  await build({
    configFile: false,
    logLevel: 'warn',
    define: { STORED_FILES: JSON.stringify(manifestEntries) },
    build: {
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: 'www/shell/service-worker.ts',
        output: { format: 'iife', entryFileNames: 'sw.js' },
      },
    },
  });
  // Vite sets it to `production`. The tests that follow would inherit that, and Vitest cannot load the DOM tests with it.
  if (!hadNodeEnv) delete process.env.NODE_ENV;
}
