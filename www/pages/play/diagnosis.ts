// Explains what went wrong in a run, in a worker or on the page's thread where workers are not allowed.

import { workerModule } from '../../engine/worker-module.ts';
import type { DiagnosisFrame } from '../../generated/engine.ts';
import type { DiagnosedRun } from './diagnosis-task.ts';

/** The worker of the last call. Only the last question matters. */
let running: Worker | null = null;

/** Says who votes, what went wrong until this time, and what helps. `null` if the run is too long or does not use Raft. */
export async function diagnose(text: string, atUs: number): Promise<DiagnosisFrame | null> {
  const run = { module: await workerModule(), text, atUs };
  running?.terminate();
  return inWorker(run).catch(async () => (await import('./diagnosis-task.ts')).explain(run));
}

function inWorker(run: DiagnosedRun): Promise<DiagnosisFrame | null> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(new URL('./diagnosis-worker.ts', import.meta.url), { type: 'module' });
    running = worker;
    worker.addEventListener('message', ({ data }: MessageEvent<DiagnosisFrame | null>) => {
      worker.terminate();
      resolve(data);
    });
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      worker.terminate();
      reject(event);
    });
    worker.postMessage(run);
  });
}
