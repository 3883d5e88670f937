// The place of a diagram on the page.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import type { Ui } from './types.ts';

/**
 * The area of a diagram. The layout sets its size, never its content. The diagram is drawn once the size has been measured.
 */
export function diagramArea(name: keyof Ui['size'], ui: Ui, draw: () => TemplateResult): TemplateResult {
  const { width, height } = ui.size[name];
  const diagram = width > 0 && height > 0 ? draw() : nothing;
  // The key gives each diagram its own element. An element that another diagram has used would not be measured again.
  return html`${keyed(name, html`<div class="drawing" data-picture=${name}>${diagram}</div>`)}`;
}
