// Draws the highlights over the space-time diagram: the messages that led to the selected one, and the events involved
// in a violation.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import type { Highlight } from '../../run/explain/violations.ts';
import { nameOf } from '../appearance.ts';
import { type Box, round, type SpaceTimeLayout, xOf } from '../geometry.ts';
import { type Arrow, arrowAt, arrowCount, ROW_LENGTH } from '../message-rows.ts';
import { classes, dispatching } from '../selectable.ts';
import type { Dispatch, Selection, SpaceTimeData, Ui } from '../types.ts';
import { arrowEnds, head } from './arrows.ts';
import { type Ends, lineAround } from './layout.ts';

/** Draws the selected message, the messages that led to it, and the time between them on the lanes. */
export const selectedArrows = (
  { arrows: rows, frame, chain }: SpaceTimeData,
  layout: SpaceTimeLayout,
  selection: Selection | null,
  texts: readonly Box[],
): TemplateResult | typeof nothing => {
  if (chain.size === 0 || (selection?.type !== 'message' && selection?.type !== 'event')) return nothing;
  const causes: Arrow[] = [];
  for (let i = 0; i < arrowCount(rows); i += 1) {
    if (chain.has(rows[i * ROW_LENGTH] as number)) causes.push(arrowAt(rows, i));
  }
  const isSelected = (arrow: Arrow): boolean => selection.type === 'message' && arrow.id === selection.id;
  const [selected] = causes.filter(isSelected);
  const others = causes
    .filter((arrow) => !isSelected(arrow))
    .map((arrow) => arrowEnds(arrow, layout, frame.endUs));
  const pauses = causes.slice(1).flatMap((arrow, i) => pauseBetween(causes[i] as Arrow, arrow, layout));
  const ends = selected && arrowEnds(selected, layout, frame.endUs);
  return svg`<g class="inert" clip-path="url(#space-time-window)">
    <path class="chain" d=${[...others, ...pauses].map((one) => lineAround(one, texts)).join('')} />
    <path class="selected-head" d=${others.map((other) => head(other, 7)).join('')} />
    ${ends ? svg`<path class="selected-arrow" d=${lineAround(ends, texts)} /><path class="selected-head" d=${head(ends, 9)} />` : nothing}</g>`;
};

/** The line along a lane from one message's arrival to the sending of the next. */
function pauseBetween(previous: Arrow, next: Arrow, { scale, lanes }: SpaceTimeLayout): Ends[] {
  if (previous.to !== next.from || previous.endUs > next.sentUs) return [];
  const y = lanes[next.from] as number;
  return [[xOf(scale, previous.endUs), y, xOf(scale, next.sentUs), y]];
}

/** The events in the window that are involved in a violation. */
export function violationPlaces({ servers, clients }: Frame, layout: SpaceTimeLayout, { places }: Highlight) {
  const { scale, lanes, notesY } = layout;
  const names = [...servers, ...clients].map(({ id }) => id);
  const visible = places.filter(({ atUs }) => atUs >= scale.fromUs && atUs <= scale.toUs);
  return visible.map(({ seq, atUs, name }) => {
    const lane = name === null ? -1 : names.indexOf(name);
    return { seq, name, lane, x: round(xOf(scale, atUs)), y: lanes[lane] ?? notesY };
  });
}

/** Circles the events involved in a violation. */
export const drawViolationEvents = (
  places: ReturnType<typeof violationPlaces>,
  { selection, appearance }: Ui,
  dispatch: Dispatch,
): TemplateResult[] =>
  places.map(({ seq, name, x, y }) => {
    const select = dispatching(dispatch, { type: 'eventSelected', seq });
    const isSelected = selection?.type === 'event' && selection.seq === seq;
    return svg`<g class=${classes('violation-event', isSelected && 'selected')} role="button" tabindex="0" aria-label="${name ? nameOf({ appearance }, name) : 'Cluster'}: involved in the violation" transform="translate(${x} ${y})"
        @click=${select} @keydown=${select}><circle class="outline" r="8" /><circle class="focus" r="11" /><title>Evidence of the violation</title></g>`;
  });
