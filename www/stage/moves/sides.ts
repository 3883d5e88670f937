// Reads a `partition` as a change. The command lists all sides, even if the visitor has moved only one server or client. Repeating it
// as it stands would bring back a split that was left out.

import { isServerId, type Rename } from './names.ts';

type Names = readonly string[];
export type Groups = readonly Names[];

/** One side after a `partition`. A new side has nobody who `stayed`. */
interface SideChange {
  readonly stayed: Names;
  readonly arrived: Names;
}

/** Whether no partition separates the two. Whoever is in no group reaches all sides. */
export function areTogether(a: string, b: string, groups: Groups | null): boolean {
  const [sideOfA, sideOfB] = [a, b].map((name) => groups?.find((group) => group.includes(name)));
  return !sideOfA || !sideOfB || sideOfA === sideOfB;
}

export function haveSameSides(a: Groups | null, b: Groups | null): boolean {
  const key = (groups: Groups | null): string =>
    String(groups?.map((group) => group.toSorted().join(' ')).sort());
  return key(a) === key(b);
}

/** Each old side lives on in the new one that has most of its servers. Everybody else has moved. */
export function sideChanges(before: Groups, after: Groups): SideChange[] {
  const overlaps = before.flatMap((old) =>
    after.map((side) => ({ old, side, shared: side.filter((name) => old.includes(name)) })),
  );
  const serverCount = (names: Names): number => names.filter(isServerId).length;
  overlaps.sort((a, b) => serverCount(b.shared) - serverCount(a.shared) || b.shared.length - a.shared.length);
  const continued = new Set<Names>();
  const stayers = new Map<Names, Names>();
  for (const { old, side, shared } of overlaps) {
    if (continued.has(old) || stayers.has(side)) continue;
    continued.add(old);
    stayers.set(side, shared);
  }
  return after.map((side) => {
    const stayed = stayers.get(side) ?? [];
    return { stayed, arrived: side.filter((name) => !stayed.includes(name)) };
  });
}

/** The servers that a `partition` splits off. One that joins the largest side is being reconnected, and does not count. */
export function splitOff(before: Groups, after: Groups): string[] {
  const changes = sideChanges(before, after);
  changes.sort((a, b) => b.stayed.filter(isServerId).length - a.stayed.filter(isServerId).length);
  return changes.slice(1).flatMap(({ arrived }) => arrived.filter(isServerId));
}

/** Makes the change from `before` to `after` in the `present` network, whose servers `rename` gives. */
export function withSameChange(present: Groups, before: Groups, after: Groups, rename: Rename): Groups {
  const changes = sideChanges(before, after);
  const placed = new Set(after.flat());
  const nowBetween = before.flat().filter((name) => !placed.has(name));
  const moving = new Set([...changes.flatMap(({ arrived }) => arrived), ...nowBetween].map(rename));
  const groups = present.map((group) => group.filter((name) => !moving.has(name)));
  for (const { stayed, arrived } of changes) {
    const host = stayed.find(isServerId) ?? stayed[0];
    const side = host && groups.find((group) => group.includes(rename(host)));
    if (side) side.push(...arrived.map(rename));
    else groups.push(arrived.map(rename));
  }
  return groups.filter((group) => group.length > 0);
}
