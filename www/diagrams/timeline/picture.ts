// Draws a timeline: a lane for each server and client, with roles, terms and operations as bands on one time axis.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { TimelineLanes } from '../../generated/engine.ts';
import type { Annotation } from '../../run/scenario/annotations.ts';
import { drawAnnotation } from '../annotations/label.ts';
import { spokenAnnotation } from '../annotations/spoken.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { configurationTexts, type MemberChange, type MemberHistory, singleChange } from '../members.ts';
import { rowsOf } from '../operation-rows.ts';
import { fitted, textWidth } from '../text-size.ts';
import type { TimelineAnnotation } from './annotations.ts';
import { baseline } from './band.ts';
import { drawClient } from './clients.ts';
import { describeTimeline, spokenAnnotations } from './description.ts';
import { drawNoteLines, drawNoteTexts, type Note, notesOf } from './faults.ts';
import {
  hasLayer,
  layOutTimeline,
  NAME_SIZE,
  outlineOf,
  type TimelineChoice,
  type TimelineLayout,
} from './layout.ts';
import { drawBrackets, drawGaps, drawLeaders, drawTerms, withinTerm } from './leaders.ts';
import { type DrawnLease, drawHandovers } from './leases.ts';
import { drawMembers, isSpelledOut, type MemberSpan, memberSpans } from './members.ts';
import { type DrawnTimer, drawServers } from './servers.ts';
import { type Row, Sheet } from './sheet.ts';

/** With a playhead, what comes after it is faint. Only the playhead is rendered again when it moves. */
export type DrawnTimeline = (playheadUs: number | null) => {
  readonly height: number;
  readonly svg: TemplateResult;
  readonly description: string;
  readonly annotations: readonly string[];
};

export interface TimelineData extends TimelineLanes {
  readonly timers: DrawnTimer[];
  readonly leases: DrawnLease[];
  /** `null` if nothing in the picture needs it. */
  readonly members: MemberHistory | null;
  /** The author's notes that show. */
  readonly annotations: readonly Annotation[];
}

export function drawTimeline(
  ui: Styled,
  choice: TimelineChoice,
  data: TimelineData,
  width: number,
): DrawnTimeline {
  const layout = layOutTimeline(ui, choice, data, width);
  const { height, axis, notes: notesRow, leaders, outages, cluster } = layout;
  const sheet = new Sheet(ui, layout.scale);
  const { notes, members } = contentOf(sheet, choice, data);
  const annotations = layout.annotations
    .filter(({ annotation }) => data.annotations.includes(annotation))
    .map((one) => ({
      ...one,
      anchor: { ...one.anchor, x: withinTerm(sheet, one.annotation.fromUs, one.anchor.x, data) },
    }));
  for (const { label, anchor } of annotations) {
    sheet.occupy(label);
    if (anchor.y < label.y) sheet.keepClear(anchor.x);
  }
  const hasCluster = leaders !== null || layout.servers.length > 0;
  drawNames(sheet, layout);
  if (axis) drawAxis(sheet, axis);
  drawNoteLines(sheet, notes, hasCluster ? cluster : { y: cluster.y, height: height - cluster.y });
  if (layout.terms) drawTerms(sheet, layout.terms, data);
  if (leaders) drawLeaders(sheet, leaders, data, layout.terms === null ? 'terms' : 'roles');
  if (notesRow && hasLayer(choice, 'leases')) drawHandovers(sheet, notesRow, cluster, data);
  for (const { members: row, ids } of layout.servers)
    if (row)
      drawMembers(
        sheet,
        row,
        members.filter(({ server }) => ids.includes(server)),
      );
  drawServers(sheet, choice, layout.servers, data);
  if (notesRow) drawNoteTexts(sheet, notes, notesRow, Math.max(1, choice.noteRows));
  if (outages && leaders) drawGaps(sheet, leaders, outages, data);
  else if (outages) drawBrackets(sheet, outages, data);
  for (const lane of layout.clients) drawClient(sheet, lane, data);

  const description = describeTimeline(ui, choice, layout, { notes, members }, data);
  const drawn = drawAnnotations(sheet, layout, annotations);
  const spoken = spokenAnnotations(
    ui,
    annotations.map(({ annotation }) => annotation),
  );
  const facts = [description, ...spoken.map((text) => `${text}.`)].join(' ');
  const label = choice.caseLabel ? `${choice.caseLabel}. ${facts}` : facts;
  const parts = svg`<g>${sheet.grounds}</g><g>${sheet.shapes}</g><g>${sheet.labels}</g>`;
  const playhead = (x: number) => svg`<g class="playhead">
    <rect class="known" x=${x} y=${cluster.y} width=${width - x} height=${height - cluster.y} /><path d="M${x} ${cluster.y}V${height}" /></g>`;
  return (atUs) => ({
    height,
    description,
    annotations: spoken,
    svg: svg`<svg class="picture time-lanes" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="img" aria-label=${label}>
      ${guard([parts], () => parts)}${atUs !== null && atUs < choice.window.toUs ? playhead(sheet.x(atUs)) : nothing}
      ${drawn.map(({ fromUs, template }) => (fromUs <= (atUs ?? Infinity) ? template : nothing))}
    </svg>`,
  });
}

