// The layers `leaders` and `outages`: who leads the cluster, and for how long nobody does.

import { svg } from 'lit-html';
import type { OutageSpan, TimelineLanes } from '../../generated/engine.ts';
import type { Row, Sheet } from './sheet.ts';
import { drawStretches, merged, type Stretch } from './stretches.ts';
import { outageTexts, termTexts } from './words.ts';

/** One lane for all servers, as in Figure 5 of the paper. */
export function drawLeaders(sheet: Sheet, row: Row, { terms }: TimelineLanes): void {
  const stretches = terms.map((span, i): Stretch => {
    const next = terms[i + 1];
    const isLost = next !== undefined && next.fromUs === span.toUs && next.term > span.term;
    const look = span.leader !== null ? 'leader' : span.term > 0 ? 'candidate' : 'empty';
    return { ...span, look, texts: termTexts(sheet.ui, span, isLost) };
  });
  drawStretches(sheet, row, merged(sheet, stretches));
}

export const hasStaleLeader = ({ fromUs }: OutageSpan, { lanes }: TimelineLanes): boolean =>
  lanes.spans.some((span) => span.role === 'leader' && span.fromUs <= fromUs && fromUs < span.toUs);

/** The longest come first, so that they get the room for a label. */
const shownOutages = (sheet: Sheet, { outages }: TimelineLanes): OutageSpan[] =>
  outages
    .filter((outage) => sheet.shows(outage) && outage.toUs > outage.fromUs)
    .sort((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs));

const STYLE = { look: 'bad', isBold: true };
/** More labels than this never fit, and each costs a search. */
const MOST_LABELS = 20;

/** Tints the gaps in the lane of the leaders. A length that does not fit into its gap stands below it. */
export function drawGaps(sheet: Sheet, lane: Row, below: Row, data: TimelineLanes): void {
  for (const [i, outage] of shownOutages(sheet, data).entries()) {
    const box = sheet.box(outage, lane);
    sheet.tint(box, 'bad');
    if (i >= MOST_LABELS) continue;
    const texts = outageTexts(sheet.ui, outage, hasStaleLeader(outage, data));
    const middle = { x: box.x + box.width / 2, side: 'middle' } as const;
    const isInside = sheet.label(texts, [{ ...middle, within: [box.x, box.x + box.width] }], lane, STYLE);
    if (!isInside) sheet.label(texts.slice(1), [middle], below, { ...STYLE, isSmall: true });
  }
}

/** Measures each outage with a bracket. It is open where the outage goes on. */
export function drawBrackets(sheet: Sheet, row: Row, data: TimelineLanes): void {
  const { fromUs, toUs } = sheet.scale;
  let d = '';
  for (const [i, outage] of shownOutages(sheet, data).entries()) {
    const { x, width } = sheet.box(outage, row);
    const [left, right, y] = [x + 0.75, x + width - 0.75, row.y + 5];
    d += `M${left} ${y}H${right}`;
    d += outage.fromUs < fromUs ? `M${left + 5} ${y - 4}l-5 4 5 4` : `M${left} ${y - 5}v10`;
    d += outage.continues || outage.toUs > toUs ? `M${right - 5} ${y - 4}l5 4-5 4` : `M${right} ${y - 5}v10`;
    if (i >= MOST_LABELS) continue;
    const texts = outageTexts(sheet.ui, outage, hasStaleLeader(outage, data));
    sheet.label(
      texts,
      [{ x: x + width / 2, side: 'middle' }],
      { y: row.y + 12, height: row.height - 12 },
      STYLE,
    );
  }
  if (d !== '') sheet.shapes.push(svg`<path class="bracket" d=${d} />`);
}
