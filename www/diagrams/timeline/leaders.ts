// The layers `leaders` and `outages`: who leads the cluster, and for how long nobody does.

import { svg } from 'lit-html';
import type { OutageSpan, TermSpan, TimelineLanes } from '../../generated/engine.ts';
import { labelOf } from '../appearance.ts';
import { type Box, round } from '../geometry.ts';
import { termClass } from '../types.ts';
import type { Row, Sheet } from './sheet.ts';
import { drawStretches, merged, type Stretch } from './stretches.ts';
import { outageTexts, termTexts } from './words.ts';

/** Whether the next term begins before this one has had a working leader. */
export const isLostTerm = ({ leader, toUs, term }: TermSpan, { terms }: TimelineLanes): boolean =>
  leader === null && terms.some((next) => next.fromUs === toUs && next.term > term);

/** A narrower election would look like a flaw at the edge of the next band. */
const LEAST_ELECTION = 3;

/** One lane for all servers, as in Figure 5 of the paper. */
export function drawLeaders(sheet: Sheet, row: Row, data: TimelineLanes, withTerms: boolean): void {
  const stretches = data.terms.map((span): Stretch => {
    const look = span.leader !== null ? 'leader' : span.term > 0 ? 'candidate' : 'empty';
    return { ...span, look, texts: termTexts(sheet.ui, span, isLostTerm(span, data), withTerms) };
  });
  const isVisible = (one: Stretch) => one.look !== 'candidate' || sheet.box(one, row).width >= LEAST_ELECTION;
  drawStretches(sheet, row, merged(sheet, stretches).filter(isVisible));
}

/** A narrower term has no room for its number. */
const LEAST_TERM = 14;

/** Puts a bracket over the election and the leader of each term. */
export function drawTerms(sheet: Sheet, row: Row, data: TimelineLanes): void {
  const terms: TermSpan[] = [];
  for (const span of data.terms.filter((one) => one.term > 0 && sheet.shows(one))) {
    const last = terms.at(-1);
    if (last?.term === span.term) last.toUs = span.toUs;
    else terms.push({ ...span });
  }
  for (const span of terms) {
    const { x, width } = sheet.box(span, row);
    if (width < LEAST_TERM) continue;
    const look = termClass(span.term);
    const d = `M${round(x + 1.5)} ${row.y + row.height - 3}v-4h${round(width - 3)}v4`;
    sheet.shapes.push(svg`<path class="extent ${look}" d=${d} />`);
    const texts = [labelOf(sheet.ui, 'term #', span.term), String(span.term)];
    const spot = { x: x + width / 2, side: 'middle', within: [x, x + width] } as const;
    sheet.label(
      texts,
      [spot],
      { y: row.y, height: row.height - 9 },
      { look: `of-term ${look}`, isBold: true },
    );
  }
}

export const hasStaleLeader = ({ fromUs }: OutageSpan, { lanes }: TimelineLanes): boolean =>
  lanes.spans.some((span) => span.role === 'leader' && span.fromUs <= fromUs && fromUs < span.toUs);

interface PlacedOutage {
  readonly outage: OutageSpan;
  readonly box: Box;
  /** The room between its neighbours. A label that reached beyond it could be taken for theirs. */
  readonly within: readonly [left: number, right: number];
  readonly texts: readonly string[];
}

/** Among more outages than this, nobody could tell which one a length belongs to. */
const MOST_LABELS = 20;

/** The longest come first, so that they get the room for a label. */
function placeOutages(sheet: Sheet, row: Row, data: TimelineLanes): PlacedOutage[] {
  const shown = data.outages.filter((outage) => sheet.shows(outage) && outage.toUs > outage.fromUs);
  const placed = shown.map((outage, i): PlacedOutage => {
    const [before, after] = [shown[i - 1], shown[i + 1]];
    return {
      outage,
      box: sheet.box(outage, row),
      within: [before ? sheet.x(before.toUs) : 0, after ? sheet.x(after.fromUs) : sheet.scale.right],
      texts: shown.length > MOST_LABELS ? [] : outageTexts(sheet.ui, outage, hasStaleLeader(outage, data)),
    };
  });
  const lengthOf = ({ outage }: PlacedOutage) => outage.toUs - outage.fromUs;
  return placed.sort((a, b) => lengthOf(b) - lengthOf(a));
}

