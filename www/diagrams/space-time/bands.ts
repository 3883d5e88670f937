// Draws the periods in which a server is not a plain follower as bands on its lane, with the looks and words of the timeline.

import { svg, type TemplateResult } from 'lit-html';
import type { LaneSpan } from '../../generated/engine.ts';
import { labelOf, type Styled, translated } from '../appearance.ts';
import { type Box, round, type SpaceTimeLayout, xOf } from '../geometry.ts';
import { openSpans } from '../open-spans.ts';
import { sortedByLook } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { spanTexts } from '../timeline/words.ts';
import { type SpaceTimeData, termClass } from '../types.ts';
import type { DrawnArrow } from './arrows.ts';
import { FONT_SIZE, SIGN_RADIUS, textBox, xWithinWindow } from './layout.ts';
import { OUTAGES } from './markers.ts';

export interface Band {
  readonly span: LaneSpan;
  readonly lane: number;
  readonly look: string;
  readonly box: Box;
}

export interface BandLabel {
  readonly band: Band;
  readonly text: string;
  readonly box: Box;
}

/** Neighbouring bands never touch. */
const bandHeight = ({ pitch }: SpaceTimeLayout): number => Math.min(pitch >= 36 ? 18 : 14, pitch - 2);

function lookOf({ up, removed, outage, role, term }: LaneSpan): string | null {
  if (outage !== null) return `${outage} ${termClass(up && role === 'leader' ? term : 0)}`;
  if (!up) return removed ? 'down removed' : 'down';
  return role === 'follower' ? null : `${role} ${termClass(term)}`;
}

export function bandsOf({ lanes, frame }: SpaceTimeData, layout: SpaceTimeLayout): Band[] {
  const height = bandHeight(layout);
  const bands: Band[] = [];
  for (const span of openSpans(lanes.spans, frame.endUs)) {
    const look = lookOf(span);
    const [from, to] = [xWithinWindow(layout, span.fromUs), xWithinWindow(layout, span.toUs)];
    if (look === null || to <= from) continue;
    const lane = frame.servers.findIndex(({ id }) => id === span.server);
    const y = round((layout.lanes[lane] as number) - height / 2);
    bands.push({ span, lane, look, box: { x: from, y, width: round(to - from), height } });
  }
  return bands;
}

/** The layout with lanes that are as thick as their bands, and as the bars of the clients. */
export function withBands(layout: SpaceTimeLayout, bands: readonly Band[]): SpaceTimeLayout {
  const byLane = layout.lanes.map((): Box[] => []);
  for (const { lane, box } of bands) byLane[lane]?.push(box);
  const edgeAt = (lane: number, x: number): number => {
    if ((layout.lanes[lane] as number) > layout.notesY) return layout.barHeight / 2;
    for (const box of byLane[lane] ?? [])
      if (x >= box.x - 0.1 && x <= box.x + box.width + 0.1) return box.height / 2;
    return 0;
  };
  return { ...layout, edgeAt };
}

function textsOf(span: LaneSpan, ui: Styled): string[] {
  if (span.outage === 'prepared' || span.outage === 'blocked') return [translated(ui, OUTAGES[span.outage])];
  const texts = spanTexts(ui, span);
  if (texts.length < 4) return texts;
  // The second and the last text have the term as a bare number, which could be an index here.
  const [full = '', , ofTerm = ''] = texts;
  return [span.role === 'leader' ? labelOf(ui, 'leader, term #', span.term) : full, ofTerm];
}

/** A band's text moves at most this far from the band's start, to clear the messages that began it. */
const FARTHEST_START = 90;

/** Where messages cross the beginning of a band, from left to right. */
function earlyCrossings(
  { span, box }: Band,
  arrows: readonly DrawnArrow[],
  { scale }: SpaceTimeLayout,
): number[] {
  const farthest = xOf(scale, span.fromUs) + FARTHEST_START;
  const y = box.y + box.height / 2;
  const crossings: number[] = [];
  if (farthest < box.x) return crossings;
  for (const { ends, isCalm } of arrows) {
    if (isCalm || (ends[1] - y) * (ends[3] - y) >= 0) continue;
    const x = ends[0] + ((ends[2] - ends[0]) * (y - ends[1])) / (ends[3] - ends[1]);
    if (x < farthest) crossings.push(x);
  }
  return crossings.sort((a, b) => a - b);
}

/** Names each band in its first stretch that has room between the signs. A text ends before the time `toldUs`. */
export function bandLabels(
  bands: readonly Band[],
  signs: readonly { readonly lane: number; readonly x: number }[],
  arrows: readonly DrawnArrow[],
  layout: SpaceTimeLayout,
  toldUs: number,
  ui: Styled,
): BandLabel[] {
  const labels: BandLabel[] = [];
  for (const band of bands) {
    const { x, y, width, height } = band.box;
    if (height < FONT_SIZE || width < 3 * FONT_SIZE) continue;
    const end = Math.min(xOf(layout.scale, toldUs), x + width) - 2;
    const stretches: { from: number; to: number }[] = [];
    let from = x + 6;
    for (const sign of signs) {
      if (sign.lane !== band.lane || sign.x > end + SIGN_RADIUS) continue;
      stretches.push({ from, to: sign.x - SIGN_RADIUS - 1 });
      from = Math.max(from, sign.x + SIGN_RADIUS + 3);
    }
    stretches.push({ from, to: end });
    const crossings = earlyCrossings(band, arrows, layout);
    for (const text of textsOf(band.span, ui)) {
      const needed = textWidth(text, FONT_SIZE, true);
      const clear = stretches.map(({ from, to }) => {
        let start = from;
        for (const crossing of crossings)
          if (crossing < start + needed) start = Math.max(start, crossing + 8);
        return { from: start, to };
      });
      const free = [...clear, ...stretches].find((one) => one.to - one.from >= needed);
      if (!free) continue;
      labels.push({ band, text, box: textBox(free.from, y + height / 2, needed) });
      break;
    }
  }
  return labels;
}

/** All bands of one look are one path, because a long window can have hundreds. */
export function drawBands(bands: readonly Band[]): TemplateResult[] {
  const byLook = new Map<string, string>();
  for (const { look, box } of bands) {
    const { x, y, width, height } = box;
    const r = round(Math.min(3, width / 2));
    const [across, down] = [round(width - 2 * r), round(height - 2 * r)];
    const d = `M${round(x + r)} ${y}h${across}q${r} 0 ${r} ${r}v${down}q0 ${r} ${-r} ${r}h${-across}q${-r} 0 ${-r} ${-r}v${-down}q0 ${-r} ${r} ${-r}z`;
    byLook.set(look, (byLook.get(look) ?? '') + d);
  }
  return sortedByLook(byLook).map(([look, d]) => svg`<path class="period ${look}" d=${d} />`);
}
