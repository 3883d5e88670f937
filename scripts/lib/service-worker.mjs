// Writes the service worker of the built page with Workbox. www/shell/offline.ts registers it.

import { Stop } from './shell.mjs';

/** The pages Break Raft, Experiments, Your own Raft and Judge a trace, the diagnosis of a run and the answers about logs, with their own engine. Few readers open them, and they weigh as much as a first visit. */
const RARELY_OPENED =
  'assets/{*worker*,experiment,break-page,write-,programs-,quickjs,judge-,raft_import,raft_outlook,search-,diagnosis}*';

/**
 * Writes `sw.js`. When the page is idle, it stores the playground with its lessons, scenarios and editor, so that they work offline. It
 * stores the other files when the reader opens them.
 *
 * @param {string} folder with the built page
 */
export async function writeServiceWorker(folder) {
  const { generateSW } = await import('workbox-build');
  const { warnings } = await generateSW({
    swDest: `${folder}/sw.js`,
    globDirectory: folder,
    globPatterns: ['index.html', 'assets/*'],
    globIgnores: [RARELY_OPENED],
    dontCacheBustURLsMatching: /^assets\//, // their names have a hash
    maximumFileSizeToCacheInBytes: 10_000_000, // the engine of the draft is larger than the default allows
    inlineWorkboxRuntime: true,
    sourcemap: false,
    // The first visit itself is kept too. A new release waits for the pages of the old one, which need the old files.
    clientsClaim: true,
    skipWaiting: false,
    cleanupOutdatedCaches: true,
    // The HTML comes from the server where there is a network: a visitor gets a new release at once. All that it names has a hash in its
    // name, so the files of two releases never mix.
    directoryIndex: null,
    runtimeCaching: [
      {
        urlPattern: ({ request, url }) =>
          request.mode === 'navigate' && url.href.replace(/[?#].*/, '') === self.registration.scope,
        handler: 'NetworkOnly',
        options: { precacheFallback: { fallbackURL: 'index.html' } },
      },
      {
        urlPattern: ({ url }) => url.href.startsWith(`${self.registration.scope}assets/`),
        handler: 'CacheFirst',
        options: { cacheName: 'opened-raft-playground' }, // www/shell/offline.ts deletes it after a new release
      },
    ],
  });
  if (warnings.length > 0) throw new Stop(warnings.join('\n'));
}
