// A live run can stop at any moment, also at one where a move would do less or more than its label says. The stage then offers the move,
// but does not suggest it.

import { settingValue } from '../../../base/engine/settings.ts';
import type { Frame } from '../../../generated/engine.ts';
import { isServer } from '../../../run/explain/format.ts';
import { leaderOf, reachedBy } from '../../../run/explain/quorum.ts';
import type { Move } from '../typed/kinds.ts';
import { canArrive } from './offers.ts';

export function isMisleading([kind, first = '', second = '', third = '']: Move, frame: Frame): boolean {
  switch (kind) {
    case 'deliver':
      return !canArrive(frame, first, second);
    case 'write':
    case 'otherWrite':
    case 'read':
    case 'retry':
      return leaderOf(frame)?.paused ?? false; // the step finds nobody to ask
    case 'replicate':
    case 'sendLog':
      return !canReplicate(first, frame);
    case 'sendEntry':
    case 'append':
    case 'writeReachingOne':
      return !canReplicate(third, frame);
    case 'elect':
    case 'timeout':
      return firesOtherTimers(first, frame);
    case 'resume':
      // The step lets the server answer a waiting client alone, and loses its other messages meanwhile.
      return frame.messages.some(({ from, to }) => to === first && !isServer(from));
    default:
      return false;
  }
}

/** In some systems, a voter that has lost its leader refuses until its own timer fires. So the step fires that timer first. */
function firesOtherTimers(candidate: string, frame: Frame): boolean {
  if (settingValue(frame.settings, 'sticky-until') !== 'own-timeout') return false;
  const current = leaderOf(frame);
  const led = current && !current.paused ? reachedBy(frame, current.id) : [];
  return frame.servers.some(
    ({ id, up, leader }) => up && id !== candidate && leader !== null && !led.includes(id),
  );
}

/** A leader needs a follower, and steps down when it reaches a server of a later term. */
function canReplicate(leader: string, frame: Frame): boolean {
  const ids = reachedBy(frame, leader);
  const reached = frame.servers.filter(({ id }) => ids.includes(id));
  const own = reached.find(({ id }) => id === leader);
  return own !== undefined && reached.length > 1 && reached.every(({ term }) => term <= own.term);
}
