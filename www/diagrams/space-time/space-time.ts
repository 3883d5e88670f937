// Draws the space-time diagram: time runs to the right, every server and client has a lane, every message is an arrow.
// After a step back, the known future lies behind a veil.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { translatable } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { time } from '../../run/explain/format.ts';
import { editableName, nameOf, translated } from '../appearance.ts';
import { type Box, clamp, pixelsPerUs, round, type SpaceTimeLayout, xOf, zoomWindow } from '../geometry.ts';
import { shownName, spokenName } from '../large-clusters.ts';
import { memo } from '../memo.ts';
import { lastSentBy } from '../message-rows.ts';
import { repeat } from '../repeat.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import { balanced, monospaceWidth, textWidth } from '../text-size.ts';
import type { Dispatch, SpaceTimeData, SpaceTimeDiagram, Ui } from '../types.ts';
import { drawArrows } from './arrows.ts';
import { drawOperations } from './client-lanes.ts';
import { drawWrites } from './disk-writes.ts';
import { gestureListeners, type SpaceTimeGestures } from './gestures.ts';
import {
  baselineOf,
  FONT_SIZE,
  layOutSpaceTime,
  lineAround,
  piecesAround,
  serversBottom,
  ticks,
  xWithinWindow,
} from './layout.ts';
import { drawMessageLabels } from './message-labels.ts';
import { drawPartitions } from './partitions.ts';
import { type Plan, planOf } from './plan.ts';
import { drawViolationEvents, selectedArrows } from './selection.ts';
import { drawLabels, drawLanes, drawMarks, drawMoments } from './server-lanes.ts';
import { styledWindow } from './styled.ts';
import { summarizeWindow } from './summary.ts';

const plans = memo<Plan & { readonly times: readonly Tick[] }>();

export const spaceTimeDiagram: SpaceTimeDiagram = (whole, ui, dispatch) => {
  const summary = summarizeWindow(whole, ui);
  const data = styledWindow(summary, ui);
  const { frame } = data;
  const atUs = data.atUs ?? ui.atUs;
  // During playback the playhead may be ahead of the frame.
  const endUs = Math.max(frame.endUs, atUs);
  const { width, height } = ui.size['space-time'];
  const { fromUs, toUs } = ui.window;
  const past = data.lanes.marks.findLastIndex((mark) => mark.atUs <= atUs);
  // A stage does not tell what is still to come.
  const toldUs = ui.isOnStage ? Math.max(frame.atUs, data.lanes.marks[past]?.atUs ?? 0) : Infinity;
  const lastSentUs = data.wordsOf ? lastSentBy(data.arrows, atUs) : 0;
  // What does not move with the playhead is planned and drawn again only when it changes.
  const inputs = [
    summary.arrows,
    ui.appearance,
    ui.highlight,
    fromUs,
    toUs,
    width,
    height,
    frame.endUs,
    frame.clients.length,
    toldUs,
    lastSentUs,
  ];
  const plan = plans(summary.lanes, inputs, () => {
    const nameWidth = Math.max(...[...frame.servers, ...frame.clients].map(({ id }) => ownNameWidth(id, ui)));
    const rows = layOutSpaceTime(
      frame.servers.length,
      frame.clients.length,
      { width, height },
      fromUs,
      toUs,
      nameWidth,
    );
    return { ...planOf(data, rows, ui, toldUs, lastSentUs), times: timesOf(rows, ui, data) };
  });
  const { layout, texts, allTexts, times } = plan;
  const { left, right } = layout.scale;
  const listeners = gestureListeners(layout, data, ui, dispatch);
  const flag = ui.isStill ? null : flagOf(atUs, layout, ui, data.hasClock !== false);
  const pointer = !flag && data.hasClock === false ? pointerTo(atUs, layout, ui) : null;
  const taken = flag ?? pointer;
  const shownTimes = times.filter(({ from, to }) => !taken || to < taken.from - 4 || from > taken.to + 4);
  return svg`<svg class="picture space-time" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="group"
      aria-label="Space-time diagram" @wheel=${listeners.wheel}>
    <defs>
      <clipPath id="space-time-window"><rect x=${left} y="0" width=${right - left} height=${height} /></clipPath>
      <clipPath id="space-time-signs"><rect x=${left - 9} y="0" width=${right - left + 18} height=${height} /></clipPath>
    </defs>
    <rect class="pan-area" x=${left} y="0" width=${right - left} height=${height} @pointerdown=${listeners.down} @pointermove=${listeners.move}
      @pointerup=${listeners.up} @pointercancel=${listeners.up} @dblclick=${listeners.twice} />
    <g class="inert">${guard([plan], () => svg`${drawPartitions(plan.partitions, texts)}${grid(plan)}${drawLanes(data, plan)}${drawMoments(plan)}${drawWrites(plan.writes, texts)}${messages(plan, data)}`)}
      ${guard([plan, shownTimes.length, times.findIndex((one, i) => one !== shownTimes[i])], () => axis(shownTimes, layout, data))}</g>
    ${guard([plan, ui.selection], () => {
      return svg`<g clip-path="url(#space-time-window)">${drawOperations(plan.bars, ui, dispatch)}</g>
        <g clip-path="url(#space-time-signs)">${drawMarks(data, plan, ui, dispatch)}${drawViolationEvents(plan.rings, ui, dispatch)}</g>`;
    })}
    ${selectedArrows(data, layout, ui.selection, allTexts)}${ui.labels?.spaceTime(data, layout, allTexts)}
    ${knownFuture(atUs, endUs, layout)}
    ${guard([plan, past], () => svg`${drawLabels(data, plan, atUs, dispatch)}${zoomHint(plan)}`)}
    ${guard([frame.servers.map((s) => shownName(s)).join(), ui.appearance, frame.clients.length, width, height, ui.selection], () => laneNames(frame, layout, ui, dispatch))}
    ${ui.appearance && ui.isOnStage ? nothing : guard([plan], () => zoomButtons(layout, ui, dispatch))}
    ${pointer && svg`<text class="tick to-now" x=${pointer.x} y="14">${pointer.text}</text>`}
    ${ui.isStill ? nothing : playhead(flag, atUs, endUs, layout, allTexts, listeners)}
  </svg>`;
};

