// Where the list of moves is scrolled to. That matters to nothing else, so it is not part of the page's state.

import { createRef } from 'lit-html/directives/ref.js';
import { FOOT_HEIGHT, heightOf } from '../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../diagrams/flow/round.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { LANES_HEIGHT } from '../../../diagrams/moves/rounds.ts';
import { hasRoomForFlow } from '../../state/column.ts';
import type { State } from '../../state/state.ts';
import type { ColumnContent } from './content.ts';
import { type Arrangement, type ColumnRow, indexOf, type MoveRow } from './rows.ts';

/** The column is enlarged from this width, as the cluster is. Its smallest text then has 14 px, and that of a tab 12 px. */
const DESIGN_WIDTH = 305;
const COLUMN_ZOOM = 1.28;
const TAB_ZOOM = 1.1;
/** Rows within this distance of the viewport are drawn too, so that scrolling shows no gap. */
const OVERSCAN = 200;
/** A heading stays at the top while its lines scroll, if it leaves them this much room. */
const LEAST_ROOM = 90;
/** The line that counts the earlier moves covers this much of the top of the list. A list lower than `LEAST_ROOM` has none. */
export const EARLIER_HEIGHT = 22;

/** All lengths are in the units of the drawing. */
export class Viewport {
  readonly scroller = createRef<HTMLElement>();
  arranged: Arrangement = { moves: [], rows: [], tops: [], height: 0 };
  zoom = 1;
  top = 0;
  /** Whether the reader has left the newest row. The list then does not follow the run. */
  hasScrolledAway = false;
  #pixels = { width: 0, height: 0 };

  get width(): number {
    return Math.floor(this.#pixels.width / this.zoom) || DESIGN_WIDTH;
  }

  get height(): number {
    return this.#pixels.height / this.zoom;
  }

  /** The list can scroll a little beyond its end, so that no row is cut there. */
  get scrollHeight(): number {
    const { moves, height } = this.arranged;
    const last = moves.at(-1);
    return last ? this.#uncut(height - this.height, last) + this.height : height;
  }

  /** How many moves are wholly above the visible rows. The start is no move. */
  get earlierCount(): number {
    const first = this.#firstAt(this.top + 1);
    return first && this.#inset(first) > 0 ? first.id - 1 : 0;
  }

  resize(state: State): void {
    const size = state.size.flow;
    // While the column changes its size, the browser scrolls it.
    if (size.height !== this.#pixels.height) this.hasScrolledAway = false;
    this.#pixels = size;
    const zoom = size.width / DESIGN_WIDTH;
    this.zoom = hasRoomForFlow(state) ? Math.max(COLUMN_ZOOM, zoom) : clamp(zoom, 1, TAB_ZOOM);
  }

  arrange(content: ColumnContent, view: FlowView, holdsStill: boolean): void {
    this.arranged = content.arrange(view, this.height, holdsStill);
    this.#scrollTo(this.top);
  }

  /** Takes over the element's position. Returns false if the list has only scrolled itself. */
  readScrolling(): boolean {
    const top = (this.scroller.value?.scrollTop ?? 0) / this.zoom;
    if (Math.abs(top - this.top) < 2) return false;
    this.top = top;
    this.hasScrolledAway = top + this.height < this.arranged.height - FOOT_HEIGHT;
    return true;
  }

  isTall(move: MoveRow): boolean {
    return move.bottom - move.top > this.#roomFor(move);
  }

  isPinned(move: MoveRow): boolean {
    return move.linesTop - move.top + LEAST_ROOM <= this.#roomFor(move);
  }

  isNear(top: number, bottom = top): boolean {
    return bottom > this.top - OVERSCAN && top < this.top + this.height + OVERSCAN;
  }

  reveal(row: ColumnRow | undefined, { layout }: FlowView): void {
    const at = indexOf(row, this.arranged);
    const move = this.arranged.moves.findLast(({ index }) => index <= at);
    if (!row || !move) return;
    let [top, bottom] = [move.top, move.linesTop];
    const y = this.arranged.tops[at] ?? 0;
    const room = this.#roomFor(move);
    // A move with many alternatives is higher than the list.
    if (row.type === 'alternative' && bottom - top > room) [top, bottom] = [y, y + row.height];
    else if (row.type !== 'move' && row.type !== 'alternative') {
      if (this.isTall(move)) top = y - this.#stuckHeight(move);
      bottom = y + heightOf(row, layout);
      // The remark below the last row must not push the first one out of view.
      if (bottom - move.top > room || bottom + FOOT_HEIGHT - move.top <= room) bottom += FOOT_HEIGHT;
    }
    this.#scrollTo(
      Math.min(top - this.#inset(move), this.#uncut(Math.max(this.top, bottom - this.height), move)),
    );
  }

  /** Scrolls back by as many whole moves as fit, and returns the last of those that were hidden. */
  revealEarlier(): MoveRow | undefined {
    const { moves } = this.arranged;
    const last = moves[this.earlierCount];
    if (!last) return undefined;
    const first = moves.find((one) => last.bottom - one.top <= this.#roomFor(one)) ?? last;
    this.hasScrolledAway = true;
    this.#scrollTo(first.top - this.#inset(first));
    return last;
  }

  /** What the line of the earlier moves covers while the list begins with this move. */
  #inset({ id }: MoveRow): number {
    return id > 1 && this.height >= LEAST_ROOM ? EARLIER_HEIGHT : 0;
  }

  #roomFor(move: MoveRow): number {
    return this.height - this.#inset(move);
  }

  /** What stays in view above the lines of a tall move. */
  #stuckHeight(move: MoveRow): number {
    return this.isPinned(move) ? move.linesTop - move.top : LANES_HEIGHT;
  }

  /** The move with which the list begins at this position. */
  #firstAt(top: number): MoveRow | undefined {
    return this.arranged.moves.findLast((one) => one.top - this.#inset(one) <= top);
  }

  /** The nearest position from `top` on at which the list begins with a whole row, unless that would hide all of `move`. */
  #uncut(top: number, move: MoveRow): number {
    const first = this.#firstAt(top);
    if (!first || first.id > move.id || top - (first.top - this.#inset(first)) < 1) return top;
    if (this.isTall(first)) {
      const covered = this.#inset(first) + this.#stuckHeight(first);
      const firstLine = first.index + 1 + first.alternatives.length;
      const tops = this.arranged.tops.slice(firstLine, firstLine + first.lines.length);
      const whole = tops.find((y) => y - covered > top - 1);
      if (whole !== undefined) return whole - covered;
    }
    const next = this.arranged.moves[first.id + 1];
    if (!next || first.id === move.id) return top;
    if (first.lines.length === 0 || this.isTall(first)) return next.top - this.#inset(next);
    // The messages of an open move can still be under way, so its later rows stay in view.
    const tops = this.arranged.tops.slice(first.index + 1, next.index);
    const whole = tops.find((y) => y - this.#inset(first) > top - 1);
    return whole === undefined ? next.top - this.#inset(next) : whole - this.#inset(first);
  }

  #scrollTo(wanted: number): void {
    const top = Math.max(0, Math.min(wanted, this.scrollHeight - this.height));
    // Before the column is measured, the browser would correct the position, as if the reader had scrolled.
    if (top === this.top || this.height === 0) return;
    this.top = top;
    // The drawing has its new height only after this rendering.
    queueMicrotask(() => this.scroller.value?.scrollTo(0, this.top * this.zoom));
  }
}
