// Keeps the rules behind the outcomes in the list. Finding one reads the trace, so that happens only for the rows that are drawn.

import { Lazy } from '../../../base/engine/lazy.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import type { Journal } from '../../../diagrams/trace-queries/journal/journal.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { hidesAnswers } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';

export const RULE_POPOVER = new Lazy(() => import('./rule-popover.ts'));

/** Under load, an outcome changes with every write. During playback, a move's rules are looked for only this often. */
const MOST_SEARCHES = 12;

interface Known {
  readonly listed: ListedMove;
  /** `null` while playback makes the outcome longer. */
  readonly toUs: number | null;
  readonly searches: number;
  readonly rules: readonly RuleFact[];
}

export class KnownRules {
  readonly #journal: Journal;
  readonly #known = new Map<number, Known>();

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** `seenUs` is how far the visitor has seen the run, and the journal has read it. */
  of(listed: ListedMove, seenUs: number, { state, viewModel }: PageProps): readonly RuleFact[] {
    const { moves } = movesOf(viewModel.scenario);
    const move = moves[listed.number - 1];
    // An embed has no answers to link to, and downloads as little as it can. In a puzzle, the rule can be the answer.
    const isOffered = !state.isEmbedded && !hidesAnswers(state);
    const code = move && listed.outcome.length > 0 && isOffered && RULE_POPOVER.request();
    if (!code) return [];
    const endUs = (moves[listed.number]?.atUs ?? Infinity) - 1;
    const toUs = state.scene.playing && seenUs < endUs ? null : Math.min(seenUs, endUs);
    const known = this.#known.get(listed.number);
    if (
      known?.toUs === toUs &&
      (known.listed === listed || (toUs === null && known.searches >= MOST_SEARCHES))
    )
      return known.rules;
    const rules = code.rulesOfMove(this.#journal, move, toUs ?? seenUs);
    const searches = known?.toUs === null ? known.searches + 1 : 1;
    this.#known.set(listed.number, { listed, toUs, searches, rules });
    return rules;
  }
}
