// The layers `leaders` and `outages`: who leads the cluster, and for how long nobody does.

import { svg } from 'lit-html';
import { filledIn } from '../../base/translations/phrase.ts';
import type { LaneSpan, OutageSpan, TermSpan, TimelineLanes } from '../../generated/engine.ts';
import { labelOf, nameOf, translated } from '../appearance.ts';
import { type Box, clamp, round, type Window } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';
import type { Row, Sheet } from './sheet.ts';
import { drawStretches, merged, type Stretch } from './stretches.ts';
import { outageTexts, type TermLack, termTexts } from './words.ts';

/** Whether the next term begins before this one has had a working leader. */
const isLostTerm = ({ leader, toUs, term }: TermSpan, { terms }: TimelineLanes): boolean =>
  leader === null && terms.some((next) => next.fromUs === toUs && next.term > term);

/**
 * Whether a server wears the crown in a period without a working leader. The winner that ends the period does not count, because its
 * followers are about to hear from it.
 */
export function hasIdleLeader({ fromUs, toUs }: Window, { lanes, terms }: TimelineLanes): boolean {
  const next = terms.find((span) => span.fromUs === toUs && span.leader !== null);
  return lanes.spans.some(
    (span) =>
      span.role === 'leader' &&
      span.fromUs <= toUs &&
      fromUs < span.toUs &&
      (span.term !== next?.term || span.fromUs <= fromUs),
  );
}

export function lackOfTerm(span: TermSpan, data: TimelineLanes): TermLack {
  if (!isLostTerm(span, data)) return null;
  return hasIdleLeader(span, data) ? 'no working leader' : 'no leader';
}

/** A narrower election would look like a flaw at the edge of the next band. */
const LEAST_ELECTION = 3;

/** One lane for all servers, as in Figure 5 of the paper. */
export function drawLeaders(
  sheet: Sheet,
  row: Row,
  data: TimelineLanes,
  labels: 'terms' | 'roles' | 'names',
): void {
  const stretches = data.terms.map((span): Stretch => {
    const look = span.leader !== null ? 'leader' : span.term > 0 ? 'candidate' : 'empty';
    if (labels === 'names' && look !== 'empty')
      return {
        ...span,
        look,
        texts: [span.leader === null ? labelOf(sheet.ui, 'election') : nameOf(sheet.ui, span.leader)],
      };
    return { ...span, look, texts: termTexts(sheet.ui, span, lackOfTerm(span, data), labels === 'terms') };
  });
  const isVisible = (one: Stretch) => one.look !== 'candidate' || sheet.box(one, row).width >= LEAST_ELECTION;
  drawStretches(sheet, row, merged(sheet, stretches).filter(isVisible));
}

/** The periods of a leader that no majority follows any more, or ever did, for as long as it has its crown. */
export function staleLeaders(data: TimelineLanes): LaneSpan[] {
  const stale: LaneSpan[] = [];
  for (const span of data.lanes.spans) {
    if (span.role !== 'leader') continue;
    const own = data.terms.findLast(({ term }) => term === span.term);
    if (!own || (own.leader === null && !isLostTerm(own, data))) continue;
    const fromUs = own.leader === null ? span.fromUs : own.toUs;
    if (fromUs < span.toUs) stale.push({ ...span, fromUs });
  }
  return stale;
}

/** Draws each stale leader as a thin bar above the lane. */
export function drawStaleLeaders(sheet: Sheet, row: Row, data: TimelineLanes): void {
  for (const span of staleLeaders(data).filter((one) => sheet.shows(one)))
    sheet.band(sheet.box(span, { y: row.y - 4, height: 3 }), {
      look: 'leader thin',
      term: span.term,
      texts: [],
    });
}

/** One term, or several that are too short to have a number each. */
interface TermRange extends Window {
  readonly first: number;
  readonly last: number;
}

const numbersOf = ({ first, last }: TermRange): string => (first === last ? `${first}` : `${first}–${last}`);

/** The least space between two numbers. */
const TERM_GAP = 6;

