// The rows of an unfolded step, and the button that folds and unfolds them.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { StepRow } from './folded-rows.ts';

export interface RowList {
  readonly line: number;
  readonly isUnfolded: boolean;
  /** `null` while they are computed. */
  readonly rows: readonly StepRow[] | null;
  /** How many of them are shown. */
  readonly limit: number;
  readonly chosen: StepRow | null;
  /** Only the step at the cursor is in the tab order. */
  readonly hasCursor: boolean;
}

interface RowActions {
  toggle(): void;
  choose(row: StepRow, button: HTMLElement): void;
  showUpTo(limit: number): void;
  /** Gives the focus back to the text. */
  leave(): void;
}

/** Enough for an election among five servers. */
export const FIRST_ROWS = 30;
const MORE_ROWS = 100;

export function rowList(list: RowList, actions: RowActions): TemplateResult {
  const { line, isUnfolded, rows, chosen, hasCursor } = list;
  const [id, label] = [`rows-of-${line}`, `Messages and changes of line ${line}`];
  const keyPressed = (event: KeyboardEvent) => {
    // The first Escape closes the card.
    if (event.key === 'Escape' && !chosen) actions.leave();
    else moveInRows(event);
  };
  return html`<div @keydown=${keyPressed} @mousedown=${focusOnlyButton}>
    <button type="button" class="visually-hidden ed-toggle" tabindex=${hasCursor ? 0 : -1} aria-expanded=${isUnfolded}
      aria-controls=${isUnfolded ? id : nothing} @click=${actions.toggle}>${label}</button>
    ${isUnfolded ? html`<div class="ed-rows" id=${id} role="group" aria-label=${label} aria-busy=${rows === null}>${rows ? shownRows(rows, list, actions) : html`<p class="ed-waiting">Reading the step…</p>`}</div>` : nothing}
  </div>`;
}

function shownRows(rows: readonly StepRow[], list: RowList, actions: RowActions): TemplateResult {
  const { limit, chosen, hasCursor } = list;
  const shown = rows.slice(0, limit);
  const tabStop = hasCursor && (shown.find((row) => row === chosen) ?? shown[0]);
  const button = (row: StepRow) => {
    const { who, text, detail, look } = row;
    const choose = ({ currentTarget }: Event) => actions.choose(row, currentTarget as HTMLElement);
    const [from, to] = who.split(' → ');
    // Not every screen reader reads an arrow.
    const ends = to ? html`${from} <span role="img" aria-label="to">→</span> ${to}` : who;
    return html`<button type="button" class="ed-row ed-${look}" tabindex=${row === tabStop ? 0 : -1} aria-current=${row === chosen || nothing}
      @click=${choose}><b>${ends}</b> <span>${text} <i>${detail}</i></span></button>`;
  };
  const left = rows.length - shown.length;
  const showMore = ({ currentTarget }: Event) => {
    const group = (currentTarget as Element).parentElement;
    actions.showUpTo(limit + MORE_ROWS);
    group?.querySelectorAll<HTMLElement>('.ed-row')[limit]?.focus();
  };
  const more = left > MORE_ROWS ? `${MORE_ROWS} more of ${left.toLocaleString('en')}` : `${left} more`;
  return html`${shown.map(button)}${left > 0 ? html`<button type="button" class="link" tabindex=${hasCursor ? 0 : -1} @click=${showMore}>Show ${more}</button>` : nothing}`;
}

/** Safari would focus the text around the button, and open the keyboard. */
function focusOnlyButton(event: MouseEvent): void {
  event.preventDefault();
  (event.target as Element).closest('button')?.focus({ preventScroll: true, focusVisible: false });
}

/** The picture and the card follow the focus. */
function moveInRows(event: KeyboardEvent): void {
  const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
  const at = buttons.indexOf(event.target as HTMLButtonElement);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 1, End: buttons.length - 1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  const next = buttons[to];
  next?.focus();
  if (next?.matches('.ed-row')) next.click();
}
