// The buttons that choose among the cases of a text: above the stage and the editor's picture.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { dirOf } from '../../diagrams/text-direction.ts';
import type { PageProps } from './card.ts';

export function caseSwitch(
  labels: readonly string[],
  chosen: number | null,
  choose: (position: number) => void,
): TemplateResult {
  const button = (label: string, position: number) =>
    html`<button type="button" dir=${dirOf(label)} title=${label} aria-pressed=${position === chosen} @click=${() => choose(position)}>${label}</button>`;
  return html`<section class="view-switch case-switch" aria-label=${t('Cases')}>${labels.map(button)}</section>`;
}

/** After a command of the reader, the run is none of the cases. They stay on offer. */
export function casesLine({
  viewModel: { scenario },
  state,
  dispatch,
}: PageProps): TemplateResult | typeof nothing {
  const cases = scenario.cases ?? state.written.opened.cases;
  if (!cases) return nothing;
  const shown = scenario.cases?.shown ?? null;
  return caseSwitch(cases.labels, shown, (position) => {
    if (position !== shown) dispatch({ type: 'caseChosen', position });
  });
}
