// Makes the playground's page work offline, and moves an open page to a new release.

import { ENGINE } from '../../base/engine/engine.ts';
import { whenIdle } from '../../base/engine/lazy.ts';
import { showNotice } from '../../stage/shell/notice.ts';
import { keepPage } from './client.ts';
import type { Extent } from './messages.ts';
import { mainScriptOf, newerRelease } from './new-release.ts';
import { releaseLock } from './release-lock.ts';

const WORKER = './sw.js';

/** Registers the service worker when the page is idle. The rest of the stage is stored only once the stage is shown. */
export async function keepForOffline(stageShown: Promise<void>): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  holdReleaseLock();
  if (ENGINE.failures === 0) await ENGINE.load().catch(() => {}); // the page needs the network for this first
  await whenIdle();
  const workbox = await import('workbox-window').catch(() => null); // the network is gone already
  if (workbox === null) return;
  const worker = new workbox.Workbox(WORKER);
  const reload = async () => {
    // Another tab may have activated the new service worker already.
    const registration = await navigator.serviceWorker.getRegistration();
    if (!registration?.waiting) return location.reload();
    worker.addEventListener('controlling', () => location.reload());
    worker.messageSkipWaiting();
  };
  let announced: ServiceWorker | undefined;
  const onWaiting = async (waiting: ServiceWorker | undefined) => {
    if (waiting === announced) return;
    announced = waiting;
    // If the page itself is already new, the new service worker can take over at once. Offline, the page is old and needs the old files.
    const isNew = await newerRelease().then(
      (release) => release === null,
      () => false,
    );
    if (isNew) worker.messageSkipWaiting();
    else offerReload(reload);
  };
  worker.addEventListener('waiting', ({ sw }) => onWaiting(sw));
  worker.addEventListener('activated', deleteOldCaches);
  const registration = await worker.register().catch(() => undefined); // `keepPage` tries again
  // Workbox misses an update that the navigation has started, and that is still downloading.
  const update = registration?.active && registration.installing;
  update?.addEventListener('statechange', () => update.state === 'installed' && onWaiting(update));
  let extent: Extent = 'visited';
  const store = keepPage(WORKER, () => extent);
  navigator.serviceWorker.addEventListener('controllerchange', store);
  await stageShown;
  extent = 'stage';
  store();
  if (navigator.serviceWorker.controller) await deleteOldCaches();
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
