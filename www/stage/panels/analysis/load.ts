// The analysis on the stage. Its code and styles load after the stage is usable, and the layout reserves its room.

import { nothing } from 'lit-html';
import { Lazy } from '../../../base/engine/lazy.ts';
import type { State } from '../../state/state.ts';
import { ANALYST, type ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';
import { placeholder } from '../placeholder.ts';
import type { GridPlan } from '../stage/grid-plan.ts';

export const ANALYSIS = new Lazy(
  async () => (await Promise.all([import('./analysis-view.ts'), ANALYST.load()]))[0],
);

export function analysisView(props: PageProps, form: NonNullable<GridPlan['analysis']>): unknown {
  const view = ANALYSIS.request();
  if (form === 'headline') return view?.headline(props) ?? nothing;
  if (view) return view.table(props, form);
  return ANALYSIS.failures > 0 ? placeholder(ANALYSIS) : nothing;
}

/** The line that the reader points at takes the highlights from the sentence. */
export const withPointedLine = (viewModel: ViewModel, state: State): ViewModel =>
  ANALYSIS.value?.withHighlights(viewModel, state) ?? viewModel;
