// Reads the trace of another Raft, in a worker or on the page's thread where workers are not allowed.

import { compiled } from '../../engine/compiled.ts';
import type { Recordings } from '../../engine/recording.ts';
import address from '../../pkg/raft_import_wasm_bg.wasm?url';
import type { ImportTask } from './judge-task.ts';

type Report = (share: number) => void;

/** The judged runs in a file. `report` gets the share that has been read. */
export async function importTrace(file: File, report: Report, signal: AbortSignal): Promise<Recordings> {
  const task = { module: await compiled(address), file };
  signal.throwIfAborted();
  return JSON.parse((await inWorker(task, report, signal)) ?? (await here(task, report, signal)));
}

/** Resolves to `null` if the worker does not start. */
function inWorker(task: ImportTask, report: Report, signal: AbortSignal): Promise<string | null> {
  let worker: Worker;
  try {
    worker = new Worker(new URL('./judge-worker.ts', import.meta.url), { type: 'module' });
  } catch {
    return Promise.resolve(null);
  }
  return new Promise<string | null>((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
    worker.addEventListener('message', ({ data }: MessageEvent<number | string | { failure: string }>) => {
      if (typeof data === 'number') report(data);
      else if (typeof data === 'string') resolve(data);
      else reject(new Error(data.failure));
    });
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      resolve(null);
    });
    worker.postMessage(task);
  }).finally(() => worker.terminate());
}

async function here(task: ImportTask, report: Report, signal: AbortSignal): Promise<string> {
  const { readTrace } = await import('./judge-task.ts');
  return readTrace(task, (share) => {
    signal.throwIfAborted();
    report(share);
  });
}
