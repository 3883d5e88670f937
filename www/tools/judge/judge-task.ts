// Reads and judges a trace. The page runs this file in a worker, or on its own thread.

import { Import, initSync } from '../../pkg/raft_import_wasm.js';

/** What the reader has opened. */
export interface Trace {
  /** Several files can have one server each. */
  readonly files: readonly [File, ...File[]];
  /** What the reader has said about the form of the lines, as for `raft judge --read`. */
  readonly answers: readonly string[];
}

export interface TraceToRead extends Trace {
  readonly module: WebAssembly.Module;
}

/** So many bytes are read between two reports. */
const PIECE = 1 << 18;

/** Yields the share of the files that it has read, now and then, and in the end their `Recordings` as a list in JSON. */
export async function* judgeTask({ module, files, answers }: TraceToRead): AsyncGenerator<number | string> {
  initSync({ module });
  const names = files.map(({ name }) => name);
  const reading = new Import(names, [...answers]);
  for (const [before, file] of files.entries()) {
    for await (const share of read(file, reading)) yield (before + share) / files.length;
    reading.endFile();
  }
  yield reading.finish();
}

async function* read(file: File, reading: Import): AsyncGenerator<number> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  let share = 0;
  const bytes = piecesOf(file, (read) => {
    share = read;
  });
  const isGzip = first === 0x1f && second === 0x8b;
  const pieces = (isGzip ? bytes.pipeThrough(new DecompressionStream('gzip')) : bytes).getReader();
  let unreported = 0;
  for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) {
    reading.push(piece.value);
    unreported += piece.value.length;
    if (unreported < PIECE) continue;
    unreported = 0;
    yield share;
  }
}

function piecesOf(file: File, report: (share: number) => void): ReadableStream<Uint8Array<ArrayBuffer>> {
  let at = 0;
  return new ReadableStream({
    async pull(stream) {
      if (at >= file.size) return stream.close();
      report(at / file.size);
      stream.enqueue(new Uint8Array(await file.slice(at, at + PIECE).arrayBuffer()));
      at += PIECE;
    },
  });
}
