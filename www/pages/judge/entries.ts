// The entries of the browser's history for an opened trace. An entry holds the trace itself, so that *Back*, *Forward* and a reload open it again.

export interface TraceEntry {
  /** When the trace was opened. */
  readonly at: number;
  readonly name: string;
  /** Missing if the trace is too large for an entry. */
  readonly bytes?: ArrayBuffer;
}

/** Firefox refuses an entry of more than 16 MiB. */
const MOST_BYTES = 4 << 20;

/** The last trace that was too large. It lasts as long as the page. */
let large: { readonly at: number; readonly file: File } | null = null;

export async function entryOf(file: File): Promise<TraceEntry> {
  const entry = { at: Date.now(), name: file.name };
  if (file.size <= MOST_BYTES) return { ...entry, bytes: await file.arrayBuffer() };
  large = { at: entry.at, file };
  return entry;
}

/** The trace of an entry; `null` if the page no longer has it. */
export function fileOf({ at, name, bytes }: TraceEntry): File | null {
  if (bytes) return new File([bytes], name);
  return large?.at === at ? large.file : null;
}
