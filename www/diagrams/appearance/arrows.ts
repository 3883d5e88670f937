// The layer `arrows`: messages as labelled arrows that stay. Rounds that share their links are numbered, and a key below has their words.

import { svg, type TemplateResult } from 'lit-html';
import { type ClusterLayer, type LayerView, labelOf, nameOf, type Styled } from '../appearance.ts';
import { pathOf } from '../cluster/message-paths.ts';
import { type Box, overlap, type Path, round, type Size } from '../geometry.ts';
import { MOST_ROUNDS, type Round, type RoundLink } from '../history/types.ts';
import { boxAround, freePlace, lineWithGaps, type Place } from '../keep-clear.ts';
import { grown, segmentsOf } from '../segments.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';
import {
  boxBeside,
  clearPart,
  discAround,
  marksAbove,
  pathThrough,
  shores,
  TIP,
  withoutServers,
} from './arrow-paths.ts';

const FONT_SIZE = 11.5;
const LINE = 16;
const KEY_GAP = 14;
/** The share of its way that the arrow of a message in flight covers. */
const IN_FLIGHT = 0.85;

interface Arrow {
  readonly path: Path;
  /** The part that is drawn. */
  readonly points: readonly Place[];
  /** The latest of its rounds, and the numbers of all. */
  readonly round: Round;
  readonly numbers: readonly number[];
  readonly fate: RoundLink['fate'];
}

interface RoundLabel {
  readonly text: string;
  readonly box: Box;
  readonly round: Round;
}

export const ARROWS: ClusterLayer = {
  // An arrow to the next higher server ends below its labels.
  ringHeight: (servers) => (servers < 4 ? 165 : 240),
  drawsArrows: true,
  // A picture that moves keeps the room for the longest key.
  footer: ({ isStill, spotlight }, width) =>
    LINE * (isStill ? keyLines(spotlight?.rounds ?? [], width, true).length : mostKeyLines(width)),
  // The labels give way to notes.
  reserved: () => [],
  place(view, texts, outlines = []) {
    const rounds = view.ui.spotlight?.rounds ?? [];
    const { size, servers, r } = view.layout;
    const arrows = arrowsOf(rounds, view, [...texts, ...marksAbove(view)]);
    const key = keyOf(rounds, size, view.ui.isStill ?? false);
    const taken = [
      ...withoutServers(texts, view.layout),
      ...outlines,
      ...shores(view.layout).map((shore) => grown(shore, 3)), // a client's bridge ends there in a dot
      ...key.map(({ box }) => box),
      ...arrows.flatMap(({ points }) => points.slice(-1).map((tip) => boxAround(tip, TIP))),
      ...servers.flatMap((at) => discAround(at, r + 7)),
    ];
    const labels = [...key, ...labelArrows(arrows, key.length > 0, taken, size)];
    return {
      boxes: labels.map(({ box }) => box),
      draw: (all) => [
        ...arrows.map((arrow) => drawArrow(arrow, all)),
        ...labels.map(
          ({ text, box, round: one }) =>
            svg`<text class="round-label ${colourOf(one)}" x=${round(box.x + box.width / 2)} y=${round(box.y + 12)} font-size=${FONT_SIZE}>${text}</text>`,
        ),
      ],
    };
  },
};

const lengthOf = ({ start, end }: Path): number => Math.hypot(end.x - start.x, end.y - start.y);
const widthOf = (text: string): number => textWidth(text, FONT_SIZE, true);

