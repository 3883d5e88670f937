// Who can talk to whom at one moment.

import type { Frame } from '../generated/engine.ts';
import { canDecide } from './quorum.ts';

export function canTalk({ groups, cuts }: Frame, a: string, b: string): boolean {
  const [here, there] = [a, b].map((name) => groups?.find((group) => group.includes(name)));
  const isCut = cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  return (!here || !there || here === there) && !isCut;
}

/** The running servers that a server or client reaches in both directions. A server reaches itself. */
export const reachedBy = (frame: Frame, name: string): readonly string[] =>
  frame.servers.filter(({ id, up, paused }) => up && !paused && canTalk(frame, name, id)).map(({ id }) => id);

export const hasMajority = (frame: Frame, server: string): boolean =>
  canDecide(frame, reachedBy(frame, server), 'commit-majority');
