// The layer `arrows`: messages as labelled arrows that stay. Rounds that share their links are numbered, and a key below has their words.

import { svg, type TemplateResult } from 'lit-html';
import {
  type ClusterLayer,
  type LayerView,
  labelOf,
  nameOf,
  type PlacedLayer,
  type Styled,
} from '../appearance.ts';
import { pathOf } from '../cluster/message-paths.ts';
import { type Box, overlap, type Path, type Point, round, type Size } from '../geometry.ts';
import { boxAround, lineWithGaps } from '../keep-clear.ts';
import { type Link, MOST_ROUNDS, type Round } from '../past.ts';
import { grown, segmentsOf } from '../segments.ts';
import { classes } from '../selectable.ts';
import { emphasisOf } from '../spotlight.ts';
import { fitted } from '../text-size.ts';
import { termClass } from '../types.ts';
import {
  type Arrow,
  FONT_SIZE,
  LINE,
  labelArrows,
  type RoundLabel,
  WRAPPED_LINE,
  widthOf,
} from './arrow-labels.ts';
import {
  bowed,
  clearPart,
  discAround,
  marksAbove,
  reachingClient,
  shores,
  TIP,
  withoutServers,
} from './arrow-paths.ts';

/** How far the second arrow that goes the same way bows out. */
const BOW = 26;
const KEY_GAP = 14;
/** The share of its way that the arrow of a message in flight covers. */
const IN_FLIGHT = 0.85;

// An arrow to the next higher server ends below its labels.
const ringHeight = (servers: number): number => (servers < 4 ? 165 : 240);

/** Draws nothing, and makes the links long enough for many notes. */
export const LONG_LINKS: ClusterLayer = { ringHeight, place: () => ({ boxes: [], draw: () => [] }) };

export const ARROWS: ClusterLayer = {
  ringHeight,
  drawsArrows: true,
  // A picture that moves keeps the room for the longest key.
  footer: ({ isStill, spotlight }, width) =>
    LINE * (isStill ? keyLines(spotlight?.rounds ?? [], width, true).length : mostKeyLines(width)),
  // The labels give way to notes.
  reserved: () => [],
  place(view, texts, outlines = []) {
    const rounds = view.ui.spotlight?.rounds ?? [];
    const key = keyOf(rounds, view.layout.size, view.ui.isStill ?? false);
    const arrows = arrowsOf(rounds, view, texts);
    const taken = [...obstaclesIn(view, texts, outlines), ...key.map(({ box }) => box)];
    const labels = labelArrows(arrows, key.length > 0 ? 'numbers' : 'words', taken, view.layout.size);
    // These arrows stay while messages move along them.
    return { ...placed(arrows, labels, key), shafts: [] };
  },
};

/** The arrows of a step (diagrams/trace-queries/step-arrows.ts). There is at most one each way, so they need no key. */
export const STEP_ARROWS: ClusterLayer = {
  // From five servers on, some stand below a neighbour, whose labels would leave little of their arrows.
  ringHeight: (servers) => (servers < 5 ? 0 : 210),
  drawsArrows: true,
  reserved: () => [],
  place(view, texts, outlines = []) {
    const taken = obstaclesIn(view, texts, outlines);
    const spaced = view.ui.spotlight?.hasValuesOnArrows ? withoutServers(texts, view.layout) : [];
    const labelsOf = (some: readonly Arrow[]) =>
      labelArrows(some, 'near words', taken, view.layout.size, spaced);
    const arrows = arrowsOf(view.ui.spotlight?.rounds ?? [], view, texts, true);
    const labels = labelsOf(arrows);
    // An "ok" gives its room to a request that has found none for its words.
    const unsaid = arrows.filter((one) => !one.isNoted && !labels.some((label) => label.round === one.round));
    const givesWay = ({ round: { kind, term }, from, to, fate, isNoted, withValue }: Arrow) =>
      !withValue?.length &&
      kind === 'reply' &&
      term !== null &&
      fate === 'arrived' &&
      !isNoted &&
      unsaid.some((one) => one.from === to && one.to === from);
    const fewer = arrows.filter((one) => !givesWay(one));
    return fewer.length < arrows.length ? placed(fewer, labelsOf(fewer)) : placed(arrows, labels);
  },
};

const obstaclesIn = (
  { frame, layout, ui }: LayerView,
  texts: readonly Box[],
  outlines: readonly Box[],
): Box[] => [
  ...withoutServers(texts, layout),
  ...outlines,
  ...(ui.spotlight?.plates ?? []),
  ...shores(layout).map((shore) => grown(shore, 3)), // a client's bridge ends there in a dot
  ...layout.servers.flatMap((at, i) => {
    const hasHalo = emphasisOf(frame.servers[i]?.id ?? '', ui.spotlight) === 'marked';
    return discAround(at, layout.r + (hasHalo ? 9.5 : 7));
  }),
];

