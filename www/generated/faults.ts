// Generated from the parser's tables by `npm run generate`. Do not edit.

/** For each fault of a server, or its end: its word, the group of its control, the only protocol that has it, its label and its description. */
export const FAULTS = [
  ['crash', 'faults', '', 'Crash', 'The process ends. What it has written survives, synced or not.'],
  ['restart', 'faults', '', 'Restart', 'The server starts again. It first syncs what was written but not synced.'],
  ['power-off', 'faults', '', 'Power off', 'The machine loses power. Unsynced data is lost.'],
  ['power-on', 'faults', '', 'Power on', 'The machine starts again with what is on its disk.'],
  ['wipe', 'disk', 'raft', 'Wipe', 'The server starts again with an empty disk. Raft assumes that disks keep what they acknowledged (Figure 2).'],
  ['pause', 'faults', '', 'Pause', 'The process stops running. Messages wait; the disk and the clock continue.'],
  ['freeze', 'faults', '', 'Freeze', 'The machine and its clock stop, as during a VM migration. After resume its clock is behind.'],
  ['resume', 'faults', '', 'Resume', 'The process continues. It first handles everything that is due.'],
  ['backup', 'disk', 'raft', 'Back up', 'Copies what the server’s disk has synced.'],
  ['restore-backup', 'disk', 'raft', 'Restore backup', 'The server starts again with the last copy of its disk. It has forgotten what it promised since then (Figure 2).'],
] as const;

export type FaultName = (typeof FAULTS)[number][0];

/** The faults after which a server lacks data that it had synced. */
export const DISK_REPLACEMENTS: readonly FaultName[] = ["wipe", "restore-backup"];
