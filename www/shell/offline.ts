// Makes the page work offline, and moves an open page to a new release.

import { ENGINE } from '../engine/engine.ts';
import { whenIdle } from '../engine/lazy.ts';
import { mainScriptOf, newerRelease } from './new-release.ts';
import { showNotice } from './notice.ts';
import { releaseLock } from './release-lock.ts';

/**
 * Registers the service worker when the page is idle. Without one (an old browser, a private window) the page works too,
 * but only online.
 */
export async function keepForOffline(): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  holdReleaseLock();
  if (ENGINE.failures === 0) await ENGINE.load().catch(() => {}); // the page needs the network for this first
  await whenIdle();
  const workbox = await import('workbox-window').catch(() => null); // the network is gone already
  if (workbox === null) return;
  const worker = new workbox.Workbox('./sw.js');
  const storeRest = async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    const newest = registration?.waiting ?? registration?.active;
    if (!newest) return;
    // On a first visit, these did not pass through the service worker.
    const urls = performance.getEntriesByType('resource').map(({ name }) => name);
    await workbox.messageSW(newest, { type: 'STORE_VISITED', urls });
    if (savesData()) return;
    const added: number = await workbox.messageSW(newest, { type: 'STORE_MORE' });
    if (added > 0) await storeRest();
  };
  const reload = async () => {
    // Another tab may have activated the new service worker already.
    const registration = await navigator.serviceWorker.getRegistration();
    if (!registration?.waiting) return location.reload();
    worker.addEventListener('controlling', () => location.reload());
    worker.messageSkipWaiting();
  };
  worker.addEventListener('waiting', async () => {
    // If the page itself is already new, the new service worker can take over at once. Offline, the page is old and needs the old files.
    const isNew = await newerRelease().then(
      (release) => release === null,
      () => false,
    );
    if (isNew) worker.messageSkipWaiting();
    else offerReload(reload);
  });
  worker.addEventListener('activated', deleteOldCaches);
  worker.addEventListener('installed', storeRest);
  if (!(await worker.register().catch(() => null))) return;
  const resume = () => {
    if (document.hidden) return;
    // Browsers look for a new service worker when a page opens. This one may stay open for days. Registering again
    // repeats a first installation that has failed.
    navigator.serviceWorker
      .register('./sw.js')
      .then((registration) => registration.update())
      .then(storeRest, () => {}); // offline
  };
  document.addEventListener('visibilitychange', resume);
  addEventListener('online', resume);
  navigator.serviceWorker.addEventListener('controllerchange', storeRest);
  void storeRest();
  await deleteOldCaches();
}

/** Keeps a later service worker from deleting the files that this tab has not loaded yet. */
function holdReleaseLock(): void {
  const name = releaseLock(new URL(mainScriptOf(document) ?? '', location.href).href);
  // A page that holds a lock cannot enter the back/forward cache.
  const untilHidden = () => new Promise((resolve) => addEventListener('pagehide', resolve, { once: true }));
  const hold = () => navigator.locks.request(name, { mode: 'shared' }, untilHidden).catch(() => {}); // storage is blocked
  addEventListener('pageshow', ({ persisted }) => persisted && hold());
  void hold();
}

/** Whether the reader asked the browser to transfer less. Only Chromium tells. */
function savesData(): boolean {
  const { connection } = navigator as Navigator & { readonly connection?: { readonly saveData?: boolean } };
  return connection?.saveData ?? false;
}

function offerReload(reload: () => void): void {
  const button = document.createElement('button');
  button.textContent = 'Reload';
  button.addEventListener('click', reload);
  showNotice('A new version of this page is available.', button);
}

/** Deletes the caches of earlier service workers, once Workbox has filled its own. */
async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  if (!names.some((name) => name.startsWith('workbox-precache'))) return;
  await Promise.all(
    names
      .filter((name) => /^raft-playground-|^opened-raft-playground$/.test(name))
      .map((name) => caches.delete(name)),
  );
}
