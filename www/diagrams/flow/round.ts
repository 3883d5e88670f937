// Draws one round of the message flow: its label, an arc from the sender to each receiver's mark, and its result.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { round } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth, wrapped } from '../text-size.ts';
import type { Name } from '../types.ts';
import { type FlowLayout, GUTTER, heightOf, laneOf, type PlacedMark, placedMarks } from './layout.ts';
import { type FlowRound, isPending, type MarkState, markState } from './types.ts';
import {
  answerText,
  answerWords,
  bystanders,
  clientOf,
  countsItself,
  type FlowRemark,
  markRemarks,
  outcomeRemarks,
  roundLabels,
  senderText,
} from './words.ts';

export interface FlowView {
  readonly ui: Styled;
  readonly layout: FlowLayout;
  /** The playhead. */
  readonly seq: number;
  /** What lies between the playhead and this event was seen before a rewind, and is drawn faded. */
  readonly seenSeq: number;
}

export const [TEXT_SIZE, SMALL_SIZE] = [12, 11];
const MARK_HEIGHT = 16;
/** From the middle of a mark to the bottom of its row. */
export const MARK_OFFSET = 11;

const CROSS = 'M-4.5 -4.5l9 9m0 -9l-9 9';
const BARS = 'M-2.5 -4v8m5 -8v8';

export const text = (look: string, x: number, y: number, words: string, size = TEXT_SIZE): TemplateResult =>
  svg`<text class=${look} x=${round(x)} y=${round(y)} font-size=${size}>${words}</text>`;

export function drawRound(row: FlowRound, view: FlowView): TemplateResult {
  const client = clientOf(row);
  if (client) return clientRow(row, client, view);
  const { layout, seq, seenSeq, ui } = view;
  const y = heightOf(row, layout) - MARK_OFFSET;
  const from = laneOf(row.first.from, layout);
  const marks = placedMarks(row, layout, seenSeq);
  const others = bystanders(row, seenSeq);
  const unasked = [...layout.lanes].filter(([id, x]) => others.has(id) && !marks.some((one) => one.x === x));
  const arcs = marks.map(({ x }) => arc(from, x, y - MARK_HEIGHT / 2, layout));
  const sender = countsItself(row, seq)
    ? pill(answerText(ui, row, false), layout)
    : svg`<circle r="5" cy="-4" />`;
  return svg`<path class="flow-arcs" d=${arcs.join('')} />
    <path class="flow-tips" d=${marks.map(({ x }) => `M${x} ${y - MARK_HEIGHT / 2}l-3 -5h6z`).join('')} />
    <g class="flow-sender" transform="translate(${from} ${y})">${sender}</g>
    ${unasked.map(([id, x]) => finePrint(labelOf(ui, others.get(id) === 'counted' ? 'has it' : 'must wait'), x, y, layout))}
    ${marks.map((placed) => drawMark(row, placed, y, view))}
    ${layout.isStacked ? textsAbove(row, labelOf(ui, '# (#)', roundLabels(ui, row)[0] ?? '', senderText(ui, row)), view) : textsBeside(row, view)}`;
}

/** Longer arcs are higher, so each can be followed back to the sender. One line through all marks would look like a relay. */
function arc(from: number, to: number, y: number, layout: FlowLayout): string {
  const { left, right, laneWidth } = layout;
  const rise = layout.isStacked && layout.isTight ? 7 : 13;
  const top = round(y - 7 - (rise * Math.abs(to - from)) / Math.max(4 * laneWidth, right - left - laneWidth));
  return `M${from} ${y}C${round(from + (to - from) / 4)} ${top} ${to} ${top - 2} ${to} ${y - 4}`;
}

function pill(words: string, { laneWidth }: FlowLayout): TemplateResult {
  const shown = fitted([words], laneWidth - 4, SMALL_SIZE);
  const width = round(Math.min(Math.max(25, textWidth(shown, SMALL_SIZE) + 8), laneWidth - 2));
  return svg`<rect x=${-width / 2} y=${-MARK_HEIGHT / 2} width=${width} height=${MARK_HEIGHT} rx="8" />${text('', 0, 3.5, shown, SMALL_SIZE)}`;
}

function finePrint(words: string, x: number, y: number, layout: FlowLayout): TemplateResult[] {
  const lines = wrapped(words, Math.max(26, layout.laneWidth - 4), SMALL_SIZE).slice(0, 2);
  const texts = lines.map((line, i) =>
    text('flow-unsent', x, y + 8 + 10 * i - 5 * lines.length, line, SMALL_SIZE),
  );
  const width = Math.ceil(Math.max(...lines.map((line) => textWidth(line, SMALL_SIZE))));
  return [gap(x - width / 2, y - 2 - 5 * lines.length, width, 3 + 10 * lines.length), ...texts];
}