/** A plain reply, a lost message and that of a client need no words. A short form will do, except for the reason of a refusal. */
function unsaidRounds(arrows: readonly Arrow[], labels: readonly RoundLabel[]): number {
  const texts = new Set<string>();
  for (const { isNoted, fate, round: one } of arrows)
    if (!isNoted && fate !== 'lost' && one.kind !== 'reply' && one.term !== null) texts.add(one.text);
  for (const { isShortened, round: one } of labels)
    if (!isShortened || one.kind !== 'refused') texts.delete(one.text);
  return texts.size;
}

const placed = (
  arrows: readonly Arrow[],
  labels: readonly RoundLabel[],
  key: readonly RoundLabel[] = [],
): PlacedLayer => ({
  boxes: [...key, ...labels].map(({ box }) => box),
  shafts: arrows.flatMap(({ points }) => points.map((at) => boxAround(at, { width: 4, height: 4 }))),
  flaws: unsaidRounds(arrows, labels),
  labels,
  draw: (texts) => [
    ...arrows.map((arrow) => drawArrow(arrow, texts)),
    ...[...key, ...labels].flatMap(({ lines, box, round: one }) =>
      lines.map(
        (line, i) =>
          svg`<text class="round-label ${colourOf(one)}" x=${round(box.x + box.width / 2)} y=${round(box.y + 12 + i * WRAPPED_LINE)} font-size=${FONT_SIZE}>${line}</text>`,
      ),
    ),
  ],
});

/** Words are clear if each link has one arrow, or if there is only a request and its reply. */
function needsNumbers(rounds: readonly Round[]): boolean {
  const links = rounds.flatMap(({ links }) =>
    links.map(({ from, to }) => (rounds.length > 2 ? [from, to].sort() : [from, to]).join()),
  );
  return new Set(links).size < links.length;
}

/** At least so many rounds share a line of a moving picture's key. */
const keyColumns = (width: number): number => (width < 420 ? 2 : 3);
const mostKeyLines = (width: number): number => MOST_ROUNDS / keyColumns(width);

/** Texts are shortened only if the key would outgrow its room. */
function keyLines(rounds: readonly Round[], width: number, canGrow: boolean) {
  if (!needsNumbers(rounds)) return [];
  const whole = flowedKey(rounds, width, width);
  return canGrow || whole.length <= mostKeyLines(width)
    ? whole
    : flowedKey(rounds, width, width / keyColumns(width) - KEY_GAP);
}

function flowedKey(rounds: readonly Round[], width: number, widestItem: number) {
  const lines: { width: number; items: { text: string; x: number; width: number; round: Round }[] }[] = [];
  for (const [i, one] of rounds.entries()) {
    const text = fitted([`${i + 1}. ${one.text}`, `${i + 1}. ${one.brief}`], widestItem, FONT_SIZE, true);
    const item = { text, x: 0, width: widthOf(text), round: one };
    const line = lines.at(-1);
    if (line && line.width + KEY_GAP + item.width <= width) {
      line.items.push({ ...item, x: line.width + KEY_GAP });
      line.width += KEY_GAP + item.width;
    } else lines.push({ width: item.width, items: [item] });
  }
  return lines;
}

/** The key is centred at the bottom. */
function keyOf(rounds: readonly Round[], size: Size, canGrow: boolean): RoundLabel[] {
  return keyLines(rounds, size.width, canGrow).flatMap((line, i, { length }) =>
    line.items.map(({ text, x, width, round: one }) => ({
      lines: [text],
      round: one,
      box: {
        x: (size.width - line.width) / 2 + x,
        y: size.height - (length - i) * LINE,
        width,
        height: LINE,
      },
    })),
  );
}

const colourOf = ({ kind, term }: Round): string =>
  kind === 'granted' || kind === 'refused' ? kind : termClass(term ?? 0);

/** Messages keep to the right, but a request is read before its answer, so the two swap lanes if it would be the lower one. */
function laneOf(
  link: Link,
  rounds: readonly Round[],
  noted: readonly Link[],
  layout: LayerView['layout'],
): Path | null {
  const back = { from: link.to, to: link.from };
  const [own, other] = [pathOf(layout, link), pathOf(layout, back)];
  if (!own || !other || own.endsAtShore) return own;
  const has = (links: readonly Link[], { from, to }: Link) =>
    links.some((one) => one.from === from && one.to === to);
  if (has(noted, link) || has(noted, back)) return own;
  const kindOf = (way: Link) => rounds.find(({ links, term }) => term !== null && has(links, way))?.kind;
  const [lower, upper] = (own.end.x > own.start.x ? [link, back] : [back, link]).map(kindOf);
  const swaps = lower === 'request' && upper !== undefined && upper !== 'request';
  return swaps && Math.abs(own.end.x - own.start.x) > 1
    ? { start: other.end, control: other.control, end: other.start }
    : own;
}

