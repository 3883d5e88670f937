// Says what the arrows are: a request once for all its receivers, the votes for a candidate, each refusal, and each loss.

import { svg, type TemplateResult } from 'lit-html';
import { KINDS, MESSAGES, type PacketKind } from '../../generated/engine.ts';
import { labelOf, nameOf } from '../appearance.ts';
import { type Box, clamp, overlap, round } from '../geometry.ts';
import type { Arrow } from '../message-rows.ts';
import { grown } from '../segments.ts';
import { textWidth } from '../text-size.ts';
import { messageColour, type SpaceTimeData, type Ui } from '../types.ts';
import { type DrawnArrow, isLost, TIP_RADIUS } from './arrows.ts';
import type { Band } from './bands.ts';
import { costOf, isFree, type Surroundings } from './labels.ts';
import { baselineOf, FONT_SIZE, textBox } from './layout.ts';

/** The messages that share a label. */
export interface NamedArrows {
  readonly arrows: readonly DrawnArrow[];
  /** The ways to write its label, the fullest first. A text can have two lines. */
  readonly texts: readonly string[];
}

export interface MessageLabel {
  readonly text: string;
  readonly box: Box;
  readonly look: string;
}

/** The most groups of messages that are labelled. More labels would hide the arrows. */
const MOST_NAMED = 40;

const kindOf = ({ kind }: Arrow): PacketKind => KINDS[kind] as PacketKind;

const isGrantedVote = (arrow: Arrow): boolean =>
  !arrow.refused && /^(RequestVoteReply|PreVoteReply|Vote)$/.test(kindOf(arrow));

/** A pause of this many pixels between messages ends a burst. */
const BURST_GAP = 24;

/** The arrows that would share a label, in the order in which they were sent. */
function groupsOf(arrows: readonly DrawnArrow[]): DrawnArrow[][] {
  const groups = new Map<string, DrawnArrow[]>();
  /** Two-phase commit has no terms, so each transaction's votes are told apart by the request before them. */
  const preparedUs = new Map<number, number>();
  for (const drawn of arrows) {
    const { from, to, sentUs, kind, entries, refused, copy, term, id } = drawn.arrow;
    if (kindOf(drawn.arrow) === 'Prepare') preparedUs.set(from, sentUs);
    let key = `${from} ${sentUs} ${kind} ${entries}`;
    if (refused) key = `refusal ${id}`;
    else if (isGrantedVote(drawn.arrow)) key = `votes ${to} ${kind} ${term} ${preparedUs.get(to)}`;
    else if (MESSAGES[kindOf(drawn.arrow)].isReply) continue;
    if (!copy) groups.set(key, [...(groups.get(key) ?? []), drawn]);
  }
  return [...groups.values()];
}

/** The last burst of messages that begins by `untilUs`, such as one election. Heartbeats do not count. */
function latestBurst(arrows: readonly DrawnArrow[], untilUs: number): DrawnArrow[] {
  let burst: DrawnArrow[] = [];
  let right = -Infinity;
  for (const drawn of arrows) {
    if (drawn.isCalm) continue;
    const [x1, , x2] = drawn.ends;
    if (x1 > right + BURST_GAP) {
      if (burst.length > 0 && drawn.arrow.sentUs > untilUs) break;
      burst = [];
    }
    burst.push(drawn);
    right = Math.max(right, x2);
  }
  return burst;
}

/** All groups, or if they are too many, those of the latest burst. In a large election, only its requests fit. */
function groupsToName(arrows: readonly DrawnArrow[], untilUs: number) {
  const all = groupsOf(arrows);
  if (all.length <= MOST_NAMED) return { groups: all, isPartial: false };
  const latest = groupsOf(latestBurst(arrows, untilUs));
  const requests = latest.filter(([first]) => !first?.arrow.refused);
  const groups = [latest, requests].find(({ length }) => length <= MOST_NAMED) ?? [];
  return { groups, isPartial: arrows.some(({ isCalm }) => !isCalm) };
}

/** `isPartial` says that the window has too many messages to label them all. */
export function namedArrows(
  arrows: readonly DrawnArrow[],
  { wordsOf, frame }: SpaceTimeData,
  ui: Ui,
  untilUs: number,
): { readonly named: NamedArrows[]; readonly isPartial: boolean } {
  if (!wordsOf) return { named: [], isPartial: false };
  const { groups, isPartial } = groupsToName(arrows, untilUs);
  const named: { arrows: DrawnArrow[]; texts: readonly string[] }[] = [];
  for (const group of groups) {
    const { arrow } = group[0] as DrawnArrow;
    const texts = wordsOf(arrow.seq);
    // A leader sends an entry to each follower when that one is ready.
    const same = named.findLast(
      ({ arrows: [first], texts: [text] }) =>
        text === texts[0] && first?.arrow.from === arrow.from && arrow.sentUs <= first.arrow.endUs,
    );
    if (same && !MESSAGES[kindOf(arrow)].isReply) same.arrows.push(...group);
    else if (texts.length > 0) named.push({ arrows: group, texts });
  }
  const nameOfLane = (lane: number): string =>
    nameOf(ui, [...frame.servers, ...frame.clients][lane]?.id ?? '');
  return { named: named.map((group) => ({ ...group, texts: withEnds(group, nameOfLane, ui) })), isPartial };
}

