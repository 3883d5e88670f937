// Reads and judges a trace. The page runs this file in a worker, or on its own thread.

import { Import, initSync } from '../../pkg/raft_import_wasm.js';

export interface ImportTask {
  readonly module: WebAssembly.Module;
  readonly file: File;
}

/** So many bytes are read between two reports. */
const PIECE = 1 << 18;

/** Returns the `Recordings` of a file as JSON. `report` gets the share that has been read, and may throw to stop. */
export async function readTrace(
  { module, file }: ImportTask,
  report: (share: number) => void,
): Promise<string> {
  initSync({ module });
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const bytes = piecesOf(file, report);
  const isGzip = first === 0x1f && second === 0x8b;
  const pieces = (isGzip ? bytes.pipeThrough(new DecompressionStream('gzip')) : bytes).getReader();
  const reading = new Import(file.name);
  for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) reading.push(piece.value);
  return reading.finish();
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
