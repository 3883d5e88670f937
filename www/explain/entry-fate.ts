// Says what becomes of an entry of a run, as far as the logs on the disks tell.

import type { Frame, LogCell } from '../generated/engine.ts';
import type { EntryFate } from '../generated/outlook.ts';
import { list, serverName } from './format.ts';

/** `null` if the logs do not tell, or if the entry is safe and known to be committed. */
export function whatBecomesOf(cell: LogCell, answer: EntryFate | null, frame: Frame): string | null {
  if (answer === null) return null;
  const rivals = answer.rivals.map(serverName);
  const begin = 'Given the logs on disk, it';
  switch (answer.fate) {
    case 'Safe':
      return frame.servers.some(({ commitIndex }) => commitIndex >= cell.index)
        ? null
        : `${begin} is safe: no server without it can ever win an election. Safe is not the same as committed.`;
    case 'CanBeLost':
      return rivals.length === 0
        ? `${begin} can be lost: a server without it can win after a leader has truncated other logs.`
        : `${begin} can be lost: ${list(rivals)} ${rivals.length === 1 ? 'lacks' : 'lack'} it and can win an election.`;
    case 'WillBeLost':
      return `${begin} will be lost: no server that has it can ever win an election.`;
  }
}
