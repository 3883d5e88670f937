// Loads parts of the page when the reader first does something. They are a third of the page's script, and the first cluster does not need
// them. The menu of the stage loads earlier, because the reader's first action may open it.

import { html } from 'lit-html';

const LOADERS = {
  /** The groups of controls beyond faults, with the tables that describe the whole scenario language. */
  settings: () => import('./controls/groups.ts'),
  /** The dialogs: help, properties, branches, lessons, export and share. */
  sheets: () => import('./overlays.ts'),
  /** The title of a run that the reader has changed. */
  yourRun: () => import('../state/your-run.ts'),
  /** The comparison of read modes. */
  reads: () => import('./reads.ts'),
  /** The panels of the stage. */
  fiveReads: () => import('./stage/five-reads.ts'),
  timeouts: () => import('./stage/timeouts.ts'),
  /** The menu of a group of servers. */
  site: () => import('./stage/site.ts'),
  /** The menu of what the reader has selected on the stage. */
  menu: () => import('./stage/menu.ts'),
  styles: () => import('../style/later-sheets.ts'),
};

type Parts = { readonly [Name in keyof typeof LOADERS]: Awaited<ReturnType<(typeof LOADERS)[Name]>> };

const NAMES = Object.keys(LOADERS) as (keyof Parts)[];

let loaded: Partial<Parts> = {};

/** Loads parts, by default all. Returns false if they were loaded before. Rejects without a network; then the next call tries again. */
export async function loadParts(names: readonly (keyof Parts)[] = NAMES): Promise<boolean> {
  const missing = names.filter((name) => loaded[name] === undefined);
  const parts = await Promise.all(missing.map(async (name) => [name, await LOADERS[name]()]));
  loaded = { ...loaded, ...Object.fromEntries(parts) };
  return missing.length > 0;
}

/** The exports of a part, or `null` while it loads. */
export const part = <Name extends keyof Parts>(name: Name): Parts[Name] | null => loaded[name] ?? null;

/** What a panel shows until its part has loaded. Its presence on the page makes the element load all parts. */
export const loading = html`<p class="soft pad" role="status" data-loading>Loading…</p>`;
