// The picture of a stage: the cluster, and the menus of what the reader has selected in it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { centredIn } from '../../diagrams/cluster/layout.ts';
import { clamp } from '../../diagrams/geometry.ts';
import type { Size, Ui } from '../../diagrams/types.ts';
import type { State } from '../../state/state.ts';
import { diagramArea, type PageProps } from '../card.ts';
import { openSite } from '../cluster-card.ts';
import { loading, part } from '../on-demand.ts';
import { isRoomy, isWholePage } from './parts.ts';
import { isStacked, READABLE_ZOOM, type Shape, sizeFor } from './shapes.ts';

/** Within another page, a diagram is enlarged if its area is larger than this. */
const DESIGN_SIZE: Size = { width: 900, height: 520 };
const PROJECTOR: Size = { width: 1280, height: 720 };

interface Options {
  /** The shapes that the diagram may have. Without them, it has the shape of its area. */
  readonly shapes?: readonly Shape[];
  readonly hasLogEnds?: boolean;
  /** What the menu of a server offers besides its actions. */
  readonly forServers?: TemplateResult | typeof nothing;
  /** What stands beside the cluster instead of the logs. A wide panel gets more room than the cluster. */
  readonly panel?: { readonly content: TemplateResult; readonly isWide?: boolean } | null;
}

/** The cluster fills `.stage-picture`. On a page without room, the menu of a group of servers follows as a second element. */
export function stagePicture(
  props: PageProps,
  { shapes, hasLogEnds = true, forServers = nothing, panel = null }: Options = {},
): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const area = viewModel.ui.size.cluster;
  const cluster = shapes && !panel ? sizeFor(shapes, area) : reduced(area, state);
  const ui: Ui = {
    ...viewModel.ui,
    size: { ...viewModel.ui.size, cluster },
    hidesLogEnds: !hasLogEnds || panel !== null,
    isEnlarged: isWholePage(state),
  };
  const hasRoom = isRoomy(state);
  return html`<div class="stage-picture ${isStacked(state.page) ? 'stacked' : ''}">
      <div class="stage-cluster">
        ${diagramArea('cluster', ui, () => clusterDiagram(viewModel.frame, ui, dispatch))}
        ${area.width > 0 && state.selection !== null ? (part('menu')?.stageMenu(props, ui, forServers) ?? loading) : nothing}
      </div>
      ${panel ? html`<div class="stage-aside ${panel.isWide ? 'broad' : ''}">${panel.content}</div>` : nothing}
      ${hasRoom ? openSite(props, 'corner') : nothing}
    </div>
    ${hasRoom ? nothing : openSite(props, 'below')}`;
}

/** The size of a diagram that fills this area when it is enlarged. */
function reduced(area: Size, state: State): Size {
  const zoom = isWholePage(state)
    ? clamp(READABLE_ZOOM * centredIn(state.page, PROJECTOR).zoom, 1, 2)
    : clamp(centredIn(area, DESIGN_SIZE).zoom, 1, 1.5);
  return { width: Math.round(area.width / zoom), height: Math.round(area.height / zoom) };
}
