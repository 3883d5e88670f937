// Keeps the text of a figure's cluster at its size when the reader partitions the network.

import { clusterHeight } from '../../../diagrams/appearance/cluster-layout.ts';
import { layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { memo } from '../../../diagrams/memo.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { Scene } from '../../../stage/scene/scene.ts';

const heights = memo<number>();

/** The height of `ui`, or a greater one if the frame's partition would scale the cluster down. */
export function legibleHeight(frame: Frame, ui: Ui): number {
  const { width, height } = ui.size.cluster;
  const layout = frame.groups && layoutOf(frame, ui);
  if (!layout || layout.size.width <= width) return height;
  return heights(layout, [height], () => Math.max(height, clusterHeight({ ...frame }, ui, [frame.groups])));
}

/** The same for what one click or button is likely to do, so that no control moves then. Further partitions let the figure grow. */
export function heightForInputs({ serverClick, buttons }: Scene, frame: Frame, ui: Ui): number {
  const offers = (command: string) => buttons?.some(({ action }) => action.includes(command));
  const ids = frame.servers.map(({ id }) => id);
  const minorities: number[] = [];
  if (serverClick === 'cut' || offers('isolate') || offers('partition')) minorities.push(1);
  if (offers('partition')) minorities.push(Math.floor(ids.length / 2));
  let { height } = ui.size.cluster;
  for (const count of ids.length > 1 ? minorities : [])
    height = Math.max(
      height,
      legibleHeight({ ...frame, groups: [ids.slice(0, count), ids.slice(count)] }, ui),
    );
  return height;
}
