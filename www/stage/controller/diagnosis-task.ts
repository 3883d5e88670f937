// The explanation of a run. The page runs this file in a worker, or on its own thread.

import type { DiagnosisFrame } from '../../generated/diagnosis.ts';
import { diagnose, initSync } from '../../pkg/raft_worker_wasm.js';

/** A run up to a time in µs, and the compiled engine. */
export interface DiagnosedRun {
  readonly module: WebAssembly.Module;
  readonly text: string;
  readonly atUs: number;
}

export function explain({ module, text, atUs }: DiagnosedRun): DiagnosisFrame | null {
  initSync({ module });
  return diagnose(text, atUs);
}

export function* diagnosisTask(run: DiagnosedRun): Generator<DiagnosisFrame | null> {
  yield explain(run);
}
