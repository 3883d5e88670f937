// Where the list of moves is scrolled to. That matters to nothing else, so it is not part of the page's state.

import { createRef } from 'lit-html/directives/ref.js';
import { FOOT_HEIGHT, heightOf } from '../../diagrams/flow/layout.ts';
import type { FlowView } from '../../diagrams/flow/round.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { LANES_HEIGHT } from '../../diagrams/moves/rounds.ts';
import { hasRoomForFlow } from '../../state/flow.ts';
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

  /** The list can scroll a little beyond its end, so that no heading is cut there. */
  get scrollHeight(): number {
    const { moves, height } = this.arranged;
    const last = moves.at(-1);
    return last ? this.#uncut(height - this.height, last) + this.height : height;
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

  isTall({ top, bottom }: MoveRow): boolean {
    return bottom - top > this.height;
  }

  isPinned({ top, linesTop }: MoveRow): boolean {
    return linesTop - top + LEAST_ROOM <= this.height;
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
    // A move with many alternatives is higher than the list.
    if (row.type === 'alternative' && bottom - top > this.height) [top, bottom] = [y, y + row.height];
    else if (row.type !== 'move' && row.type !== 'alternative') {
      if (this.isTall(move)) top = y - (this.isPinned(move) ? move.linesTop - move.top : LANES_HEIGHT);
      bottom = y + heightOf(row, layout);
      // The remark below the last row must not push the first one out of view.
      if (bottom - move.top > this.height || bottom + FOOT_HEIGHT - move.top <= this.height)
        bottom += FOOT_HEIGHT;
    }
    this.#scrollTo(Math.min(top, Math.max(this.top, this.#uncut(bottom - this.height, move))));
  }

  /** The nearest position from `top` on at which the list begins with a whole heading, unless that would hide some of `move`. */
  #uncut(top: number, move: MoveRow): number {
    const first = this.arranged.moves.find((one) => one.bottom > top);
    return first && first.top < top && first.id < move.id && first.lines.length === 0 ? first.bottom : top;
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