/** Hides the lifelines behind a text. */
const gap = (x: number, y: number, width: number, height: number): TemplateResult =>
  svg`<rect class="flow-gap" x=${round(x)} y=${y} width=${round(width)} height=${height} rx="2" />`;

/** After a rewind, a mark that is still pending keeps the state in which it was last seen. */
function shownState(row: FlowRound, { mark }: PlacedMark, { seq, seenSeq }: FlowView) {
  const now = markState(row, mark, seq);
  const state = isPending(now) ? markState(row, mark, seenSeq) : now;
  return { state, isAhead: state !== now };
}

function drawMark(row: FlowRound, placed: PlacedMark, y: number, view: FlowView): TemplateResult {
  const { x, mark, count } = placed;
  const { state, isAhead } = shownState(row, placed, view);
  const hasReply = state.startsWith('reply') || state === 'accepted' || state === 'refused';
  const answer = hasReply ? answerText(view.ui, row, mark.isRefused) : '';
  const look = classes(
    'flow-mark',
    `is-${state.replaceAll(' ', '-')}`,
    hasReply && mark.isRefused && 'says-no',
    isAhead && 'is-ahead',
  );
  return svg`<g class=${look} transform="translate(${x} ${y})">
    ${count > 1 ? pill(`${count} ${state === 'request lost' ? '✗' : answer || '…'}`, view.layout) : shapeOf(state, answer, view.layout)}
    ${mark.lateSeq < view.seenSeq ? svg`<path class="flow-late" d="M15 0v10m-3 -3l3 3l3 -3" />` : nothing}
  </g>`;
}

function shapeOf(state: MarkState, answer: string, layout: FlowLayout): TemplateResult {
  switch (state) {
    case 'request lost':
      return svg`<path class="flow-cross" d=${CROSS} />`;
    case 'held':
      return svg`${pill('', layout)}<path class="flow-sign" d=${BARS} />`;
    case 'reply held':
      return svg`${pill(answer, layout)}<path class="flow-sign" d="M10 -12v7m4 -7v7" />`;
    case 'reply lost':
      return svg`${pill(answer, layout)}<path class="flow-cross" d="M8 -11l7 7m0 -7l-7 7" />`;
    case 'ignored':
    case 'reply ignored':
      return svg`${pill(answer, layout)}<path class="flow-sign" d="M-11 6l22 -12" />`;
    case 'arrived':
      return svg`<circle r="4" cy="-4" />`;
    case 'no reply yet':
      return pill('…', layout);
    case 'no reply':
      return pill('–', layout);
    case 'on its way':
    case 'reply on its way':
    case 'accepted':
    case 'refused':
      return pill(answer, layout);
  }
}

/** After a rewind, the remarks that were seen stay, and those that do not hold yet are faded. */
function remarksOf(row: FlowRound, { ui, seq, seenSeq }: FlowView): (FlowRemark & { look: string })[] {
  const at = (playhead: number) => [...outcomeRemarks(ui, row, playhead), ...markRemarks(ui, row, playhead)];
  const now = row.changedSeq < seq ? null : at(seq).map((remark) => remark.text);
  return at(seenSeq).map((remark) => ({
    ...remark,
    look: classes(
      'flow-remark',
      `of-${remark.tone}`,
      now !== null && !now.includes(remark.text) && 'is-ahead',
    ),
  }));
}

const isBold = ({ tone }: FlowRemark): boolean => tone === 'success' || tone === 'warning';

function remarksBeside(
  row: FlowRound,
  view: FlowView,
  remarks: ReturnType<typeof remarksOf>,
): TemplateResult[] {
  const { layout } = view;
  const bottom = heightOf(row, layout) - (remarks.length > 1 ? 3 : MARK_OFFSET - 4);
  const lines = remarks.map((remark, i) => {
    const words = fitted([remark.text], layout.width - layout.right - 3, SMALL_SIZE, isBold(remark));
    return text(remark.look, layout.right + 3, bottom - 12 * (remarks.length - 1 - i), words, SMALL_SIZE);
  });
  // Three lines leave no gap to those of the row above.
  return lines.length > 2 ? [rule(layout.right + 3, layout), ...lines] : lines;
}

const rule = (x: number, { width }: FlowLayout): TemplateResult =>
  svg`<path class="flow-rule" d="M${x} 0.5H${width}" />`;

