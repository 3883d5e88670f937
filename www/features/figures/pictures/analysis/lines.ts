// The lines of the analysis as HTML: as the answer below a question, and as the box below a story's last panel.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Label } from '../../../../base/translations/labels.ts';
import { labelOf, type Styled } from '../../../../diagrams/appearance.ts';
import { dirOf } from '../../../../diagrams/text-direction.ts';
import type { AnalysisLine } from '../../../../run/explain/analysis/line.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import type { VerdictRow, WritesVerdict } from '../../state/verdict.ts';

/** A click on the line shows its reasons. Its note qualifies it, so that is always visible. */
function finding(line: AnalysisLine, isOpen: boolean, below: unknown = nothing): TemplateResult {
  const { id, label, parts, note, tone, reasons } = line;
  const words = html`<span class="finding-label">${label}</span>
    <span><span class="finding-text">${parts.map(({ text, isStrong }) => (isStrong ? html`<b>${text}</b>` : text))}</span>
      <span class="finding-note">${note}</span></span>`;
  const shown =
    reasons.length === 0
      ? html`<div class="finding-row">${words}</div>`
      : html`<details ?open=${isOpen}><summary class="finding-row">${words}</summary><p>${reasons.join(' ')}</p></details>`;
  return html`<div class="finding tone-${tone}" data-line=${id}>${shown}${below}</div>`;
}

export function answerLines(
  lines: readonly AnalysisLine[],
  showsReasons: (line: AnalysisLine) => boolean,
): TemplateResult {
  return html`<div class="findings">${lines.map((line) => finding(line, showsReasons(line)))}</div>`;
}

/** The sender's words must not pass for ours, so a link with `labels` gets the English mark. */
export const commentLabel = ({ labels }: Scene, ui: Styled, label: Label = 'The sender adds:'): string =>
  labelOf(labels ? {} : ui, label);

export function sendersComment(scene: Scene, ui: Styled): unknown {
  if (!scene.comment) return nothing;
  return html`<p class="finding-comment"><span class="finding-label">${commentLabel(scene, ui)}</span>
    <q dir=${dirOf(scene.comment)}>${scene.comment}</q></p>`;
}

export interface AnalysisBox {
  readonly ui: Styled;
  readonly lines: readonly AnalysisLine[];
  /** Whether the lines after the first wait for a click. */
  readonly isQuiet: boolean;
  readonly verdict: WritesVerdict | null | undefined;
  /** The buttons of a write that can go either way. */
  readonly buttonsOf?: ((row: VerdictRow) => unknown) | undefined;
}

export function analysisBox({ ui, lines, isQuiet, verdict, buttonsOf }: AnalysisBox): unknown {
  if (lines.length === 0) return nothing;
  const undecided = buttonsOf ? (verdict?.rows.filter(({ fate }) => fate === 'CanBeLost') ?? []) : [];
  const buttons = undecided.map(
    (row) => html`<p>${undecided.length > 1 ? row.headline : nothing}${buttonsOf?.(row)}</p>`,
  );
  const [first, ...others] = lines.map((line) =>
    finding(line, false, line.id === 'writes' ? buttons : nothing),
  );
  const rest =
    isQuiet && undecided.length === 0
      ? html`<details class="findings-rest"><summary>${labelOf(ui, 'Next leader, writes and reads')}</summary>${others}</details>`
      : others;
  return html`<div class="findings story-analysis" role="group" aria-label=${labelOf(ui, 'Analysis')}>
    <small>${labelOf(ui, 'After the last panel:')}</small>${first}${rest}</div>`;
}
