// What the pointer and the keys do in the list of moves.

import { placedMarks } from '../../../diagrams/flow/layout.ts';
import { entriesOf, type FlowRound, indexesOf } from '../../../diagrams/flow/types.ts';
import { clientOf } from '../../../diagrams/flow/words.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import { momentAfter } from '../../moves/moments.ts';
import type { Action } from '../../state/actions.ts';
import type { Announcer } from './announcer.ts';
import { showingTrip } from './cards.ts';
import { cellId, isSameRow, type RowKey } from './cells.ts';
import { type Cursor, KEY_STEPS, stepped } from './cursor.ts';
import type { ShownList } from './drawing.ts';
import { promptText, replacing } from './instead.ts';
import { actionsOf } from './move-cells.ts';
import { type MenuSubject, openMoveMenu } from './move-menu.ts';
import { type AlternativeRow, type ColumnRow, indexOf, type MoveRow, newestRow } from './rows.ts';

interface InputHost {
  readonly list: ShownList;
  readonly announcer: Announcer;
  readonly isConnected: boolean;
  /** Draws the list at once. */
  redraw(): void;
  /** Makes the page's next rendering catch up with the newest row. */
  invalidate(): void;
}

export class ListInput {
  cursor: Cursor | null = null;
  pointed: RowKey | null = null;
  /** The row whose menu was opened last. */
  menuRow: MenuSubject | null = null;
  /** Whether a click has brought the focus here. The arrow keys then still go from stop to stop. */
  #isClicked = false;
  readonly #host: InputHost;

  constructor(host: InputHost) {
    this.#host = host;
  }

