// Programs of readers who write a Raft themselves: runs them, judges them stage by stage, and says what they did in a run.

import type { Call, Course, StageReport } from '../../engine/own-types.ts';
import { quickjsModule } from '../../engine/programs.ts';
import { workerModule } from '../../engine/worker-module.ts';
import type { OwnTask } from './write-task.ts';

export type * from '../../engine/own-types.ts';
export { runnable } from '../../engine/programs.ts';

/** The stages and the programs that belong to them. */
export async function course(): Promise<Course> {
  for await (const found of done({ type: 'course' })) return found as Course;
  throw new Error('The stages are missing.');
}

/**
 * Judges a program in these stages, in their order, until it fails one. `onReport` hears of each change. Resolves when nothing is left to
 * do, and at once when `signal` ends the work.
 */
export async function judge(
  program: string,
  stages: readonly number[],
  onReport: (report: StageReport) => void,
  signal: AbortSignal,
): Promise<void> {
  for await (const found of done({ type: 'judge', program, stages }, signal)) onReport(found as StageReport);
}

/** What the program did in a run: each call until `untilUs`, in the order of their events. `text` is a scenario with a program. */
export async function calls(text: string, untilUs = Number.MAX_SAFE_INTEGER): Promise<readonly Call[]> {
  for await (const found of done({ type: 'calls', text, untilUs })) return found as readonly Call[];
  return [];
}

/** Does a task in a worker of its own, or on the page's thread where workers are not allowed. */
async function* done(task: OwnTask, signal?: AbortSignal): AsyncGenerator<unknown> {
  const [engine, quickjs] = await Promise.all([workerModule(), quickjsModule()]);
  const modules = { engine, quickjs };
  if (signal?.aborted) return;
  const worker = startWorker();
  if (worker !== null) {
    try {
      yield* inWorker(worker, { modules, task }, signal);
      return;
    } catch (thrown) {
      if (!(thrown instanceof NoWorker)) throw thrown;
    } finally {
      worker.terminate();
    }
  }
  const { work } = await import('./write-task.ts');
  for await (const found of work(modules, task)) {
    if (signal?.aborted) return;
    yield found;
    await new Promise((resolve) => setTimeout(resolve)); // the page stays responsive
  }
}

/** The worker could not start. */
class NoWorker extends Error {}

function startWorker(): Worker | null {
  try {
    return new Worker(new URL('./write-worker.ts', import.meta.url), { type: 'module' });
  } catch {
    return null; // the page's security policy forbids workers
  }
}

/** What a worker sends, until it is done or `signal` ends it. */
async function* inWorker(worker: Worker, request: object, signal?: AbortSignal): AsyncGenerator<unknown> {
  const messages: { found?: unknown; done?: true; failed?: Error }[] = [];
  let wake = () => {};
  const tell = (message: (typeof messages)[number]) => {
    messages.push(message);
    wake();
  };
  worker.onmessage = ({ data }: MessageEvent) => tell(data);
  worker.onerror = (event) => {
    event.preventDefault();
    tell({ failed: event.message ? new Error(event.message) : new NoWorker() });
  };
  signal?.addEventListener('abort', () => tell({ done: true }));
  worker.postMessage(request);
  while (true) {
    const message = messages.shift();
    if (signal?.aborted || message?.done) return;
    if (message?.failed) throw message.failed;
    if (message) yield message.found;
    else
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
  }
}
