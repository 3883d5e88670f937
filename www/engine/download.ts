// Gets the engine's bytes. The published engine is compressed with xz, which is a fifth smaller than the gzip of most static hosts.

import { XzReadableStream } from 'xz-decompress';
import { inlined, unpacked } from './compiled.ts';

/** The response streams, so the browser decompresses and compiles during the download. */
export async function downloadEngine(url: string): Promise<Response> {
  if (url.startsWith('data:application/x-xz')) return fromXz(inlined(url));
  if (url.startsWith('data:')) return unpacked(url);
  const response = await fetch(url);
  if (!response.ok || !response.body)
    throw new Error(`The simulation could not be loaded: ${response.status}`);
  return url.endsWith('.xz') ? fromXz(response.body) : response;
}

const fromXz = (packed: ReadableStream<Uint8Array>): Response =>
  new Response(new XzReadableStream(packed), { headers: { 'Content-Type': 'application/wasm' } });