/** One arrow for the requests that go one way, and one for the answers. It has the look of its latest round, unless an earlier one is a snapshot. */
export function arrowsOf(
  rounds: readonly Round[],
  view: LayerView,
  lettering: readonly Box[],
  isOfStep = false,
): Arrow[] {
  const { layout, whole, ui } = view;
  const texts = [...lettering, ...marksAbove(view)];
  const arrows = new Map<string, Arrow>();
  const noted = ui.annotations?.linksAt(whole) ?? [];
  const ways = new Set<string>();
  for (const [i, one] of rounds.entries())
    for (const { from, to, fate, withValue } of one.links) {
      const direct = isOfStep ? laneOf({ from, to }, rounds, noted, layout) : pathOf(layout, { from, to });
      if (!direct) continue;
      const key = `${from} ${to} ${one.kind === 'request' || one.kind === 'snapshot'}`;
      const earlier = arrows.get(key);
      let path = earlier?.path ?? (ways.has(`${from} ${to}`) ? bowed(direct, BOW) : direct);
      const client = [from, to].find((name) => layout.names.indexOf(name) >= layout.servers.length);
      if (client && !earlier) {
        const others = layout.servers.filter((_, n) => layout.names[n] !== from && layout.names[n] !== to);
        path = reachingClient(path, client === from ? 'start' : 'end', texts, others);
      }
      ways.add(`${from} ${to}`);
      const points = earlier?.points ?? clearPart(path, texts, ui.spotlight?.arrowReach);

      const numbers = [...(earlier?.numbers ?? []), i + 1];
      arrows.set(key, {
        from,
        to,
        path,
        points,
        round: earlier?.round.kind === 'snapshot' ? earlier.round : one,
        numbers,
        fate,
        withValue: ui.spotlight?.hasValuesOnArrows ? withValue : [],
        isNoted: noted.some((link) => link.from === from && link.to === to),
      });
    }
  const all = [...arrows.values()];
  const meet = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y) < 1;
  return all.map((arrow) => {
    // Where both directions share an arch, each has the half at its receiver.
    const isShared = all.some(
      ({ path }) => meet(path.start, arrow.path.end) && meet(path.end, arrow.path.start),
    );
    const { length } = arrow.points;
    const headAt = (at: Point) => grown(boxAround(at, TIP), arrow.round.kind === 'snapshot' ? 6 : 0);
    const early = arrow.points.findIndex(
      (at, i) => i + 1 >= IN_FLIGHT * length && !texts.some((box) => overlap(box, headAt(at))),
    );
    const isOnItsWay = arrow.fate === 'flying' && arrow.numbers.length === 1 && early >= 0;
    return {
      ...arrow,
      points: arrow.points.slice(isShared ? length / 2 : 0, isOnItsWay ? early + 1 : length),
    };
  });
}

function drawArrow({ round: one, fate, path, points }: Arrow, texts: readonly Box[]): TemplateResult {
  const tip = points.at(-1);
  if (!tip) return svg``;
  // Dashes begin anew in each piece, so a straight arrow is one piece.
  const shaft = segmentsOf(path).length === 1 ? [...points.slice(0, 1), tip] : points;
  const isBulky = one.kind === 'snapshot';
  const gaps = isBulky ? texts.map((box) => grown(box, 2)) : [...texts];
  // A cross stays upright, or it would be a plus sign on a diagonal. The shaft ends before it, so that it does not extend one arm.
  if (fate === 'lost') gaps.push(boxAround(tip, { width: 12, height: 12 }));
  const head = isBulky ? 'M7 0L-6 -7V7Z' : 'M3 0L-6 -4V4Z';
  return svg`<g class=${classes('round', colourOf(one), one.kind === 'reply' && 'answer', isBulky && 'bulky', `is-${fate}`)}>
    <path class="shaft" d=${lineWithGaps(shaft, gaps)} />
    <path class="tip" d=${fate === 'lost' ? 'M-4 -4l8 8m0 -8l-8 8' : head} transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${fate === 'lost' ? 0 : round(tip.turn)})" /></g>`;
}

/** The arrows for a screen reader. */
export function spokenRounds(rounds: readonly Round[], ui: Styled): string[] {
  return rounds.flatMap(({ text: plain, links }) =>
    links.map(({ from, to, fate, withValue }) => {
      const text = withValue?.[0] ?? plain;
      const said =
        fate === 'arrived' ? text : labelOf(ui, fate === 'lost' ? '# (lost)' : '# (in flight)', text);
      return labelOf(ui, '# to #: #', nameOf(ui, from), nameOf(ui, to), said);
    }),
  );
}
