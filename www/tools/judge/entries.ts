// The entries of the browser's history for an opened trace. An entry holds the trace itself, so that *Back*, *Forward* and a reload open it again.

import type { Trace } from './judge-task.ts';

export interface TraceEntry {
  /** When the trace was opened. */
  readonly at: number;
  readonly name: string;
  /** Missing if the trace is too large for an entry. */
  readonly bytes?: ArrayBuffer;
  /** The files after the first one. */
  readonly more?: readonly (readonly [name: string, bytes: ArrayBuffer])[];
  readonly answers?: readonly string[];
}

/** Firefox refuses an entry of more than 16 MiB. */
const MOST_BYTES = 4 << 20;

/** The last trace that was too large. It lasts as long as the page. */
let large: { readonly at: number; readonly trace: Trace } | null = null;

export async function entryOf(trace: Trace): Promise<TraceEntry> {
  const [first, ...others] = trace.files;
  const entry = { at: Date.now(), name: first.name };
  if (new Blob([...trace.files]).size > MOST_BYTES) {
    large = { at: entry.at, trace };
    return entry;
  }
  const more = await Promise.all(others.map(async (file) => [file.name, await file.arrayBuffer()] as const));
  return { ...entry, bytes: await first.arrayBuffer(), more, answers: trace.answers };
}

/** The trace of an entry; `null` if the page no longer has it. */
export function traceOf({ at, name, bytes, more = [], answers = [] }: TraceEntry): Trace | null {
  if (!bytes) return large?.at === at ? large.trace : null;
  return {
    files: [new File([bytes], name), ...more.map(([name, bytes]) => new File([bytes], name))],
    answers,
  };
}
