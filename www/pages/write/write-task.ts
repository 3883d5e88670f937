// Judges programs, and says what they did. The page runs this file in a worker, or on its own thread.

import { Machines } from '../../engine/quickjs.ts';
import type { Call, Course, StageReport } from '../../generated/own.ts';
import { callsIn, course, initSync, Judging, runProgramsWith } from '../../pkg/raft_worker_wasm.js';

/** The compiled engine, and QuickJS. */
export interface OwnModules {
  readonly engine: WebAssembly.Module;
  readonly quickjs: WebAssembly.Module;
}

export type OwnTask =
  | { readonly type: 'course' }
  | { readonly type: 'judge'; readonly program: string; readonly stages: readonly number[] }
  | { readonly type: 'calls'; readonly text: string; readonly untilUs: number };

/** How many steps of the simulation run between two reports: about a tenth of a second. */
const SLICE = 10_000;

let isLoaded = false;

function load({ engine, quickjs }: OwnModules): void {
  if (isLoaded) return;
  initSync({ module: engine });
  runProgramsWith(new Machines(quickjs));
  isLoaded = true;
}

export interface WriteInput {
  readonly modules: OwnModules;
  readonly task: OwnTask;
}

export type WriteOutput = Course | StageReport | readonly Call[];

/** Does a task piece by piece. The last value that it yields is the answer. */
export async function* writeTask({ modules, task }: WriteInput): AsyncGenerator<WriteOutput> {
  load(modules);
  if (task.type === 'course') yield course();
  else if (task.type === 'judge') yield* judged(task.program, task.stages);
  else yield callsIn(task.text, task.untilUs);
}

/**
 * As on the command line, the result is the first stage that fails. But the scenarios of all stages come before any search, because they take
 * no time.
 */
function* judged(program: string, stages: readonly number[]): Generator<StageReport> {
  const begun: Judging[] = [];
  try {
    for (const stage of stages) {
      const judging = Judging.begin(program, stage);
      begun.push(judging);
      const report = judging.report();
      yield judging.passes && stage === stages.at(-1) ? { ...report, state: 'searching' } : report;
      if (judging.passes) continue;
      judging.advance(SLICE);
      if (judging.hasFound) yield judging.report();
      break;
    }
    yield* searched(begun);
  } finally {
    for (const judging of begun) judging.free();
  }
}

/** The last stage has passed only when nothing is left to try. */
function* searched(begun: readonly Judging[]): Generator<StageReport> {
  const last = begun.at(-1);
  const passed = last?.passes ? last.report() : null;
  const attempts = () => begun.reduce((sum, judging) => sum + judging.attempts, 0);
  for (const judging of begun.filter(({ passes }) => passes)) {
    while (judging.advance(SLICE)) if (passed) yield { ...passed, attempts: attempts(), state: 'searching' };
    if (judging.passes) continue;
    yield judging.report();
    return;
  }
  if (passed) yield { ...passed, attempts: attempts() };
}
