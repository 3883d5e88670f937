// A question about logs in the page's address.

import type { LogsAddress } from './asking.ts';

const DOWN = /(?:^|\/)\s*down: ?(S\d(?:[ ,]+S\d)*)\s*$/i;

/** Splits `112/11/13/down:S2` into the logs and the servers that are down. */
export function splitDown(text: string): { logs: string; down: number[] } {
  return { logs: text.replace(DOWN, ''), down: DOWN.exec(text)?.[1]?.match(/\d/g)?.map(Number) ?? [] };
}

export function joinDown(logs: string, down: readonly number[] = []): string {
  return down.length === 0 ? logs : `${logs && `${logs}/`}down:S${down.join(',S')}`;
}

/** Whether the logs are those of the run, so that a link needs the run too. */
export const isAboutRun = ({ logs }: LogsAddress): boolean => splitDown(logs).logs === '';
