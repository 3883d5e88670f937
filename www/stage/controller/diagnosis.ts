// Explains what went wrong in a run.

import { runTask, type TaskSource } from '../../base/browser/worker.ts';
import { workerModule } from '../../base/engine/worker-module.ts';
import type { DiagnosisFrame } from '../../generated/diagnosis.ts';
import type { DiagnosedRun } from './diagnosis-task.ts';

const DIAGNOSIS: TaskSource<DiagnosedRun, DiagnosisFrame | null> = {
  worker: () => new Worker(new URL('./diagnosis-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await import('./diagnosis-task.ts')).diagnosisTask,
  name: 'The diagnosis',
  deadlineMs: 60_000,
};

/** Stops the last call. Only the last question matters. */
let last = new AbortController();

/** Says who votes, what went wrong until this time, and what helps. `null` if the run is too long or does not use Raft. */
export async function diagnose(text: string, atUs: number): Promise<DiagnosisFrame | null> {
  last.abort();
  last = new AbortController();
  const { signal } = last;
  return (await runTask(DIAGNOSIS, { module: await workerModule(), text, atUs }, { signal })) ?? null;
}
