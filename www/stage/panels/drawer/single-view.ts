// One part of the stage alone: the cluster, *More…*, or a tab of the drawer. A card or a panel stands beside it, and never covers it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { diagramArea } from '../../../diagrams/area.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import type { Pane } from '../../scene/scene.ts';
import { screenOf, shownTabOf } from '../../scene/screen.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { hasCard } from '../../state/state.ts';
import { moreButton } from '../bottom-bar.ts';
import type { PageProps } from '../card.ts';
import { clock } from '../clock.ts';
import { morePanel } from '../more/frame.ts';
import { openCard } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { stagePanel } from '../stage/panel.ts';
import { detailed } from './diagrams.ts';
import { TABS } from './tabs.ts';

export function singleView(props: PageProps, view: Pane): TemplateResult {
  const { viewModel, state } = props;
  if (view === 'controls') return html`<div class="single-view">${morePanel(props)}</div>`;
  const shown = shownTabOf(state);
  const { tools, content } = shown === 'none' ? { tools: undefined, content: cluster } : TABS[shown];
  const { bars, hasMainControls } = screenOf(state);
  const beside = hasCard(state) ? openCard(props) : stagePanel(props)?.content;
  return html`<div class="single-view">
    <section class="drawer" aria-label=${VIEW_NAMES[view]} lang="en">
      <div class="drawer-head"><h2>${VIEW_NAMES[view]}</h2>
        <div class="drawer-tools">${tools?.(props)}</div>
        ${bars === 'none' ? clock(viewModel.ui) : nothing}${bars === 'all' && !hasMainControls ? moreButton(props, 'button small') : nothing}
      </div>
      <div class="drawer-body in-${shown}">${content(props)}</div>
    </section>
    ${beside ? html`<div class="stage-detail">${beside}</div>` : nothing}
  </div>`;
}

function cluster(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame, ui } = viewModel;
  const diagram = diagramArea('cluster', ui, () => clusterDiagram(frame, detailed(ui), dispatch));
  return html`${diagram}${openSite(props, state.layout === 'narrow' ? 'below' : 'corner')}`;
}
