// Says what the picture's words and rings mean, for a visitor who has skipped the opening. The first move removes it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { drawerOf } from '../../scene/screen.ts';
import { isTerse } from '../../state/flow.ts';
import { isUntouched } from '../../state/opening.ts';
import type { PageProps } from '../card.ts';

export function stageKey({ viewModel, state }: PageProps): TemplateResult | typeof nothing {
  if (!isUntouched(viewModel, state) || drawerOf(state) !== 'none') return nothing;
  const row = (name: string, meaning: string) => html`<div><dt>${name}</dt> <dd>${meaning}</dd></div>`;
  return html`<dl class="stage-key">
    ${row('C1', t('is a client.'))}
    ${row(t('A ring'), t('is a timer. If it runs out, an election starts.'))}
    ${row(t('A term'), t('is a numbered period with at most one leader.'))}
    ${row(isTerse(viewModel, state) ? t('t#', 1) : t('A no-op'), t('is the empty entry that starts a term.'))}
    ${row(t('A committed entry'), t('is on a majority, and is final.'))}
  </dl>`;
}
