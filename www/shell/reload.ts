// Carries a page's view across a reload, where the view refers to something that the URL does not have: a trace, or the reader's own work.

import { Stored } from './storage.ts';

const stored = new Stored('raft-playground.reloaded-view', 'tab');

export const wasReloaded = (): boolean =>
  performance
    .getEntriesByType('navigation')
    .some((entry) => (entry as PerformanceNavigationTiming).type === 'reload');

/**
 * Returns what `current` gave before the reload, or `null`. `script` is the caller's `import.meta.url`. It changes with the caller's
 * code, so no release gets the view of another one.
 */
export function keepAcrossReload<View>(
  script: string,
  current: () => View | null,
  signal?: AbortSignal,
): View | null {
  const owner = () => `${script} ${location.href}`;
  const before = stored.readJson() as { owner: string; view: View } | null;
  stored.write(null);
  const save = () => stored.write(JSON.stringify({ owner: owner(), view: current() }));
  window.addEventListener('pagehide', save, signal && { signal });
  return wasReloaded() && before?.owner === owner() ? before.view : null;
}
