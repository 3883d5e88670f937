// How the logs are changed without typing into the table: a field for text, and buttons for a finger.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { ref } from 'lit-html/directives/ref.js';
import { clamp } from '../../../diagrams/geometry.ts';
import { termClass } from '../../../diagrams/types.ts';
import type { Cell } from '../../../generated/outlook.ts';
import { serverName } from '../../../run/explain/format.ts';
import { icons, lines } from '../../../stage/panels/icons.ts';
import { isLow } from '../../../stage/state/page-shape.ts';
import { scopeOf } from '../explain/answers.ts';
import { isDown, logOf, shownIndex, termAt } from '../explain/table.ts';
import { PUZZLES } from '../logs/prepared.ts';
import { HIGHEST_TERM } from '../logs/read.ts';
import { isEditable, wrongChoices } from '../state/exercise.ts';
import type { AskProps } from './props.ts';

const REMOVE = lines('M5.5 3.5H14v9H5.5L1.5 8zM7.5 6l4 4m0-4-4 4');
const PREVIOUS = lines('m10 4-4 4 4 4');
const NEXT = lines('m6 4 4 4-4 4');

export function textField({
  answered: { field },
  command,
  state,
}: AskProps): TemplateResult | typeof nothing {
  if (field === null) return nothing;
  const { text, read } = field;
  const edited = (event: Event) =>
    command({ type: 'textEdited', text: (event.target as HTMLTextAreaElement).value });
  const readings = read.readings.map(
    ({ about, sentence, other }) =>
      html`${sentence} <button type="button" @click=${() => command({ type: 'readingSwitched', about })}>${other}</button>. `,
  );
  const hint = readings.length === 0 ? 'One log per line, or a pasted table.' : '';
  return html`<div class="ask-field">
    <textarea class="field mono" aria-label="Logs as text, one per line" aria-describedby="ask-reading" aria-invalid=${'error' in read} placeholder=${'S1: 1 1 2\nS2: 1 1\nS3: 1 3'}
      wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off" .value=${live(text)} @input=${edited} ${ref(state.isPinned ? undefined : selectAll)}></textarea>
    <p class="soft" id="ask-reading">${readings}${hint}</p>
  </div>`;
}

/** What the reader pastes replaces the text. */
const selectAll = (field?: Element): void =>
  queueMicrotask(() => {
    (field as HTMLTextAreaElement | undefined)?.focus({ preventScroll: true });
    (field as HTMLTextAreaElement | undefined)?.select();
  });

/** The row below the table. */
export function tools(props: AskProps): TemplateResult {
  const { answered } = props;
  const { cursor, source, asked } = answered;
  const isMarked = wrongChoices(answered, answered.outlook).length > 0;
  const marks = isMarked ? html`<p class="soft">Red marks where your answer differs.</p>` : nothing;
  if (source === 'puzzle') return html`${puzzles(props)}${marks}`;
  if (marks !== nothing) return marks;
  if (cursor && cursor.server <= asked.logs.length && isEditable(answered)) return keypad(cursor, props);
  return html`<p class="soft">${answered.exercise?.phase === 'open' ? '' : scopeOf(asked)}</p>${undoButton(props)}`;
}

const undoButton = ({ answered, command }: AskProps): TemplateResult | typeof nothing =>
  answered.earlier.length === 0
    ? nothing
    : html`<button type="button" class="tool" aria-label="Undo the last change" title="Undo the last change (Z)" @click=${() => command({ type: 'undone' })}>${icons.undo}</button>`;

function puzzles({ answered: { puzzle }, command, state }: AskProps): TemplateResult {
  const step = (label: string, by: number, icon: TemplateResult) =>
    state.isPinned
      ? nothing
      : html`<button type="button" class="tool" aria-label=${label} title=${label} @click=${() => command({ type: 'puzzleChosen', puzzle: puzzle + by })}>${icon}</button>`;
  return html`${step('Go back one puzzle', -1, PREVIOUS)}<span class="soft count">Puzzle ${puzzle + 1} of ${PUZZLES.length}</span>${step('Skip this puzzle', 1, NEXT)}`;
}

/** The terms around that of the entry. A phone's own keyboard would cover the table. */
function keypad(cell: Cell, props: AskProps): TemplateResult {
  const { answered, command, state } = props;
  const { asked } = answered;
  const remove = () => command({ type: 'removed' });
  const mark = `Mark S${cell.server} as ${isDown(asked, cell.server) ? 'up' : 'down'}`;
  if (cell.index === 0)
    return html`<button type="button" class="button" title="${mark} (D)" @click=${() => command({ type: 'downToggled' })}>${mark}</button>
      <button type="button" class="button" ?disabled=${asked.logs.length === 1} title="Remove ${serverName(cell.server)} (Delete)" @click=${remove}>Remove ${serverName(cell.server)}</button>${undoButton(props)}`;
  const own = termAt(asked, cell);
  const count = isLow(state.page) ? 5 : clamp(Math.floor((state.page.width - 110) / 42), 5, 9);
  const around = own || logOf(asked, cell.server).at(-1) || 1;
  const first = clamp(around + 2 - count, 1, HIGHEST_TERM + 1 - count);
  const terms = Array.from({ length: count }, (_, i) => first + i);
  return html`<span class="soft how">Type a term, or choose one:</span>
    <span class="ask-terms" role="group" aria-label="Term of entry ${shownIndex(asked, cell.index)} of ${serverName(cell.server)}">${terms.map(
      (term) =>
        html`<button type="button" class="tool ${termClass(term)}" aria-label="Term ${term}" aria-pressed=${term === own} @click=${() => command({ type: 'termChosen', term })}>${term}</button>`,
    )}</span>
    <button type="button" class="tool" aria-label="Remove the entry" title="Remove the entry (Delete)" @click=${remove}>${REMOVE}</button>${undoButton(props)}`;
}
