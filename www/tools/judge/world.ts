// What the simulated world knows about a recording: its faults, and the fates of its messages.

import type { Name } from '../../diagrams/types.ts';
import type { Frame, LaneMark, ServerFrame, WallSpan } from '../../generated/engine.ts';
import type { RecordedFault } from '../../generated/recording.ts';
import { countWhile, type Replay } from './replay.ts';

/** Where a fault stands among steps, it is named by a number below −1. The function is its own inverse. */
export const faultSeq = (position: number): number => -2 - position;

/** The last fault up to a time. */
export const faultAt = ({ faults }: Replay, atUs: number): RecordedFault | undefined =>
  faults[countWhile(faults, (fault) => fault.atUs <= atUs) - 1];

/** `S1 crashes.`, `Network: cut S1→S2.` */
export const faultSentence = ({ server, kind, text }: RecordedFault): string =>
  `${server ?? (kind === 'setting' ? 'Setting:' : 'Network:')} ${text}.`;

/** How a server is at a time. After a crash it has no role until it reports one. */
export function conditionOf(
  replay: Replay,
  server: Name,
  atUs: number,
): Pick<ServerFrame, 'up' | 'unpowered' | 'paused' | 'role'> {
  const at = replay.stepAt(atUs);
  const [fault, reportedUs] = [faultAt(replay, atUs), replay.timeOf(replay.lastChange(server, at) ?? -1)];
  const wasDown = replay.faults.some(
    (one) => one.atUs > reportedUs && one.atUs <= atUs && one.down.includes(server),
  );
  return {
    up: !fault?.down.includes(server),
    unpowered: fault?.unpowered.includes(server) ?? false,
    paused: fault?.paused.includes(server) ?? false,
    role: wasDown ? 'follower' : replay.stateOf(server, at).role,
  };
}

/** The partition and the cuts after a fault. The page has no clients. */
export function networkOf({ names }: Replay, fault?: RecordedFault): Pick<Frame, 'groups' | 'cuts'> {
  const isServer = (name: Name) => names.includes(name);
  const sides = fault?.groups.map((group) => group.filter(isServer)).filter(({ length }) => length > 0) ?? [];
  return {
    groups: sides.length > 1 ? sides : null,
    cuts: fault?.cuts.filter((cut) => cut.every(isServer)).map(([from, to]) => ({ from, to })) ?? [],
  };
}

export function wallsOf(replay: Replay): WallSpan[] {
  const { faults, endUs } = replay;
  const walls: WallSpan[] = [];
  faults.forEach((fault, i) => {
    const { groups, cuts } = networkOf(replay, fault);
    if (groups || cuts.length > 0)
      walls.push({ fromUs: fault.atUs, toUs: faults[i + 1]?.atUs ?? endUs, groups: groups ?? [], cuts });
  });
  // The diagram extends the last wall while the playhead is in any partition. So the last one is empty.
  return walls.length === 0 ? [] : [...walls, { fromUs: endUs + 1, toUs: endUs, groups: [], cuts: [] }];
}

export const faultMarks = ({ faults }: Replay): LaneMark[] =>
  faults.map(({ atUs, server, kind, text }, i) => ({ atUs, seq: faultSeq(i), server, kind, text }));
