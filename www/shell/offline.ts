// Makes the page work offline, and moves an open page to a new release. The build writes the service worker `sw.js`
// (scripts/lib/service-worker.mjs). It stores what the reader is likely to open next, all from one release. The service worker of a newer
// release waits until a page activates it.

import { Workbox } from 'workbox-window';
import { newerRelease } from './new-release.ts';
import { showNotice } from './notice.ts';

/** The files that the service worker stored when the reader opened them. */
const OPENED = 'opened-raft-playground';

/**
 * Registers the service worker when the page is idle. Without one (an old browser, a private window, a reader who saves data) the page
 * works too, but only online.
 */
export async function keepForOffline(): Promise<void> {
  if (!('serviceWorker' in navigator) || savesData()) return;
  await idle();
  const worker = new Workbox('./sw.js');
  const takeOver = () => worker.messageSkipWaiting();
  worker.addEventListener('waiting', async () => {
    // If the page itself is already new, only its service worker is old, and the new one can replace it at once.
    if ((await newerRelease()) === null) takeOver();
    else
      offerReload(() => {
        worker.addEventListener('controlling', () => location.reload());
        takeOver();
      });
  });
  worker.addEventListener('activated', async ({ isUpdate }) => {
    if (isUpdate) await caches.delete(OPENED);
    await deleteOldCaches();
  });
  // Browsers look for a new service worker when a page opens. This one may stay open for days.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) worker.update().catch(() => {}); // offline
  });
  await worker.register().catch(() => {});
  await deleteOldCaches();
}

/** Whether the reader asked the browser to transfer less. Only Chromium tells. */
function savesData(): boolean {
  const { connection } = navigator as Navigator & { readonly connection?: { readonly saveData?: boolean } };
  return connection?.saveData ?? false;
}

/** Resolves when the page has nothing else to do. Safari cannot tell. */
const idle = (): Promise<unknown> =>
  new Promise((resolve) => {
    if ('requestIdleCallback' in globalThis) requestIdleCallback(resolve);
    else setTimeout(resolve, 1000);
  });

function offerReload(reload: () => void): void {
  const button = document.createElement('button');
  button.textContent = 'Reload';
  button.addEventListener('click', reload);
  showNotice('A new version of this page is available.', button);
}

/** Deletes the caches of the service worker before Workbox, once Workbox has filled its own. */
async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  if (!names.some((name) => name.startsWith('workbox-precache'))) return;
  await Promise.all(
    names.filter((name) => name.startsWith('raft-playground-')).map((name) => caches.delete(name)),
  );
}
