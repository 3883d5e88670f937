// Draws the server lanes of the space-time diagram: the role of each server, and its events.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { withSpaces } from '../../explain/violations.ts';
import type { LaneMark } from '../../generated/engine.ts';
import { nameOf } from '../appearance.ts';
import { round, type SpaceTimeLayout, xOf } from '../geometry.ts';
import { openSpans } from '../open-spans.ts';
import { classes, dispatching, sortedByLook } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { type Dispatch, type SpaceTimeData, termClass, type Ui } from '../types.ts';
import { drawSign } from './markers.ts';

/**
 * Draws a thin line for a follower, a thick one for a leader, a dotted one for a candidate, and a gap while a server is
 * down.
 */
export const drawLanes = ({ lanes, frame }: SpaceTimeData, layout: SpaceTimeLayout): TemplateResult => {
  const y = new Map(frame.servers.map((s, i) => [s.id, layout.lanes[i]]));
  const byLook = new Map<string, string>();
  for (const span of openSpans(lanes.spans, frame.endUs)) {
    const look = span.up ? `${span.role} ${termClass(span.term)}` : 'down';
    const from = Math.max(layout.scale.left, xOf(layout.scale, span.fromUs));
    const to = Math.min(layout.scale.right, xOf(layout.scale, span.toUs));
    if (to > from)
      byLook.set(look, `${byLook.get(look) ?? ''}M${round(from)} ${y.get(span.server)}H${round(to)}`);
  }
  const commits = lanes.commits.map(
    ([lane, atUs]) => `M${round(xOf(layout.scale, atUs))} ${layout.lanes[lane]}m0 -3.5v7`,
  );
  return svg`${sortedByLook(byLook).map(([look, d]) => svg`<path class="lane ${look}" d=${d} />`)}
    <path class="commits" clip-path="url(#space-time-window)" d=${commits.join('')} />`;
};

/** The marks whose labels are bold in space-time.css. */
const BOLD_MARKS: readonly LaneMark['kind'][] = ['elected', 'crashed', 'poweredOff', 'violation'];
const labelWidth = ({ kind, text }: LaneMark): number => textWidth(text, 11, BOLD_MARKS.includes(kind));

/** A mark, its position, and whether its text fits beside it. */
interface PlacedMark {
  readonly mark: LaneMark;
  /** -1 for events of the whole cluster. */
  readonly lane: number;
  readonly x: number;
  /** The distance from the x coordinate of its time. */
  readonly offset: number;
  readonly textSide: 'none' | 'right' | 'left';
}

/** The least distance between signs that do not touch. */
const MIN_SIGN_DISTANCE = 15;

/**
 * Places the text of each mark to the right of its sign, otherwise to its left, otherwise nowhere: it must not hide
 * other signs or text.
 */
const placeMarks = (
  { lanes, frame }: SpaceTimeData,
  { scale }: SpaceTimeLayout,
  { isOnStage }: Ui,
): PlacedMark[] => {
  let nextFree = -Infinity;
  const signs = lanes.marks
    .map((mark) => (mark.kind === 'violation' ? { ...mark, text: withSpaces(mark.text) } : mark))
    .map((mark) => {
      const lane = frame.servers.findIndex(({ id }) => id === mark.server);
      const at = round(xOf(scale, mark.atUs));
      // Marks of the whole cluster have a line to their time, so they may be moved aside. This keeps a command and a
      // comment on it both visible.
      const x =
        lane < 0 && at < nextFree && nextFree <= Math.min(at + MIN_SIGN_DISTANCE, scale.right)
          ? nextFree
          : at;
      if (lane < 0) nextFree = x + MIN_SIGN_DISTANCE;
      return { mark, lane, x, offset: round(x - at) };
    })
    .filter(({ x }) => x >= scale.left - 1 && x <= scale.right + 1);
  const next = new Map<number, number>(); // the x coordinate of the next sign on each lane, from right to left
  const ends = signs.map(() => 0);
  for (const [i, { lane, x }] of [...signs.entries()].reverse()) {
    ends[i] = Math.min(scale.right, (next.get(lane) ?? Infinity) - 4);
    next.set(lane, x);
  }
  const named = new Set<string>();
  const covered = new Map<number, number>(); // how far each lane is covered, from left to right
  return signs.map((sign, i) => {
    const { mark, lane, x } = sign;
    const width = (isOnStage ? groundWidth(mark) : labelWidth(mark)) + 14;
    const from = covered.get(lane) ?? scale.left;
    const right = x >= from - 8 && x + width <= (ends[i] as number);
    const left = x - width >= from;
    // The text of an election timeout goes to the left, because its outcome follows soon on the right. A configuration
    // is named only once, where the first server adopts it.
    const isRepeated = mark.kind === 'configuration' && named.has(mark.text);
    named.add(mark.text);
    const textSide = isRepeated
      ? 'none'
      : left && (mark.kind === 'timeout' || !right)
        ? 'left'
        : right
          ? 'right'
          : 'none';
    covered.set(lane, Math.max(from, textSide === 'right' ? x + width : x + 8));
    return { ...sign, textSide };
  });
};

