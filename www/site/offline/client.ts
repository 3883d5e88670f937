// A page's side of offline storage. Every page of the website loads this file, so it imports no code.

import type { Extent, OfflineRequest, OfflineStatus } from './messages.ts';

/** Registers the service worker, and waits until the newest release is installed. Rejects if the browser allows none. */
export async function connect(script: string | URL): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(script);
  // Updating also resumes an installation that was interrupted.
  if (!registration.installing) await registration.update().catch(() => {}); // offline
  const { installing } = registration;
  if (installing) await new Promise((resolve) => installing.addEventListener('statechange', resolve));
  return registration;
}

export function ask(
  registration: ServiceWorkerRegistration,
  request: OfflineRequest,
): Promise<OfflineStatus> {
  return new Promise((resolve, reject) => {
    const worker = registration.waiting ?? registration.active;
    if (worker === null) return reject(new Error('No service worker is installed.'));
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.postMessage(request, [port2]);
  });
}

/** Stores this page and the extent. The page asks for one batch after another, because Firefox ends a worker a minute after its last event. */
export async function storeAll(
  registration: ServiceWorkerRegistration,
  extent: Extent,
  report?: (status: OfflineStatus) => void,
): Promise<void> {
  const visited = performance.getEntries().map(({ name }) => name);
  const status = await ask(registration, { type: 'STORE', extent, visited });
  report?.(status);
  if (status.state === 'throttled')
    await new Promise((resolve) => setTimeout(resolve, status.retryAt - Date.now()));
  else if (status.state !== 'unfinished') return;
  // The worker remembers the extent. Repeating it would undo a cancellation.
  await storeAll(registration, 'visited', report);
}

/**
 * Stores what this page loads, and resumes a download that was interrupted. Returns a function that stores again, for when the extent
 * has grown. Without a service worker (an old browser, a private window) the page works too, but only online.
 */
export function keepPage(script: string | URL, extent = (): Extent => 'visited'): () => void {
  let connection = connect(script);
  const store = () => connection.then((registration) => storeAll(registration, extent())).catch(() => {});
  function reconnect(): void {
    if (document.hidden) return;
    connection = connect(script);
    void store();
  }
  // A page may stay open for days, and outlast a release or a network.
  document.addEventListener('visibilitychange', reconnect);
  addEventListener('online', reconnect);
  // On a first visit, a request that began before the worker took over does not pass through it.
  new PerformanceObserver((list) => {
    const entries = list.getEntries() as PerformanceResourceTiming[];
    if (entries.some(({ workerStart }) => workerStart === 0)) void store();
  }).observe({ type: 'resource' });
  void store();
  return store;
}