  /** A row that is removed gets no `pointerleave`. This runs during a rendering, which must not dispatch. */
  forgetPointer(): void {
    if (this.pointed)
      queueMicrotask(() => this.#host.list.props.dispatch({ type: 'roundPointed', round: null }));
    this.pointed = null;
  }

  /** For a button that disappears when it is pressed. */
  readonly act = (action: Action): void => {
    const { viewport, props } = this.#host.list;
    viewport.scroller.value?.focus({ preventScroll: true });
    props.dispatch(action);
  };

  readonly replace = (move: ListedMove): void => {
    const { props, view } = this.#host.list;
    const action = replacing(move, props.viewModel);
    this.act({ type: 'scrubbed', atUs: action.replacing.atUs });
    props.dispatch(action);
    this.#host.announcer.say(promptText(move.heading, view.ui), props);
  };

  readonly showEarlier = (event: MouseEvent): void => {
    const { viewport } = this.#host.list;
    const row = viewport.revealEarlier();
    if (row) this.cursor = { row, cell: 0 };
    this.#isClicked = event.detail > 0;
    viewport.scroller.value?.focus({ preventScroll: true });
    this.#host.redraw();
  };

  readonly scrolled = (): void => {
    if (this.#host.list.viewport.readScrolling()) this.#host.redraw();
  };

  readonly pointerMoved = (event: PointerEvent): void => {
    if (event.pointerType === 'touch') return;
    // The gaps between two moves belong to no row, but crossing one must not release the column.
    const isInMove = (event.target as Element).closest('[role=rowgroup]') !== null;
    const [firstMove] = this.#host.list.viewport.arranged.moves;
    this.#point(this.#cellAt(event)?.row ?? (isInMove ? firstMove : null) ?? null);
  };

  readonly left = (): void => {
    if (!this.#host.isConnected) return;
    this.#host.invalidate();
    this.#point(null);
  };

  readonly focused = (): void => {
    const { viewport, content, view } = this.#host.list;
    const row = newestRow(viewport.arranged, content.current, view.seq);
    if (!row || indexOf(this.cursor?.row, viewport.arranged) >= 0) return;
    this.cursor = { row, cell: 0 };
    this.#host.redraw();
  };

  readonly blurred = (): void => {
    this.#isClicked = false;
    this.left();
  };

  readonly clicked = (event: MouseEvent): void => {
    this.#isClicked = event.detail > 0;
    const target = this.#cellAt(event);
    if (target) this.#activate(target.row, target.cell);
  };

  readonly keyPressed = (event: KeyboardEvent): void => {
    if (event.altKey || event.metaKey || (this.#isClicked && event.key.startsWith('Arrow'))) return;
    const step = KEY_STEPS[event.key];
    const isOnButton = this.cursor !== null && this.cursor.row.type !== 'round' && this.cursor.cell > 0;
    if (!step && event.key !== 'Enter' && !(event.key === ' ' && isOnButton)) return;
    event.preventDefault();
    this.focused(); // the cursor's row may have been folded
    const { viewport, view } = this.#host.list;
    const next = this.cursor && stepped(this.cursor, step ?? [0, 0], viewport.arranged, view);
    if (!next) return;
    if (!step) {
      this.#activate(next.row, next.cell);
      return;
    }
    this.cursor = next;
    viewport.reveal(next.row, view);
    this.#point(next.row);
    this.#host.redraw();
  };

  #cellAt({ target }: Event): Cursor<ColumnRow> | null {
    const cell = (target as Element).closest('[aria-colindex]');
    const rowIndex = Number(cell?.closest('[aria-rowindex]')?.getAttribute('aria-rowindex'));
    const row = this.#host.list.viewport.arranged.rows[rowIndex - 1];
    return cell && row ? { row, cell: Number(cell.getAttribute('aria-colindex')) - 1 } : null;
  }

  #point(row: ColumnRow | null): void {
    if (isSameRow(row, this.pointed)) return;
    this.pointed = row;
    const round =
      row?.type === 'round'
        ? {
            names: [row.first.from, ...row.marks.map(({ to }) => to)],
            first: indexesOf(row).first,
            terms: entriesOf(row).map(({ term }) => term),
          }
        : null;
    this.#host.list.props.dispatch({ type: 'roundPointed', round });
  }

  #activate(row: ColumnRow, cell: number): void {
    const { list, announcer } = this.#host;
    const { props, content, view, viewport } = list;
    this.cursor = { row, cell };
    switch (row.type) {
      case 'move':
        this.#activateMove(row, cell);
        break;
      case 'alternative':
        if (cell > 0) this.#openMenu(row, cell);
        else {
          announcer.chosenId = row.id;
          props.dispatch({ type: 'branchChosen', id: row.id });
        }
        break;
      case 'fold':
        if (!content.openFolds.delete(row)) content.openFolds.add(row);
        viewport.hasScrolledAway = content.openFolds.has(row);
        viewport.arrange(content, view, true);
        break;
      case 'round':
        props.dispatch(openingCard(row, cell, list));
        break;
      default:
        props.dispatch({ type: 'scrubbed', atUs: row.atUs });
    }
    this.#host.redraw();
  }

  #activateMove(row: MoveRow, cell: number): void {
    const { props, content, view, viewport } = this.#host.list;
    switch (actionsOf(row)[cell]) {
      case 'go':
        content.isOverview = false;
        viewport.hasScrolledAway = false;
        this.#host.invalidate();
        this.#point(null);
        props.dispatch({ type: 'scrubbed', atUs: momentAfter(row.id, props.viewModel.scenario) });
        break;
      case 'menu':
        this.#openMenu(row, cell);
        break;
      case 'why':
        this.#openMenu(row, cell, { type: 'rules', rules: row.rules() });
        break;
      case 'fold': {
        content.choices.set(row.id, row.lines.length === 0);
        viewport.hasScrolledAway = row.id !== content.current;
        viewport.arrange(content, view, true);
        const move = viewport.arranged.moves[row.id];
        viewport.reveal(move?.lines.at(-1), view);
        viewport.reveal(move, view);
        break;
      }
    }
  }

  #openMenu(row: MoveRow | AlternativeRow, cell: number, subject: MenuSubject = row): void {
    this.menuRow = subject;
    this.#host.redraw();
    const scroller = this.#host.list.viewport.scroller.value;
    const button = scroller?.querySelector(`#${cellId(row, cell)}`);
    // The rules must not cover the outcome that they explain.
    const heading = subject.type === 'rules' ? scroller?.querySelector(`#${cellId(row, 0)}`) : null;
    if (scroller && button) openMoveMenu(scroller, button, heading ?? button);
  }
}

/** Opens the card of the message in this cell, or else that of the whole round. */
function openingCard(round: FlowRound, cell: number, { props: { viewModel }, view }: ShownList): Action {
  const mark = clientOf(round)
    ? round.marks[0]
    : placedMarks(round, view.layout, view.seenSeq)[cell - 1]?.mark;
  if (mark) return showingTrip(mark.request, round, viewModel);
  return {
    type: 'flowSelected',
    selection: { type: 'round', seq: round.id },
    atUs: Math.max(viewModel.frame.atUs, round.atUs),
    watchedUs: viewModel.reachedUs,
  };
}