const STYLE = { look: 'bad', isBold: true };

/** One label for outages that are too many to have their own. */
function nameCrowd(sheet: Sheet, row: Row, placed: readonly PlacedOutage[]): void {
  if (placed.length <= MOST_LABELS) return;
  const spot = { x: (sheet.scale.left + sheet.scale.right) / 2, side: 'middle' } as const;
  sheet.label([labelOf(sheet.ui, 'many outages')], [spot], row, STYLE);
}

/** Tints the gaps in the lane of the leaders. A length that does not fit into its gap is on a tab below it. */
export function drawGaps(sheet: Sheet, lane: Row, below: Row | null, data: TimelineLanes): void {
  const placed = placeOutages(sheet, lane, data);
  if (below) nameCrowd(sheet, below, placed);
  for (const { box, within, texts } of placed) {
    sheet.tint(box, 'bad');
    const middle = { x: box.x + box.width / 2, side: 'middle' } as const;
    const inside = [box.x, box.x + box.width] as const;
    // Without a row below, the length also moves out of the way of the election that ends the gap.
    const spots = [middle, ...(below ? [] : [{ x: box.x + 3, side: 'start' } as const])];
    if (
      sheet.label(
        texts,
        spots.map((spot) => ({ ...spot, within: inside })),
        lane,
        STYLE,
      )
    )
      continue;
    if (!below) continue;
    const label = sheet.label(texts.slice(1), [{ ...middle, within }], below, { ...STYLE, isSmall: true });
    if (label) sheet.tint({ ...below, x: round(label.x), width: round(label.width) }, 'bad');
  }
}

/** Tints each outage across all lanes, and writes its length below them. */
export function drawOutages(sheet: Sheet, lanes: Row, below: Row, data: TimelineLanes): void {
  const placed = placeOutages(sheet, lanes, data);
  nameCrowd(sheet, below, placed);
  for (const { box, within, texts } of placed) {
    sheet.tint(box, 'bad');
    // The time stands below the playhead, which is at the end of an outage that goes on.
    const spots = [
      { x: box.x + box.width / 2, side: 'middle', within },
      { x: box.x + box.width - 2.2 * sheet.fontSize, side: 'end', within },
    ] as const;
    sheet.label(texts, spots, below, { look: 'bad' });
  }
}

/** Measures each outage with a bracket. It is open where the outage goes on. */
export function drawBrackets(sheet: Sheet, row: Row, data: TimelineLanes): void {
  const { fromUs, toUs } = sheet.scale;
  const below = { y: row.y + 12, height: row.height - 12 };
  let d = '';
  const placed = placeOutages(sheet, row, data);
  for (const { outage, box, within, texts } of placed) {
    const [left, right, y] = [round(box.x + 0.75), round(box.x + box.width - 0.75), row.y + 5];
    d += `M${left} ${y}H${right}`;
    d += outage.fromUs < fromUs ? `M${left + 5} ${y - 4}l-5 4 5 4` : `M${left} ${y - 5}v10`;
    d += outage.continues || outage.toUs > toUs ? `M${right - 5} ${y - 4}l5 4-5 4` : `M${right} ${y - 5}v10`;
    sheet.label(texts, [{ x: box.x + box.width / 2, side: 'middle', within }], below, STYLE);
  }
  if (d !== '') sheet.shapes.push(svg`<path class="bracket" d=${d} />`);
  nameCrowd(sheet, below, placed);
}
