// Tells which servers can reach each other while the network is partitioned.

import type { Frame } from '../../generated/engine.ts';
import type { Name } from '../types.ts';

export const isCut = ({ from, to }: { from: Name; to: Name }, { cuts }: Frame): boolean =>
  cuts.some((cut) => cut.from === from && cut.to === to);

/** Whether no message gets from `from` to `to`. */
export const isBlocked = (from: Name, to: Name, frame: Frame): boolean =>
  isCut({ from, to }, frame) || areSplit(from, to, frame);

/** Whether a partition separates the two. */
export const areSplit = (from: Name, to: Name, frame: Frame): boolean => {
  const [a, b] = [sideOf(from, frame), sideOf(to, frame)];
  return a >= 0 && b >= 0 && a !== b;
};

/** The side of the partition on which a server or client is; -1 if it reaches all sides. */
export const sideOf = (name: Name, frame: Frame): number =>
  frame.groups?.findIndex((group) => group.includes(name)) ?? -1;

/** The size of the button that heals the network. */
export const HEAL_BUTTON = { width: 52, height: 24 };
