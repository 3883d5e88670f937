// The table of results: a row for each student, and a column for each puzzle. A cell opens that student's run.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Assignment } from '../../homework/links.ts';
import { type AnswerResult, isRight, type MarkedAnswer, type MarkedRow } from '../../homework/marking.ts';
import { t, tIfLabel, translatable } from '../../translations/t.ts';

const OUTCOMES: Readonly<Record<Exclude<AnswerResult, 'solved'>, string>> = {
  rightRule: translatable('Right rule'),
  wrongRule: translatable('Wrong rule'),
  possible: translatable('Called it impossible'),
  unsolved: translatable('Unsolved'),
  forbidden: translatable('Forbidden move'),
  blank: translatable('No answer|homework'),
};

export function resultsTable({ puzzles }: Assignment, rows: readonly MarkedRow[]): TemplateResult {
  const hasNotes = rows.some(({ answers, note }) => note !== null && answers.length > 0);
  function row({ name, answers, note }: MarkedRow): TemplateResult {
    const remark = note === null ? nothing : t(note);
    const cells =
      answers.length === 0
        ? html`<td class="is-bad" colspan=${puzzles.length + (hasNotes ? 2 : 1)}>${remark}</td>`
        : html`${answers.map(cell)}<td><b>${answers.filter(isRight).length}</b></td>${hasNotes ? html`<td class="is-bad">${remark}</td>` : nothing}`;
    return html`<tr><th scope="row"><bdi>${name}</bdi></th>${cells}</tr>`;
  }
  return html`<div class="homework-table" role="region" tabindex="0" aria-label=${t('Results|homework')}><table>
    <thead><tr><th scope="col">${t('Name|student')}</th>${puzzles.map(({ title }) => html`<th scope="col">${tIfLabel(title)}</th>`)}
      <th scope="col">${t('Total')}</th>${hasNotes ? html`<th scope="col">${t('Note|row')}</th>` : nothing}</tr></thead>
    <tbody>${rows.map(row)}</tbody>
  </table></div>`;
}

/** A run opens in another tab, because this page keeps its rows only while it is open. */
function cell(answer: MarkedAnswer): TemplateResult {
  const { outcome, moves, fragment } = answer;
  const words = outcome === 'solved' ? t(moves === 1 ? '1 move' : '# moves', moves) : t(OUTCOMES[outcome]);
  if (outcome === 'blank') return html`<td class="soft">${words}</td>`;
  const text = `${isRight(answer) ? '✓' : '✗'} ${words}`;
  return html`<td class=${isRight(answer) ? 'is-right' : ''}>${fragment === null ? text : html`<a class="link" href="${location.pathname}#${fragment}" target="_blank">${text}</a>`}</td>`;
}