/** A label stands beside its arrow, or else in a gap of it. A reason is given once, and other arrows of its round only say "no". */
function labelArrows(
  arrows: readonly Arrow[],
  isNumbered: boolean,
  obstacles: readonly Box[],
  area: Size,
): RoundLabel[] {
  const taken = [...obstacles];
  const lines = arrows.flatMap(({ path }) => segmentsOf(path));
  const labels = new Map<Arrow, RoundLabel>();
  const isSaid = (text: string) => [...labels.values()].some((label) => label.text === text);
  const beside = (arrow: Arrow, shape: Size) => boxBeside(arrow.points, shape, taken, lines, area);
  const anywhere = (arrow: Arrow, shape: Size) => {
    // Words that are longer than their arrow can reach over the curves of its servers.
    for (let gap = 7; !isNumbered && gap < 36 && shape.width > lengthOf(arrow.path); gap += 4) {
      const box = boxBeside(arrow.points, shape, taken, lines, area, gap);
      if (box) return box;
    }
    const at = freePlace(pathThrough(arrow.points) ?? arrow.path, 0.5, shape, taken, area);
    return at && boxAround(at, shape);
  };
  for (const [find, isBrief] of [
    [beside, false],
    [anywhere, false],
    [beside, true],
    [anywhere, true],
  ] as const)
    for (const arrow of arrows) {
      const { text: whole, brief } = arrow.round;
      const text = isNumbered ? arrow.numbers.join(', ') : isBrief ? brief : whole;
      if (labels.has(arrow) || (!isBrief && isSaid(text))) continue;
      const box = find(arrow, { width: widthOf(text) + 4, height: LINE });
      if (!box) continue;
      // The words of a broadcast need not be on each of its arrows.
      if (isSaid(text) && !arrow.points.some((at) => overlap(grown(box, 6), boxAround(at, TIP)))) continue;
      labels.set(arrow, { text, box, round: arrow.round });
      taken.push(box);
    }
  return arrows.flatMap((arrow) => labels.get(arrow) ?? []);
}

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
      text,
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

/** One arrow for each direction of a link. It has the look of its latest round, unless an earlier one is a snapshot. */
function arrowsOf(rounds: readonly Round[], { layout }: LayerView, texts: readonly Box[]): Arrow[] {
  const arrows = new Map<string, Arrow>();
  for (const [i, one] of rounds.entries())
    for (const { from, to, fate } of one.links) {
      const path = pathOf(layout, { from, to });
      if (!path) continue;
      const earlier = arrows.get(`${from} ${to}`);
      const points = earlier?.points ?? clearPart(path, texts);

      const numbers = [...(earlier?.numbers ?? []), i + 1];
      arrows.set(`${from} ${to}`, {
        path,
        points,
        round: earlier?.round.kind === 'snapshot' ? earlier.round : one,
        numbers,
        fate,
      });
    }
  return [...arrows].map(([key, arrow]) => {
    const back = arrows.get(key.split(' ').reverse().join(' '));
    // Where both directions share an arch, each has the half at its receiver.
    const isShared =
      back && Math.hypot(back.path.start.x - arrow.path.end.x, back.path.start.y - arrow.path.end.y) < 1;
    const { length } = arrow.points;
    const early = arrow.points.findIndex(
      (at, i) => i + 1 >= IN_FLIGHT * length && !texts.some((box) => overlap(box, boxAround(at, TIP))),
    );
    const isOnItsWay = arrow.fate === 'flying' && arrow.numbers.length === 1;
    return {
      ...arrow,
      points: arrow.points.slice(isShared ? length / 2 : 0, isOnItsWay ? early + 1 : length),
    };
  });
}

function drawArrow({ round: one, fate, points }: Arrow, texts: readonly Box[]): TemplateResult {
  const tip = points.at(-1);
  if (!tip) return svg``;
  const isBulky = one.kind === 'snapshot';
  const head = isBulky ? 'M7 0L-6 -7V7Z' : 'M3 0L-6 -4V4Z';
  return svg`<g class=${classes('round', colourOf(one), one.kind === 'reply' && 'answer', isBulky && 'bulky', `is-${fate}`)}>
    <path class="shaft" d=${lineWithGaps(points, isBulky ? texts.map((box) => grown(box, 2)) : texts)} />
    <path class="tip" d=${fate === 'lost' ? 'M-4 -4l8 8m0 -8l-8 8' : head} transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${round(tip.turn)})" /></g>`;
}

/** The arrows for a screen reader. */
export function spokenRounds(rounds: readonly Round[], ui: Styled): string[] {
  return rounds.flatMap(({ text, links }) =>
    links.map(({ from, to, fate }) => {
      const said =
        fate === 'arrived' ? text : labelOf(ui, fate === 'lost' ? '# (lost)' : '# (in flight)', text);
      return labelOf(ui, '# to #: #', nameOf(ui, from), nameOf(ui, to), said);
    }),
  );
}
