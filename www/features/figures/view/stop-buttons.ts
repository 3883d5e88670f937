// Back, Next and the number of the stop. None of them moves from stop to stop.

import { html, type TemplateResult } from 'lit-html';
import { labelOf, type Styled } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { neighbourUs, type Route, stopNumber } from '../state/stops.ts';

/** While Next plays, the number is already that of the stop ahead. */
export function stopButtons(
  route: Route,
  ui: Styled & { readonly atUs: number },
  isAdvancing: boolean,
  move: (by: 1 | -1) => void,
  afterLast?: () => void,
): TemplateResult {
  const { length } = route.stops;
  const number = Math.min(length, stopNumber(route, ui.atUs) + Number(isAdvancing));
  // A button with `disabled` would lose the focus, and the keys with it.
  const button = (by: 1 | -1, label: string, instead?: () => void) =>
    html`<button type="button" class=${classes('button', by === 1 && 'primary')}
      aria-disabled=${!instead && neighbourUs(route, ui.atUs, by) === null} @click=${instead ?? (() => move(by))}>${label}</button>`;
  return html`<div class="figure-stops">${button(-1, labelOf(ui, 'Back'))}${button(1, labelOf(ui, 'Next'), afterLast)}
    <span class="soft" aria-live="polite" data-text=${labelOf(ui, '# of #', length, length)}>${labelOf(ui, '# of #', number, length)}</span></div>`;
}
