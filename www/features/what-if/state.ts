// What a reload may lose of *What if…?*. The reader's moves are in the scene's `variations`.

import type { PageProps } from '../../stage/panels/card.ts';
import type { Action, Report } from '../../stage/state/actions.ts';
import type { FeatureChanges } from '../../stage/state/update.ts';
import type { StateWithFigure } from '../figures/state/state.ts';

interface WhatIfState {
  readonly showsOriginal: boolean;
  /** The `variations` before each press of *Show how*, by those after it. One *Undo* takes back all its moves. */
  readonly beforeShowHow: ReadonlyMap<string, string>;
}

export interface StateWithWhatIf extends StateWithFigure {
  readonly whatIf: WhatIfState;
}

export const INITIAL_WHAT_IF: Pick<StateWithWhatIf, 'whatIf'> = {
  whatIf: { showsOriginal: false, beforeShowHow: new Map() },
};

export type WhatIfAction = { readonly type: 'whatIfChanged'; readonly changes: Partial<WhatIfState> };
export type WhatIfProps = PageProps<StateWithWhatIf, WhatIfAction>;

export function updateWhatIf(
  { whatIf }: StateWithWhatIf,
  action: Action | Report | WhatIfAction,
): FeatureChanges<StateWithWhatIf> | undefined {
  return action.type === 'whatIfChanged' ? { whatIf: { ...whatIf, ...action.changes } } : undefined;
}