/** Among other arrows, a label must say whose it is: who has voted, or which single server is asked. */
function withEnds(
  { arrows, texts }: NamedArrows,
  nameOfLane: (lane: number) => string,
  ui: Ui,
): readonly string[] {
  const { arrow } = arrows[0] as DrawnArrow;
  const [text = ''] = texts;
  if (arrow.refused) return texts;
  if (isGrantedVote(arrow)) {
    const voters = [...new Set(arrows.map((one) => one.arrow.from))].sort((a, b) => a - b);
    return [labelOf(ui, '#: #', voters.map(nameOfLane).join(', '), text), text];
  }
  if (arrows.every((one) => isLost(one.arrow))) return [labelOf(ui, '#: #', text, labelOf(ui, 'lost')), text];
  return arrows.length === 1 ? [`${text} → ${nameOfLane(arrow.to)}`, text] : texts;
}

/** A request with a label does not recede, even if it is a heartbeat. Nor do the replies to it, or what is refused. */
export function withNamedInFront(arrows: readonly DrawnArrow[], named: readonly NamedArrows[]): DrawnArrow[] {
  const asked = new Set(named.flatMap((group) => group.arrows));
  const arrivals = new Set(
    [...asked].flatMap(({ arrow }) =>
      MESSAGES[kindOf(arrow)].isReply ? [] : `${arrow.to} ${arrow.from} ${arrow.endUs}`,
    ),
  );
  const refusals = new Set(
    arrows.flatMap(({ arrow }) => (arrow.refused ? `${arrow.to} ${arrow.from} ${arrow.sentUs}` : [])),
  );
  const isInvolved = ({ from, to, sentUs, endUs }: Arrow): boolean =>
    arrivals.has(`${from} ${to} ${sentUs}`) || refusals.has(`${from} ${to} ${endUs}`);
  return arrows.map((one) =>
    one.isCalm && (asked.has(one) || isInvolved(one.arrow)) ? { ...one, isCalm: false } : one,
  );
}

/** What it costs to stand one lane further from the sender, to take two lines, and to use a shorter text. */
const COST = { further: 5, wrapped: 2, shorter: 24 };

const isVote = ({ arrows: [first] }: NamedArrows): boolean =>
  first !== undefined && isGrantedVote(first.arrow);
const isRequest = (group: NamedArrows): boolean => !isVote(group) && !group.arrows[0]?.arrow.refused;

/** The lost messages that share the label “lost”: those of one request, and those whose crosses are close together. */
function lossesOf(named: readonly NamedArrows[]): DrawnArrow[][] {
  const losses: DrawnArrow[][] = [];
  for (const { arrows } of named) {
    const lost = arrows.filter(({ arrow }) => isLost(arrow));
    const [first] = lost;
    if (!first || lost.length === arrows.length) continue; // then its own label says so
    const isClose = ({ arrow, ends }: DrawnArrow): boolean =>
      arrow.to === first.arrow.to && Math.abs(ends[2] - first.ends[2]) < BURST_GAP;
    const close = losses.find((others) => others.some(isClose));
    if (close) close.push(...lost);
    else losses.push(lost);
  }
  return losses;
}

