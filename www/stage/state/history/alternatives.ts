// Where the other variations leave the current one, and what the list of moves calls them.

import { identityOf, isMoveByMove, scenarioShape } from '../../../base/engine/scenario.ts';
import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { ListedAlternative } from '../../../diagrams/moves/types.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { verbatim } from '../../../run/explain/phrases.ts';
import { rulesPhrase } from '../../moves/list/outcome-words.ts';
import { phrase } from '../../moves/list/phrases.ts';
import { nameOfUnseenMove } from '../../moves/move-name.ts';
import { rulesOf } from '../../moves/rule-sets.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { clusterOf, sharedMoves } from '../../moves/shared-moves.ts';
import type { Version } from './history.ts';
import { scenarioOf } from './scenarios.ts';

/** How a run differs from another one. */
export interface Parting {
  /** How many moves they share; `null` if they differ from the start. */
  readonly shared: number | null;
  /** The other variation's first move of its own, or else how its start differs. */
  readonly heading: Phrase;
  /** How many of its moves the heading does not name. */
  readonly moreMoves: number;
}

const isStory = (scenario: Scenario): boolean => scenarioShape(scenario) === 'steps';

export function partingOf(theirs: Scenario, ours: Scenario): Parting {
  const { moves } = movesOf(theirs);
  const shared = sharedMoves(theirs, ours);
  // A move in the middle of a story ends that story early, which gives it another start.
  const leavesStory = isStory(ours) && !isStory(theirs) && moves.length > 0;
  if (shared === null && !leavesStory)
    return { shared, heading: otherStart(theirs, ours), moreMoves: moves.length };
  const first = moves[shared ?? 0];
  if (!first) return { shared, heading: phrase('no further move'), moreMoves: 0 };
  return {
    shared,
    heading: nameOfUnseenMove(first, theirs.servers),
    moreMoves: moves.length - (shared ?? 0) - 1,
  };
}

function otherStart(theirs: Scenario, ours: Scenario): Phrase {
  if (theirs.servers !== ours.servers)
    return phrase(theirs.servers === 1 ? 'with one server' : 'with # servers', theirs.servers);
  if (theirs.seed !== ours.seed) return phrase('with another seed');
  const [their, our] = [rulesOf(theirs, 0), rulesOf(ours, 0)];
  if (String(their) !== String(our)) return rulesPhrase(their, our);
  if (clusterOf(theirs) !== clusterOf(ours) || identityOf(theirs.settings) !== identityOf(ours.settings))
    return phrase('with other settings');
  if (isStory(theirs)) return phrase('the whole story');
  if (isMoveByMove(theirs) && !isMoveByMove(ours)) return phrase('move by move');
  return phrase(isMoveByMove(ours) && !isMoveByMove(theirs) ? 'with time running' : 'with another start');
}

/**
 * The rows below the moves of the current variation. Variations that leave it by the same move share a row, which leads to the one that
 * was current last. From there, the rest of them are alternatives.
 */
export function alternativesOf({ current, others }: Version): ListedAlternative[] {
  const ours = scenarioOf(current.text);
  const count = movesOf(ours).moves.length;
  const rows: ListedAlternative[] = [];
  const listed: Scenario[] = [];
  for (const { id, text, name, isUndone } of others) {
    const theirs = scenarioOf(text);
    const { shared, heading, moreMoves } = partingOf(theirs, ours);
    if (listed.some((one) => (sharedMoves(one, theirs) ?? -1) > (shared ?? -1))) continue;
    listed.push(theirs);
    const goesOn = shared === count && movesOf(theirs).moves.length > count;
    let label: ListLabel = goesOn ? 'then: #' : 'or: #';
    if (isUndone) label = 'undone: #';
    let more: Phrase | null = null;
    if (moreMoves === movesOf(theirs).moves.length && moreMoves > 0)
      more = phrase(moreMoves > 1 ? '# moves' : 'one move', moreMoves);
    else if (moreMoves > 0) more = phrase(moreMoves > 1 ? '# more moves' : 'one more move', moreMoves);
    rows.push({
      id,
      below: shared === null ? 0 : Math.min(shared + 1, count),
      goesOn,
      heading: phrase(label, name === null ? heading : verbatim(name)),
      more,
    });
  }
  return rows.sort((a, b) => a.id - b.id);
}
