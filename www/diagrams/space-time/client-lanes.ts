// Draws the client lanes of the space-time diagram: each operation is a bar from invocation to return.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { OpFrame } from '../../generated/engine.ts';
import { staleWord } from '../../run/explain/operation.ts';
import { operationResult } from '../../run/explain/operation-result.ts';
import { labelOf, nameOf } from '../appearance.ts';
import { type Box, overlap, round, type SpaceTimeLayout, xOf } from '../geometry.ts';
import { rowsOf } from '../operation-rows.ts';
import { repeat } from '../repeat.ts';
import { classes, dispatching, sortedByLook } from '../selectable.ts';
import { fittedBy, monospaceWidth } from '../text-size.ts';
import type { Dispatch, SpaceTimeData, Ui } from '../types.ts';
import { baselineOf, FONT_SIZE, SIGN_RADIUS, textBox } from './layout.ts';

/** Narrower bars are too small to click. They share one path per outcome, except those involved in a violation. */
const MIN_BAR_WIDTH = 7;
const labelWidth = (text: string): number => monospaceWidth(text, FONT_SIZE);
/** How far bars extend beyond the visible window, in pixels. */
const OVERHANG = 12;

/** An operation and the position of its bar. */
interface Bar {
  readonly op: OpFrame;
  readonly inViolation: boolean;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly height: number;
  /** The operation's label and its position. Missing if there is no room for it. */
  label?: { readonly text: string; readonly box: Box; readonly isBeside: boolean } | undefined;
}

export const drawOperations = (bars: readonly Bar[], ui: Ui, dispatch: Dispatch): TemplateResult => {
  const narrow = new Map<string, string>();
  for (const { op, from, to, y, height } of bars.filter(isNarrow)) {
    const bar = `M${round(from)} ${round(y)}H${round(to)}V${round(y + height)}H${round(from)}Z`;
    narrow.set(op.outcome, `${narrow.get(op.outcome) ?? ''}${bar}`);
  }
  const wide = bars.filter((bar) => !isNarrow(bar));
  return svg`${sortedByLook(narrow).map(([outcome, d]) => svg`<g class="op ${outcome} inert"><path class="body" d=${d} /></g>`)}
    ${repeat(
      wide,
      ({ op }) => op.op,
      (bar) => drawBar(bar, ui, dispatch),
    )}`;
};

const isNarrow = ({ inViolation, from, to }: Bar): boolean => to - from < MIN_BAR_WIDTH && !inViolation;

/** `rings` are the places of the circles around the events of a violation. */
export const barsOf = (
  { lanes, frame }: SpaceTimeData,
  layout: SpaceTimeLayout,
  ui: Ui,
  rings: readonly Box[],
): Bar[] => {
  const { scale, barHeight } = layout;
  const rows = rowsOf(lanes.ops);
  const bars: Bar[] = lanes.ops
    .map((op, i) => {
      const lane = frame.servers.length + frame.clients.findIndex((c) => c.id === op.client);
      // Clip bars just outside the window, so that their shape does not change as time goes on.
      const from = Math.max(scale.left - OVERHANG, xOf(scale, op.invokedUs));
      const end = Math.min(scale.right + OVERHANG, xOf(scale, op.returnedUs ?? frame.endUs));
      const height = barHeight / (rows.counts.get(op.client) ?? 1);
      const to = end < scale.left ? end : Math.max(from + 2, end);
      return {
        op,
        inViolation: ui.highlight.ops.has(op.op),
        from,
        to,
        y: (layout.lanes[lane] as number) - barHeight / 2 + (rows.of[i] as number) * height,
        height,
      };
    })
    .filter(({ from, to }) => to >= scale.left && from <= scale.right);
  for (const bar of bars) if (!isNarrow(bar)) bar.label = labelFor(bar, bars, rings, layout, ui);
  return bars;
};

const isStale = (op: OpFrame, { highlight }: Ui): boolean => op.stale || highlight.stale === op.op;

function resultOf(op: OpFrame, ui: Ui): string {
  if (!isStale(op, ui)) return operationResult(op, labelOf(ui, 'none'));
  const text = op.operation.words ?? labelOf(ui, 'get #', op.operation.key);
  return `${operationResult({ ...op, text }, labelOf(ui, 'none'))} ✗ ${labelOf(ui, staleWord(op, ui.spotlight?.lostWrites))}`;
}

/** Among more bars than this, nobody could tell which one a text beside them belongs to. */
const FEW_BARS = 20;

/** A text that is too long for its bar stands beside it if there is room, and is shortened otherwise. */
function labelFor(
  bar: Bar,
  bars: readonly Bar[],
  rings: readonly Box[],
  { scale }: SpaceTimeLayout,
  ui: Ui,
): Bar['label'] {
  const { op, inViolation, from, to, y, height } = bar;
  const middle = y + height / 2;
  const hasRing = (x: number) => rings.some((ring) => overlap(ring, textBox(x - 1, middle, 2)));
  const start = Math.max(scale.left, from) + (hasRing(from) ? SIGN_RADIUS + 3 : 5);
  const room = Math.min(scale.right, to) - (hasRing(to) ? SIGN_RADIUS + 2 : 4) - start;
  const mayStandBeside =
    inViolation || (op.returnedUs !== null && to > scale.left && bars.length <= FEW_BARS);
  if (height < FONT_SIZE + 1 || (room < labelWidth('put …') && !mayStandBeside)) return undefined;
  const result = resultOf(op, ui);
  const width = labelWidth(result);
  if (width > room && mayStandBeside) {
    const taken = [
      ...rings,
      ...bars.flatMap((one) => [
        textBox(one.from, one.y + one.height / 2, one.to - one.from),
        ...(one.label ? [one.label.box] : []),
      ]),
    ];
    const distance = inViolation ? SIGN_RADIUS + 3 : 5;
    for (const x of [to + distance, from - distance - width]) {
      const box = textBox(x, middle, width);
      if (x >= scale.left && x + width <= scale.right && !taken.some((other) => overlap(box, other)))
        return { text: result, box, isBeside: true };
    }
  }
  if (room < labelWidth('put …')) return undefined;
  const text = fittedBy(labelWidth, [result], room);
  const box = textBox(start, middle, labelWidth(text));
  return rings.some((ring) => overlap(ring, box)) ? undefined : { text, box, isBeside: false };
}

const drawBar = (
  { op, inViolation, from, to, y, height, label }: Bar,
  ui: Ui,
  dispatch: Dispatch,
): TemplateResult => {
  const result = resultOf(op, ui);
  const isSelected = ui.selection?.type === 'event' && ui.selection.seq === op.seq;
  const select = dispatching(dispatch, { type: 'eventSelected', seq: op.seq });
  return svg`<g class=${classes('op', op.outcome, inViolation && 'in-violation', isStale(op, ui) && 'stale', isSelected && 'selected')} role="button" tabindex=${label || inViolation ? 0 : -1} aria-label=${`${nameOf(ui, op.client)}: ${result}${inViolation ? ', involved in the violation' : ''}`}
      transform="translate(${round(from)} ${round(y)})" @click=${select} @keydown=${select}>
    <rect class="focus" x="-2.5" y="-2.5" width=${round(to - from + 5)} height=${round(height + 5)} rx="6" />
    <rect class="body" width=${round(to - from)} height=${round(height)} rx="4" />
    ${label ? svg`<text class="label" x=${round(label.box.x - from)} y=${round(baselineOf(label.box) - y)}>${label.text}</text>` : nothing}
    <title>${`${result}${inViolation ? ': not linearizable together with the other marked operations' : ''}`}</title>
  </g>`;
};
