// Draws the timeline below the stage: who led, who timed out, and for how long nobody led.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { Scenario, TimelineLanes } from '../../generated/engine.ts';
import { lengthText } from '../../run/explain/format.ts';
import { nameOf, type Styled, translated } from '../appearance.ts';
import { round, type TimeScale, type Window } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { baseline } from './band.ts';
import { drawNoteLines, drawNoteTexts, notesOf } from './faults.ts';
import type { Lane } from './layout.ts';
import { drawGaps, drawLeaders, drawOutages, drawStaleLeaders } from './leaders.ts';
import { type RunAxis, runAxis, xOnAxis } from './run-axis.ts';
import type { RunRows } from './run-rows.ts';
import { drawServers } from './servers.ts';
import { type Row, Sheet } from './sheet.ts';

export interface RunLayout {
  readonly axis: RunAxis;
  readonly fontSize: number;
  /** Empty if all servers share one lane. */
  readonly lanes: readonly Lane[];
  /** What all lanes take together. */
  readonly body: Row;
  /** Below the servers' lanes. */
  readonly notes: Row | null;
  /** Whether the time stands at the end of the single lane. */
  readonly hasTime: boolean;
}

/** The widths of the servers' names and of the time, in font sizes. */
const [NAME_EMS, TIME_EMS] = [2, 4.8];
/** Room for the playhead's grip at both ends. */
const MARGIN = 6;

export function layOutRun(
  { top, pitch, laneHeight, fontSize, hasServerLanes }: RunRows,
  servers: readonly string[],
  span: { window: Window; endUs: number },
  width: number,
  hasTime: boolean,
): RunLayout {
  const ids = hasServerLanes ? servers : [];
  const lanes = ids.map((id, i) => ({ y: top + i * pitch, height: laneHeight, name: id, ids: [id] }));
  const body = { y: top, height: Math.max(0, lanes.length - 1) * pitch + laneHeight };
  const left = hasServerLanes ? NAME_EMS * fontSize + MARGIN : MARGIN;
  const right = width - (hasTime && !hasServerLanes ? TIME_EMS * fontSize : MARGIN);
  const notes = hasServerLanes ? { y: top + body.height + 3, height: fontSize + 2 } : null;
  return {
    axis: runAxis(span.window, span.endUs, left, right, fontSize),
    fontSize,
    lanes,
    body,
    notes,
    hasTime,
  };
}

export interface RunMoment {
  /** Up to `reachedUs`. `null` for two-phase commit, which has no roles and terms. */
  readonly data: TimelineLanes | null;
  readonly atUs: number;
  readonly reachedUs: number;
  readonly commandsUs: readonly number[];
  readonly violationsUs: readonly number[];
  /** The part of the run that another diagram shows. */
  readonly detailed?: Window | null;
  /** Whether the single lane names only its leaders, elections and outages. */
  readonly isBrief?: boolean;
}

export const commandTimes = ({ script }: Scenario): number[] =>
  script
    .filter(({ command }) => !['say', 'note', 'end', 'steer'].includes(command.type))
    .map(({ atUs }) => atUs);

/** The names of more faults than this would run together with the lengths of the outages. */
const MOST_NOTES = 4;

export function drawRun(layout: RunLayout, moment: RunMoment, ui: Styled = {}): TemplateResult {
  const { axis, fontSize, lanes, body, notes } = layout;
  const { atUs, reachedUs, isBrief = false } = moment;
  const data = moment.data && withoutFirstElection(moment.data);
  const sheet = new Sheet(ui, axis.main, fontSize);
  const x = Math.round(xOnAxis(axis, atUs));
  if (layout.hasTime) drawTime(sheet, layout, x, atUs);
  if (data && notes) {
    const choice = { layers: ['timers'] };
    const faults = notesOf(sheet.ui, data, axis.main);
    drawNoteLines(sheet, faults, body);
    drawServers(sheet, choice, lanes, data);
    drawOutages(sheet, body, notes, data);
    if (faults.length <= MOST_NOTES) drawNoteTexts(sheet, faults, notes);
    if (data.timers.some((timer) => sheet.shows(timer))) drawTimerKey(sheet, notes, fontSize);
  } else if (data) {
    drawLeaders(sheet, body, data, isBrief ? 'names' : 'terms');
    drawStaleLeaders(sheet, body, data);
    drawGaps(sheet, body, null, data, isBrief);
  }
  const [from, to] = [sheet.x(atUs), sheet.x(reachedUs)];
  const bottom = body.y + body.height;
  const givenUs = moment.commandsUs.filter((us) => us > 0 && us <= reachedUs);
  // With a lane for each server, the lanes show what the commands did.
  const commandsUs = givenUs.filter((us) => !notes || us < axis.main.fromUs || us > axis.main.toUs);
  return svg`${notes ? nothing : drawTrack(axis.main, body)}
    <g>${sheet.grounds}</g><g>${sheet.shapes}</g><g>${sheet.labels}</g>
    ${to > from ? svg`<rect class="ahead" x=${from} y=${body.y} width=${round(to - from)} height=${body.height + 1} />` : nothing}
    ${axis.before && drawFold(axis.before, layout, (length) => (isBrief ? ['‹'] : [`‹ ${length}`, `‹${length}`, '‹']))}
    ${axis.after && drawFold(axis.after, layout, (length) => (isBrief ? ['›'] : [`${length} ›`, `${length}›`, '›']))}
    ${lanes.map((lane) => svg`<text class="words bold" x=${MARGIN} y=${baseline(lane, fontSize)} font-size=${fontSize}>${nameOf(ui, lane.name)}</text>`)}
    ${moment.detailed && drawDetailed(moment.detailed, layout)}
    <path class="commands" d=${ticks(axis, commandsUs, bottom + 1, 3)} />
    <path class="violations" d=${ticks(axis, moment.violationsUs, body.y - 3, body.height + 7)} />
    <g class="now" transform="translate(${x} 0)"><path d="M0 4V${bottom + 3}" /><circle cy="4.5" r="4.5" /></g>`;
}

