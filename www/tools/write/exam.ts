// Programs of readers who write a Raft themselves: runs them, judges them stage by stage, and says what they did in a run.

import { runTask, type TaskSource } from '../../base/browser/worker.ts';
import { quickjsModule } from '../../base/engine/programs.ts';
import { workerModule } from '../../base/engine/worker-module.ts';
import type { Call, Course, StageReport } from '../../generated/own.ts';
import type { OwnTask, WriteInput, WriteOutput } from './write-task.ts';

export { runnable } from '../../base/engine/programs.ts';
export type * from '../../generated/own.ts';

const PROGRAMS: TaskSource<WriteInput, WriteOutput> = {
  worker: () => new Worker(new URL('./write-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await import('./write-task.ts')).writeTask,
  name: 'The program',
  deadlineMs: 30_000, // a single call has a much shorter one, and this ends many slow ones
};

async function inputFor(task: OwnTask): Promise<WriteInput> {
  const [engine, quickjs] = await Promise.all([workerModule(), quickjsModule()]);
  return { modules: { engine, quickjs }, task };
}

/** The stages and the programs that belong to them. */
export const course = async (): Promise<Course> =>
  (await runTask(PROGRAMS, await inputFor({ type: 'course' }))) as Course;

/** Judges a program in these stages, in their order, until it fails one. `onReport` hears of each change. */
export async function judge(
  program: string,
  stages: readonly number[],
  onReport: (report: StageReport) => void,
  signal: AbortSignal,
): Promise<void> {
  const report = (output: WriteOutput) => output && onReport(output as StageReport);
  await runTask(PROGRAMS, await inputFor({ type: 'judge', program, stages }), { signal, report });
}

/** What the program did in a run: each call, in the order of their events. `text` is a scenario with a program. */
export async function calls(text: string, signal: AbortSignal): Promise<readonly Call[]> {
  const input = await inputFor({ type: 'calls', text, untilUs: Number.MAX_SAFE_INTEGER });
  return (await runTask(PROGRAMS, input, { signal })) as readonly Call[];
}
