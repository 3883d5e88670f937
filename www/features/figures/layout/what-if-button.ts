// The button *What if…?* of a panel or the player.

import { html, nothing, type TemplateResult } from 'lit-html';
import { labelOf, type Styled } from '../../../diagrams/appearance.ts';

/** The second `span` is for features/what-if/view/while-loading.ts. */
export function whatIfButton(ui: Styled, look: string, press?: (event: Event) => void): TemplateResult {
  return html`<button type="button" class="${look} what-if" @click=${press ?? nothing}><span>${labelOf(ui, 'What if…?')}</span><span role="status"></span></button>`;
}
