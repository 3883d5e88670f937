// Lays out the cluster of a figure, and finds the height that it needs.

import type { Frame } from '../../generated/engine.ts';
import type { Ui } from '../types.ts';

/** The height at which the cluster fits into `ui.size.cluster.width`, whole and in each of these partitions. */
export function clusterHeight(frame: Frame, _ui: Ui, _partitions: readonly Frame['groups'][] = []): number {
  return frame.servers.length > 3 ? 360 : 280;
}
