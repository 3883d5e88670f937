// The picture `cluster`.

import { clusterHeight, needsFullWidth } from '../diagrams/appearance/cluster-layout.ts';
import { CLUSTER_LAYERS, layerSpotlight } from '../diagrams/appearance/layers.ts';
import { layoutOf } from '../diagrams/cluster/cluster.ts';
import { centredIn, centreOf } from '../diagrams/cluster/layout.ts';
import { alikeOf, summarizeBySide } from '../diagrams/large-clusters.ts';
import type { Ui } from '../diagrams/types.ts';
import type { Frame } from '../generated/engine.ts';
import type { DrawnServer } from '../state/figure/painters.ts';
import styles from '../style/cluster-layers.css?inline';
import { withSize } from './areas.ts';
import type { PictureDefinition } from './definition.ts';
import { PLAIN } from './plain.ts';

export default {
  about: 'servers, clients and messages',
  traits: { time: 'moment' },
  layers: CLUSTER_LAYERS,
  button: { label: 'Cluster', isCommon: true },
  styles,
  paint(session, _scene, { layers, appearance }) {
    const scenario = session.scenario();
    return {
      ...(!needsFullWidth({ appearance }) && { column: 'main' }),
      draw(ui, width, frame, room) {
        const spotlight = layerSpotlight(layers, frame, scenario);
        // The sentence's spotlight must not change the height.
        const steady = withSize({ ...ui, spotlight }, 'cluster', { width, height: 0 });
        const height = clusterHeight(room.frame, steady, room.partitions);
        const shown = withSize({ ...ui, spotlight: { ...ui.spotlight, ...spotlight } }, 'cluster', {
          width,
          height,
        });
        return { height, svg: PLAIN.cluster(frame, shown, () => {}), servers: drawnServers(frame, shown) };
      },
    };
  },
  onStage({ viewModel, layers, panels }) {
    const { ui, frame, scenario } = viewModel;
    const spotlight = { ...ui.spotlight, ...layerSpotlight(layers, frame, scenario) };
    return panels.cluster({ ...viewModel, ui: { ...ui, spotlight } });
  },
} satisfies PictureDefinition;

/** A circle that stands for many servers is left out. */
function drawnServers(frame: Frame, ui: Ui): DrawnServer[] {
  const layout = layoutOf(frame, ui);
  const { zoom, left, top } = centredIn(ui.size.cluster, layout.size);
  const single = summarizeBySide(frame, ui).servers.filter((server) => alikeOf(server).length === 1);
  return single.map(({ id }) => {
    const { x, y } = centreOf(id, layout);
    return { id, x: left + zoom * x, y: top + zoom * y, radius: zoom * layout.r };
  });
}
