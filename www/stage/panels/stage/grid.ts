// The stage of free play: the cluster, the logs, the analysis and the moves. Each part is a cell of one grid.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { centredIn } from '../../../diagrams/cluster/layout.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { eightColumns } from '../../../diagrams/logs/eight-columns.ts';
import { type LogsLook, minStageLogsHeight, ON_STAGE } from '../../../diagrams/logs/stage-logs.ts';
import type { Size } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { drawerOf } from '../../scene/screen.ts';
import { offersFlow } from '../../state/flow.ts';
import { hasCard } from '../../state/state.ts';
import { gridSheet } from '../../style/sheets.ts';
import boardStyles from '../../style/stage-board.css?inline';
import gridStyles from '../../style/stage-grid.css?inline';
import { analysisView } from '../analysis/load.ts';
import { fitsLanes, roomForLanes } from '../bottom-bar.ts';
import type { PageProps } from '../card.ts';
import { DRAWER } from '../drawer/load.ts';
import { openCard, openWithoutRule, PARTS, withPart } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import type { GridPlan } from './grid-plan.ts';
import { stageKey } from './key.ts';
import { moveByMoveViews } from './load-move-bar.ts';
import type { OpenPanel } from './panel.ts';
import type { GridAttributes } from './parts.ts';
import { aroundCluster, diagramSizes, FEW, logsArea, reduced, stageUi, zoomOf } from './picture.ts';
import { STORY_SHAPES } from './shapes.ts';
import { stageTabs } from './tabs.ts';

export { planGrid } from './grid-plan.ts';

gridSheet.replaceSync(gridStyles + boardStyles);

/** The smallest text of a diagram has 11 px. At these zooms it has 14 px, and 12 px. */
const BOARD_ZOOM = 1.28;
const PHONE_ZOOM = 1.1;

/** The board's cluster is enlarged as far as it keeps this size. */
const BOARD_CLUSTER = { few: { width: 338, height: 308 }, many: { width: 372, height: 340 } };

/** The smallest cluster whose circles spell out their terms. A phone rather scales it down this far than do without them. */
const PHONE_CLUSTER: Size = { width: 330, height: 290 };
const LEAST_ZOOM = 0.9;

/** The height at which five logs have each term above its command. */
const STACKED_LOGS = 152;

/** In this width, long logs still have five entries. */
const NARROWEST_LOGS = 315;

/** In less than this width, the two sides of a partition are scaled down. */
const NARROWEST_CLUSTER = 220;

/** The width of a page whose logs are not enlarged. On the board it is that of the logs, which then have six entries. */
const UNSCALED_WIDTH = { board: 345, 'two-columns': 880, upright: 600, sideways: Infinity };

/** The attributes by which the style sheet follows a plan. */
export function gridAttributes(props: PageProps, plan: GridPlan): GridAttributes {
  const { arrangement, isCompact, tab, detail, view, analysis, hasList } = plan;
  return {
    look: `stage-grid grid-${arrangement} ${isCompact ? 'tight' : 'roomy'} tab-${tab} detail-${detail ?? 'none'} view-${view ?? 'none'} lines-${analysis ?? 'none'} ${hasList ? 'with-list' : ''} ${fitsLanes(props) ? 'fits-lanes' : ''} ${drawerOf(props.state) === 'none' ? '' : 'with-drawer'}`,
    style: `--least-logs:${leastLogsHeight(props.viewModel.frame)}px;--for-lanes:${roomForLanes(props)}px`,
  };
}

