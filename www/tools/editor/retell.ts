// Rewrites a played run as steps. The engine proves by replay that they tell the same story.

import { runTask, type TaskSource } from '../../base/browser/worker.ts';
import { workerModule } from '../../base/engine/worker-module.ts';
import type { PlayedRun, RetellInput, Retelling } from './retell-task.ts';

export type { PlayedRun, Retelling };

const RETELLING: TaskSource<RetellInput, number | Retelling> = {
  worker: () => new Worker(new URL('./retell-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await import('./retell-task.ts')).retellTask,
  name: 'The conversion to steps',
  deadlineMs: 60_000,
};

export interface RetellOptions {
  readonly signal?: AbortSignal;
  /** Gets the share of the work that is done, from 0 to 1. */
  readonly report?: (share: number) => void;
}

/** Rejects if `signal` aborts, or if the code cannot be loaded. */
export async function retell(played: PlayedRun, { signal, report }: RetellOptions = {}): Promise<Retelling> {
  const input = { ...played, module: await workerModule() };
  const last = await runTask(RETELLING, input, {
    ...(signal && { signal }),
    report: (output) => typeof output === 'number' && report?.(output),
  });
  if (typeof last !== 'object') throw new Error(`${RETELLING.name} ended without a result.`);
  return last;
}
