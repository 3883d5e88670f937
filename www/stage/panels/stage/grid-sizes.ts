// The sizes at which the stage's grid draws the cluster and the logs. The style sheet enlarges them to fill their cells.

import { centredIn } from '../../../diagrams/cluster/layout.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { minStageLogsHeight } from '../../../diagrams/logs/stage-logs.ts';
import type { Size } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { drawerOf } from '../../scene/screen.ts';
import { isTerse } from '../../state/flow.ts';
import { showsOnlyOpening } from '../../state/opening.ts';
import { hasTask } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';
import type { GridPlan } from './grid-plan.ts';
import { FEW, reduced, zoomOf } from './picture.ts';
import { type Shapes, STORY_SHAPES, sizeFor } from './shapes.ts';

/** The smallest text of a diagram has 11 px. At these zooms it has 14 px, and 12 px. */
const LAPTOP_ZOOM = 1.28;
const PHONE_ZOOM = 1.1;
const LARGEST_ZOOM = 2.6;

/** The cluster is enlarged as far as it keeps this size. Below a task's text, it has less height. */
const CLUSTER = {
  few: { width: 338, height: 308 },
  many: { width: 372, height: 340 },
  task: { width: 338, height: 270 },
  map: { width: 680, height: 380 },
};

/** The smallest cluster whose circles spell out their terms. To keep those words, a phone scales it down as far as `LEAST_ZOOM`. */
const PHONE_CLUSTER: Size = { width: 330, height: 290 };
const LEAST_ZOOM = 0.9;

/** In less than this width, the two sides of a partition are scaled down. */
const NARROWEST_CLUSTER = 220;

/** The greatest ratio of a ring's width to its height. */
const WIDEST_RING = 1.4;

/** The height at which five logs have each term above its command. */
const STACKED_LOGS = 152;

/** The logs of a wide page are enlarged as far as they keep this width: for eight entries, or for six beside the column. */
const LOGS_WIDTH = { alone: 430, besideColumn: 345 };

/** In this width, long logs still have five entries. */
const NARROWEST_LOGS = 315;

/** The logs of a task are enlarged as far as they keep this size. */
const TASK_LOGS: Size = { width: 385, height: 200 };

/** The width of a smaller page whose logs are not enlarged. */
const UNSCALED_WIDTH = { 'two-columns': 880, upright: 600, sideways: Infinity };

export function gridSizes(props: PageProps, plan: GridPlan): Record<keyof Shapes, Size> {
  const { viewModel, state } = props;
  const { cluster, logs } = viewModel.ui.size;
  if (!showsOnlyOpening(viewModel, state))
    return { cluster: clusterSize(props, plan), logs: logsSize(props, plan) };
  return {
    cluster: sizeFor(STORY_SHAPES.cluster, cluster),
    logs: plan.detail === null ? sizeFor(STORY_SHAPES.logs, logs) : logsSize(props, plan),
  };
}

/** Half a row more is for the gap of a partition. */
export const leastLogsHeight = (frame: Frame): number => minStageLogsHeight(drawnCount(frame) + 0.5);

const zoomFor = (area: Size, size: Size, least: number): number =>
  clamp(centredIn(area, size).zoom, least, LARGEST_ZOOM);

function clusterSize({ viewModel: { frame, ui }, state }: PageProps, { arrangement }: GridPlan): Size {
  const area = ui.size.cluster;
  if (ui.regions && arrangement === 'wide') return reduced(area, zoomFor(area, CLUSTER.map, PHONE_ZOOM));
  if (ui.regions) return area;
  if (hasTask(state)) {
    // In a wide area, a ring of servers would become flat.
    const isRing = arrangement === 'wide' && frame.groups === null;
    const used = isRing ? { ...area, width: Math.min(area.width, WIDEST_RING * area.height) } : area;
    return reduced(used, zoomFor(used, CLUSTER.task, PHONE_ZOOM));
  }
  if (arrangement === 'sideways') return reduced(area, Math.min(1, area.width / NARROWEST_CLUSTER) || 1);
  const { zoom } = centredIn(area, PHONE_CLUSTER);
  if (arrangement === 'upright' && zoom >= LEAST_ZOOM && zoom < LAPTOP_ZOOM) return reduced(area, zoom);
  // Above the drawer, the cluster gives up details rather than the size of its text. Otherwise it keeps its words.
  let least = drawerOf(state) === 'none' ? clamp(zoom, 1, zoomOf(area, state)) : PHONE_ZOOM;
  if (arrangement !== 'wide') least = 1;
  return reduced(area, zoomFor(area, drawnCount(frame) > FEW ? CLUSTER.many : CLUSTER.few, least));
}

function logsSize(props: PageProps, plan: GridPlan): Size {
  const { frame, ui } = props.viewModel;
  const area = ui.size.logs;
  if (hasTask(props.state)) return reduced(area, zoomFor(area, TASK_LOGS, PHONE_ZOOM));
  const fitting = Math.max(1, area.height / leastLogsHeight(frame));
  return reduced(area, Math.min(logsZoom(props, plan), fitting));
}

/** Beside the column or a card, the logs lose entries and stay readable. */
function logsZoom({ viewModel, state }: PageProps, { arrangement, detail, hasColumn }: GridPlan): number {
  const { ui } = viewModel;
  const { width, height } = ui.size.logs;
  if (arrangement === 'wide') {
    const kept = hasColumn || detail !== null || ui.regions ? LOGS_WIDTH.besideColumn : LOGS_WIDTH.alone;
    const enlarged = Math.min(width / kept, height / STACKED_LOGS);
    const isForProjector = isTerse(viewModel, state) || showsOnlyOpening(viewModel, state);
    const least = isForProjector
      ? zoomOf(ui.size.cluster, state)
      : clamp(width / NARROWEST_LOGS, PHONE_ZOOM, LAPTOP_ZOOM);
    return Math.max(enlarged, least);
  }
  const isLow = arrangement === 'sideways' || height < STACKED_LOGS * PHONE_ZOOM;
  return Math.max(isLow ? 1 : PHONE_ZOOM, state.page.width / UNSCALED_WIDTH[arrangement]);
}