function textsBeside(row: FlowRound, view: FlowView): TemplateResult {
  const { ui, layout } = view;
  const room = layout.left - GUTTER;
  const labels = roundLabels(ui, row);
  const lines = labels.map((label) => wrapped(label, room, TEXT_SIZE));
  const [first = '', ...rest] = lines.find(({ length }) => length <= 2) ?? lines.at(-1) ?? [];
  // A long label takes the line of the sender, whom the marks show anyway.
  const second =
    rest.length > 0
      ? text('flow-label', GUTTER, 33, fitted([rest.join(' ')], room, TEXT_SIZE))
      : text('flow-by', GUTTER, 33, fitted([senderText(ui, row)], room, SMALL_SIZE), SMALL_SIZE);
  return svg`${text('flow-label', GUTTER, 20, first)}${second}${remarksBeside(row, view, remarksOf(row, view).slice(0, 3))}`;
}

/** The remarks go from the right edge to the left, as far as they leave room for the label. */
function textsAbove(row: FlowRound, label: string, view: FlowView): TemplateResult {
  const { ui, layout } = view;
  const labels = [label, ...roundLabels(ui, row)];
  const leastX = GUTTER + Math.min(textWidth(labels.at(-1) ?? '', TEXT_SIZE), layout.width / 2);
  const remarks: TemplateResult[] = [];
  let x = layout.right;
  for (const remark of remarksOf(row, view)) {
    const width = textWidth(remark.text, SMALL_SIZE, isBold(remark)) + 8;
    if (x - width < leastX) continue;
    remarks.push(text(`${remark.look} at-end`, x, 14, remark.text, SMALL_SIZE));
    x -= width;
  }
  return svg`${rule(GUTTER, layout)}${text('flow-label', GUTTER, 14, fitted(labels, x - GUTTER, TEXT_SIZE))}${remarks}`;
}

/** Clients have no lifelines. Their messages are straight arrows between the label and the server. */
function clientRow(row: FlowRound, client: Name, view: FlowView): TemplateResult {
  const { ui, layout, seenSeq } = view;
  const [placed] = placedMarks(row, layout, seenSeq);
  if (!placed) return svg``;
  const { state, isAhead } = shownState(row, placed, view);
  const isRequest = row.kind === 'request';
  const server = isRequest ? placed.x : laneOf(row.first.from, layout);
  const [name, words] = [nameOf(ui, client), roundLabels(ui, row)[0] ?? ''];
  // Beside its arrow, a label has no room for the server, and the arrow leads straight to it.
  const label = layout.isStacked
    ? labelOf(ui, '# → #: #', nameOf(ui, row.first.from), nameOf(ui, row.first.to), words)
    : labelOf(ui, isRequest ? '#: #' : 'to #: #', name, words);
  const room = server - GUTTER - 14;
  let shown = fitted([label], room, TEXT_SIZE);
  let remarks = remarksOf(row, view).slice(0, 1);
  const answer = answerWords(ui, row);
  // A lifeline near the label leaves room for only the reply. The operation then stands at the right.
  if (answer && shown !== label && answer.whole !== answer.reply) {
    shown = fitted([labelOf(ui, 'to #: #', name, answer.reply)], room, TEXT_SIZE);
    const [remark = { text: '', tone: 'plain' as const, look: 'flow-remark' }] = remarks;
    remarks = [{ ...remark, text: `${answer.subject} ${remark.text}`.trim() }];
  }
  const edge = layout.isStacked ? GUTTER : round(GUTTER + textWidth(shown, TEXT_SIZE) + 4);
  const [from, to, back] = isRequest ? [edge, server, -6] : [server, edge + (state === 'arrived' ? 0 : 5), 6];
  const y = layout.isStacked ? 23 : 10;
  let tip: TemplateResult = svg`<path class="flow-arcs" d="M${back} -4L0 0L${back} 4" />`;
  if (state === 'request lost') tip = shapeOf(state, '', layout);
  if (state === 'held') tip = svg`<path class="flow-sign" d=${BARS} />`;
  return svg`<g class=${classes('flow-call', isPending(state) && 'is-on-its-way', isAhead && 'is-ahead')}>
      <path class="flow-arcs" d="M${from} ${y}H${to}" /><g transform="translate(${to} ${y})">${tip}</g>
      ${isRequest ? nothing : svg`<circle class="flow-tips" cx=${from} cy=${y} r="3" />`}
    </g>
    ${layout.isStacked ? textsAbove(row, label, view) : [edge > layout.left ? gap(GUTTER, 2, edge - GUTTER - 2, 16) : nothing, text('flow-label', GUTTER, 14, shown), remarksBeside(row, view, remarks)]}`;
}
