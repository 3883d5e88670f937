// The layer `arrows`: messages as labelled arrows that stay. Several rounds are numbered, and a key below has their words.

import { svg, type TemplateResult } from 'lit-html';
import { type ClusterLayer, type LayerView, labelOf, nameOf, type Styled } from '../appearance.ts';
import { centreOf } from '../cluster/layout.ts';
import { pathOf } from '../cluster/message-paths.ts';
import { isLand } from '../cluster/zones.ts';
import { type Box, overlap, type Path, pointOnPath, round, type Size, shorten } from '../geometry.ts';
import { MOST_ROUNDS, type Round } from '../history/types.ts';
import { boxAround, freePlace, lineWithGaps, type Place } from '../keep-clear.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';

const FONT_SIZE = 11.5;
/** How far the arrows of a link that is used in both directions bend apart. */
const BEND = 20;
const KEY_LINE = 16;
const KEY_GAP = 14;
const SAMPLES = Array.from({ length: 25 }, (_, i) => i / 24);
/** The room for an arrowhead or a cross, in any direction. */
const TIP = { width: 14, height: 14 };

interface Arrow {
  readonly path: Path;
  /** The latest of its rounds, and the numbers of all. */
  readonly round: Round;
  readonly numbers: readonly number[];
  readonly isLost: boolean;
}

interface RoundLabel {
  readonly text: string;
  readonly box: Box;
  readonly round: Round;
}

export const ARROWS: ClusterLayer = {
  ringHeight: 165,
  // A picture that moves keeps the room for the longest key.
  footer({ isStill, spotlight }, width) {
    const lines = isStill ? keyLines(spotlight?.rounds ?? [], width).length : MOST_ROUNDS / keyColumns(width);
    return lines * KEY_LINE;
  },
  place(view, texts) {
    const rounds = view.ui.spotlight?.rounds ?? [];
    const { size } = view.layout;
    const arrows = [...arrowsOf(rounds, view).values()].map((arrow) => ({
      ...arrow,
      points: clearPart(arrow.path, [...texts, ...marksAbove(view)]),
    }));
    const tips = arrows.flatMap(({ points }) => points.slice(-1).map((tip) => boxAround(tip, TIP)));
    const taken = [...texts, ...tips, ...outlines(view)];
    const labels = keyOf(rounds, size);
    for (const { path, round: one, numbers } of arrows) {
      const text =
        rounds.length > 1 ? numbers.join(', ') : fitted([one.text], size.width / 2, FONT_SIZE, true);
      const shape = { width: textWidth(text, FONT_SIZE, true) + 4, height: 16 };
      const at = freePlace(path, 0.55, shape, [...taken, ...labels.map(({ box }) => box)], size);
      const box = at && boxAround(at, shape);
      const isOnPath = box && SAMPLES.some((t) => overlap(box, boxAround(pointOnPath(path, t), TIP)));
      // The words of a broadcast need not be on each of its arrows.
      if (box && (isOnPath || !labels.some((label) => label.text === text)))
        labels.push({ text, box, round: one });
    }
    return {
      boxes: labels.map(({ box }) => box),
      draw: (all) => [
        ...arrows.map((arrow) => drawArrow(arrow, arrow.points, all)),
        ...labels.map(
          ({ text, box, round: one }) =>
            svg`<text class="round-label ${colourOf(one)}" x=${round(box.x + box.width / 2)} y=${round(box.y + 12)} font-size=${FONT_SIZE}>${text}</text>`,
        ),
      ],
    };
  },
};

/** The crowns and crosses above the servers. */
function marksAbove({ frame, layout }: LayerView): Box[] {
  return frame.servers
    .filter(({ up, role }) => !up || role === 'leader')
    .map(({ id }) => centreOf(id, layout))
    .map(({ x, y }) => boxAround({ x, y: y - layout.r - 10 }, TIP));
}

/** The servers with their timers, and the shores of the islands. */
function outlines({ layout }: LayerView): Box[] {
  const side = 2 * (layout.r + 7);
  const shores = layout.grounds.filter(isLand).flatMap(({ box }) => [
    { ...box, width: 1 },
    { ...box, height: 1 },
    { ...box, x: box.x + box.width - 1, width: 1 },
    { ...box, y: box.y + box.height - 1, height: 1 },
  ]);
  return [...layout.servers.map((at) => boxAround(at, { width: side, height: side })), ...shores];
}

