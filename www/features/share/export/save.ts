// Carries out an export. Its code loads with the first one.

import { Lazy } from '../../../base/engine/lazy.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { copyText } from '../../../stage/panels/copy-text.ts';
import { problem } from '../../../stage/state/actions.ts';
import type { ExportRequest } from '../../figures/export/request.ts';
import type { ShareStore } from '../state.ts';
import type { ExportedFile } from './export.ts';

const exporting = new Lazy(() => import('./export.ts'));

export async function exportRun(
  request: ExportRequest,
  { state, apply }: ShareStore,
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
