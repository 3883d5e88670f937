// The scrolling rows of the message flow, for the pointer, the keyboard and screen readers. Only the rows near the viewport are in the
// document. Where the reader has scrolled to, and which folds are open, matters to nothing else, so that state lives here.

import { html, noChange, nothing, svg, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { guard } from 'lit-html/directives/guard.js';
import { createRef, ref } from 'lit-html/directives/ref.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { bracketOf, drawFoot, drawHead, drawLine } from '../../diagrams/flow/flow.ts';
import { FOOT_HEIGHT, flowLayout, HEAD_HEIGHT, placedMarks, topsOf } from '../../diagrams/flow/layout.ts';
import { type FlowView, text } from '../../diagrams/flow/round.ts';
import { entriesOf, type FlowLine, indexesOf } from '../../diagrams/flow/types.ts';
import { clientOf, heartbeatsText } from '../../diagrams/flow/words.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { hasRoomForFlow, selectedRound } from '../../state/flow.ts';
import { liveFlow } from '../../trace-queries/flow/live.ts';
import type { FlowRows } from '../../trace-queries/flow/rows.ts';
import type { PageProps } from '../card.ts';
import { showingTrip } from './cards.ts';
import { cellId, cellsOf, keyOf } from './cells.ts';

/** A wider column is enlarged, as the cluster is. */
const DESIGN_WIDTH = 440;
/** Rows within this distance of the viewport are drawn too, so that scrolling shows no gap. */
const OVERSCAN = 200;

/** By how many rows and cells each key moves the cursor. */
const KEY_MOVES: Readonly<Record<string, readonly [rows: number, cells: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [-Infinity, 0],
  End: [Infinity, 0],
};

/** Cell 0 is the whole row, and the others are its marks. */
interface Cursor {
  readonly line: FlowLine;
  readonly cell: number;
}

class FlowGrid extends AsyncDirective {
  readonly #scroller = createRef<HTMLElement>();
  readonly #openFolds = new Set<FlowLine>();
  #props!: PageProps;
  #rows!: FlowRows;
  #view!: FlowView;
  #lines: readonly FlowLine[] = [];
  #tops: readonly number[] = [0];
  #zoom = 1;
  /** What the last drawing depends on. Most events are heartbeats, and change nothing. */
  #drawn = '';
  #revision = -1;
  #measuredHeight = 0;
  #isBehind = false;
  /** The top of the viewport, in the units of the drawing. */
  #top = 0;
  #hasScrolledAway = false;
  #pointed: FlowLine | null = null;
  #cursor: Cursor | null = null;

  render(props: PageProps): TemplateResult | typeof noChange {
    const { viewModel, state, dispatch } = props;
    const { frame, ui, scenarioRevision } = viewModel;
    const { reader, isBehind } = viewModel.query((session) => liveFlow(session, viewModel));
    if (isBehind) requestAnimationFrame(() => dispatch({ type: 'flowRead' }));
    this.#isBehind = isBehind;
    const { rows } = reader;
    const isOtherRun = rows !== this.#rows;
    if (isOtherRun) {
      this.#openFolds.clear();
      this.#cursor = null;
      this.#forgetPointer();
    }
    // After a command, the reader wants to see its effect.
    if (isOtherRun || scenarioRevision !== this.#revision) this.#hasScrolledAway = false;
    [this.#props, this.#rows, this.#revision] = [props, rows, scenarioRevision];

    const size = ui.size['space-time'];
    // While the column changes its size, the browser scrolls it.
    if (size.height !== this.#measuredHeight)
      [this.#measuredHeight, this.#hasScrolledAway] = [size.height, false];
    const seq = Math.min(frame.seq, rows.changedSeq + 1);
    const drawn = JSON.stringify([
      seq,
      rows.changedSeq,
      isBehind,
      size,
      state.scene.selection,
      heartbeatsText(ui, frame),
    ]);
    if (drawn === this.#drawn && !isOtherRun) return noChange;
    this.#drawn = drawn;
    this.#zoom = hasRoomForFlow(state) ? clamp(size.width / DESIGN_WIDTH, 1, 1.6) : 1;
    const styled = { names: ui.names, appearance: ui.appearance };
    const layout = flowLayout(rows, styled, Math.floor(size.width / this.#zoom) || DESIGN_WIDTH);
    this.#view = { ui: styled, layout, seq, seenSeq: rows.changedSeq + 1 };

    const selected = rows.rounds.get(selectedRound(state.scene) ?? -1);
    const fold = selected && rows.lines.find((line) => line.type === 'fold' && line.rows.includes(selected));
    if (fold) this.#openFolds.add(fold);
    this.#arrange();
    if (selected) this.#reveal(selected);
    else if (!this.#hasScrolledAway && !this.#pointed) this.#follow();
    return this.#template();
  }

  protected override disconnected(): void {
    this.#forgetPointer();
  }

  /** A row that is removed gets no `pointerleave`. This runs during a rendering, which must not dispatch. */
  #forgetPointer(): void {
    if (this.#pointed) queueMicrotask(() => this.#point(null));
  }

  get #viewport(): number {
    return this.#props.viewModel.ui.size['space-time'].height / this.#zoom;
  }

  get #height(): number {
    return (this.#tops.at(-1) ?? 0) + FOOT_HEIGHT;
  }

  #arrange(): void {
    this.#lines = this.#rows.lines.flatMap((line) =>
      line.type === 'fold' && this.#openFolds.has(line) ? [line, ...line.rows] : line,
    );
    this.#tops = topsOf(this.#lines, this.#view.layout);
    this.#scrollTo(this.#top);
  }

  #newest(): FlowLine | undefined {
    return this.#lines.findLast(({ seq }) => seq < this.#view.seq) ?? this.#lines[0];
  }

  #follow(): void {
    const newest = this.#newest();
    if (newest) this.#reveal(newest);
  }

  #reveal(line: FlowLine): void {
    const at = this.#lines.lastIndexOf(line);
    const [top = 0, bottom = 0] = this.#tops.slice(at, at + 2);
    if (at >= 0) this.#scrollTo(Math.min(top, Math.max(this.#top, bottom + FOOT_HEIGHT - this.#viewport)));
  }

  #scrollTo(wanted: number): void {
    const top = Math.max(0, Math.min(wanted, this.#height - this.#viewport));
    // Before the column is measured, the browser would correct the position, as if the reader had scrolled.
    if (top === this.#top || this.#viewport === 0) return;
    this.#top = top;
    // The drawing has its new height only after this rendering.
    queueMicrotask(() => this.#scroller.value?.scrollTo(0, this.#top * this.#zoom));
  }

  #template(): TemplateResult {
    const [view, zoom, height] = [this.#view, this.#zoom, this.#height];
    const { width, isStacked } = view.layout;
    const { viewModel, state } = this.#props;
    const title = text('flow-title', 12, 16, 'Message flow', 13);
    const hasOwnLine = isStacked && hasRoomForFlow(state);
    const headHeight = HEAD_HEIGHT * (hasOwnLine ? 2 : 1);
    const cursor = this.#cursor && this.#lines.includes(this.#cursor.line) ? this.#cursor : null;
    const near = [...this.#lines.entries()].filter(([at, line]) => {
      const distance = (this.#tops[at] ?? 0) - this.#top;
      return (distance > -OVERSCAN && distance < this.#viewport + OVERSCAN) || line === cursor?.line;
    });
    let foot = view.seq < view.seenSeq ? '' : heartbeatsText(view.ui, viewModel.frame);
    if (near.length === 0) foot = 'no messages yet';
    if (this.#isBehind) foot = 'reading the run…';
    return html`<svg class="picture flow" width=${width * zoom} height=${headHeight * zoom} viewBox="0 0 ${width} ${headHeight}" aria-hidden="true">
        ${isStacked && !hasOwnLine ? nothing : title}<g transform="translate(0 ${headHeight - HEAD_HEIGHT})">${drawHead(view)}</g>
      </svg>
      <div class="flow-rows" data-picture="space-time" role=${near.length > 0 ? 'grid' : 'group'} tabindex="0" aria-label="Message flow" aria-busy=${this.#isBehind}
          aria-rowcount=${this.#lines.length || nothing} aria-activedescendant=${cursor ? cellId(cursor.line, cursor.cell) : nothing} ${ref(this.#scroller)}
          @scroll=${this.#scrolled} @keydown=${this.#keyPressed} @click=${this.#clicked} @focus=${this.#focused}
          @pointermove=${this.#pointerMoved} @pointerleave=${this.#left} @blur=${this.#left}>
        <svg class="picture flow" width=${width * zoom} height=${height * zoom} viewBox="0 0 ${width} ${height}" role="none">
          ${repeat(
            near,
            ([, line]) => keyOf(line),
            ([at, line]) => this.#row(line, at),
          )}
          <g transform="translate(0 ${height - FOOT_HEIGHT})" aria-hidden="true">${drawFoot(foot, view.layout)}</g>
        </svg>
      </div>`;
  }

  #row(line: FlowLine, at: number): TemplateResult {
    const view = this.#view;
    const { scene } = this.#props.state;
    const bracket = bracketOf(this.#lines, at, view);
    const marked = {
      selection: line.type === 'round' && line.id === selectedRound(scene) ? scene.selection : null,
      cursor: this.#cursor?.line === line ? this.#cursor.cell : null,
      isOpen: this.#openFolds.has(line),
    };
    const changedSeq = line.type === 'round' ? line.changedSeq : view.seenSeq;
    const playhead = clamp(view.seq, line.seq, changedSeq + 1);
    const looks = JSON.stringify([
      changedSeq,
      playhead,
      bracket,
      marked,
      view.layout.width,
      ...view.layout.lanes,
    ]);
    const draw = () =>
      svg`${cellsOf(line, view, marked)}<g class="flow-drawing ${marked.selection ? 'is-selected' : ''}" aria-hidden="true">${drawLine(line, view, bracket, marked.isOpen ? '▾' : '▸')}</g>`;
    return svg`<g role="row" aria-labelledby=${cellId(line, 0)} aria-rowindex=${at + 1} transform="translate(0 ${this.#tops[at]})">${guard([line, looks], draw)}</g>`;
  }

  #cursorAt({ target }: Event): Cursor | null {
    const cell = (target as Element).closest('[aria-colindex]');
    const line = this.#lines[Number(cell?.closest('[aria-rowindex]')?.getAttribute('aria-rowindex')) - 1];
    return cell && line ? { line, cell: Number(cell.getAttribute('aria-colindex')) - 1 } : null;
  }

  readonly #scrolled = (): void => {
    const { scrollTop = 0, scrollHeight = 0, clientHeight = 0 } = this.#scroller.value ?? {};
    const top = scrollTop / this.#zoom;
    if (Math.abs(top - this.#top) < 2) return; // the column has scrolled itself
    this.#top = top;
    this.#hasScrolledAway = scrollTop + clientHeight < scrollHeight - FOOT_HEIGHT;
    this.setValue(this.#template());
  };

  readonly #pointerMoved = (event: PointerEvent): void => {
    if (event.pointerType !== 'touch') this.#point(this.#cursorAt(event)?.line ?? null);
  };

  readonly #left = (): void => {
    if (!this.isConnected) return;
    this.#drawn = ''; // so that the next rendering catches up with the newest row
    this.#point(null);
  };

  readonly #focused = (): void => {
    const line = this.#newest();
    if (!line || (this.#cursor && this.#lines.includes(this.#cursor.line))) return;
    this.#cursor = { line, cell: 0 };
    this.setValue(this.#template());
  };

  readonly #clicked = (event: Event): void => {
    const cursor = this.#cursorAt(event);
    if (cursor) this.#activate(cursor);
  };

  readonly #keyPressed = (event: KeyboardEvent): void => {
    const move = KEY_MOVES[event.key];
    if ((!move && event.key !== 'Enter') || event.altKey || event.metaKey) return;
    event.preventDefault();
    this.#focused(); // the cursor's row may have been folded
    if (!this.#cursor) return;
    if (!move) {
      this.#activate(this.#cursor);
      return;
    }
    const line =
      this.#lines[clamp(this.#lines.indexOf(this.#cursor.line) + move[0], 0, this.#lines.length - 1)];
    if (!line) return;
    const marks = line.type === 'round' ? placedMarks(line, this.#view.layout, this.#view.seenSeq) : [];
    // Another row begins with its sentence.
    this.#cursor = { line, cell: move[0] === 0 ? clamp(this.#cursor.cell + move[1], 0, marks.length) : 0 };
    this.#reveal(line);
    this.#point(line);
    this.setValue(this.#template());
  };

  #point(line: FlowLine | null): void {
    if (line === this.#pointed) return;
    this.#pointed = line;
    const round =
      line?.type === 'round'
        ? {
            names: [line.first.from, ...line.marks.map(({ to }) => to)],
            first: indexesOf(line).first,
            terms: entriesOf(line).map(({ term }) => term),
          }
        : null;
    this.#props.dispatch({ type: 'roundPointed', round });
  }

  #activate(cursor: Cursor): void {
    const { line, cell } = cursor;
    const { dispatch, viewModel } = this.#props;
    this.#cursor = cursor;
    if (line.type === 'fold') {
      if (!this.#openFolds.delete(line)) this.#openFolds.add(line);
      this.#hasScrolledAway = this.#openFolds.has(line);
      this.#arrange();
    } else if (line.type === 'round') {
      const { layout, seenSeq } = this.#view;
      const mark = clientOf(line) ? line.marks[0] : placedMarks(line, layout, seenSeq)[cell - 1]?.mark;
      const atUs = Math.max(viewModel.frame.atUs, line.atUs);
      if (mark) dispatch(showingTrip(mark.request, line, viewModel));
      else
        dispatch({
          type: 'flowSelected',
          selection: { type: 'round', seq: line.id },
          atUs,
          watchedUs: viewModel.reachedUs,
        });
    } else dispatch({ type: 'scrubbed', atUs: line.atUs });
    this.setValue(this.#template());
  }
}

export const flowGrid = directive(FlowGrid);
