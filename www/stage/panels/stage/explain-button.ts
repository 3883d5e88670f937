// The button that opens and closes the column.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { offersColumn } from '../../state/flow.ts';
import type { PageProps } from '../card.ts';
import { lines } from '../icons.ts';
import { planGrid } from './grid-plan.ts';

const COLUMN_ICON = lines('M2 3h12v10H2zM9.5 3v10');

/** If a card or a panel covers the open column, the button uncovers it. */
export function explainButton(props: PageProps): TemplateResult | typeof nothing {
  if (!offersColumn(props.viewModel, props.state)) return nothing;
  const { hasColumn } = planGrid(props);
  return html`<button type="button" class="button explains" aria-expanded=${hasColumn} title=${t('The analysis, the moves and their messages')}
    @click=${() => props.dispatch({ type: 'flowToggled', isOpen: !hasColumn })}>${COLUMN_ICON}${t('Explain')}</button>`;
}

/** For a link that disappears when the column opens, and would take the focus with it. */
export function focusExplain(link: EventTarget | null): void {
  (link as Element).closest('.page')?.querySelector<HTMLElement>('.explains')?.focus();
}
