// Once a move has played out, the sentence offers one way to learn more about it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { hasMajority, leaderOf } from '../../../run/explain/quorum.ts';
import { badTiming } from '../../../run/explain/timing.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { drawerOf } from '../../scene/screen.ts';
import { offersAnalysis, showsAnalysis } from '../../state/flow.ts';
import { ANALYSIS } from '../analysis/load.ts';
import type { PageProps } from '../card.ts';
import { focusExplain } from './explain-button.ts';
import type { GridPlan } from './grid-plan.ts';

/**
 * A write in danger matters most, then `help` for a cluster that is stuck, and else the move's messages. `null` before the first move, and
 * while something else explains the picture.
 */
export function leadOn(
  props: PageProps,
  plan: GridPlan,
  help: TemplateResult | typeof nothing,
): TemplateResult | null {
  const { viewModel, state, dispatch } = props;
  const isBusy = plan.hasColumn || plan.detail !== null || drawerOf(state) !== 'none';
  const hasMoved = movesOf(viewModel.scenario).moves.some(({ atUs }) => atUs <= viewModel.frame.atUs);
  if (isBusy || !hasMoved || !offersAnalysis(viewModel, state)) return null;
  const loss =
    showsAnalysis(viewModel, state) && plan.analysis === null && ANALYSIS.request()?.lossLink(props);
  if (loss) return loss;
  const { frame } = viewModel;
  const leader = leaderOf(frame);
  const isStuck =
    !leader || !hasMajority(frame, leader.id) || badTiming(frame.settings)?.doLeadersLast === false;
  if (help !== nothing && isStuck) return help;
  const open = ({ currentTarget }: Event) => {
    focusExplain(currentTarget);
    dispatch({ type: 'flowToggled', isOpen: true });
  };
  return html` <button type="button" class="link" @click=${open}>${t('See the messages')}</button>`;
}
