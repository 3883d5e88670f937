// The table of results: a row for each submission, and a column for each puzzle. A cell opens that student's run.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tIfLabel, translatable } from '../../../base/translations/t.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { type ClassRow, totalOf } from '../class-rows.ts';
import { timeText } from '../csv.ts';
import type { Assignment } from '../links.ts';
import { type AnswerResult, type MarkedAnswer, markOf } from '../marking.ts';
import { sourceOf } from '../submissions.ts';

const OUTCOMES: Readonly<Record<Exclude<AnswerResult, 'solved'>, string>> = {
  rightRule: translatable('Right rule'),
  wrongRule: translatable('Wrong rule'),
  undecided: translatable('Undecided'),
  acceptedRule: translatable('Accepted rule'),
  rejectedRule: translatable('Rejected rule'),
  possible: translatable('Called it impossible'),
  unsolved: translatable('Unsolved'),
  forbidden: translatable('Forbidden move'),
  blank: translatable('No answer|homework'),
};

const SIGNS = { right: '✓', wrong: '✗', undecided: '?' };

export function resultsTable(
  { puzzles }: Assignment,
  rows: readonly ClassRow[],
  remove: (rows: readonly ClassRow[]) => void,
): TemplateResult {
  const hasNotes = rows.some(({ handIn, notes }) => handIn !== null && notes.length > 0);
  function tableRow(row: ClassRow): TemplateResult {
    const name = row.name ?? t('(no name)');
    const notes = row.notes.map((note) => t(note)).join(' ');
    const { least, most } = totalOf(row);
    const cells =
      row.handIn === null
        ? html`<td class="homework-note is-bad" colspan=${puzzles.length + (hasNotes ? 2 : 1)}>${notes}</td>`
        : html`${row.answers.map(cell)}<td><b>${least === most ? least : t('# to #|points', least, most)}</b></td>${hasNotes ? html`<td class="homework-note">${notes}</td>` : nothing}`;
    const label = t('Remove the row of # (#)', printed(name), sourceOf(row.origin));
    return html`<tr><th scope="row"><bdi>${name}</bdi>${origin(row)}</th>${cells}
      <td class="homework-remove"><button type="button" class="tool small" aria-label=${label} title=${label} @click=${() => remove([row])}>${icons.close}</button></td></tr>`;
  }
  return html`<div class="homework-table" role="region" tabindex="0" aria-label=${t('Results|homework')}><table>
    <thead><tr><th scope="col">${t('Name|student')}</th>${puzzles.map(({ title }) => html`<th scope="col">${tIfLabel(title)}</th>`)}
      <th scope="col">${t('Total')}</th>${hasNotes ? html`<th scope="col">${t('Note|row')}</th>` : nothing}<td></td></tr></thead>
    <tbody>${rows.map(tableRow)}</tbody>
  </table></div>`;
}

/** Where the row came from, and when its student last changed it. */
function origin({ name, origin, handIn }: ClassRow): TemplateResult[] {
  const at = handIn?.at ?? null;
  const lines = [origin.sender, t(sourceOf(origin)), at === null ? null : timeText(at)];
  return lines.flatMap((line) =>
    line === null || line === name ? [] : html`<small><bdi>${line}</bdi></small>`,
  );
}

/** A run opens in another tab, because each visit to this page marks the class again. */
function cell(answer: MarkedAnswer): TemplateResult {
  const { outcome, moves, fragment } = answer;
  const words = outcome === 'solved' ? t(moves === 1 ? '1 move' : '# moves', moves) : t(OUTCOMES[outcome]);
  if (outcome === 'blank') return html`<td class="soft">${words}</td>`;
  const mark = markOf(answer);
  const text = `${SIGNS[mark]} ${words}`;
  return html`<td class="is-${mark}">${fragment === null ? text : html`<a class="link" href="${location.pathname}#${fragment}" target="_blank">${text}</a>`}</td>`;
}
