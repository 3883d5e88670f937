// Searches the moves of a puzzle, breadth first, with the offers and the judge of the page.

import { openSession, parseScenario } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Frame } from '../../generated/engine.ts';
import { withTypedMoves } from '../../stage/moves/typed/append.ts';
import type { Move } from '../../stage/moves/typed/kinds.ts';
import { PuzzleJudge, type PuzzleProgress } from './judge.ts';
import { movesOf } from './offers.ts';
import type { Puzzle } from './puzzle.ts';

interface Reached {
  readonly text: string;
  readonly moves: readonly Move[];
  readonly offered: readonly Move[];
  /** What the checks remember, and a frame does not show: who has led each term, what was committed, and what clients have seen. */
  readonly past: readonly string[];
}

export interface SearchResult {
  /** One of the shortest solutions. */
  readonly solution: readonly Move[] | null;
  /** Offered moves that the judge did not accept, such as a wait with too many events to check. The search ends at each. */
  readonly refused: readonly Move[];
}

/** Limits that make a search quick, and incomplete. */
export interface SearchLimits {
  readonly maxTries?: number;
  readonly isWanted?: (move: Move) => boolean;
}

/** Times and serial numbers. Two states that differ only in these have the same future, unless a timer can run out. */
const INCIDENTAL =
  /^(?:.*Us|seq|id|op|version|branch|lost|electionTimer|heartbeatTimer|leaseLeft|evidence|text)$/;

function hasTimers({ allowed }: Puzzle, { settings }: Frame): boolean {
  const timed = ['pre-vote', 'stickiness', 'check-quorum'] as const;
  return (
    allowed.some(({ kind }) => ['wait', 'pause', 'freeze'].includes(kind)) ||
    timed.some((name) => settingValue(settings, name) === 'on')
  );
}

const withoutTimes = (value: unknown): string =>
  JSON.stringify(value, (key, part) => {
    if (key === 'heldUs') return part !== null;
    return INCIDENTAL.test(key) && !(key === 'id' && typeof part === 'string') ? undefined : part;
  });

function pastAfter(past: readonly string[], { servers, clients }: Frame): string[] {
  const facts = new Set(past);
  for (const { id, role, term, log, commitIndex } of servers) {
    if (role === 'leader') facts.add(`${id} led ${term}`);
    for (const entry of log.slice(0, commitIndex)) facts.add(`committed ${entry.index} ${entry.term}`);
  }
  facts.add(withoutTimes(clients));
  return [...facts].sort();
}

function stateOf({ frame, parts, offers }: PuzzleProgress, past: readonly string[]): string {
  const usedUp = offers.map(({ isUsedUp }) => isUsedUp);
  return withoutTimes([{ ...frame, settings: null }, parts.map(({ isMet }) => isMet), usedUp, past]);
}

/** Tries every sequence of up to `depth` moves. Of those that lead to the same state, it continues one, unless time matters. */
export function searchPuzzle(puzzle: Puzzle, depth: number, limits: SearchLimits = {}): SearchResult {
  const { maxTries = Infinity, isWanted = () => true } = limits;
  const offeredAt = ({ offers }: PuzzleProgress) =>
    offers.flatMap(({ pick }) => movesOf(pick)).filter(isWanted);
  const { position } = puzzle;
  const judge = new PuzzleJudge(puzzle);
  const start = judge.progress({ text: position, scenario: parseScenario(position) });
  const merges = start.frame !== null && !hasTimers(puzzle, start.frame);
  const seen = new Set<string>();
  let level: Reached[] = [{ text: position, moves: [], offered: offeredAt(start), past: [] }];
  const refused: Move[] = [];
  let tries = 0;
  for (let length = 1; length <= depth && level.length > 0; length++) {
    const next: Reached[] = [];
    for (const from of level) {
      // A judge keeps a frame for each move, which is too much memory for a whole search.
      const ownJudge = new PuzzleJudge(puzzle);
      const base = openSession(from.text);
      try {
        base.seek(base.scenario().endUs);
        for (const move of from.offered) {
          if (++tries > maxTries) return { solution: null, refused };
          const text = withTypedMoves(from.text, [move], base);
          const progress = ownJudge.progress({ text, scenario: parseScenario(text), base });
          const moves = [...from.moves, move];
          if (progress.freePlay || !progress.frame) {
            refused.push(move);
            continue;
          }
          if (progress.isSolved) return { solution: moves, refused };
          // Each stage of a goal needs a move of its own.
          if (length + puzzle.goal.length - progress.stages > depth) continue;
          const past = pastAfter(from.past, progress.frame);
          const state = merges ? stateOf(progress, past) : text;
          if (!seen.has(state)) next.push({ text, moves, offered: offeredAt(progress), past });
          seen.add(state);
        }
      } finally {
        base.free();
      }
    }
    level = next;
  }
  return { solution: null, refused };
}
