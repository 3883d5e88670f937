// The template of the verdict on a story's writes, which stands below the reader's last panel. Only a story without `answers`
// has it, such as a link of an earlier release. Others end with the whole analysis (pictures/analysis/).

import { html, nothing, type TemplateResult } from 'lit-html';
import { labelOf, type Styled } from '../../../diagrams/appearance.ts';
import type { VerdictRow, WritesVerdict } from '../state/verdict.ts';

export function verdictBox(
  ui: Styled,
  { rows, summary, assumption }: WritesVerdict,
  buttonsOf?: (row: VerdictRow) => unknown,
): TemplateResult {
  const shown = (row: VerdictRow) =>
    html`<p data-fate=${row.fate ?? ''}><b>${row.headline}</b> ${row.explanation}${buttonsOf?.(row)}</p>`;
  return html`<div class="story-verdict" role="group" aria-label=${labelOf(ui, 'Verdict')}>
    <small class="verdict-moment">${labelOf(ui, 'After the last panel:')}</small>${rows.map(shown)}
    ${summary ? html`<p>${summary}</p>` : nothing}${assumption ? html`<small>${assumption}</small>` : nothing}</div>`;
}

/** For an image's alt text. */
export const verdictHeadlines = (verdict: WritesVerdict | null | undefined): string[] =>
  verdict?.rows.map(({ headline }) => headline) ?? [];
