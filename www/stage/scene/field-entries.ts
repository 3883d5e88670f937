// Finds the `#|` lines of a text, and joins each field with the indented lines below it.

import type { Field } from './fields.ts';
import { ALL_FIELDS } from './scene.ts';
import { BLOCK_SCALAR, LIST_ITEM } from './yaml-values.ts';

const MARKED_LINE = /^\s*#[|｜](\s*)(.*)$/s;
const FIELD_LINE = /^\s*#[|｜]\s*([a-z][\w-]*)\s*([:：])?(.*)$/is;
const OPEN_LIST = /^[[{][^\]}]*$/;

interface FieldLine {
  readonly name: string;
  readonly field: Field<unknown> | undefined;
  readonly hasColon: boolean;
  /** The rest of the line, as written. */
  readonly value: string;
}

export interface FieldEntry extends FieldLine {
  /** From 1. */
  readonly line: number;
  /** The lines that continue the value, without `#|` and indentation. */
  readonly below: readonly string[];
}

export const isMarkedLine = (line: string): boolean => MARKED_LINE.test(line);

/** `null` for a line that does not begin with `#|` and a name. */
export function fieldLineOf(line: string): FieldLine | null {
  const [, written, colon, value = ''] = FIELD_LINE.exec(line) ?? [];
  if (written === undefined) return null;
  const name = written.toLowerCase();
  const field = ALL_FIELDS.find((one) => one.name === name);
  return { name, field, hasColon: colon !== undefined, value: value.trim() };
}

export function fieldEntries(lines: readonly string[]): FieldEntry[] {
  const entries: FieldEntry[] = [];
  for (let at = 0; at < lines.length; at++) {
    const first = fieldLineOf(lines[at] ?? '');
    if (!first) continue;
    const below = first.hasColon ? linesBelow(first, lines, at) : [];
    entries.push({ ...first, line: at + 1, below });
    at += below.length;
  }
  return entries;
}

const indentationOf = (line: string): number =>
  MARKED_LINE.exec(line)?.[1]?.replaceAll('\t', '  ').length ?? 0;

function linesBelow({ field, value }: FieldLine, lines: readonly string[], first: number): string[] {
  // People mix `#|show` and `#| show`, so one space is no indentation.
  const margin = indentationOf(lines[first] ?? '') || 1;
  const isEmpty = value === '' || value.startsWith('# ');
  // Otherwise an indented field is still a field.
  const takesAnyLine =
    BLOCK_SCALAR.test(value) || OPEN_LIST.test(value) || (isEmpty && field?.format.item !== undefined);
  const below: string[] = [];
  for (let at = first + 1; at < lines.length; at++) {
    const [line, , rest = ''] = MARKED_LINE.exec(lines[at] ?? '') ?? [];
    if (line === undefined) break;
    const own = fieldLineOf(line);
    const isField = own?.field && (own.hasColon || (own.value === '' && !isEmpty));
    const isIndented = indentationOf(line) > margin && (takesAnyLine || !isField);
    if (!isIndented && !/^[\]}]?\s*$/.test(rest) && !(isEmpty && LIST_ITEM.test(rest))) break;
    below.push(rest.trimEnd());
  }
  while (below.at(-1) === '') below.pop();
  return below;
}