/** An arrow starts and ends beyond the texts that are in the way of its ends. */
function clearPart(path: Path, texts: readonly Box[]): Place[] {
  const points = SAMPLES.map((t) => pointOnPath(path, t));
  const isCovered = (at: Place, size: Size) => texts.some((box) => overlap(box, boxAround(at, size)));
  const last = points.findLastIndex((at) => !isCovered(at, TIP));
  const first = points.slice(0, last / 2).findLastIndex((at) => isCovered(at, { width: 2, height: 2 }));
  return points.slice(first + 1, last + 1);
}

/** At least so many rounds share a line of the key. */
const keyColumns = (width: number): number => (width < 420 ? 2 : 3);

function keyLines(rounds: readonly Round[], width: number) {
  const lines: { width: number; items: { text: string; x: number; width: number; round: Round }[] }[] = [];
  if (rounds.length < 2) return lines;
  for (const [i, one] of rounds.entries()) {
    const text = fitted([`${i + 1}. ${one.text}`], width / keyColumns(width) - KEY_GAP, FONT_SIZE, true);
    const item = { text, x: 0, width: textWidth(text, FONT_SIZE, true), round: one };
    const line = lines.at(-1);
    if (line && line.width + KEY_GAP + item.width <= width) {
      line.items.push({ ...item, x: line.width + KEY_GAP });
      line.width += KEY_GAP + item.width;
    } else lines.push({ width: item.width, items: [item] });
  }
  return lines;
}

/** The key is centred at the bottom. */
function keyOf(rounds: readonly Round[], size: Size): RoundLabel[] {
  return keyLines(rounds, size.width).flatMap((line, i, { length }) =>
    line.items.map(({ text, x, width, round: one }) => ({
      text,
      round: one,
      box: {
        x: (size.width - line.width) / 2 + x,
        y: size.height - (length - i) * KEY_LINE,
        width,
        height: KEY_LINE,
      },
    })),
  );
}

const colourOf = ({ term }: Round): string => termClass(term ?? 0);

/** One arrow for each direction of a link. It has the look of its latest round. */
function arrowsOf(rounds: readonly Round[], { layout }: LayerView): Map<string, Arrow> {
  const used = new Set(rounds.flatMap(({ links }) => links.map(({ from, to }) => from + to)));
  const arrows = new Map<string, Arrow>();
  for (const [i, one] of rounds.entries())
    for (const { from, to, isLost } of one.links) {
      const path = pathOf(layout, { from, to });
      if (!path) continue;
      const [origin, aside] = [path.start, shorten(path.start, path.end, 0, 0, BEND)[0]];
      const control = used.has(to + from)
        ? { x: path.control.x + aside.x - origin.x, y: path.control.y + aside.y - origin.y }
        : path.control;
      const numbers = [...(arrows.get(from + to)?.numbers ?? []), i + 1];
      arrows.set(from + to, { path: { ...path, control }, round: one, numbers, isLost });
    }
  return arrows;
}

function drawArrow(
  { round: one, isLost }: Arrow,
  points: readonly Place[],
  texts: readonly Box[],
): TemplateResult {
  const tip = points.at(-1);
  if (!tip) return svg``;
  return svg`<g class=${classes('round', colourOf(one), one.isReply && 'answer', isLost && 'is-lost')}>
    <path class="shaft" d=${lineWithGaps(points, texts)} />
    <path class="tip" d=${isLost ? 'M-4 -4l8 8m0 -8l-8 8' : 'M3 0L-6 -4V4Z'} transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${round(tip.turn)})" /></g>`;
}

/** The arrows for a screen reader. */
export function spokenRounds(rounds: readonly Round[], ui: Styled): string[] {
  return rounds.flatMap(({ text, links }) =>
    links.map(({ from, to, isLost }) =>
      labelOf(
        ui,
        '# to #: #',
        nameOf(ui, from),
        nameOf(ui, to),
        isLost ? labelOf(ui, '# (lost)', text) : text,
      ),
    ),
  );
}
