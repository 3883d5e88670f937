// *Share* for a playground without the website's bar, which has that button otherwise.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { screenOf } from '../scene/screen.ts';
import { slots } from '../state/slots.ts';
import type { PageProps } from './card.ts';
import { icons } from './icons.ts';

/** The title row of an embed has room only for an icon. */
export function shareButton({ state, dispatch }: PageProps): TemplateResult | typeof nothing {
  if (state.home !== '') return nothing;
  const label = t('Share');
  const { isWholePage } = screenOf(state);
  return html`<button type="button" class=${isWholePage ? 'button opens-share' : 'tool'} aria-label=${label} title="${label} (S)" aria-haspopup="dialog"
    @click=${() => dispatch(slots.exits.share)}>${isWholePage ? label : icons.share}</button>`;
}
