// Importing this file loads all layers of the cluster, for code that draws them without `loadPainters`.

import * as regions from '../regions/drawing.ts';
import { REGIONS } from '../regions/load.ts';
import * as extraLayers from './extra-layers.ts';
import { EXTRA_LAYERS } from './layers.ts';

EXTRA_LAYERS.value = extraLayers;
REGIONS.value = regions;
