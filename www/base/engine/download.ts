// Gets the engine's bytes. The published engine is compressed with xz, which is a fifth smaller than the gzip of most static hosts.
// Its name ends with `.bin`, because IIS and ASP.NET Core refuse extensions that they do not know, such as `.xz`.

import { fetchModule, inlined, unpacked } from './compiled.ts';
import { fromXz } from './xz.ts';

/** The response streams, so the browser decompresses and validates during the download. */
export async function downloadEngine(url: string): Promise<Response | string> {
  if (url.startsWith('data:application/x-xz')) return fromXz(inlined(url));
  if (url.startsWith('data:')) return unpacked(url);
  if (!url.endsWith('.bin')) return url; // the draft's, which the bindings fetch unless a test has loaded them
  const { body } = await fetchModule(url);
  return fromXz(body ?? new Blob().stream());
}
