// Decides whether a table of logs calls the servers by the names that they have in their run.

import { serverName } from '../../explain/format.ts';
import type { AskedLogs } from '../../explain/logs/table.ts';
import type { Styled } from '../appearance.ts';
import { textWidth } from '../text-size.ts';

/** Like the stage, the table has room only for short names. */
export function tableNames({ names = [] }: AskedLogs): Pick<Styled, 'names'> {
  if (names.length === 0 || names.some((name) => textWidth(name) > textWidth('WW'))) return {};
  return { names: new Map(names.map((name, i) => [serverName(i + 1), name])) };
}

/** Says which row is which server, if the names are too long for the table. */
export function namesKey(asked: AskedLogs): string {
  if (!asked.names?.length || tableNames(asked).names) return '';
  return `${asked.names.map((name, i) => `${serverName(i + 1)} is “${name}”`).join(', ')}.`;
}
