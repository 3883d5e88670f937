// Judges programs, and says what they did. The page runs this file in a worker, or on its own thread.

import { Machines } from '../../base/engine/quickjs.ts';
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

/** `null` says that a search goes on without news. The page ends a worker that stays silent. */
export type WriteOutput = Course | StageReport | readonly Call[] | null;

/** Does a task piece by piece. The last value that it yields is the answer, apart from `null`. */
export async function* writeTask({ modules, task }: WriteInput): AsyncGenerator<WriteOutput> {
  load(modules);
  if (task.type === 'course') yield course();
  else if (task.type === 'judge') yield* judged(task.program, task.stages);
  else yield callsIn(task.text, task.untilUs);
}

/**
 * As on the command line, the result is the first stage that fails. But the scenarios of all stages come before any search, because they take
 * no time. The search of a stage that has failed comes next, because the reader works on that one.
 */
function* judged(program: string, stages: readonly number[]): Generator<StageReport | null> {
  const begun: Judging[] = [];
  try {
    for (const stage of stages) {
      const judging = Judging.begin(program, stage);
      begun.push(judging);
      if (judging.passes) {
        yield judging.report();
        continue;
      }
      // A wrong step is told only with its short run, so that the sentence does not change at once.
      if (judging.hasWrongStep) judging.advance(SLICE);
      yield judging.report();
      yield* searched(judging);
      break;
    }
    for (const judging of begun.filter(({ passes }) => passes)) {
      yield* searched(judging);
      if (!judging.passes) return;
    }
  } finally {
    for (const judging of begun) judging.free();
  }
}

/** The reports of one stage, until nothing is left to try. A failure is told again only if another run shows it. */
function* searched(judging: Judging): Generator<StageReport | null> {
  let told = judging.found;
  for (let goesOn = true; goesOn;) {
    goesOn = judging.advance(SLICE);
    yield judging.passes || judging.found !== told ? judging.report() : null;
    told = judging.found;
  }
}
