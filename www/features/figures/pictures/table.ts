// All pictures, by their words in `show`. After a change, `npx vitest run picture-table` updates the keywords and the manual.
//
// Importing this file loads every picture. A page that shows only some uses load.ts.

import '../../../diagrams/appearance/all-layers.ts';
import type { PictureName } from '../../../diagrams/show.ts';
import cluster from './cluster.ts';
import type { PictureDefinition } from './definition.ts';
import { logs, terms } from './logs.ts';
import analysis from './on-demand/analysis.ts';
import compare from './on-demand/compare.ts';
import costs from './on-demand/costs.ts';
import flow from './on-demand/flow.ts';
import moves from './on-demand/moves.ts';
import placement from './on-demand/placement.ts';
import reads from './on-demand/reads.ts';
import roles from './on-demand/roles.ts';
import sequence from './on-demand/sequence.ts';
import spaceTime from './on-demand/space-time.ts';
import timeline from './on-demand/timeline.ts';

/** The editor of figures arranges them in this order. */
export const PICTURES: Readonly<Record<PictureName, PictureDefinition>> = {
  cluster,
  logs,
  terms,
  roles,
  timeline,
  flow,
  moves,
  sequence,
  'space-time': spaceTime,
  analysis,
  compare,
  placement,
  costs,
  reads,
};
