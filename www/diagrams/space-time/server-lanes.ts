// Draws the server lanes of the space-time diagram, and the signs and texts of their events.

import { svg, type TemplateResult } from 'lit-html';
import type { LaneMark } from '../../generated/engine.ts';
import { nameOf } from '../appearance.ts';
import { round } from '../geometry.ts';
import { openSpans } from '../open-spans.ts';
import { repeat } from '../repeat.ts';
import { classes, dispatching, sortedByLook } from '../selectable.ts';
import { type Dispatch, type SpaceTimeData, termClass, type Ui } from '../types.ts';
import { drawBands } from './bands.ts';
import { baselineOf, lineAround, SIGN_RADIUS, xWithinWindow } from './layout.ts';
import { drawSign, type SignKind, signKindOf } from './markers.ts';
import type { Plan } from './plan.ts';
import type { PlacedSign } from './sign-places.ts';

/** Draws a line in the colour of its term for a follower, and a band for any other state. */
export const drawLanes = ({ lanes, frame }: SpaceTimeData, plan: Plan): TemplateResult => {
  const { layout } = plan;
  const y = new Map(frame.servers.map((s, i) => [s.id, layout.lanes[i]]));
  const byLook = new Map<string, string>();
  for (const span of openSpans(lanes.spans, frame.endUs)) {
    if (!span.up || span.role !== 'follower' || span.outage !== null) continue;
    const look = termClass(span.term);
    const [from, to] = [xWithinWindow(layout, span.fromUs), xWithinWindow(layout, span.toUs)];
    if (to > from) byLook.set(look, `${byLook.get(look) ?? ''}M${from} ${y.get(span.server)}H${to}`);
  }
  // The part of a tick that a band covers is left out.
  const commits = plan.commits.map(({ x, y, height }) => `M${x} ${y}v3.5m0 ${round(height - 7)}v3.5`);
  return svg`${sortedByLook(byLook).map(([look, d]) => svg`<path class="lane ${look}" d=${d} />`)}
    ${drawBands(plan.bands)}<path class="commits" d=${commits.join('')} />
    ${plan.inBands.map(({ band, text, box }) => svg`<text class="period-label ${band.look}" x=${round(box.x)} y=${baselineOf(box)}>${text}</text>`)}`;
};

/** Draws a line across the lanes at each event of the whole cluster. A comment changes nothing there, so it has none. */
export function drawMoments({ signs, layout, texts }: Plan): TemplateResult[] {
  const byKind = new Map<string, string>();
  for (const { mark, lane } of signs) {
    if (lane >= 0 || mark.kind === 'said') continue;
    const x = xWithinWindow(layout, mark.atUs);
    const line = lineAround([x, layout.top, x, layout.notesY - SIGN_RADIUS], texts);
    byKind.set(mark.kind, (byKind.get(mark.kind) ?? '') + line);
  }
  return sortedByLook(byKind).map(([kind, d]) => svg`<path class="across ${kind}" d=${d} />`);
}

/** The kind of a mark's sign, and its colour. */
function lookOfMark(mark: LaneMark, { lanes: { spans } }: SpaceTimeData): [SignKind, string] {
  const span = spans.findLast(({ server, fromUs }) => server === mark.server && fromUs <= mark.atUs);
  return [signKindOf(mark, spans), termClass(span?.term ?? 0)];
}

/** The texts lie above the veil of the future, which would otherwise cut one that the playhead passes. */
export const drawLabels = (
  data: SpaceTimeData,
  { labels }: Plan,
  atUs: number,
  dispatch: Dispatch,
): TemplateResult =>
  svg`<g aria-hidden="true">${labels.map(({ sign: { mark }, text, box, isLeft }) => {
    const look = classes(
      'mark-label',
      ...lookOfMark(mark, data),
      isLeft && 'left',
      mark.atUs > atUs && 'later',
    );
    return svg`<text class=${look} x=${round(isLeft ? box.x + box.width : box.x)} y=${baselineOf(box)} @click=${dispatching(dispatch, { type: 'eventSelected', seq: mark.seq })}>${text}</text>`;
  })}</g>`;

/** Draws events as signs on the lanes. Of many, the keyboard reaches those that have a text. */
export const drawMarks = (data: SpaceTimeData, plan: Plan, ui: Ui, dispatch: Dispatch): TemplateResult => {
  const draw = (sign: PlacedSign) => {
    const { mark, lane, x, y } = sign;
    const isSelected = ui.selection?.type === 'event' && ui.selection.seq === mark.seq;
    const select = dispatching(dispatch, { type: 'eventSelected', seq: mark.seq });
    const isNamed =
      plan.labels.some((one) => one.sign === sign) ||
      plan.inBands.some(({ band }) => band.lane === lane && band.span.fromUs === mark.atUs);
    const [kind, colour] = lookOfMark(mark, data);
    return svg`<g class=${classes('mark', kind, colour, isSelected && 'selected')} role="button" tabindex=${isNamed ? 0 : -1}
        aria-label="${mark.server ? nameOf(ui, mark.server) : 'Cluster'}: ${mark.text}" transform="translate(${x} ${y})" @click=${select} @keydown=${select}>
      <rect class="hit" x="-9" y="-12" width="18" height="24" />
      ${drawSign(kind)}
      <circle class="focus" r="10" />
      <title>${mark.text}</title>
    </g>`;
  };
  return svg`${repeat(plan.signs, ({ mark }) => mark.seq, draw)}`;
};
