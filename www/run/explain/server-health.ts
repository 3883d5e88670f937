// Describes the faults of a server's process, disk and clock.

import { type Settings, settingValue } from '../../base/engine/settings.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { duration, percent } from './format.ts';

export type DiskFault = 'full' | 'lies' | 'blocks' | 'stalls' | 'slow' | 'torn';

/** The fault of a server's disk, if it has one. */
export function diskFault(server: ServerFrame, frame: Frame): DiskFault | null {
  const { id, stalled, torn } = server;
  if (torn) return 'torn';
  const mode = settingValue(frame.settings, 'disk', id);
  if (mode === 'full' || mode === 'lies') return mode;
  if (waitsForDisk(server, frame)) return 'blocks';
  if (stalled) return 'stalls';
  return hasSlowDisk(id, frame.settings) ? 'slow' : null;
}

/** A server that waits for its disk for a shorter time is not worth a sign. */
export const NOTICEABLE_US = 10_000;

/** Whether a server's own settings make every write take noticeably longer than on the other disks. */
export function hasSlowDisk(server: string, settings: Settings): boolean {
  const usualUs = settingValue(settings, 'write').maxUs + settingValue(settings, 'fsync').maxUs;
  const ownUs = settingValue(settings, 'write', server).minUs + settingValue(settings, 'fsync', server).minUs;
  return ownUs >= usualUs + NOTICEABLE_US;
}

/** Whether a server does nothing because it waits for its disk, and a timer or a message has been waiting for that. */
export function waitsForDisk(server: ServerFrame, { settings, messages, atUs }: Frame): boolean {
  const { id, up, paused, unsynced, electionTimer, heartbeatTimer } = server;
  if (!up || paused || unsynced === 0 || settingValue(settings, 'storage') !== 'blocking') return false;
  const isLate = (dueUs: number | undefined) => dueUs !== undefined && atUs - dueUs >= NOTICEABLE_US;
  return (
    isLate(electionTimer?.deadlineUs) ||
    isLate(heartbeatTimer?.deadlineUs) ||
    messages.some(({ to, heldUs, arrivesUs }) => to === id && heldUs === null && isLate(arrivesUs))
  );
}

/** Each disk fault as a label and as a clause. */
export const DISK_FAULT_TEXTS: Record<DiskFault, readonly [label: string, clause: string]> = {
  torn: [
    'torn write',
    'the power failed while the disk was writing a record: recovery will remove the incomplete record',
  ],
  full: ['disk full', 'its disk is full: the server stops itself at its next write'],
  lies: ['disk lies', 'its disk reports writes as synced before they are'],
  blocks: ['waits for disk', 'it is waiting for its disk, so its timers and messages wait too'],
  stalls: ['disk stalls', 'its disk takes longer than usual'],
  slow: ['slow disk', 'its disk takes longer than usual'],
};

/** The label of the fault that matters most; `null` if the server has none. */
export function worstFault(server: ServerFrame, frame: Frame): string | null {
  if (server.paused) return 'paused';
  const disk = diskFault(server, frame);
  return disk && (server.up || disk === 'torn') ? DISK_FAULT_TEXTS[disk][0] : null;
}

/** How much faster a server's clock runs than real time, in ppm. */
export const driftOf = ({ id }: ServerFrame, { settings }: Frame): number =>
  settingValue(settings, 'drift', id);

/** The labels of all faults of a server. */
export function allFaults(server: ServerFrame, frame: Frame): string[] {
  const disk = diskFault(server, frame);
  const clock = clockError(server, frame);
  return [
    ...(server.paused ? ['paused'] : []),
    ...(disk ? [DISK_FAULT_TEXTS[disk][0]] : []),
    ...(clock ? [`clock ${clock.join(', ')}`] : []),
  ];
}

const withSign = (n: number, text: string): string => `${n < 0 ? '−' : '+'}${text}`;

/** How a server's clock differs from real time: its drift and its offset, such as `+1 %` and `−500 ms`. `null` if it does not differ. */
export function clockError(
  server: ServerFrame,
  frame: Frame,
  suffix = { drift: '', offset: '' },
): readonly string[] | null {
  const [drift, aheadUs] = [driftOf(server, frame), server.clockAheadUs];
  if (drift === 0 && aheadUs === 0) return null;
  const offset = Math.round(Math.abs(aheadUs) / 1000) * 1000;
  return [
    ...(drift === 0 ? [] : [withSign(drift, percent(Math.abs(drift))) + suffix.drift]),
    ...(Math.abs(aheadUs) < 1000 ? [] : [withSign(aheadUs, duration(offset)) + suffix.offset]),
  ];
}
