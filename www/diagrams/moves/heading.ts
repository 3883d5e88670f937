// Lays out and draws the heading of a move with its outcome, from y = 0. The stage's column and the picture `moves` share it.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Phrase, plainText, rendered } from '../../base/translations/phrase.ts';
import { type Styled, vocabularyOf } from '../appearance.ts';
import { text } from '../flow/round.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth, wrapped } from '../text-size.ts';
import { isStruckOut, type ListedMove, type ListSentence } from './types.ts';

/** Where the texts begin, right of the number. */
export const INDENT = 38;

/** The type of a heading. */
export interface HeadingType {
  readonly indent: number;
  readonly baseline: number;
  readonly titleSize: number;
  readonly isBold: boolean;
  readonly outcomeSize: number;
  readonly line: number;
}

const IN_PICTURE: HeadingType = {
  indent: INDENT,
  baseline: 20,
  titleSize: 13,
  isBold: true,
  outcomeSize: 12,
  line: 17,
};
const MOST_TITLE_LINES = 3;
/** The earlier outcome has a bar at its left. */
const BAR = 9;

type TextLine = { text: string; readonly tone: ListSentence['tone'] }[];

export interface PlacedHeading {
  readonly move: ListedMove;
  readonly type: HeadingType;
  readonly width: number;
  readonly height: number;
  readonly title: readonly string[];
  readonly outcome: readonly TextLine[];
  readonly earlier: readonly TextLine[];
}

/** A name or a key at its beginning keeps its spelling. */
export function titleText(ui: Styled, heading: Phrase): string {
  const runs = rendered([heading], vocabularyOf(ui), true);
  const words = plainText(runs);
  return runs[0]?.value ? words : words.charAt(0).toUpperCase() + words.slice(1);
}

export const sentencesText = (ui: Styled, clauses: readonly Phrase[]): string =>
  plainText(rendered(clauses, vocabularyOf(ui)));

/** All that a heading says, for screen readers. */
export function moveText(ui: Styled, move: ListedMove): string {
  const clauses = [move.heading, ...[...move.outcome, ...move.earlier].map(({ clause }) => clause)];
  const number = move.number === 0 || isStruckOut(move) ? '' : `${move.number}. `;
  return number + sentencesText(ui, clauses);
}

export interface HeadingOptions {
  readonly type?: HeadingType;
  /** The room for buttons, right of the title. */
  readonly reserved?: number;
  /** Whether only the main sentence of the outcome is shown. */
  readonly isShort?: boolean;
}

/** A listed move belongs to one column or one picture, so only its width can change. */
const placements = {
  whole: new WeakMap<ListedMove, PlacedHeading>(),
  short: new WeakMap<ListedMove, PlacedHeading>(),
};

export function placeHeading(
  move: ListedMove,
  ui: Styled,
  width: number,
  { type = IN_PICTURE, reserved = 0, isShort = false }: HeadingOptions = {},
): PlacedHeading {
  const cache = isShort ? placements.short : placements.whole;
  const known = cache.get(move);
  if (known?.width === width) return known;
  const { indent, baseline, titleSize, isBold, outcomeSize, line } = type;
  const room = width - indent - 8;
  const title = wrapped(titleText(ui, move.heading), room - reserved, titleSize, (words, size) =>
    textWidth(words, size, isBold),
  );
  if (title.length > MOST_TITLE_LINES)
    title.push(fitted([title.splice(MOST_TITLE_LINES - 1).join(' ')], room - reserved, titleSize, isBold));
  const outcome = linesOf(isShort ? mainSentence(move.outcome) : move.outcome, ui, room, outcomeSize);
  const earlier = linesOf(move.earlier, ui, room - BAR, outcomeSize);
  const lineCount = title.length + outcome.length + earlier.length;
  const height = baseline - 7 + line * lineCount + (earlier.length > 0 ? 4 : 0);
  const placed = { move, type, width, height, title, outcome, earlier };
  cache.set(move, placed);
  return placed;
}

const WEIGHTS: Readonly<Record<ListSentence['tone'], number>> = { plain: 0, good: 1, warning: 2, bad: 3 };

/** The first of the most severe sentences. */
const mainSentence = (outcome: readonly ListSentence[]): ListSentence[] =>
  outcome.toSorted((a, b) => WEIGHTS[b.tone] - WEIGHTS[a.tone]).slice(0, 1);

export const BRIEF_HEIGHT = 24;

/** A heading folded to the first line of its title. */
export function briefHeading(placed: PlacedHeading): PlacedHeading {
  const title = fitted([placed.title.join(' ')], placed.width - INDENT - 4, placed.type.titleSize, true);
  return { ...placed, height: BRIEF_HEIGHT, title: [title], outcome: [], earlier: [] };
}

/** Lines break between sentences if they can. */
function linesOf(sentences: readonly ListSentence[], ui: Styled, room: number, size: number): TextLine[] {
  const lines: TextLine[] = [];
  let left = 0;
  for (const { clause, tone } of sentences)
    for (const part of wrapped(sentencesText(ui, [clause]), room, size)) {
      left -= textWidth(` ${part}`, size);
      if (left >= 0) lines.at(-1)?.push({ text: ` ${part}`, tone });
      else {
        lines.push([{ text: part, tone }]);
        left = room - textWidth(part, size);
      }
    }
  return lines;
}

/** `current` is the number of the move that the playhead is in; `null` highlights none. */
export function drawHeading(placed: PlacedHeading, current: number | null): TemplateResult {
  const { move, type, width, height, title, outcome, earlier } = placed;
  const { indent, baseline, titleSize, line } = type;
  const look = classes(
    'move-heading',
    move.number === current && 'is-current',
    current !== null && move.number > current && 'is-later',
    isStruckOut(move) && 'is-struck-out',
  );
  const titleY = height === BRIEF_HEIGHT ? 17 : baseline;
  const outcomeY = baseline + line * title.length;
  const earlierY = outcomeY + line * outcome.length + 3;
  return svg`<g class=${look}>
    <rect class="move-back" width=${width} height=${height} />
    ${move.number > 0 ? svg`<path class="move-rule" d="M0 0.5H${width}" />` : nothing}
    ${drawNumber(move, titleY - 4.5)}
    ${title.map((words, i) => text('move-title', indent, titleY + line * i, words, titleSize))}
    ${drawLines('move-outcome', outcome, indent, outcomeY, type)}
    ${earlier.length > 0 ? svg`<rect class="move-earlier-bar" x=${indent} y=${earlierY - 12} width="3" height=${line * earlier.length - 1} rx="1.5" />` : nothing}
    ${drawLines('move-earlier', earlier, indent + BAR, earlierY, type)}
  </g>`;
}

function drawNumber(move: ListedMove, y: number): TemplateResult {
  const width = 13 + 5 * String(move.number).length;
  const sign =
    move.number === 0
      ? svg`<path class="move-number" d="M16.5 ${y - 4}v8l7-4z" />`
      : text('move-number', 19, y + 4, isStruckOut(move) ? '' : String(move.number), 11);
  return svg`<rect class="move-badge" x=${19 - width / 2} y=${y - 9} width=${width} height="18" rx="9" />${sign}`;
}

const drawLines = (
  look: string,
  lines: readonly TextLine[],
  x: number,
  y: number,
  type: HeadingType,
): TemplateResult[] =>
  lines.map(
    (line, i) =>
      svg`<text class=${look} x=${x} y=${y + type.line * i} font-size=${type.outcomeSize}>${line.map((part) => svg`<tspan class="move-${part.tone}">${part.text}</tspan>`)}</text>`,
  );
