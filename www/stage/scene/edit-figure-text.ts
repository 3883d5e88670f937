// Changes the `#|` lines of a figure's text. All other lines stay as they are.

import { fieldEntries } from './field-entries.ts';
import { LIST_FIELDS, readFigureText } from './figure-text.ts';
import { FLAG, TEXT } from './formats.ts';
import { ALL_FIELDS, type SceneText } from './scene.ts';
import { yamlValue } from './yaml-values.ts';

/** Sets fields in place, or adds them after the other fields. `null` removes a field. */
export function withFields(text: string, changes: ReadonlyMap<string, string | null>): string {
  const { fields } = readFigureText(text);
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const lines = text.split(/\r?\n/);
  for (const [name, value] of changes) {
    if (value === fields.get(name)) continue;
    let place: number | null = null;
    for (const entry of fieldEntries(lines).reverse()) {
      if (entry.name !== name) continue;
      place = entry.line - 1;
      lines.splice(place, 1 + entry.below.length);
    }
    if (value !== null) lines.splice(place ?? placeOfNewField(lines), 0, ...linesOf(name, value));
  }
  return lines.join(lineEnd);
}

/** A text that is this figure. It states `figure` only if it has no other field. */
export function asFigureText(text: string, fields: SceneText): string {
  const changes = new Map<string, string | null>(fields);
  changes.delete('figure');
  const changed = withFields(text, changes);
  return readFigureText(changed).isFigure ? changed : withFields(changed, new Map([['figure', '']]));
}

function placeOfNewField(lines: readonly string[]): number {
  const last = fieldEntries(lines).findLast(({ field }) => field);
  return last ? last.line + last.below.length : 1 + lines.findIndex((line) => /^\s*raft\s*\d/i.test(line));
}

function linesOf(name: string, value: string): string[] {
  const format = ALL_FIELDS.find((one) => one.name === name)?.format ?? TEXT;
  if (format === FLAG) return [`#| ${name}: ${FLAG.read(value) ?? value}`];
  const items = LIST_FIELDS.includes(name) ? (value.match(/\S(.*\S)?/g) ?? ['']) : [value];
  return items.map((item) => {
    const read = yamlValue(format, item);
    const needsQuotes = /^\s|\s$|[\p{Cc}\p{Zl}\p{Zp}]/u.test(item) || (read !== undefined && read !== item);
    return `#| ${name}: ${needsQuotes ? JSON.stringify(item) : item}`.trimEnd();
  });
}