const colourOf = ({ server, atUs }: LaneMark, { lanes }: SpaceTimeData): string =>
  termClass(lanes.spans.findLast((span) => span.server === server && span.fromUs <= atUs)?.term ?? 0);

const label = ({ mark, lane, textSide }: Pick<PlacedMark, 'mark' | 'lane' | 'textSide'>): TemplateResult =>
  svg`<text class="label ${textSide}" x=${textSide === 'left' ? -8 : 8} y=${lane < 0 ? 4 : -6}>${mark.text}</text>`;

const groundWidth = ({ kind, text }: LaneMark): number => round(textWidth(text, 11, kind !== 'said') + 3);

/** On a stage, the texts of the events so far are drawn last, each on a ground that hides the lines behind it. */
export function drawStagedLabels(
  data: SpaceTimeData,
  layout: SpaceTimeLayout,
  ui: Ui,
  atUs: number,
): TemplateResult[] {
  const shown = placeMarks(data, layout, ui).filter(
    ({ mark, textSide }) => textSide !== 'none' && mark.atUs <= atUs,
  );
  return shown.map((placed) => {
    const { mark, lane, x, textSide } = placed;
    const width = groundWidth(mark);
    return svg`<g class=${classes('mark inert', mark.kind, colourOf(mark, data))} aria-hidden="true" transform="translate(${x} ${layout.lanes[lane] ?? layout.notesY})">
      <rect class="paper" x=${textSide === 'left' ? -6.5 - width : 6.5} y=${lane < 0 ? -6 : -16} width=${width} height="13" />${label(placed)}</g>`;
  });
}

/** Draws events as signs on the lanes, with text where there is room. */
export const drawMarks = (
  data: SpaceTimeData,
  layout: SpaceTimeLayout,
  ui: Ui,
  dispatch: Dispatch,
): TemplateResult => {
  const draw = ({ mark, lane, x, offset, textSide }: PlacedMark) => {
    const isSelected = ui.selection?.type === 'event' && ui.selection.seq === mark.seq;
    const select = dispatching(dispatch, { type: 'eventSelected', seq: mark.seq });
    const y = lane < 0 ? layout.notesY : (layout.lanes[lane] as number);
    const width = textSide === 'right' ? labelWidth(mark) + 20 : 16;
    return svg`<g class=${classes('mark', mark.kind, colourOf(mark, data), isSelected && 'selected')} role="button" tabindex=${textSide === 'none' ? -1 : 0}
        aria-label="${mark.server ? nameOf(ui, mark.server) : 'Cluster'}: ${mark.text}" transform="translate(${x} ${y})" @click=${select} @keydown=${select}>
      ${lane < 0 ? svg`<path class="across" d="M${-offset} -14V${round((layout.lanes[0] as number) - layout.notesY - 12)}" />` : nothing}
      <rect class="hit" x="-8" y=${lane < 0 ? -14 : -12} width=${round(width)} height="24" />
      <circle class="focus" r="8" />
      ${drawSign(mark)}
      ${textSide === 'none' || ui.isOnStage ? nothing : label({ mark, lane, textSide })}
      <title>${mark.text}</title>
    </g>`;
  };
  return svg`${repeat(placeMarks(data, layout, ui), ({ mark }, i) => (ui.flights ? i : mark.seq), draw)}`;
};
