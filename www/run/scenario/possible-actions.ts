// Decides which actions are possible at one moment. The stage, the editor, figures and *What if…?* label and rank them in their own ways.

import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { currentConfiguration, leaderOf, membership } from '../explain/quorum.ts';

export const isOutsideCluster = (server: ServerFrame, frame: Frame): boolean =>
  server.removed || membership(server, frame) === 'not a member';

export function possibleActions(server: ServerFrame, frame: Frame) {
  const { id, up, paused, role, term, lastApplied } = server;
  const { voters } = currentConfiguration(frame);
  const others = frame.servers.filter((other) => other.id !== id);
  const side = frame.groups?.find((group) => group.includes(id));
  const isAlone = side !== undefined && !others.some((other) => side.includes(other.id));
  const isOutside = isOutsideCluster(server, frame);
  const isRaft = frame.protocol === 'raft';
  const runs = up && !paused;
  const runsRaft = runs && isRaft;
  return {
    receive: up,
    crash: up,
    restart: !up,
    powerOff: !server.unpowered,
    wipe: isRaft,
    pause: runs,
    resume: up && paused,
    isolate: others.length > 0 && !isAlone,
    reconnect: isAlone,
    timeout: runsRaft && role !== 'leader',
    // A leader has no election timer, but `elect` first lets it learn of a later term.
    elect: runsRaft && (role !== 'leader' || others.some((other) => other.term > term)),
    transferTo: up && role === 'follower' && voters.includes(id) && !!leaderOf(frame),
    replicate: runsRaft && role === 'leader',
    // With a rule off, a server can have lost entries that it has applied.
    snapshot: runsRaft && lastApplied <= server.lastIndex && lastApplied > (server.snapshot?.lastIndex ?? 0),
    add: isOutside || membership(server, frame) === 'learner',
    remove: isRaft && !isOutside && voters.some((voter) => voter !== id),
  };
}

export type PossibleActions = ReturnType<typeof possibleActions>;
