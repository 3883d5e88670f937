// The editor's history entry as the tab has left it. The history alone is not enough: the link *Editor* starts a new entry, and a reload
// can get an outdated one.

import { Stored } from '../../base/browser/storage.ts';
import type { EditorEntry } from './drafts.ts';

interface TabEntry {
  readonly entry: EditorEntry;
  /** Its latest addresses, if it was the current entry. */
  readonly addresses: readonly string[];
}

const stored = new Stored('raft-playground.editor-entry', 'tab');

/** Returns false if the browser refuses. */
export function keepTabEntry(left: TabEntry): boolean {
  stored.write(null); // an older text must not outlast a failure
  return stored.write(JSON.stringify(left)) === null;
}

export function readTabEntry(): TabEntry | null {
  const left = stored.readJson() as TabEntry | null;
  return typeof left?.entry?.text === 'string' && Array.isArray(left.addresses) ? left : null;
}

/** Chromium reloads the address that it knew when the reload was requested. A busy page may have replaced that by then. */
export function entryBeforeReload(): EditorEntry | null {
  const [left, address] = [readTabEntry(), reloadedAddress()];
  return address && left?.addresses.includes(address) ? left.entry : null;
}

/** The query and fragment with which the page was reloaded; `null` if it was not. */
function reloadedAddress(): string | null {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return load?.type === 'reload' ? load.name.replace(/^[^?#]*/, '') : null;
}
