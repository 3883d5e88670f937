// Files that enter and leave the playground: what the reader drops or pastes, and exports.

import { Lazy } from '../base/engine/lazy.ts';
import type { ExportRequest } from '../features/figures/export/request.ts';
import type { ExportedFile } from '../features/share/export/export.ts';
import type { Run } from '../stage/controller/run.ts';
import type { Store } from '../stage/controller/store.ts';
import { copyText } from '../stage/panels/copy-text.ts';
import { problem } from '../stage/state/actions.ts';

const reading = new Lazy(() => import('../features/share/scenario-file.ts'));
const exporting = new Lazy(() => import('../features/share/export/export.ts'));

export async function openPasted(given: File | string, store: Store): Promise<void> {
  const files = await reading.load().catch(() => null);
  if (files === null) store.apply(problem({ type: 'partNotLoaded' }));
  else if (store.state.scene.mode.type === 'logs') await files.askPasted(given, store.dispatch);
  else await files.openPasted(given, store.dispatch);
}

export async function exportRun(
  request: ExportRequest,
  { state, apply }: Store,
  { session, engine }: Run,
): Promise<void> {
  if (session === null) return;
  try {
    const loading = exporting.load();
    const file = loading.then(({ exportFile }) => exportFile(request, { session, state, open: engine.open }));
    file.catch(() => {}); // `saveExport` reports it
    const isCopied = request.format === 'copy' ? copyText(contentOf(file)) : null; // still within the click
    const { saveExport } = await loading;
    await saveExport(file, isCopied, (status) => apply({ type: 'exportProgressed', status }));
  } catch {
    apply(problem({ type: 'partNotLoaded' }));
  }
}

/** The content of a file that is still being made. */
async function contentOf(exported: Promise<ExportedFile | string>): Promise<Blob> {
  const file = await exported;
  if (typeof file === 'string') throw new Error(file);
  return file.content;
}
