// Reads and judges a trace. The page runs this file in a worker, or on its own thread.

import { Import, initSync } from '../../pkg/raft_import_wasm.js';

export interface TraceFile {
  readonly module: WebAssembly.Module;
  readonly file: File;
}

/** So many bytes are read between two reports. */
const PIECE = 1 << 18;

/** Yields the share of the file that it has read, now and then, and in the end its `Recordings` as JSON. */
export async function* judgeTask({ module, file }: TraceFile): AsyncGenerator<number | string> {
  initSync({ module });
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  let share = 0;
  const bytes = piecesOf(file, (read) => {
    share = read;
  });
  const isGzip = first === 0x1f && second === 0x8b;
  const pieces = (isGzip ? bytes.pipeThrough(new DecompressionStream('gzip')) : bytes).getReader();
  const reading = new Import(file.name);
  let unreported = 0;
  for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) {
    reading.push(piece.value);
    unreported += piece.value.length;
    if (unreported < PIECE) continue;
    unreported = 0;
    yield share;
  }
  yield reading.finish();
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
