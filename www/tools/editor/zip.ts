// Packs pictures into one file. Load this on demand.

import { zipSync } from 'fflate';

export async function zipOf(pictures: readonly File[]): Promise<Blob> {
  const entries: Record<string, Uint8Array> = {};
  for (const picture of pictures) entries[picture.name] = new Uint8Array(await picture.arrayBuffer());
  // PNG files are already compressed.
  return new Blob([zipSync(entries, { level: 0 })], { type: 'application/zip' });
}
