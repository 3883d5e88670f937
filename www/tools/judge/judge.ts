// Reads and judges the trace of another Raft.

import { runTask, type TaskSource } from '../../base/browser/worker.ts';
import { importModule } from '../../base/engine/import-module.ts';
import type { Recordings } from '../../generated/recording.ts';
import type { Trace, TraceToRead } from './judge-task.ts';

const JUDGING: TaskSource<TraceToRead, number | string> = {
  worker: () => new Worker(new URL('./judge-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await import('./judge-task.ts')).judgeTask,
  name: 'Reading the trace',
  deadlineMs: 120_000,
};

/** The judged runs in each file. `progress` gets the share that has been read. */
export async function judgeTrace(
  trace: Trace,
  progress: (share: number) => void,
  signal: AbortSignal,
): Promise<Recordings[]> {
  const report = (output: number | string) => typeof output === 'number' && progress(output);
  return JSON.parse(
    String(await runTask(JUDGING, { module: await importModule(), ...trace }, { signal, report })),
  );
}
