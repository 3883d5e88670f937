// Gets the engine's bytes. The published engine is compressed with xz, which is a fifth smaller than the gzip of most static hosts.

import { XzReadableStream } from 'xz-decompress';
import { inlined, unpacked } from './compiled.ts';

/** The response streams, so the browser decompresses and compiles during the download. */
export async function downloadEngine(url: string): Promise<Response | string> {
  if (url.startsWith('data:application/x-xz')) return fromXz(inlined(url));
  if (url.startsWith('data:')) return unpacked(url);
  if (!url.endsWith('.xz')) return url; // the draft's, which the bindings fetch themselves
  const response = await fetch(url);
  if (!response.ok || !response.body)
    throw new Error(`The simulation could not be loaded: ${response.status}`);
  return fromXz(response.body);
}

const fromXz = (packed: ReadableStream<Uint8Array>): Response =>
  new Response(new XzReadableStream(packed), { headers: { 'Content-Type': 'application/wasm' } });
