// The tabs of a stage that has no room for three columns.

import { html, type TemplateResult } from 'lit-html';
import { movesOf } from '../../moves/run-moves.ts';
import type { Scene } from '../../scene/scene.ts';
import type { PageProps } from '../card.ts';
import type { GridPlan, StageTab } from './grid-plan.ts';
import { stageWords } from './words.ts';

export function stageTabs({ viewModel, state, dispatch }: PageProps, plan: GridPlan): TemplateResult {
  const count = movesOf(viewModel.scenario).moves.length;
  const words = stageWords(state);
  const labels = {
    logs: words('Logs'),
    moves: words(count > 0 ? 'Moves (#)' : 'Moves', count),
    analysis: words('Analysis'),
  };
  const button = (tab: StageTab) =>
    html`<button type="button" aria-pressed=${tab === plan.tab}
      @click=${() => dispatch({ type: 'sceneChanged', changes: fieldsOf(tab, plan, state.scene) })}>${labels[tab]}</button>`;
  return html`<div class="stage-tabs" role="group" aria-label="Second picture">${plan.tabs.map(button)}</div>`;
}

/** Leaving a tab restores its field's default, so that a link from a phone hides nothing on a laptop. */
function fieldsOf(tab: StageTab, { tabs }: GridPlan, scene: Scene): Partial<Scene> {
  if (tab === 'analysis') return { hasFlow: null, analysis: 'all' };
  return {
    hasFlow: tab === 'moves' ? true : null,
    analysis: tabs.includes('analysis') ? 'auto' : scene.analysis,
    openLine: null,
  };
}
