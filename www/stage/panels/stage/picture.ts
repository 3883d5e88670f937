// The picture of a stage: the cluster, its logs or a panel, and the card of what the reader has selected.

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
import { showsOnlyOpening } from '../../state/opening.ts';
import { holdsStill, isStacked } from '../../state/page-shape.ts';
import type { State } from '../../state/state.ts';
import { latestKeyOf } from '../../state/view-model.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { openCard } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { handOver } from './hand-over.ts';
import { moveByMoveViews } from './load-move-bar.ts';
import type { OpenPanel } from './panel.ts';
import { isRoomy } from './parts.ts';
import { READABLE_ZOOM, type Shapes, sizeFor, WIDE_LOGS } from './shapes.ts';

/** Within another page, a diagram is enlarged if its area is larger than this. */
const DESIGN_SIZE: Size = { width: 600, height: 440 };
/** The playground in a window of 1280×720, below the bar. */
const PROJECTOR: Size = { width: 1280, height: 668 };
/** Up to this width the diagrams do not grow, so that the logs get ten columns first. */
const LAPTOP_WIDTH = 1366;
/** On a smaller page, the diagrams are still enlarged if their areas are larger than this. */
const USUAL: Record<keyof Shapes, Size> = {
  cluster: { width: 332, height: 260 },
  logs: { width: 535, height: 190 },
};
/** The ratio of their widths in stage/style/stage-picture.css. */
const LOGS_TO_CLUSTER = 1.5;
/** The logs of more servers than this need more room below the cluster. */
export const FEW = 5;

interface Options {
  /** The shapes of the first picture. Without them, each diagram has the shape of its area. */
  readonly shapes?: Shapes;
  readonly hasLogs?: boolean;
  /** What stands to the right of the logs. By default, that is the card of the selection. */
  readonly card?: TemplateResult | typeof nothing;
  readonly panel?: OpenPanel | null;
}

/** The cluster and its logs fill `.stage-picture`. On a page without room, the menu of a group of servers follows as a second element. */
export function stagePicture(
  props: PageProps,
  { shapes, hasLogs = true, card = openCard(props), panel = null }: Options = {},
): TemplateResult {
  const { page } = props.state;
  const ui = stageUi(props, diagramSizes(props, shapes, card !== nothing || panel !== null), panel);
  const hasRoom = isRoomy(props.state);
  return aroundCluster(props, ui, {
    look: `stage-picture ${isStacked(page) ? 'stacked' : ''}`,
    parts: html`${card}
      ${panel ? html`<div class="stage-aside ${panel.isWide ? 'broad' : ''}">${panel.content}</div>` : nothing}
      ${hasLogs && (!panel || (holdsStill(page) && !panel.isWide)) ? logsArea(props, ui, panel) : nothing}
      ${hasRoom ? openSite(props, 'corner') : nothing}`,
    below: hasRoom ? nothing : openSite(props, 'below'),
  });
}

interface Surroundings {
  /** The classes of the element that holds the cluster and the parts. */
  readonly look: string;
  readonly style?: string;
  readonly parts: TemplateResult;
  readonly isGrid?: boolean;
  readonly below?: TemplateResult | typeof nothing;
}

/** All layouts share this template, so that a server keeps the focus when the opening ends. */
export function aroundCluster(
  props: PageProps,
  ui: Ui,
  { look, style, parts, below, isGrid }: Surroundings,
): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const glides = ui.glides && screenOf(state).isFull;
  const place = isGrid ? 'grid' : 'opening';
  return html`<div class=${look} .style=${style ?? nothing}>
      <div class="stage-cluster" .handsOver=${handOver(glides ? place : null)}>
        ${diagramArea('cluster', ui, () => moveByMoveViews(props)?.waitingCluster(props, ui) ?? clusterDiagram(viewModel.frame, ui, dispatch))}
      </div>
      ${parts}
    </div>
    ${below}`;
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
  { viewModel: { frame, ui }, state }: PageProps,
  sizes: Record<keyof Shapes, Size>,
  panel: OpenPanel | null,
): Ui {
  const { isFreePlay, isFull } = screenOf(state);
  // The steady layout has two lines below a server. A leader's lease and value would leave none for the wrong clock that explains them.
  const needsMoreLines = panel?.isWide && frame.servers.some((server) => clockError(server, frame) !== null);
  const isSteady = isFreePlay && (holdsStill(state.page) || !panel) && !needsMoreLines;
  const latestKey = isFreePlay ? latestKeyOf(frame) : undefined;
  return {
    ...ui,
    size: { ...ui.size, ...sizes },
    isEnlarged: isFull,
    isSteady,
    latestKey,
  };
}

/** The sizes at which the diagrams are drawn. The style sheet enlarges them to fill their areas. */
export function diagramSizes(
  { viewModel, state }: PageProps,
  shapes: Shapes | undefined,
  hasAside: boolean,
): Record<keyof Shapes, Size> {
  const { frame, ui } = viewModel;
  const { cluster, logs } = ui.size;
  const zoom = zoomOf(cluster, state);
  if (!shapes) return { cluster: reduced(cluster, zoom), logs: reduced(logs, zoom) };
  const filling = (name: keyof Shapes) =>
    reduced(ui.size[name], clamp(centredIn(ui.size[name], USUAL[name]).zoom, zoom, Math.max(zoom, 1.4)));
  const isOpening = showsOnlyOpening(viewModel, state);
  const shape = sizeFor(shapes.cluster, cluster);
  if (isOpening && !hasAside) return { cluster: shape, logs: sizeFor(shapes.logs, logs) };
  // The cluster keeps the shape of the opening, unless it needs all of its area.
  const keepsShape =
    drawnCount(frame) <= FEW && (shape.height <= cluster.height || (isOpening && holdsStill(state.page)));
  // Beside a card, the logs lose columns and keep their scale.
  const wholeLogs = { width: (isOpening ? 1 : LOGS_TO_CLUSTER) * cluster.width, height: logs.height };
  const hasColumns = holdsStill(state.page) && !isStacked(state.page);
  return {
    cluster: keepsShape ? shape : filling('cluster'),
    logs: hasColumns ? reduced(logs, Math.max(1, centredIn(wholeLogs, WIDE_LOGS).zoom)) : filling('logs'),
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