/** Where the numbers of a range begin and end. They may be wider than its bracket. */
function numbersExtent(sheet: Sheet, range: TermRange): { left: number; right: number } {
  const width = textWidth(numbersOf(range), sheet.onlySize ?? sheet.fontSize, true);
  const middle = (sheet.x(range.fromUs) + sheet.x(range.toUs)) / 2;
  const left = clamp(middle - width / 2, sheet.scale.left, sheet.scale.right - width);
  return { left, right: left + width };
}

function termRanges(sheet: Sheet, data: TimelineLanes): TermRange[] {
  const terms: TermSpan[] = [];
  for (const span of data.terms.filter((one) => one.term > 0 && sheet.shows(one))) {
    const last = terms.at(-1);
    if (last?.term === span.term) last.toUs = span.toUs;
    else terms.push({ ...span });
  }
  const ranges: TermRange[] = [];
  for (const { term, fromUs, toUs } of terms) {
    let range = { first: term, last: term, fromUs, toUs };
    for (let before = ranges.at(-1); before; before = ranges.at(-1)) {
      if (numbersExtent(sheet, before).right + TERM_GAP <= numbersExtent(sheet, range).left) break;
      range = {
        first: Math.min(before.first, range.first),
        last: Math.max(before.last, range.last),
        fromUs: before.fromUs,
        toUs,
      };
      ranges.pop();
    }
    ranges.push(range);
  }
  return ranges;
}

/** Puts a bracket over the election and the leader of each term. */
export function drawTerms(sheet: Sheet, row: Row, data: TimelineLanes): void {
  const ranges = termRanges(sheet, data);
  const above = { y: row.y, height: row.height - 9 };
  for (const [i, range] of ranges.entries()) {
    const { first, last } = range;
    const { x, width } = sheet.box(range, row);
    const look = termClass(first === last ? first : 0);
    const inset = Math.min(1.5, width / 2);
    const d = `M${round(x + inset)} ${row.y + row.height - 3}v-4h${round(width - 2 * inset)}v4`;
    sheet.shapes.push(svg`<path class="extent ${look}" d=${d} />`);
    const next = ranges[i + 1];
    const right = Math.min(x + width, next ? numbersExtent(sheet, next).left - TERM_GAP : Infinity);
    const words =
      first === last ? labelOf(sheet.ui, 'term #', first) : labelOf(sheet.ui, 'terms #–#', first, last);
    const spot = { x: x + width / 2, side: 'middle' } as const;
    const style = { look: `of-term ${look}`, isBold: true };
    if (!sheet.label([words], [{ ...spot, within: [x, right] }], above, style))
      sheet.label([numbersOf(range)], [spot], above, style);
  }
}

/** How far a note's line keeps from the start of the next term. */
const NOTE_MARGIN = 6;

/** Where a note points. One at the very end of a term would seem to be about the next, so it moves a little into its own. */
export function withinTerm(sheet: Sheet, atUs: number, x: number, { terms }: TimelineLanes): number {
  const i = terms.findIndex(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
  const [own, next] = [terms[i], terms[i + 1]];
  if (!own || !next || own.term === next.term) return x;
  const { x: left, width } = sheet.box(own, { y: 0, height: 0 });
  return round(Math.min(x, left + Math.max(width / 2, width - NOTE_MARGIN)));
}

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
      texts: shown.length > MOST_LABELS ? [] : outageTexts(sheet.ui, outage, hasIdleLeader(outage, data)),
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

/** A length alone means nothing to a newcomer. */
function withNamedOutage([sentence, length]: readonly string[], { ui }: Sheet, isBrief: boolean): string[] {
  if (!sentence || !length) return [];
  const short = [translated(ui, 'outage'), length];
  return isBrief ? short : [sentence, filledIn(translated(ui, '# outage'), length), ...short];
}

/** Tints the gaps in the lane of the leaders. A length that does not fit into its gap is on a tab below it. */
export function drawGaps(
  sheet: Sheet,
  lane: Row,
  below: Row | null,
  data: TimelineLanes,
  isBrief = false,
): void {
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
        sheet.ui.appearance ? texts : withNamedOutage(texts, sheet, isBrief),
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
