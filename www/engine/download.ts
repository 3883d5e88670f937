// Gets the engine's bytes. The published engine is compressed with xz, which is a fifth smaller than the gzip of most static hosts.
// Its name ends with `.bin`, because IIS and ASP.NET Core refuse extensions that they do not know, such as `.xz`.

import { XzReadableStream } from 'xz-decompress';
import { fetchModule, inlined, unpacked } from './compiled.ts';

/** The response streams, so the browser decompresses and compiles during the download. */
export async function downloadEngine(url: string): Promise<Response> {
  if (url.startsWith('data:application/x-xz')) return fromXz(inlined(url));
  if (url.startsWith('data:')) return unpacked(url);
  const response = await fetchModule(url, fetch);
  return url.endsWith('.bin') && response.body ? fromXz(response.body) : response; // the draft's is not compressed
}

const fromXz = (packed: ReadableStream<Uint8Array>): Response =>
  new Response(new XzReadableStream(packed), { headers: { 'Content-Type': 'application/wasm' } });
