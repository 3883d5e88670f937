// The cluster and the logs of any stage, and the plain picture of a lesson or a small embed, which have no grid.

import { html, nothing, type TemplateResult } from 'lit-html';
import { diagramArea } from '../../../diagrams/area.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { centredIn } from '../../../diagrams/cluster/layout.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { type LogsLook, ON_STAGE, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import { clockError } from '../../../run/explain/server-health.ts';
import { screenOf } from '../../scene/screen.ts';
import { isTerse } from '../../state/flow.ts';
import { holdsStill, isSmall, isStacked } from '../../state/page-shape.ts';
import type { State } from '../../state/state.ts';
import { latestKeyOf } from '../../state/view-model.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { openCard } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { moveByMoveViews } from './load-move-bar.ts';
import type { OpenPanel } from './panel.ts';
import { isRoomy } from './parts.ts';
import type { Shapes } from './shapes.ts';
import { READABLE_ZOOM } from './shapes.ts';

/** Within another page, a diagram is enlarged if its area is larger than this. */
const DESIGN_SIZE: Size = { width: 600, height: 440 };
/** The playground in a window of 1280×720, below the bar. */
const PROJECTOR: Size = { width: 1280, height: 668 };
/** Up to this width the diagrams do not grow, so that the logs get ten columns first. */
const LAPTOP_WIDTH = 1366;
/** The logs of more servers than this need more room below the cluster. */
export const FEW = 5;

interface Options {
  readonly hasLogs?: boolean;
  /** What stands to the right of the logs. By default, that is the card of the selection. */
  readonly card?: TemplateResult | typeof nothing;
  readonly panel?: OpenPanel | null;
}

/** The cluster and its logs fill `.stage-picture`. On a page without room, the menu of a group of servers follows as a second element. */
export function stagePicture(
  props: PageProps,
  { hasLogs = true, card = openCard(props), panel = null }: Options = {},
): TemplateResult {
  const { viewModel, state } = props;
  const { cluster, logs } = viewModel.ui.size;
  const zoom = zoomOf(cluster, state);
  const ui = stageUi(props, { cluster: reduced(cluster, zoom), logs: reduced(logs, zoom) }, panel);
  const hasRoom = isRoomy(state);
  return html`<div class="stage-picture ${isStacked(state.page) ? 'stacked' : ''}">${clusterArea(props, ui)}
      ${card}
      ${panel ? html`<div class="stage-aside ${panel.isWide ? 'broad' : ''}">${panel.content}</div>` : nothing}
      ${hasLogs && (!panel || (holdsStill(state.page) && !panel.isWide)) ? logsArea(props, ui, panel) : nothing}
      ${hasRoom ? openSite(props, 'corner') : nothing}
    </div>
    ${hasRoom ? nothing : openSite(props, 'below')}`;
}

export function clusterArea(props: PageProps, ui: Ui): TemplateResult {
  const { viewModel, dispatch } = props;
  const draw = () =>
    moveByMoveViews(props)?.waitingCluster(props, ui) ?? clusterDiagram(viewModel.frame, ui, dispatch);
  return html`<div class="stage-cluster">${diagramArea('cluster', ui, draw)}</div>`;
}

export function logsArea(
  { viewModel, dispatch }: PageProps,
  ui: Ui,
  panel: OpenPanel | null,
  look: LogsLook = ON_STAGE,
): TemplateResult {
  const { frame, logMarks: backdrop, logLayers: layers = [] } = viewModel;
  const drawLogs = () =>
    renderIfChanged('logs', viewModel, () =>
      stageLogs(frame, ui, backdrop ? { ...look, backdrop, layers } : look, dispatch),
    );
  return html`<div class="stage-logs ${drawnCount(frame) > FEW ? 'many' : ''}">${diagramArea('logs', ui, panel?.drawBeside ?? drawLogs)}</div>`;
}

/** How a stage draws its diagrams at these sizes. */
export function stageUi(
  { viewModel, state }: PageProps,
  sizes: Record<keyof Shapes, Size>,
  panel: OpenPanel | null,
): Ui {
  const { frame, ui } = viewModel;
  const { isFreePlay, isFull } = screenOf(state);
  // The steady layout has two lines below a server. A leader's lease and value would leave none for the wrong clock that explains them.
  const needsMoreLines =
    panel?.isWide &&
    !isSmall(state.page) &&
    frame.servers.some((server) => clockError(server, frame) !== null);
  const isSteady = isFreePlay && (holdsStill(state.page) || !panel) && !needsMoreLines;
  const latestKey = isFreePlay ? latestKeyOf(frame) : undefined;
  return {
    ...ui,
    size: { ...ui.size, ...sizes },
    isEnlarged: isFull,
    isSteady,
    latestKey,
    isTerse: isTerse(viewModel, state),
    labelsBroadcastsOnce: isFull && isSmall(state.page),
  };
}

/** How much the diagrams are enlarged if the cluster has this area. */
export function zoomOf(area: Size, state: State): number {
  if (!screenOf(state).isFull) return clamp(centredIn(area, DESIGN_SIZE).zoom, 1, 1.5);
  const width = clamp(state.page.width, PROJECTOR.width, LAPTOP_WIDTH);
  return clamp(READABLE_ZOOM * centredIn(state.page, { ...PROJECTOR, width }).zoom, 1, 2);
}

/** The size of a diagram that fills an area when it is enlarged. */
export const reduced = ({ width, height }: Size, zoom: number): Size => ({
  width: Math.floor(width / zoom),
  height: Math.floor(height / zoom),
});
