// Reads the files that a learning platform exports. Canvas and Moodle put each submission into a file of its own, in one ZIP archive.

import { unzipSync } from 'fflate';
import { Refusal } from '../engine/refusal.ts';
import { printed } from '../moves/typed/kinds.ts';
import { t } from '../translations/t.ts';

export interface ExportedText {
  /** The file's name, which mostly has the student's. */
  readonly name: string;
  readonly text: string;
}

/** Of a file, and of all that an archive unpacks to. */
const MOST_MB = 100;

/** Throws a refusal that names the file which cannot be read. */
export async function textsIn(files: readonly File[]): Promise<ExportedText[]> {
  const texts: ExportedText[] = [];
  for (const file of files) {
    const name = printed(file.name);
    const tooLarge = new Refusal(t('“#” has more than # MB.', name, MOST_MB));
    if (file.size > MOST_MB * 1e6) throw tooLarge;
    try {
      const bytes = new Uint8Array(await file.arrayBuffer());
      const isArchive = bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3;
      const entries = isArchive ? unpacked(bytes, tooLarge) : { [file.name]: bytes };
      const parts = Object.entries(entries).map(([name, bytes]) => ({
        name,
        text: new TextDecoder().decode(bytes),
      }));
      // An office document is an archive too, but its parts are not submissions.
      if (/\.zip$/i.test(file.name)) texts.push(...parts);
      else texts.push({ name: file.name, text: parts.map(({ text }) => text).join(' ') });
    } catch (thrown) {
      throw thrown === tooLarge
        ? thrown
        : new Refusal(t('“#” cannot be read. Expected a text file or a ZIP archive.', name));
    }
  }
  return texts;
}

function unpacked(archive: Uint8Array, tooLarge: Refusal): Record<string, Uint8Array> {
  let size = 0;
  return unzipSync(archive, {
    filter({ name, originalSize }) {
      size += originalSize;
      if (size > MOST_MB * 1e6) throw tooLarge;
      // Folders have entries of their own, and macOS adds hidden files.
      return !/\/$|(^|\/)\./.test(name);
    },
  });
}
