// How a figure fits into the page around it: with or without a card, and at the size of the page's text.

import { NARROW, PADDING } from './outline.ts';

export interface Surroundings {
  /** The size of the page's text, in pixels. */
  readonly textSize: number;
  /** Without a card, the figure stands on the page's background and lines up with its text. */
  readonly hasCard: boolean;
}

/** A page that has chosen nothing. Beside such text, pictures have their own size. */
export const PLAIN_PAGE: Surroundings = { textSize: 16, hasCard: false };
/** The playground's own pages, and iframes. */
export const ON_CARD: Surroundings = { textSize: 16, hasCard: true };

/** The column of a typical blog, and that of a phone. */
export const USUAL_WIDTHS = { wide: 680, narrow: 358 };
/** The text of a slide can be much larger than its labels need to be. With more, five servers and their caption overflow a slide of Marp. */
const MOST_ZOOM = 1.3;

/** The width of a figure's pictures, sentence and controls. */
export const contentWidth = (width: number, { hasCard }: Surroundings): number =>
  width - (hasCard ? 2 * PADDING : 0);

/**
 * The width to give `drawFigure`, and the factor by which that drawing, without its margins, fills the figure.
 * Pictures grow with the page's text, as long as they keep their arrangement and have `leastWidth`.
 */
export function pictureScale(
  width: number,
  surroundings: Surroundings,
  leastWidth = 0,
): { drawnWidth: number; zoom: number } {
  const content = contentWidth(width, surroundings);
  const wanted = Math.min(MOST_ZOOM, surroundings.textSize / PLAIN_PAGE.textSize);
  const isNarrow = width < NARROW;
  const least = Math.max(leastWidth, isNarrow ? USUAL_WIDTHS.narrow : NARROW);
  const most = Math.min(content + 2 * PADDING, isNarrow ? NARROW - 1 : Infinity);
  const drawnWidth = Math.min(most, Math.max(least, Math.floor(content / wanted) + 2 * PADDING));
  return { drawnWidth, zoom: content / (drawnWidth - 2 * PADDING) };
}
