// The picture of a stage: the cluster, and the menus of what the reader has selected in it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import type { Size, Ui } from '../../diagrams/types.ts';
import { diagramArea, type PageProps } from '../card.ts';
import { openSite } from '../cluster-card.ts';
import { loading, part } from '../on-demand.ts';
import { isRoomy } from './parts.ts';

/** The size for which the diagram is made. On a larger page everything in it is drawn larger. */
const DESIGN_SIZE: Size = { width: 900, height: 520 };
const LARGEST_ZOOM = 1.5;

/** The cluster fills `.stage-picture`. On a page without room, the menu of a group of servers follows as a second element. */
export function stagePicture(props: PageProps): TemplateResult {
  const hasRoom = isRoomy(props.state);
  return html`<div class="stage-picture">${cluster(props)}${hasRoom ? openSite(props, 'corner') : nothing}</div>
    ${hasRoom ? nothing : openSite(props, 'below')}`;
}

function cluster({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { ui, frame } = viewModel;
  const { width, height } = ui.size.cluster;
  const zoom = Math.min(
    LARGEST_ZOOM,
    Math.max(1, Math.min(width / DESIGN_SIZE.width, height / DESIGN_SIZE.height)),
  );
  const size = { width: Math.round(width / zoom), height: Math.round(height / zoom) };
  const zoomed: Ui = { ...ui, size: { ...ui.size, cluster: size } };
  return html`${diagramArea('cluster', ui, () => clusterDiagram(frame, zoomed, dispatch))}
    ${width > 0 && state.selection !== null ? (part('menu')?.stageMenu({ viewModel, state, dispatch }, size, zoom) ?? loading) : nothing}`;
}
