// The CSS of all pictures, for drawing without a page.

import { CHART_STYLES } from './chart.ts';
import { PICTURES } from './table.ts';

export const PICTURE_STYLES: readonly string[] = [
  ...Object.values(PICTURES).map(({ styles }) => styles),
  CHART_STYLES,
];