/** A text on the axis. It stands for the time at `x`, and extends `from` and `to` these x coordinates. */
interface AxisText {
  readonly x: number;
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

interface Tick extends AxisText {
  readonly us: number;
}

/** The round times in the window. One whose label would reach beyond the window has only its line. */
function timesOf({ scale }: SpaceTimeLayout, ui: Ui, { wordsOf, hasClock }: SpaceTimeData): Tick[] {
  // Times that are a few µs apart but far from the start have long labels.
  const hasLongLabels = pixelsPerUs(scale) > 0.02 || scale.toUs >= 100_000_000;
  const { stepUs, at } = ticks(
    scale,
    Math.max(hasLongLabels ? 112 : 84, wordsOf ? (scale.right - scale.left) / 4 : 0),
  );
  // The axis changes to seconds when the clock does. That of the stage's timeline does so earlier than the playhead's.
  const isInSeconds = scale.toUs >= (hasClock === false ? 1_000_000 : 10_000_000);
  return at.map((us) => {
    const x = round(xOf(scale, us));
    const text = lineLabel(us, ui) ?? tickLabel(us, stepUs, isInSeconds);
    const width = textWidth(text, FONT_SIZE);
    const from = Math.max(scale.left - 2, x - width / 2);
    return { us, x, text: from + width > scale.right + 10 ? '' : text, from, to: from + width };
  });
}

const grid = ({ times, layout, texts }: Plan & { readonly times: readonly Tick[] }): TemplateResult =>
  svg`<path class="grid" d=${times.map(({ x }) => lineAround([x, layout.top, x, serversBottom(layout)], texts)).join('')} />`;

/** The number of pixels after which the labels of the axis get a new origin. */
const ORIGIN_DISTANCE = 8192;

/** Draws the times at the top. They are placed relative to a common origin, so that only the group moves as time goes on. */
function axis(
  times: readonly Tick[],
  { scale }: SpaceTimeLayout,
  { isOfMove }: SpaceTimeData,
): TemplateResult {
  const origin = scale.left - ((scale.fromUs * pixelsPerUs(scale)) % ORIGIN_DISTANCE);
  const label = ({ us, x, text, from, to }: Tick, index: number) => {
    // A window that holds still needs its unit only once.
    const shown = isOfMove && index > 0 ? text.replace(/ m?s$/, '') : text;
    const isMoved = from + to > 2 * x + 1;
    return svg`<text class="tick" x=${round((isMoved ? (from + to) / 2 : xOf(scale, us)) - origin)} y="14">${shown}</text>`;
  };
  return svg`<g transform="translate(${round(origin)} 0)">${repeat(
    times.filter(({ text }) => text !== ''),
    ({ us }) => us,
    label,
  )}</g>`;
}

function messages({ arrows, texts, ofMessages }: Plan, { wordsOf }: SpaceTimeData): TemplateResult {
  const drawn = drawArrows(arrows, texts);
  return wordsOf ? svg`<g class="with-words">${drawn}${drawMessageLabels(ofMessages)}</g>` : drawn;
}

const zoomHint = ({ hint }: Plan): TemplateResult | typeof nothing =>
  hint
    ? svg`<text class="zoom-hint" x=${round(hint.box.x + hint.box.width)} y=${baselineOf(hint.box)}>${hint.text}</text>`
    : nothing;

/** In a trace without times, the line that stands for a time. Otherwise `null`. */
const lineLabel = (us: number, { lineAtStart = null }: Ui): string | null =>
  lineAtStart === null ? null : `line ${lineAtStart + Math.floor(us / 1000)}`;

const THIN_SPACE = '\u202f';

/** Formats a time with as many digits as the steps need. */
const tickLabel = (us: number, stepUs: number, isInSeconds: boolean): string => {
  const [unit, name] = isInSeconds ? [1_000_000, 's'] : [1000, 'ms'];
  const digits = Math.max(0, Math.ceil(Math.log10(unit / stepUs)));
  const [whole = '', rest] = (us / unit).toFixed(digits).split('.');
  return `${whole.replace(/\B(?=(\d{3})+$)/g, THIN_SPACE)}${rest ? `.${rest}` : ''} ${name}`;
};

const ownNameWidth = (id: string, { appearance }: Ui): number =>
  textWidth(appearance?.names.get(id) ?? '', 13, true);

/** At a smaller zoom, a name would be smaller than the other texts. */
const SMALLEST_NAME_ZOOM = FONT_SIZE / 13;

/** Draws the names at the left. Clicking one selects its server or client. */
const laneNames = (frame: Frame, layout: SpaceTimeLayout, ui: Ui, dispatch: Dispatch): TemplateResult => {
  const name = (
    id: string,
    i: number,
    type: 'serverSelected' | 'clientSelected',
    text = nameOf(ui, id),
    spoken = text,
  ) => {
    const select = dispatching(dispatch, { type, id });
    const y = layout.lanes[i] as number;
    const end = layout.scale.left - 12;
    const wraps = end / ownNameWidth(id, ui) < SMALLEST_NAME_ZOOM;
    const lines = wraps ? balanced(text, (textWidth(text, 13) * 2) / 3, 13) : [text];
    const width = wraps ? Math.max(...lines.map((line) => textWidth(line, 13, true))) : ownNameWidth(id, ui);
    const zoom = Math.min(1, end / width);
    const line = (words: string, n: number) =>
      svg`<text class=${type === 'serverSelected' ? 'name' : 'name client'} data-name=${editableName(ui, id)} x=${round(end / zoom)} y=${4.5 + 15 * (n - (lines.length - 1) / 2)} transform=${zoom < 1 ? `scale(${zoom.toFixed(3)})` : nothing}>${words}</text>`;
    return svg`<g class=${classes('lane-name', isSelected(ui.selection, id) && 'selected')} role="button" tabindex="0" aria-label="Lane of ${spoken}"
        transform="translate(0 ${y})" @click=${select} @keydown=${select}>
      <rect class="hit" y="-12" width=${layout.scale.left - 2} height="24" />
      <rect class="focus" x="4" y="-10" width=${layout.scale.left - 10} height="20" rx="5" />
      ${lines.map(line)}
    </g>`;
  };
  return svg`${frame.servers.map((s, i) => name(s.id, i, 'serverSelected', shownName(s, ui), spokenName(s, ui)))}
    ${frame.clients.map((c, i) => name(c.id, frame.servers.length + i, 'clientSelected'))}`;
};

/** Draws the zoom buttons above the names. */
const zoomButtons = ({ scale }: SpaceTimeLayout, ui: Ui, dispatch: Dispatch): TemplateResult[] =>
  [
    { label: 'Zoom out', x: scale.left - 37, sign: 'M-4 0H4', factor: 2 },
    { label: 'Zoom in', x: scale.left - 17, sign: 'M-4 0H4M0 -4V4', factor: 0.5 },
  ].map(({ label, x, sign, factor }) => {
    const middle = (ui.window.fromUs + ui.window.toUs) / 2;
    const zoom = dispatching(dispatch, { type: 'windowMoved', ...zoomWindow(ui.window, factor, middle) });
    return svg`<g class="zoom" role="button" tabindex="0" aria-label=${label} transform="translate(${x} 10)" @click=${zoom} @keydown=${zoom}>
      <rect class="body" x="-9" y="-9" width="18" height="18" rx="5" /><path class="sign" d=${sign} /><rect class="focus" x="-9" y="-9" width="18" height="18" rx="5" />
      <title>${label}</title></g>`;
  });

/** Covers the known future, to the right of the playhead. */
const knownFuture = (
  atUs: number,
  endUs: number,
  layout: SpaceTimeLayout,
): TemplateResult | typeof nothing => {
  const [from, to] = [xWithinWindow(layout, atUs), xWithinWindow(layout, endUs)];
  if (to <= from) return nothing;
  return svg`<rect class="known" x=${from} y=${layout.top} width=${round(to - from)} height=${layout.bottom - layout.top} />`;
};

const GRIP_WIDTH = 9;

/** The playhead's time, which takes the place of the axis' labels around it. `null` if the playhead is outside the window. */
function flagOf(atUs: number, { scale }: SpaceTimeLayout, ui: Ui, hasClock: boolean): AxisText | null {
  const x = round(xOf(scale, atUs));
  if (x < scale.left - 0.5 || x > scale.right + 0.5) return null;
  if (!hasClock) return { x, text: '', from: x - GRIP_WIDTH / 2, to: x + GRIP_WIDTH / 2 };
  const text = lineLabel(atUs, ui) ?? time(atUs);
  const half = round(monospaceWidth(text, FONT_SIZE) / 2 + 7);
  const middle = clamp(x, scale.left - 6 + half, scale.right + 8 - half);
  return { x, text, from: middle - half, to: middle + half };
}

const NOW = { earlier: translatable('‹ now'), later: translatable('now ›') };

/** Says at an end of the axis that the playhead lies beyond it. Otherwise the diagram would seem to contradict the page's clock. */
function pointerTo(atUs: number, { scale }: SpaceTimeLayout, ui: Ui): AxisText {
  const isLater = atUs > scale.toUs;
  const text = translated(ui, isLater ? NOW.later : NOW.earlier);
  const width = textWidth(text, FONT_SIZE, true);
  const from = isLater ? scale.right + 8 - width : scale.left;
  return { x: round(from + width / 2), text, from, to: from + width };
}

/** Draws the playhead. Its line, its label and the axis can be dragged, and the keyboard moves it. */
const playhead = (
  flag: AxisText | null,
  atUs: number,
  endUs: number,
  { scale, top, bottom }: SpaceTimeLayout,
  texts: readonly Box[],
  listeners: Pick<SpaceTimeGestures, 'scrub' | 'key'>,
): TemplateResult => {
  const draw = ({ x, text, from, to }: AxisText) => {
    // The playhead moves as one group. Only near the edges its label is offset, to stay in sight.
    const half = round((to - from) / 2);
    const line = piecesAround([x, top - 1, x, bottom], texts).map(
      ([, y1, , y2]) => `M0 ${round(y1)}V${round(y2)}`,
    );
    return svg`<g class="playhead" role="slider" tabindex="0" aria-label="Playhead" aria-valuemin="0" aria-valuemax=${endUs}
        aria-valuenow=${atUs} aria-valuetext=${text || time(atUs)} transform="translate(${x} 0)" @pointerdown=${listeners.scrub} @pointermove=${listeners.scrub} @keydown=${listeners.key}>
      <rect class="hit" x="-5" y=${top} width="10" height=${bottom - top} />
      <path class="line" d=${line.join('')} />
      <g transform="translate(${round(from + half - x)} 0)">
        <rect class="flag" x=${-half} y="2" width=${2 * half} height="17" rx="8.5" />
        <text class="flag-text" y="14.6">${text}</text>
        <rect class="focus" x=${round(-half - 1.5)} y="1" width=${round(2 * half + 3)} height="19.5" rx="10" />
      </g>
    </g>`;
  };
  return svg`<rect class="axis-hit" x=${scale.left} y="0" width=${scale.right - scale.left} height=${top} @pointerdown=${listeners.scrub}
      @pointermove=${listeners.scrub} />${flag ? draw(flag) : nothing}`;
};