/** Requests get their labels first, then losses. Refusals are many, and would leave no room for these. Votes come last. */
export function placeMessageLabels(
  named: readonly NamedArrows[],
  around: Surroundings,
  bands: readonly Band[],
  ui: Ui,
): MessageLabel[] {
  const solids = [...around.solids];
  const room = { ...around, solids };
  const labels: MessageLabel[] = [];
  function place(texts: readonly string[], look: string, placesFor: (width: number) => Box[][]): boolean {
    let best: MessageLabel | undefined;
    let least = Infinity;
    for (const [shorter, text] of texts.entries()) {
      const lines = text.split('\n');
      const costOfText = lines.length > 1 ? COST.wrapped : shorter * COST.shorter;
      if (least <= costOfText) break;
      const width = Math.max(...lines.map((line) => textWidth(line, FONT_SIZE, true)));
      for (const [further, boxes] of placesFor(width).entries())
        for (const box of boxes.map((one) => withLines(one, lines.length))) {
          if (!isFree(box, room)) continue;
          const cost = costOf(box, room.arrows) + further * COST.further + costOfText;
          if (cost < least) [best, least] = [{ text, box, look }, cost];
        }
    }
    if (best) add(best);
    return best !== undefined;
  }
  function add(label: MessageLabel): void {
    labels.push(label);
    solids.push(grown(label.box, 2));
  }
  /** Between close lanes, the only room is in a server's own band. */
  function placeInBand(text: string, look: string, lane: number, x: number): boolean {
    const band = bands.find((one) => one.lane === lane && one.box.x <= x && x <= one.box.x + one.box.width);
    if (!band || text.includes('\n')) return false;
    const width = textWidth(text, FONT_SIZE, true);
    const boxes = [x + 6, x - width - 6, x + 24].map((left) =>
      textBox(left, room.layout.lanes[lane] ?? 0, width),
    );
    const margin = look === 'lost' ? 0 : 2; // a loss has no other place between close lanes
    const fits = (box: Box) =>
      box.x >= band.box.x &&
      box.x + width <= Math.min(band.box.x + band.box.width, room.layout.scale.right) &&
      !solids.some(
        (solid) =>
          !bands.some((one) => one.box === solid) &&
          solid.height >= FONT_SIZE &&
          overlap(grown(box, margin), solid),
      );
    const box = boxes.find(fits);
    if (box) add({ text, box, look: band.span.up ? `${look} in-${band.span.role}` : look });
    return box !== undefined;
  }
  function placeGroup(group: NamedArrows): void {
    const first = group.arrows[0] as DrawnArrow;
    const { arrow } = first;
    const look = arrow.refused ? 'refused' : messageColour({ kind: kindOf(arrow), term: arrow.term });
    if (place(group.texts, look, (width) => alongArrows(group.arrows, width, room))) return;
    // Votes have many senders, so they stand where they arrive.
    const [lane, x] = isGrantedVote(arrow) ? [arrow.to, first.ends[2]] : [arrow.from, first.ends[0]];
    group.texts.some((text) => placeInBand(text, look, lane, x));
  }
  for (const group of named.filter(isRequest)) placeGroup(group);
  for (const lost of lossesOf(named)) {
    const last = lost.reduce((a, b) => (b.ends[2] > a.ends[2] ? b : a));
    const text = labelOf(ui, 'lost');
    if (!place([text], 'lost', (width) => [besideCrosses(lost, width)]))
      placeInBand(text, 'lost', last.arrow.to, last.ends[2]);
  }
  const replies = named.filter((group) => !isRequest(group));
  for (const group of replies.toSorted((a, b) => Number(isVote(a)) - Number(isVote(b)))) placeGroup(group);
  return labels;
}

/** The height of a line of text, and the distance of two lanes that have room for three. */
const [LINE, THREE_LINES] = [15, 56];

/** The distance between the lines of one label. */
const LEADING = 13;

/** Makes the box of one line high enough for `count` lines, around the same middle. */
function withLines(box: Box, count: number): Box {
  const more = (count - 1) * LEADING;
  return { ...box, y: box.y - more / 2, height: box.height + more };
}

/** The places that touch one of the arrows between two lanes, by their distance from the sender. Then comes the far side of its lane. */
function alongArrows(arrows: readonly DrawnArrow[], width: number, { layout }: Surroundings): Box[][] {
  const { left, right } = layout.scale;
  const places: Box[][] = [[]];
  for (const { arrow, ends } of arrows) {
    const [x1, y1, x2, y2] = ends;
    const down = Math.sign(arrow.to - arrow.from);
    for (let gap = 0; gap < Math.abs(arrow.to - arrow.from); gap++) {
      const lane = arrow.from + down * gap;
      const [near, far] = [layout.lanes[lane] ?? 0, layout.lanes[lane + down] ?? 0];
      // The label is centred in the space between the bands of the two lanes.
      const middle = (near + far + down * (layout.edgeAt(lane, x1) - layout.edgeAt(lane + down, x1))) / 2;
      if (gap > 0 && down * (middle - y2) > 0) break;
      const xAt = (y: number) => x1 + (x2 - x1) * clamp((y - y1) / (y2 - y1 || 1), 0, 1);
      for (const y of layout.pitch < THREE_LINES ? [middle] : [middle, middle - LINE, middle + LINE]) {
        const [before, after] = [xAt(y - (down * FONT_SIZE) / 2), xAt(y + (down * FONT_SIZE) / 2)];
        const beside = [textBox(before - width - 4, y, width), textBox(after + 4, y, width)];
        places[gap] = [...(places[gap] ?? []), ...beside];
      }
    }
  }
  const { arrow, ends } = arrows[0] as DrawnArrow;
  const [x, y] = [ends[0] - width / 2, layout.lanes[arrow.from] ?? 0];
  const rise = layout.edgeAt(arrow.from, ends[0]) + FONT_SIZE / 2 + 3;
  // As a last resort, a label that would leave the window moves into it, and interrupts its arrow.
  const movedIn = places
    .flat()
    .filter((box) => box.x < left || box.x + width > right)
    .map((box) => ({ ...box, x: clamp(box.x, left, right - width) }));
  return [...places, [textBox(x, y - rise, width), textBox(x, y + rise, width)], movedIn];
}

function besideCrosses(lost: readonly DrawnArrow[], width: number): Box[] {
  const distance = 2 * TIP_RADIUS;
  return lost.flatMap(({ ends: [, , x, y] }) =>
    [0, -distance, distance].map((down) => textBox(x + distance, y + down, width)),
  );
}

export const drawMessageLabels = (labels: readonly MessageLabel[]): TemplateResult[] =>
  labels.flatMap(({ text, box, look }) =>
    text
      .split('\n')
      .map(
        (line, n) =>
          svg`<text class="message-label ${look}" x=${round(box.x + box.width / 2)} y=${round(baselineOf(box) + n * LEADING)}>${line}</text>`,
      ),
  );