/** A cluster that starts has no leader yet. That is no outage, unless its first election fails. */
export function withoutFirstElection(data: TimelineLanes): TimelineLanes {
  const [first, ...later] = data.outages;
  const isStart =
    first?.fromUs === 0 && !data.terms.some(({ term, fromUs }) => term > 1 && fromUs < first.toUs);
  return isStart ? { ...data, outages: later } : data;
}

/** Precise enough to tell two pixels apart, and no more. */
function timeText(us: number): string {
  if (us < 1_000_000) return `${Math.floor(us / 1000)} ms`;
  return `${(us / 1_000_000).toFixed(us < 100_000_000 ? 2 : us < 1_000_000_000 ? 1 : 0)} s`;
}

/** It is placed first, so that the other labels make way for it. */
function drawTime(sheet: Sheet, { axis, notes, body, fontSize }: RunLayout, x: number, atUs: number): void {
  const { right } = axis.after ?? axis.main;
  const end = right + (notes ? MARGIN : TIME_EMS * fontSize);
  const spot = notes ? ({ x, side: 'middle' } as const) : ({ x: end - 2, side: 'end' } as const);
  sheet.label([timeText(atUs)], [{ ...spot, within: [0, end] }], notes ?? body, { look: 'time' });
}

const TIMER_KEY = { reset: 'election timer', expired: 'runs out' };

/** Says what the wedges are, at an end of the row that the other labels have left free. */
function drawTimerKey(sheet: Sheet, row: Row, fontSize: number): void {
  const { left, right } = sheet.scale;
  const [wedge, gap] = [1.6 * fontSize, fontSize];
  const widthOf = (text: string) => wedge + 6 + textWidth(translated(sheet.ui, text), fontSize);
  const width = widthOf(TIMER_KEY.reset) + gap + widthOf(TIMER_KEY.expired);
  let x = [right - width, left].find((x) => sheet.isFree({ ...row, x: x - gap, width: width + 2 * gap }));
  if (x === undefined) return;
  const y = baseline(row, fontSize);
  for (const [look, text] of Object.entries(TIMER_KEY)) {
    sheet.labels.push(svg`<path class="time-left ${look}" d="M${round(x)} ${y}v${-0.75 * fontSize}L${round(x + wedge)} ${y}Z" />
      <text class="words plain" x=${round(x + wedge + 6)} y=${y} font-size=${fontSize}>${translated(sheet.ui, text)}</text>`);
    x += widthOf(text) + gap;
  }
}

const drawTrack = ({ left, right }: TimeScale, { y, height }: Row): TemplateResult =>
  svg`<rect class="track" x=${left} y=${y} width=${right - left} height=${height} rx="5" />`;

/** A bar below the lane, where it crosses no label. */
function drawDetailed({ fromUs, toUs }: Window, { axis, body }: RunLayout): TemplateResult {
  const [left, right] = [round(xOnAxis(axis, fromUs)), round(xOnAxis(axis, toUs))];
  return svg`<rect class="detailed" x=${left} y=${body.y + body.height + 1} width=${Math.max(4, right - left)} height="3" rx="1.5" />`;
}

function drawFold(scale: TimeScale, { body, fontSize }: RunLayout, texts: (length: string) => string[]) {
  const text = texts(lengthText(scale.toUs - scale.fromUs)).find(
    (one) => textWidth(one, fontSize) < scale.right - scale.left,
  );
  return svg`${drawTrack(scale, body)}<text class="words plain middle" x=${(scale.left + scale.right) / 2} y=${baseline(body, fontSize)} font-size=${fontSize}>${text}</text>`;
}

function ticks(axis: RunAxis, timesUs: readonly number[], y: number, height: number): string {
  const places = new Set(timesUs.map((us) => Math.round(xOnAxis(axis, us))));
  return Array.from(places, (x) => `M${x} ${y}v${height}`).join('');
}
