// Adapts the remark plugin to mdsvex, which compiles Markdown to a Svelte template instead of HTML.

import type { MarkdownFile } from '../types/remark.d.ts';

const ENTITIES = { '&lt;': '<', '&gt;': '>', '&#123;': '{', '&#125;': '}' };

export const isMdsvexFile = (file: MarkdownFile): boolean => 'filename' in file && 'contents' in file;

/** Svelte evaluates whatever is in braces, in text and in attributes. mdsvex escapes only what it has parsed itself. */
export const escapeForSvelte = (text: string): string =>
  text.replace(/[{}<&"]/g, (character) => `{'\\x${character.charCodeAt(0).toString(16)}'}`);

/** mdsvex turns `%7B` and `%7D` in a URL back into braces, but only in upper case. */
export const keepBracesEncoded = (url: string): string =>
  url.replaceAll('%7B', '%7b').replaceAll('%7D', '%7d');

/** With `highlight: false`, mdsvex escapes code before plugins see it. A line that occurs in the file was not escaped. */
export function unescapeCode(code: string, { contents }: MarkdownFile): string {
  return code.replace(/.+/g, (line) => {
    if (String(contents).includes(line)) return line;
    let original = line;
    for (const [entity, character] of Object.entries(ENTITIES))
      original = original.replaceAll(entity, character);
    return original;
  });
}
