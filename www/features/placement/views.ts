// What the stage loads for the numbers of a placement.

export { failoverLine, sitesReport } from './brief-views.ts';
export { placementPanel as panel } from './panel.ts';