/** Each part has one place in the template, so that it keeps its focus and its scrolling while others come and go. */
export function stageGrid(props: PageProps, plan: GridPlan, panel: OpenPanel | null): TemplateResult {
  const { state } = props;
  const { tabs, detail, view } = plan;
  const ui = stageUi(props, { cluster: clusterSize(props, plan), logs: logsSize(props, plan) }, panel);
  const card = hasCard(state) ? openCard(props) : openSite(props, 'below');
  const hasFlow = view === 'moves' || plan.hasList;
  const parts = html`<div class="stage-head">${openWithoutRule(props)}${tabs.length > 0 && detail === null ? stageTabs(props, plan) : nothing}${moveByMoveViews(props)?.linkWarnings(props)}</div>
    ${panel ? html`<div class="stage-aside">${panel.content}</div>` : nothing}
    ${card === nothing ? nothing : html`<div class="stage-detail">${card}</div>`}
    ${view === 'logs' ? logsArea(props, ui, panel, logsLook(plan)) : nothing}
    ${view === 'logs' && detail === null && !plan.hasList ? stageKey(props) : nothing}
    ${plan.analysis ? html`<div class="stage-analysis">${analysisView(props, plan)}</div>` : nothing}
    ${hasFlow ? html`<div class="stage-flow">${list(props)}${plan.hasList ? stageKey(props) : nothing}</div>` : nothing}`;
  return aroundCluster(props, ui, { look: 'stage-cells', parts, isGrid: true });
}

const list = (props: PageProps): unknown =>
  offersFlow(props.viewModel, props.state)
    ? withPart(PARTS.flow, ({ flowColumn }) => flowColumn(props))
    : withPart(DRAWER, ({ eventColumn }) => eventColumn(props));

/** Without a tab above them, the logs need a title. */
function logsLook({ tabs }: GridPlan): LogsLook {
  return {
    ...ON_STAGE,
    fills: true,
    narrowed: eightColumns,
    ...(tabs.length === 0 && { title: t('Logs') }),
  };
}

function clusterSize(props: PageProps, { arrangement }: GridPlan): Size {
  const { frame, ui } = props.viewModel;
  const area = ui.size.cluster;
  // Above the drawer, the cluster gives up details rather than the size of its text.
  const leastZoom = drawerOf(props.state) === 'none' ? 1 : PHONE_ZOOM;
  const isMany = drawnCount(frame) > FEW;
  if (arrangement === 'sideways') return reduced(area, Math.min(1, area.width / NARROWEST_CLUSTER) || 1);
  if (arrangement === 'board')
    return reduced(
      area,
      clamp(centredIn(area, isMany ? BOARD_CLUSTER.many : BOARD_CLUSTER.few).zoom, leastZoom, 2.6),
    );
  const { zoom } = centredIn(area, PHONE_CLUSTER);
  if (arrangement === 'upright' && zoom >= LEAST_ZOOM && zoom < BOARD_ZOOM) return reduced(area, zoom);
  return diagramSizes(props, STORY_SHAPES, false).cluster;
}

function logsSize(props: PageProps, plan: GridPlan): Size {
  const { frame, ui } = props.viewModel;
  const fitting = Math.max(1, ui.size.logs.height / leastLogsHeight(frame));
  return reduced(ui.size.logs, Math.min(logsZoom(props, plan), fitting));
}

/** Without a column, the logs' scale follows the page, so that beside a card they lose entries and stay readable. */
function logsZoom({ viewModel: { ui }, state }: PageProps, { arrangement, tabs }: GridPlan): number {
  if (arrangement === 'board') {
    const { width } = ui.size.logs;
    return clamp(BOARD_ZOOM, width / UNSCALED_WIDTH.board, width / NARROWEST_LOGS);
  }
  if (tabs.length === 0) return zoomOf(ui.size.cluster, state);
  const isSmall = arrangement === 'sideways' || ui.size.logs.height < STACKED_LOGS * PHONE_ZOOM;
  return Math.max(isSmall ? 1 : PHONE_ZOOM, state.page.width / UNSCALED_WIDTH[arrangement]);
}

/** Half a row more is for the gap of a partition. */
const leastLogsHeight = (frame: Frame): number => minStageLogsHeight(drawnCount(frame) + 0.5);
