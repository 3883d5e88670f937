// Decompresses the published engine. In the embed this is a small file of its own, so that decoding starts before the element arrives.

import { XzReadableStream } from 'xz-decompress';

export const fromXz = (packed: ReadableStream<Uint8Array>): Response =>
  new Response(new XzReadableStream(packed), { headers: { 'Content-Type': 'application/wasm' } });
