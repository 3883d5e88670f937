// What the stage loads for regions.

import { regionTitle, styles } from '../../diagrams/regions/drawing.ts';
import { regionsSheet } from '../../stage/style/sheets.ts';
import ownStyles from './regions.css?inline';

export { REGIONS_LAYER as layer } from '../../diagrams/regions/drawing.ts';
export { regionCard as card } from './card.ts';
export { regionsPanel as panel } from './form.ts';
export { startReadyMade } from './start.ts';
export { regionTitle as titleOf };

regionsSheet.replaceSync(styles + ownStyles);
