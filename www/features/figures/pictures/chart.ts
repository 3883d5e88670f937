// The chart of an experiment as a figure's picture. It shows no single run, so it has a field of its own instead of a word of `show`.

import { type ChartResults, chartDiagram } from '../../../diagrams/chart/figure.ts';
import { USUAL_HEIGHT } from '../state/outline.ts';
import type { Painting } from '../state/painters.ts';

export { default as CHART_STYLES } from '../../../diagrams/style/chart.css?inline';

export const chartPainting = (results: ChartResults): Painting => ({
  describesItself: true,
  description: 'The chart of an experiment.',
  // The element has reserved this height while it loaded.
  draw: (_, width) => chartDiagram(results, width, USUAL_HEIGHT),
});