function contentOf(
  sheet: Sheet,
  choice: TimelineChoice,
  data: TimelineData,
): { notes: Note[]; members: MemberSpan[] } {
  const members = data.members && hasLayer(choice, 'members') ? memberSpans(data.members, data) : [];
  const changes = (data.members?.changes ?? [])
    .filter(({ isFirst, atUs, after }) => isFirst && atUs > 0 && !isSpelledOut(sheet, members, after))
    .map((change): Note => ({ atUs: change.atUs, look: 'plain', texts: changeTexts(sheet.ui, change) }));
  return { members, notes: notesOf(sheet.ui, data, choice.window, changes) };
}

function changeTexts(ui: Styled, change: MemberChange): string[] {
  const single = singleChange(change);
  if (single === null) {
    const texts = configurationTexts(ui, { ...change.after, learners: [] });
    return change.after.outgoing.length > 0 ? [...texts, labelOf(ui, 'joint')] : texts;
  }
  const name = nameOf(ui, single.server);
  if (single.kind === 'learner')
    return [labelOf(ui, '# becomes a learner', name), `${labelOf(ui, 'learner')} ${name}`];
  return [labelOf(ui, `# ${single.kind}`, name), `${single.kind === 'removed' ? '−' : '+'}${name}`];
}

const MOST_ROWS = 4;

/** With as many rows as this run needs. */
export function fittedTo(
  ui: Styled,
  choice: TimelineChoice,
  data: TimelineData,
  width: number,
): TimelineChoice {
  const clientRows = new Map([...rowsOf(data.lanes.ops).counts].filter(([, rows]) => rows <= MOST_ROWS));
  return { ...choice, clientRows, noteRows: noteRowsFor(ui, choice, data, width) };
}

/** How many rows it takes to name all faults and changes in full. */
function noteRowsFor(ui: Styled, choice: TimelineChoice, data: TimelineData, width: number): number {
  const { scale } = outlineOf(ui, choice, width);
  const { notes } = contentOf(new Sheet(ui, scale), choice, data);
  if (notes.length === 0) return Number(hasLayer(choice, 'leases'));
  let rows = 1;
  while (rows < MOST_ROWS && !drawNoteTexts(new Sheet(ui, scale), notes, { y: 0, height: 0 }, rows))
    rows += 1;
  return rows;
}

/** Call it last, because the lines leave a gap at each text. */
function drawAnnotations(
  sheet: Sheet,
  { servers, clients }: TimelineLayout,
  all: readonly TimelineAnnotation[],
) {
  return all.map(({ annotation, label, anchor: { x, y } }) => {
    // A follower has only a line at the bottom of its lane.
    const lane = [...servers, ...clients].find((one) => one.y === y && y > label.y);
    const end = { x, y: lane && sheet.isFree({ ...lane, x, width: 1 }) ? y + lane.height : y };
    const start = { x, y: y < label.y ? label.y : label.y + label.height };
    const others = all.map((other) => other.label).filter((other) => other !== label);
    const pointer = lineWithGaps([start, end], [...sheet.texts, ...others]);
    return {
      fromUs: annotation.fromUs,
      template: drawAnnotation(label, spokenAnnotation(annotation, sheet.ui), pointer),
    };
  });
}

function drawNames(sheet: Sheet, { leaders, servers, clients, heading, scale }: TimelineLayout): void {
  const write = (name: string, row: Row, room: number) => {
    const text = fitted([name], room, NAME_SIZE, true);
    sheet.occupy({ x: 0, y: row.y, height: row.height, width: textWidth(text, NAME_SIZE, true) + 4 });
    sheet.labels.push(
      svg`<text class="words bold" x="0" y=${baseline(row, NAME_SIZE)} font-size=${NAME_SIZE}>${text}</text>`,
    );
  };
  for (const lane of [...(leaders ? [leaders] : []), ...servers, ...clients])
    if (lane.name !== '') write(lane.name, lane.members ?? lane, scale.left - 6);
  if (heading) write(heading.name, heading, sheet.scale.right);
}

const [MS, SECOND, MINUTE] = [1000, 1_000_000, 60_000_000];
/** The least distance between two times on the axis. */
const TICK_DISTANCE = { narrow: 64, wide: 96 };

function drawAxis(sheet: Sheet, row: Row): void {
  const { fromUs, toUs, left, right } = sheet.scale;
  const distance = sheet.isNarrow ? TICK_DISTANCE.narrow : TICK_DISTANCE.wide;
  const leastUs = Math.max(1, ((toUs - fromUs) * distance) / Math.max(1, right - left));
  const base = leastUs > MINUTE / 3 ? MINUTE : MS;
  const power = base * 10 ** Math.floor(Math.log10(Math.max(leastUs / base, base === MINUTE ? 1 : 0)));
  const step = power * ([1, 2, 5].find((n) => n * power >= leastUs) ?? 10);
  const [unitUs, unit] =
    base === MINUTE ? [MINUTE, 'min'] : toUs > SECOND && step >= 100 * MS ? [SECOND, 's'] : [MS, 'ms'];
  let d = '';
  for (let n = Math.ceil(fromUs / step); n * step <= toUs; n += 1) {
    const x = sheet.x(n * step);
    const text = n === 0 ? '0' : `${Number(((n * step) / unitUs).toFixed(3))} ${unit}`;
    const half = textWidth(text, sheet.fontSize - 1) / 2;
    // A time at an edge would have to move away from its tick.
    if (x + half > right || (x - half < 0 && n > 0)) continue;
    const spot = { x, side: 'middle', within: [0, right] } as const;
    if (sheet.label([text], [spot], { y: row.y, height: 14 }, { look: 'plain', isSmall: true }))
      d += `M${x} ${row.y + 15}v4`;
  }
  sheet.grounds.push(svg`<path class="ticks" d=${d} />`);
}
