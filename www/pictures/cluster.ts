// The picture `cluster`.

import { clusterHeight, needsFullWidth } from '../diagrams/appearance/cluster-layout.ts';
import { CLUSTER_LAYERS, layerSpotlight } from '../diagrams/appearance/layers.ts';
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
        const shown = { ...ui, spotlight: { ...ui.spotlight, ...spotlight } };
        return { height, svg: PLAIN.cluster(frame, withSize(shown, 'cluster', { width, height }), () => {}) };
      },
    };
  },
  onStage({ viewModel, layers, panels }) {
    const { ui, frame, scenario } = viewModel;
    const spotlight = { ...ui.spotlight, ...layerSpotlight(layers, frame, scenario) };
    return panels.cluster({ ...viewModel, ui: { ...ui, spotlight } });
  },
} satisfies PictureDefinition;
