// Draws the rows of the list of moves. Only those near the viewport are in the document, and the one with the keyboard's cursor.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { type Bracket, bracketOf, drawFoot, drawHead, drawLine } from '../../../diagrams/flow/flow.ts';
import { FOOT_HEIGHT } from '../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../diagrams/flow/round.ts';
import type { FlowLine } from '../../../diagrams/flow/types.ts';
import { heartbeatsText } from '../../../diagrams/flow/words.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { LANES_HEIGHT } from '../../../diagrams/moves/rounds.ts';
import { repeat } from '../../../diagrams/repeat.ts';
import { selectedRound } from '../../state/column.ts';
import type { PageProps } from '../card.ts';
import { alternativeCells } from './alternative-cells.ts';
import { cellId, cellsOf, keyOf } from './cells.ts';
import { type ColumnContent, SCROLLBAR } from './content.ts';
import { type Cursor, cellIn } from './cursor.ts';
import { moveCells } from './move-cells.ts';
import { type AlternativeRow, indexOf, type MoveRow } from './rows.ts';
import type { Viewport } from './viewport.ts';

/** The drawing of a move's lines grows by this much at a time. */
const CANVAS_STEP = 2000;

/** The list as it is on the screen. */
export interface ShownList {
  readonly props: PageProps;
  readonly content: ColumnContent;
  readonly view: FlowView;
  readonly viewport: Viewport;
}

export function drawRows(list: ShownList, cursor: Cursor | null): TemplateResult {
  const { viewport } = list;
  const cursorAt = indexOf(cursor?.row, viewport.arranged);
  const near = viewport.arranged.moves.filter(
    ({ top, bottom, index, alternatives, lines }) =>
      viewport.isNear(top, bottom) ||
      (index <= cursorAt && cursorAt <= index + alternatives.length + lines.length),
  );
  return html`${repeat(near, keyOf, (move, i) => html`${gap(move.top - (near[i - 1]?.bottom ?? 0), list)}${moveGroup(move, list, cursor)}`)}
    ${gap(viewport.scrollHeight - (near.at(-1)?.bottom ?? 0), list)}`;
}

function canvas(height: number, content: unknown, { view, viewport }: ShownList, look = ''): TemplateResult {
  const width = view.layout.width + SCROLLBAR;
  return html`<svg class="picture flow ${look}" width=${width * viewport.zoom} height=${height * viewport.zoom} viewBox="0 0 ${width} ${height}" role="none">${content}</svg>`;
}

/** Resizing an SVG lays out all its texts again. So the drawing has room to spare, and its box clips it. */
function growingCanvas(height: number, content: unknown, list: ShownList): TemplateResult {
  const drawing = canvas(Math.ceil(height / CANVAS_STEP) * CANVAS_STEP, content, list);
  return html`<div class="move-lines" .style=${`height:${height * list.viewport.zoom}px`}>${drawing}</div>`;
}

/** Stands for moves that are not drawn. */
const gap = (height: number, list: ShownList): TemplateResult | typeof nothing =>
  height > 0 ? canvas(height, nothing, list) : nothing;

function moveGroup(move: MoveRow, list: ShownList, cursor: Cursor | null): TemplateResult {
  const { view, viewport } = list;
  const { current } = list.content;
  const [isOpen, cell] = [move.lines.length > 0, cellIn(move, cursor)];
  const cells = guard([move.heading, move.hasLines, move.rules().length > 0, isOpen, current, cell], () =>
    moveCells(move, view.ui, current, cell),
  );
  const alternative = (row: AlternativeRow, i: number) =>
    canvas(
      row.height,
      svg`<g role="row" aria-labelledby=${cellId(row, 0)} aria-rowindex=${move.index + i + 2}>${alternativeCells(row, cellIn(row, cursor))}</g>`,
      list,
    );
  return html`<div role="rowgroup">
    <div class="move-top ${viewport.isTall(move) ? 'is-tall' : ''} ${viewport.isPinned(move) ? 'is-pinned' : ''}">
      ${canvas(move.heading.height, svg`<g role="row" aria-labelledby=${cellId(move, 0)} aria-rowindex=${move.index + 1}>${cells}</g>`, list)}
      ${move.alternatives.map(alternative)}
      ${isOpen ? canvas(LANES_HEIGHT, svg`<g aria-hidden="true">${drawHead(view)}</g>`, list, 'move-lanes') : nothing}
    </div>
    ${isOpen ? growingCanvas(move.bottom - move.linesTop, linesOf(move, list, cursor), list) : nothing}
  </div>`;
}

function linesOf(move: MoveRow, list: ShownList, cursor: Cursor | null): TemplateResult {
  const { props, content, view, viewport } = list;
  const { id, lines, linesTop, bottom } = move;
  const index = move.index + move.alternatives.length;
  const topOf = (at: number) => viewport.arranged.tops[index + 1 + at] ?? 0;
  const near = [...lines.entries()].filter(
    ([at, line]) => viewport.isNear(topOf(at)) || cellIn(line, cursor) !== null,
  );
  const isLive = id === content.lastSeen && view.seq === view.seenSeq;
  // Half a remark at the lower edge would look like a flaw.
  const isCut = bottom - FOOT_HEIGHT / 4 > viewport.top + viewport.height;
  const foot = isLive && !isCut ? heartbeatsText(view.ui, props.viewModel.frame) : '';
  return svg`${repeat(
    near,
    ([, line]) => keyOf(line),
    ([at, line]) =>
      svg`<g role="row" aria-labelledby=${cellId(line, 0)} aria-rowindex=${index + at + 2} transform="translate(0 ${topOf(at) - linesTop})">${lineRow(line, bracketOf(lines, at, view), list, cursor)}</g>`,
  )}
    <g transform="translate(0 ${bottom - linesTop - FOOT_HEIGHT})" aria-hidden="true">${drawFoot(foot, view.layout)}</g>`;
}

function lineRow(
  line: FlowLine,
  bracket: Bracket,
  { props, content, view }: ShownList,
  cursor: Cursor | null,
): unknown {
  const { scene } = props.state;
  const marked = {
    selection: line.type === 'round' && line.id === selectedRound(scene) ? scene.selection : null,
    cursor: cellIn(line, cursor),
    isOpen: content.openFolds.has(line),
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
  return guard([line, looks], draw);
}
