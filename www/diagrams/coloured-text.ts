// Draws a text in which some words have the colour of a term.

import { html, nothing, svg } from 'lit-html';
import { withoutDirectionMark } from './text-direction.ts';

export interface ColouredRange {
  readonly from: number;
  readonly to: number;
  /** A class of diagrams/style/terms.css. */
  readonly colour: string;
  /** Whether the words are a name or a command, which a browser must not translate. */
  readonly isLiteral?: boolean;
}

/** `text` begins at `offset` of the text that the ranges refer to. */
function split(text: string, ranges: readonly ColouredRange[], offset: number) {
  const pieces: { words: string; colour?: string; isLiteral?: boolean }[] = [];
  let done = 0;
  for (const { from, to, colour, isLiteral = false } of ranges) {
    if (to <= offset || from >= offset + text.length) continue;
    const start = Math.max(0, from - offset);
    pieces.push(
      { words: text.slice(done, start) },
      { words: text.slice(start, to - offset), colour, isLiteral },
    );
    done = to - offset;
  }
  return [...pieces, { words: text.slice(done) }];
}

export const colouredHtml = (text: string, ranges: readonly ColouredRange[] = [], offset = 0): unknown[] =>
  split(text, ranges, offset).map(({ words, colour, isLiteral }) =>
    colour
      ? html`<span class="mention ${colour}" translate=${isLiteral ? 'no' : nothing}>${words}</span>`
      : words,
  );

/** The content of an SVG `text` for each line into which `text` was wrapped. */
export function colouredLines(
  text: string,
  lines: readonly string[],
  ranges: readonly ColouredRange[] = [],
): unknown[] {
  let end = 0;
  return lines.map((line) => {
    const bare = withoutDirectionMark(line);
    const offset = text.indexOf(bare, end);
    if (offset < 0 || ranges.length === 0) return line;
    end = offset + bare.length;
    return split(line, ranges, end - line.length).map(({ words, colour }) =>
      colour ? svg`<tspan class="mention ${colour}">${words}</tspan>` : svg`<tspan>${words}</tspan>`,
    );
  });
}
