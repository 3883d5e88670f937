// The lines of a lesson's text, and errors that name a line.

import type { LogCell } from '../../generated/engine.ts';

export type NumberedLine = [number: number, line: string];

export const errorAt = (line: number, message: string): Error => new Error(`line ${line}: ${message}`);

/** Adds the number of the line to the error of a parser. */
export function parseAt<T>(number: number, parse: (text: string) => T, text: string): T {
  try {
    return parse(text);
  } catch (thrown) {
    throw errorAt(number, (thrown as Error).message);
  }
}

/** Splits `WORDS: REST`. */
export function splitAtColon(number: number, text: string, expected: string): [words: string, rest: string] {
  const at = text.indexOf(': ');
  if (at < 1) throw errorAt(number, `expected ${expected}`);
  return [text.slice(0, at), text.slice(at + 2)];
}

/** Splits off the time with which a line may begin: `500ms REST`. */
export function splitAtTime(text: string): [atUs: number | null, rest: string] {
  const [, ms, rest = ''] = /^(?:(\d+)ms )?(.*)$/.exec(text) ?? [];
  return [ms === undefined ? null : Number(ms) * 1000, rest];
}

/** Joins the lines of each paragraph, and drops empty lines. Within a paragraph, a line can begin with any word. */
export function joinParagraphs(lines: readonly NumberedLine[], keyword: RegExp): NumberedLine[] {
  const joined: NumberedLine[] = [];
  for (const [number, line] of lines) {
    const last = joined.at(-1);
    if (line !== '' && last?.[1] && !keyword.test(last[1])) last[1] += ` ${line}`;
    else joined.push([number, line]);
  }
  return joined.filter(([, line]) => line !== '');
}

/** Whether an entry has the content that a lesson names, such as `x=1` or `no-op`. A lesson quotes other entries as the engine prints them. */
export function hasContent({ kind, operation, record, text }: LogCell, content: string): boolean {
  if (kind === 'noop') return content === 'no-op';
  if (operation?.type === 'Put' && !record) return content === `${operation.key}=${operation.value}`;
  return content === text;
}
