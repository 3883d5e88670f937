// The regions as a layer of the cluster, for the stage and for figures. load.ts loads it.

import type { Frame } from '../../generated/engine.ts';
import type { ClusterLayer, ClusterUi } from '../appearance.ts';
import { extraForNames } from '../cluster/client.ts';
import type { Scene } from '../cluster/scene.ts';
import { noteCount } from '../cluster/server-labels.ts';
import type { ServerLayout } from '../cluster/server-room.ts';
import type { Size } from '../geometry.ts';
import { placeRegions } from './layer.ts';
import { layOutRegions, regionZones } from './layout.ts';
import { regionTitle } from './titles.ts';

export { default as styles } from '../style/regions.css?inline';

/** The first have a line for a server's role, and one for its value. */
const STEADY: readonly ServerLayout[] = [
  { r: 25, lines: 1, notes: 1 },
  { r: 21, lines: 1, notes: 1 },
  { r: 21, lines: 1 },
  { r: 17, lines: 1 },
  { r: 17, lines: 0 },
  { r: 13, lines: 0 },
];

function stageLooks({ clients }: Frame, ui: ClusterUi): ServerLayout[] {
  const clientExtra = extraForNames(clients, ui);
  return STEADY.map((look) => ({
    ...look,
    clientExtra,
    ...(!ui.isSteady && { notes: noteCount(ui, look.r) }),
  }));
}

export const REGIONS_LAYER: ClusterLayer = {
  room: {},
  layOut(frame: Frame, size: Size, ui: ClusterUi, looksFor) {
    const zones = regionZones(frame, (region) => regionTitle(ui, region));
    return layOutRegions(zones, size, looksFor?.(zones) ?? stageLooks(frame, ui), frame.groups);
  },
  place: (view) => placeRegions(view as Scene),
};
