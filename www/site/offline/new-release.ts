// Finds out whether the server has a newer release than this page, whose files may be gone.

import { Stored } from '../../base/browser/storage.ts';

/**
 * Reloads the page when a part of it cannot be fetched because a new release has replaced the files. The address restores the run.
 * When the page is offline, or the file is missing for another reason, it stays as it is.
 */
export function reloadAfterFailedImport(): void {
  window.addEventListener('vite:preloadError', async () => {
    const release = await newerRelease().catch(() => null); // offline
    // A cache between server and page may still answer with the old page: never reload twice for the same release.
    if (release === null || reloadedFor.read() === release) return;
    if (reloadedFor.write(release) === null) location.reload();
  });
}

/** The release for which this tab was reloaded. */
const reloadedFor = new Stored('reloaded for release', 'tab');

export const mainScriptOf = (page: Document): string | null =>
  page.querySelector('script[type=module]')?.getAttribute('src') ?? null;

/**
 * The main script's address on the server if it differs from this page's, or `null`. Its name has a hash of all that it imports. Rejects if the
 * server does not answer.
 */
export async function newerRelease(): Promise<string | null> {
  const answer = await fetch('./', { cache: 'no-store' });
  if (!answer.ok) throw new Error(`The server responded with status ${answer.status}.`);
  const script = mainScriptOf(new DOMParser().parseFromString(await answer.text(), 'text/html'));
  return script === mainScriptOf(document) ? null : script;
}
