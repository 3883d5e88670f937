// `#|` lines look like YAML, so authors write YAML. This file turns its scalars, lists and maps into the text that an attribute would have.
// A YAML library cannot do it: it would refuse `buttons: Crash: crash leader`, and cut `caption: Step #2` short.

import type { ServerNames } from '../../run/scenario/server-names.ts';
import { FLAG, type Format } from './formats.ts';

export const BLOCK_SCALAR = /^[|>][+\d-]{0,2}(?:\s+#.*)?$/;
export const LIST_ITEM = /^-\s+/;

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'`;
const QUOTED_SCALAR = new RegExp(String.raw`^(${QUOTED})(?:\s+#\s.*)?$`, 's');
const QUOTED_LIST = new RegExp(String.raw`^(?:${QUOTED})(?:,\s*(?:${QUOTED}))+$`);
const PAIR = new RegExp(String.raw`^(?:(${QUOTED}):|([^"'].*?)(?::\s|：))(.*)$`);
/** In `[A], [B]` the brackets belong to the names. */
const FLOW = /^(?:\[((?:"[^"]*"|[^"[\]])*)\]|\{((?:"[^"]*"|[^"{}])*)\})(?:\s+#.*)?$/;
const FLOW_ITEM = new RegExp(String.raw`(?:\B(?:${QUOTED})|[^,，、{}])+`, 'g');

const ON = /^(?:true|yes|on|y)$/i;
const OFF = /^(?:false|no|off|n)$/i;

/**
 * Reads what follows a field's colon, and the lines below it. Returns text that the format accepts, `null` for the field's default, or
 * `undefined` if the value is invalid.
 */
export function yamlValue(
  format: Format<unknown>,
  first: string,
  below: readonly string[] = [],
  names: ServerNames = [],
): string | null | undefined {
  if (below.length === 0 && /^(?:~|null)$/.test(withoutComment(first))) return null;
  for (const text of readings(format, first, below)) {
    if (format.read(text, names) !== undefined) return text;
    if (!ON.test(text) && !OFF.test(text)) continue;
    if (format === FLAG) return String(ON.test(text));
    if (format.choices?.includes('none')) return ON.test(text) ? null : 'none';
  }
  return undefined;
}

/** What a value can mean, the likeliest first. */
function readings(format: Format<unknown>, first: string, below: readonly string[]): string[] {
  if (below.length === 0) return inlineReadings(format, first);
  if (BLOCK_SCALAR.test(first)) return [blockScalar(format, first.startsWith('>'), below)];
  const lines = [first, ...below].filter((line) => line !== '' && !line.startsWith('#'));
  const [start = ''] = lines;
  const isMap = format.item && !/^[[{]/.test(start) && lines.every((line) => PAIR.test(line));
  if (format.separator && (isMap || LIST_ITEM.test(start)))
    return [
      joined(
        format,
        lines.map((line) => uncommentedItem(line.replace(LIST_ITEM, ''))),
      ),
    ];
  return inlineReadings(format, (format.separator ? lines.map(uncommentedItem) : lines).join(' '));
}

function blockScalar({ separator }: Format<unknown>, isFolded: boolean, lines: readonly string[]): string {
  if (separator && (!isFolded || separator === '\n'))
    return lines
      .filter(Boolean)
      .map((line) => line.replace(/,$/, ''))
      .join(separator);
  const text = lines.join('\n').trim();
  return isFolded ? text.replace(/\n+/g, (breaks) => breaks.slice(1) || ' ') : text;
}

function inlineReadings(format: Format<unknown>, value: string): string[] {
  const [, list, map] = FLOW.exec(QUOTED_LIST.test(value) ? `[${value}]` : value) ?? [];
  const flow = list ?? map;
  if (format.separator && flow !== undefined) return [joined(format, flow.match(FLOW_ITEM) ?? []), value];
  if (QUOTED_SCALAR.test(value)) return [unquoted(value)];
  const bare = unquoted(withoutComment(value));
  return format.hasFreeText ? [value, bare] : [bare];
}

function joined(format: Format<unknown>, items: readonly string[]): string {
  const texts: string[] = [];
  for (const item of items.map((one) => one.trim()).filter(Boolean)) {
    const [, quotedKey, key = quotedKey, value = item] = (format.item && PAIR.exec(item)) ?? [];
    const text = unquoted(value.trim());
    texts.push(format.item?.(text, key && unquoted(key)) ?? text);
  }
  return texts.join(format.separator);
}

const withoutComment = (value: string): string => value.replace(/(?:^|\s)#.*/s, '').trim();

/** `#` is text in `node #1`, in a quotation, and in a label with a number, such as `term #: round # of the vote`. */
const uncommentedItem = (item: string): string => item.replace(/^([^#]*)\s#\s[^"]*$/, '$1');

function unquoted(value: string): string {
  const quoted = QUOTED_SCALAR.exec(value)?.[1];
  if (quoted === undefined) return value;
  if (quoted.startsWith("'")) return quoted.slice(1, -1).replaceAll("''", "'");
  try {
    return JSON.parse(quoted);
  } catch {
    return value; // it has an escape that JSON lacks
  }
}
