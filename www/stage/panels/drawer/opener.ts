// The button that opens the drawer. A closed drawer needs no other code.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { Frame } from '../../../generated/engine.ts';
import { hasDrawer } from '../../scene/screen.ts';
import { toggleDrawer } from '../../state/actions.ts';
import { hasTask } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';

/** From this width on, the button says what the drawer has. */
const LONG_LABEL_FROM = 1100;

export const failsCheck = ({ violations, linearizable }: Frame): boolean =>
  violations.length > 0 || linearizable.verdict === 'no';

export function drawerButton({ viewModel, state, dispatch }: PageProps): TemplateResult | typeof nothing {
  if (!hasDrawer(state)) return nothing;
  return html`<button type="button" class="opens-drawer" title="${t('Open or close the drawer')} (V)" aria-expanded=${state.scene.drawer !== 'none'}
    data-tone=${failsCheck(viewModel.frame) ? 'bad' : nothing} @click=${() => dispatch(toggleDrawer(state))}>${t(state.page.width < LONG_LABEL_FROM || hasTask(state) ? 'Details' : 'Space-time, events')}${icons.down}</button>`;
}
