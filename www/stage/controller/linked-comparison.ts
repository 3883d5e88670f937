// Restores the names in a link, and the two variations that its sender has compared.

import type { Scenario } from '../../generated/engine.ts';
import { withDifference } from '../../run/scenario/difference.ts';
import { beginsWith, clusterOf } from '../moves/shared-moves.ts';
import type { StatedScene } from '../scene/scene.ts';
import { newVariation, nextId, variationsOf, withVariationChanged } from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import { branchName } from '../state/state.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

type LinkedHistory = NonNullable<StatedScene['history']>;

/** Restores the name of the run, and the variation that it is compared with. Returns false if that is damaged. */
export function restoreComparison(linked: LinkedHistory, store: Store, run: Run): boolean {
  const { otherBranch, otherBranchName } = linked;
  function name(id: number, typed: string | null | undefined): void {
    if (typed)
      run.recorder.amend((present) => withVariationChanged(present, id, { name: branchName(typed) }));
  }
  name(store.state.history.present.current.id, linked.branchName);
  if (!otherBranch) return true;
  const text = withDifference(run.engine, run.text, otherBranch);
  const id = text === null ? null : addVariation(text, run, linked);
  if (id !== null) name(id, otherBranchName);
  store.apply({ type: 'branchCompared', id });
  return id !== null;
}

/** The link's field `others` may have brought it already. */
function addVariation(
  text: string,
  { recorder, scenario }: Run,
  { branchOrigin, otherBranchOrigin }: LinkedHistory,
): number | null {
  const theirs = scenarioOf(text);
  if (clusterOf(theirs) !== clusterOf(scenario)) return null;
  const { present } = recorder.history;
  const isSame = (other: Scenario): boolean => beginsWith(other, theirs) && beginsWith(theirs, other);
  const known = present.others.find((one) => isSame(scenarioOf(one.text)));
  if (known) return known.id;
  // Some links say where the two began, as in `300ms.child.crash S1`. A child came from the other one.
  const isOlder = branchOrigin && (!otherBranchOrigin || /^[\d.]+ms\.child\./.test(branchOrigin));
  const added = newVariation(
    isOlder ? Math.min(...variationsOf(present).map(({ id }) => id)) - 1 : nextId(present),
    text,
  );
  recorder.amend(() => ({ ...present, others: [added, ...present.others] }));
  return added.id;
}
