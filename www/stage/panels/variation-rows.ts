// The rows of the dialog *Variations*.

import { plainText, rendered } from '../../base/translations/phrase.ts';
import { vocabularyOf } from '../../diagrams/appearance.ts';
import { movesOf } from '../moves/run-moves.ts';
import { clusterOf, sharedMoves } from '../moves/shared-moves.ts';
import { partingOf } from '../state/history/alternatives.ts';
import { type Variation, variationsOf } from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';

export interface VariationRow {
  readonly id: number;
  /** The variation that it has left, and when. */
  readonly parent: number | null;
  readonly forkUs: number;
  /** How far it has been watched. */
  readonly endUs: number;
  /** The move with which it begins, or with `isUndo` the first one that it lacks. */
  readonly command: string | null;
  readonly isUndo: boolean;
  readonly current: boolean;
  /** The name that the reader has given it. */
  readonly name: string | null;
  /** Whether `command` says how its start differs, and names no move. */
  readonly isFromStart?: boolean;
  readonly canDelete: boolean;
  readonly canCompare: boolean;
}

export function variationRows(viewModel: ViewModel, state: State): VariationRow[] {
  const { present } = state.history;
  const all = variationsOf(present).sort((a, b) => a.id - b.id);
  return all.map((variation, i) => {
    const { id, text, name, seenUs } = variation;
    const scenario = scenarioOf(text);
    const current = variation === present.current;
    return {
      ...originOf(variation, all.slice(0, i), viewModel),
      id,
      name,
      current,
      endUs: Math.max(current ? viewModel.reachedUs : seenUs, movesOf(scenario).moves.at(-1)?.atUs ?? 0),
      canDelete: all.length > 1,
      canCompare: !current && clusterOf(scenario) === clusterOf(viewModel.scenario),
    };
  });
}

/** A variation comes from the first of the earlier ones with which it shares the most moves. */
function originOf(
  { text }: Variation,
  earlier: readonly Variation[],
  { ui }: ViewModel,
): Pick<VariationRow, 'parent' | 'forkUs' | 'command' | 'isUndo' | 'isFromStart'> {
  const scenario = scenarioOf(text);
  const sharedWith = (other: Variation): number => sharedMoves(scenario, scenarioOf(other.text)) ?? -1;
  const [parent] = earlier.toSorted((a, b) => sharedWith(b) - sharedWith(a));
  if (!parent) return { parent: null, forkUs: 0, command: null, isUndo: false };
  const theirs = scenarioOf(parent.text);
  const { shared, heading } = partingOf(scenario, theirs);
  const index = shared ?? Infinity;
  const own = movesOf(scenario).moves[index];
  // A variation without a move of its own is named after the first one that it lacks.
  const lacked = own ? undefined : movesOf(theirs).moves[index];
  const words = lacked ? partingOf(theirs, scenario).heading : heading;
  return {
    parent: parent.id,
    forkUs: (own ?? lacked)?.atUs ?? 0,
    command: plainText(rendered([words], vocabularyOf(ui), true)),
    isUndo: lacked !== undefined,
    isFromStart: shared === null,
  };
}
