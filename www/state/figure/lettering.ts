// The heading or the caption of a figure's panel, and the line about disabled rules.

import { svg } from 'lit-html';
import { type ColouredRange, colouredLines } from '../../diagrams/coloured-text.ts';
import { balanced } from '../../diagrams/text-size.ts';
import type { SizedDrawing } from './painters.ts';

const FONT_SIZE = 15;
const LINE_HEIGHT = 20;
const LOOKS = { heading: 'case-heading', caption: 'still-caption', rules: 'disabled-rules' };

/** The title of a panel, in as many lines as it needs. */
export function lettering(
  kind: keyof typeof LOOKS,
  title: string,
  width: number,
  isCentred: boolean,
  colours?: readonly ColouredRange[],
): SizedDrawing {
  const lines = balanced(title, width, FONT_SIZE);
  const height = lines.length * LINE_HEIGHT + 4;
  const look = kind === 'heading' && isCentred ? `${LOOKS.heading} middle` : LOOKS[kind];
  const texts = colouredLines(title, lines, kind === 'caption' ? colours : []).map(
    (line, i) =>
      svg`<text class=${look} x=${isCentred ? width / 2 : 0} y=${FONT_SIZE + i * LINE_HEIGHT}>${line}</text>`,
  );
  return {
    height,
    svg: svg`<svg class="lettering" width=${width} height=${height} overflow="visible">${texts}</svg>`,
  };
}
