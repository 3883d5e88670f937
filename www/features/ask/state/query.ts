// A question about logs in the page's address.

import type { AskedLogs } from '../explain/table.ts';
import type { LogsAddress } from './asking.ts';

const DOWN = /(?:^|\/)\s*down: ?([\p{L}\d_-]+(?:[ ,]+[\p{L}\d_-]+)*)\s*$/iu;
const NAMES = /\/names:((?! )[\p{L}\p{M}\d _-]{1,16}(?:,(?! )[\p{L}\p{M}\d _-]{1,16})*)$/u;

/** Splits `112/11/13/names:A,B,C/down:S2` into the logs, the servers' names, and the servers that are down. */
export function splitAddress(text: string): { logs: string; names: string[]; down: number[] } {
  const named = text.replace(DOWN, '');
  const names = NAMES.exec(named)?.[1]?.split(',') ?? [];
  const down: number[] = [];
  for (const server of DOWN.exec(text)?.[1]?.split(/[ ,]+/) ?? []) {
    // Links always use numbers, so S2 is the second server even if another one is named S2.
    if (/^S\d$/i.test(server)) down.push(Number(server[1]));
    else if (names.includes(server)) down.push(names.indexOf(server) + 1);
    else return { logs: text, names: [], down: [] };
  }
  return { logs: named.replace(NAMES, ''), names, down };
}

/** Empty `logs` stand for those of the run, which has its own names. */
export function joinAddress(
  logs: string,
  { names = [], down = [] }: Pick<AskedLogs, 'names' | 'down'>,
): string {
  const parts = logs === '' ? [] : [logs];
  if (logs !== '' && names.length > 0) parts.push(`names:${names.join()}`);
  if (down.length > 0) parts.push(`down:S${down.join(',S')}`);
  return parts.join('/');
}

/** Whether the logs are those of the run, so that a link needs the run too. */
export const isAboutRun = ({ logs }: LogsAddress): boolean => splitAddress(logs).logs === '';
