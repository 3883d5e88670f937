// The tabs of a stage that has no room for the board's column.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { movesOf } from '../../moves/run-moves.ts';
import type { Scene } from '../../scene/scene.ts';
import type { State } from '../../state/state.ts';
import { ANALYSIS } from '../analysis/load.ts';
import type { PageProps } from '../card.ts';
import { failsCheck } from '../drawer/opener.ts';
import type { GridPlan, StageTab } from './grid-plan.ts';

export function stageTabs(props: PageProps, plan: GridPlan): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const count = movesOf(viewModel.scenario).moves.length;
  const labels = {
    logs: t('Logs'),
    moves: t(count > 0 ? 'Moves (#)' : 'Moves', count),
    analysis: t('Analysis'),
    drawer: t('Details'),
  };
  // Without the main line on the page, its tab shows whether there is trouble.
  const tone =
    plan.analysis === null && plan.tabs.includes('analysis') && ANALYSIS.request()?.mainTone(props);
  const tones: Partial<Record<StageTab, unknown>> = {
    analysis: tone,
    drawer: failsCheck(viewModel.frame) && 'bad',
  };
  const button = (tab: StageTab) =>
    html`<button type="button" aria-pressed=${tab === plan.tab} data-tone=${tones[tab] || nothing}
      @click=${() => dispatch({ type: 'sceneChanged', changes: fieldsOf(tab, plan, state) })}>${labels[tab]}</button>`;
  return html`<div class="stage-tabs" role="group" aria-label=${t('Second picture')}>${plan.tabs.map(button)}</div>`;
}

/** Leaving a tab restores its field's default, so that a link from a phone hides nothing on a laptop. */
function fieldsOf(tab: StageTab, { tabs }: GridPlan, { scene, lastDrawer }: State): Partial<Scene> {
  if (tab === 'analysis') return { hasFlow: null, analysis: 'all', drawer: 'none' };
  return {
    ...(tabs.includes('drawer') && { drawer: tab === 'drawer' ? lastDrawer : 'none' }),
    hasFlow: tab === 'moves' ? true : null,
    analysis: tabs.includes('analysis') ? 'auto' : scene.analysis,
    openLine: null,
  };
}
