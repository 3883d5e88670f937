// The README's code block, and the stamp by which a test knows that the GIF beside it was made from that block.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

export const README_GIF = 'docs/gallery/readme.gif';

export function readmeFigure(): string {
  const text = /^```raft\n([^`]+)```$/m.exec(readFileSync('README.md', 'utf8'))?.[1];
  if (text === undefined) throw new Error('README.md has no raft code block.');
  return text;
}

export const stampOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Adds the text's stamp to a GIF, as a comment block before the byte that ends the file. */
export function stamped(gif: Buffer, text: string): Buffer {
  const stamp = Buffer.from(stampOf(text));
  const comment = Buffer.from([0x21, 0xfe, stamp.length, ...stamp, 0]);
  return Buffer.concat([gif.subarray(0, -1), comment, gif.subarray(-1)]);
}
