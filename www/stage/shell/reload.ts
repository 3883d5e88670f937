// Carries a page's view across a reload, where the view refers to something that the URL does not have: a trace, or the reader's own work.

import { Stored } from '../../base/browser/storage.ts';
import { recentUrls } from './history.ts';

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
  const before = stored.readJson() as { script: string; urls: string[]; view: View } | null;
  stored.write(null);
  const save = () => stored.write(JSON.stringify({ script, urls: recentUrls(), view: current() }));
  window.addEventListener('pagehide', save, signal && { signal });
  if (!wasReloaded() || before?.script !== script) return null;
  return before.urls.includes(location.href) ? before.view : null;
}
