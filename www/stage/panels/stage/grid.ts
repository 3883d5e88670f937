// The layout of the opening, free play and tasks: the cluster, the logs, and whatever the user has opened. Each is a cell of one grid.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { eightColumns } from '../../../diagrams/logs/eight-columns.ts';
import { type LogsLook, ON_STAGE } from '../../../diagrams/logs/stage-logs.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { drawerOf } from '../../scene/screen.ts';
import { isTerse, offersFlow } from '../../state/flow.ts';
import { showsOnlyOpening } from '../../state/opening.ts';
import { gridClasses } from '../../state/page-shape.ts';
import { hasRegions } from '../../state/regions.ts';
import { hasTask } from '../../state/slots.ts';
import { hasCard } from '../../state/state.ts';
import { gridSheet } from '../../style/sheets.ts';
import gridStyles from '../../style/stage-grid.css?inline';
import wideStyles from '../../style/stage-wide.css?inline';
import { analysisView } from '../analysis/load.ts';
import type { PageProps } from '../card.ts';
import { DRAWER } from '../drawer/load.ts';
import { openCard, openWithoutRule, PARTS, withPart } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { viewSlots } from '../slots.ts';
import type { GridPlan } from './grid-plan.ts';
import { gridSizes, leastLogsHeight } from './grid-sizes.ts';
import { moveByMoveViews } from './load-move-bar.ts';
import type { OpenPanel } from './panel.ts';
import type { GridAttributes } from './parts.ts';
import { clusterArea, logsArea, stageUi } from './picture.ts';

gridSheet.replaceSync(gridStyles + wideStyles);

/** The attributes by which the style sheet follows a plan. */
export function gridAttributes({ viewModel, state }: PageProps, plan: GridPlan): GridAttributes {
  const { detail, view, analysis, hasList, hasColumn } = plan;
  // Until the map has loaded, another arrangement of the servers would flash up.
  const awaitsRegions =
    !viewModel.ui.regions &&
    viewSlots.regions.failures === 0 &&
    hasRegions(state, viewModel.scenario, viewModel.frame);
  return {
    look: classes(
      `${gridClasses(state.page)} detail-${detail ?? 'none'} view-${view ?? 'none'} lines-${analysis ?? 'none'}`,
      (hasColumn || detail !== null) && 'with-column',
      hasList && 'with-list',
      (viewModel.ui.regions || awaitsRegions) && 'with-regions',
      awaitsRegions && 'awaits-regions',
      isTerse(viewModel, state) && 'terse',
      showsOnlyOpening(viewModel, state) && 'opening',
      drawerOf(state) !== 'none' && 'with-drawer',
    ),
    style: `--least-logs:${leastLogsHeight(viewModel.frame)}px`,
  };
}

/** Each part has one place in the template, so that it keeps its focus and its scrolling while others come and go. */
export function stageGrid(props: PageProps, plan: GridPlan, panel: OpenPanel | null): TemplateResult {
  const { state } = props;
  const { detail, view, analysis, hasList } = plan;
  const ui = stageUi(props, gridSizes(props, plan), panel);
  const card = hasCard(state) ? openCard(props) : openSite(props, 'below');
  const key = PARTS.tools.value?.stageKey(props);
  return html`<div class="stage-cells">${clusterArea(props, ui)}
    <div class="stage-head">${openWithoutRule(props)}${moveByMoveViews(props)?.linkWarnings(props)}</div>
    ${panel ? html`<div class="stage-aside">${panel.content}</div>` : nothing}
    ${card === nothing ? nothing : html`<div class="stage-detail">${card}</div>`}
    ${view === 'logs' ? logsArea(props, ui, panel, logsLook(props)) : nothing}
    ${view === 'logs' && detail === null && !hasList ? key : nothing}
    ${analysis ? html`<div class="stage-analysis">${analysisView(props, analysis)}</div>` : nothing}
    ${hasList ? html`<div class="stage-flow">${list(props)}${plan.isCompact ? nothing : key}</div>` : nothing}
  </div>`;
}

const list = (props: PageProps): unknown =>
  offersFlow(props.viewModel, props.state)
    ? withPart(PARTS.flow, ({ flowColumn }) => flowColumn(props))
    : withPart(DRAWER, ({ eventColumn }) => eventColumn(props));

/** The opening says in a sentence what the logs are. */
function logsLook({ viewModel, state }: PageProps): LogsLook {
  if (showsOnlyOpening(viewModel, state)) return ON_STAGE;
  if (hasTask(state)) return { ...ON_STAGE, isGuided: true, narrowed: eightColumns };
  const look = { ...ON_STAGE, fills: true, narrowed: eightColumns, title: t('Logs') };
  return isTerse(viewModel, state) ? { ...look, isGuided: true } : look;
}
