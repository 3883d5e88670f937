// A move always starts where the previous one ends. A visitor who has paused in the middle of a move may want that one to end earlier.

import { parseScenario, valueText } from '../../../base/engine/engine.ts';
import { withForkMoves, writtenMoves } from '../../../base/engine/fork.ts';
import { movesOf } from '../run-moves.ts';
import { statedMove } from '../stated-move.ts';
import { endOf, type SharedPast } from '../typed/append.ts';
import type { Move, MoveKind } from '../typed/kinds.ts';
import { offersFor } from './offers.ts';

export interface UnfinishedMove {
  /** The position without this move. */
  readonly before: string;
  /** The moves that begin like this one, but end earlier. */
  readonly shorter: readonly Move[];
}

const WHOLE_WRITES: readonly MoveKind[] = ['write', 'otherWrite', 'writeUnanswered'];
/** In the order in which a write passes through them. */
const UNFINISHED_WRITES: readonly MoveKind[] = ['append', 'writeStored', 'writeCommitted'];

/** `position` is from `Session.forkedText`. `null` if its last move has ended by this time. */
export function unfinishedMove(position: string, atUs: number, base?: SharedPast): UnfinishedMove | null {
  const scenario = parseScenario(position);
  const last = movesOf(scenario).moves.at(-1);
  if (!last?.typed || atUs <= last.atUs || atUs >= last.typed.endUs) return null;
  const before = withForkMoves(position, scenario, writtenMoves(scenario).slice(0, -1));
  const [kind, client = '', write = ''] = statedMove(last.typed) ?? [];
  const shorter: Move[] = [];
  if (kind === 'run') shorter.push(['run', valueText('time', 1000 * Math.ceil((atUs - last.atUs) / 1000))]);
  if (kind && WHOLE_WRITES.includes(kind)) {
    const offers = offersFor({ ...endOf(before, base), readModes: [] });
    for (const wanted of UNFINISHED_WRITES) {
      const leader = offers.find(({ move }) => move[0] === wanted)?.server;
      if (leader) shorter.push([wanted, client, write, leader]);
    }
  }
  return { before, shorter };
}
