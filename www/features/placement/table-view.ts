// The tables as HTML. Each number is a button that plays its run.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { placementSheet } from '../../stage/style/sheets.ts';
import type { Playable } from './latency-trials.ts';
import type { Progress } from './measured.ts';
import styles from './placement.css?inline';
import type { Cell, Table, Text } from './tables.ts';

placementSheet.replaceSync(styles);

export type Play = (run: Playable) => void;

function textView({ text, isWarning, run }: Text, look: string, play?: Play): TemplateResult {
  const classes = `${look} ${isWarning ? 'warn' : ''}`;
  return run && play
    ? html`<button type="button" class=${classes} title=${t('Play this run')} @click=${() => play(run)}>${text}</button>`
    : html`<span class=${classes}>${text}</span>`;
}

const cellView = (cell: Cell, play?: Play): TemplateResult =>
  html`${textView(cell, 'value', play)}${cell.note ? textView(cell.note, 'note', play) : nothing}${
    cell.share === undefined ? nothing : html`<span class="share" .style=${`--share:${cell.share}`}></span>`
  }`;

export const tableView = ({ heading, columns, rows }: Table, look: string, play?: Play): TemplateResult =>
  html`<table class="placement-table ${look}" aria-label=${heading}>
    <thead><tr><td></td>${columns.map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
    <tbody>${rows.map(
      ([head, ...cells]) =>
        html`<tr><th scope="row">${head && cellView(head, play)}</th>${cells.map((cell) => html`<td>${cellView(cell, play)}</td>`)}</tr>`,
    )}</tbody></table>`;

export function progressView({ share, refusal }: Progress<unknown>): unknown {
  if (refusal) return html`<p class="warn" role="alert">${refusal}</p>`;
  return share < 1
    ? html`<progress class="placement-progress" value=${share} aria-label=${t('Simulating…')}></progress>`
    : nothing;
}
