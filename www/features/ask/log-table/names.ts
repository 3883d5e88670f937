// What a table of logs calls its servers. The engine and all sentences say S1.

import { type Styled, withNames } from '../../../diagrams/appearance.ts';
import { textWidth } from '../../../diagrams/text-size.ts';
import { serverName } from '../../../run/explain/format.ts';
import type { AskedLogs } from '../explain/table.ts';

export function tableNames({ names = [] }: AskedLogs): Pick<Styled, 'names'> {
  if (names.length === 0) return {};
  return { names: new Map(names.map((name, i) => [serverName(i + 1), name])) };
}

/** A text must be named only once, because the second server may be called S1. */
export const named = (asked: AskedLogs, text: string): string => withNames(tableNames(asked), text);

const allNames = ({ logs, names }: AskedLogs): string[] =>
  logs.map((_, at) => names?.[at] ?? serverName(at + 1));

export const widestName = (asked: AskedLogs): string =>
  allNames(asked).reduce((a, b) => (textWidth(b) > textWidth(a) ? b : a), 'S1');

/** One character for each server, if that tells them apart: the number or letter at the end of its name, or else its initial. */
export function initialsOf(asked: AskedLogs): string[] | undefined {
  return [/\d+$|(?<= ).$/u, /^./u]
    .map((part) => allNames(asked).map((name) => part.exec(name)?.[0] ?? [...name][0] ?? ''))
    .find((all) => new Set(all).size === all.length && all.every(({ length }) => length === 1));
}
