// Fits a picture into its area on the stage.

import { html, nothing, type TemplateResult } from 'lit-html';
import { diagramArea } from '../../../diagrams/area.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';

/** The sizes for which the diagrams are made. In a larger area everything in them is drawn larger. */
const FILLED = { width: 390, height: 270, largestZoom: 2.4 };
const FITTED = { width: 440, height: 305, largestZoom: 1.8 };
/** The timeline and the roles have labels of 11 px. Beside the cluster on a projector, this enlarges them to 16 px. */
export const FINE_PRINT = { width: 400, height: 250, largestZoom: 1.8 };
/** A long diagram shrinks to fit, down to this scale. A longer one scrolls, so that it stays readable. */
const LEAST_ZOOM = 0.9;

const zoomFor = (area: Size, { width, height, largestZoom }: typeof FILLED): number =>
  clamp(Math.min(area.width / width, area.height / height), 1, largestZoom);

export const withSize = (ui: Ui, name: keyof Ui['size'], size: Size): Ui => ({
  ...ui,
  size: { ...ui.size, [name]: size },
});

/** For a diagram that can have any size. It gets a smaller one than its area has, and the style sheet stretches it. */
export function filledArea(name: keyof Ui['size'], ui: Ui, draw: (ui: Ui) => TemplateResult): TemplateResult {
  const area = ui.size[name];
  const zoom = zoomFor(area, FILLED);
  const size = { width: Math.round(area.width / zoom), height: Math.round(area.height / zoom) };
  return diagramArea(name, ui, () => draw(withSize(ui, name, size)));
}

/** For a diagram that chooses its height. It is measured as the space-time diagram, whose place it takes. */
export function fittedArea(
  label: string,
  ui: Ui,
  draw: (width: number) => { readonly height: number; readonly svg: TemplateResult },
  design = FITTED,
): TemplateResult {
  const area = ui.size['space-time'];
  const zoom = zoomFor(area, design);
  const drawn = area.width > 0 ? draw(Math.floor(area.width / zoom)) : null;
  const fits = drawn && drawn.height * LEAST_ZOOM <= area.height;
  return html`<div class="sequence-area ${fits ? 'fits' : ''}" data-picture="space-time" role="group" aria-label=${label} tabindex="0">
    ${drawn?.svg ?? nothing}
  </div>`;
}
