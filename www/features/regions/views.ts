// What the stage loads for regions.

import { styles } from '../../diagrams/regions/drawing.ts';
import { regionsSheet } from '../../stage/style/sheets.ts';
import ownStyles from './regions.css?inline';

export { REGIONS_LAYER as layer } from '../../diagrams/regions/drawing.ts';
export { regionTitle as titleOf } from '../../diagrams/regions/titles.ts';
export { regionCard as card } from './card.ts';
export { regionsPanel as panel } from './form.ts';
export { startReadyMade } from './start.ts';

regionsSheet.replaceSync(styles + ownStyles);
