// Changes the `#|` lines of a figure's text. All other lines stay as they are.

import { fieldLineOf, LIST_FIELDS, readFigureText, unquoted } from './figure-text.ts';
import { FLAG } from './formats.ts';
import { ALL_FIELDS, type SceneText } from './scene.ts';

/** Sets fields in place, or adds them after the other fields. `null` removes a field. */
export function withFields(text: string, changes: ReadonlyMap<string, string | null>): string {
  const { fields } = readFigureText(text);
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const lines = text.split(/\r?\n/);
  for (const [name, value] of changes) {
    if (value === fields.get(name)) continue;
    let place: number | null = null;
    for (let at = lines.length - 1; at >= 0; at--) {
      if (fieldLineOf(lines[at] ?? '')?.name !== name) continue;
      lines.splice(at, 1);
      place = at;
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
  const last = lines.findLastIndex((line) => fieldLineOf(line)?.field);
  return 1 + (last >= 0 ? last : lines.findIndex((line) => /^\s*raft\s*\d/i.test(line)));
}

function linesOf(name: string, value: string): string[] {
  if (ALL_FIELDS.find((one) => one.name === name)?.format === FLAG)
    return [`#| ${name}: ${FLAG.read(value) ?? value}`];
  const items = LIST_FIELDS.includes(name) ? (value.match(/\S(.*\S)?/g) ?? ['']) : [value];
  return items.map((item) => {
    const needsQuotes = /^\s|\s$|[\p{Cc}\p{Zl}\p{Zp}]/u.test(item) || unquoted(item) !== item;
    return `#| ${name}: ${needsQuotes ? JSON.stringify(item) : item}`.trimEnd();
  });
}
