// The buttons of a card or a menu, for the actions of selection-actions.ts.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Dispatch } from '../state/actions.ts';
import { linesOf } from './command-lines.ts';
import { actionOf, type Item, isPossible } from './selection-actions.ts';

/**
 * A button for each item that has an effect now. Buttons are reused by their position in `items`, so do not filter that list: the focused
 * button would turn into another action.
 */
export function itemButtons(items: readonly Item[], dispatch: Dispatch): (TemplateResult | typeof nothing)[] {
  return items.map((item) => {
    if (!isPossible(item)) return nothing;
    return html`<button type="button" class="button ${item.kind ?? ''}" title="${'type' in item.does ? item.label : linesOf(item.does)}${item.key ? ` (${item.key})` : ''}"
      data-repeats=${item.isRequest ? item.key : nothing} @click=${() => dispatch(actionOf(item))}>${item.label}</button>`;
  });
}
