// A page's sticky header would cover what the element scrolls to the top of the window.

/** A floating header leaves a gap above it. */
const GAP_PX = 16;

/** How many pixels at the top of the window the page's bars cover in the element's column, beyond the page's own `scroll-padding`. */
export function coveredTop(element: Element): number {
  const { left, width } = element.getBoundingClientRect();
  const barBelow = (y: number) => document.elementsFromPoint(left + width / 2, y + GAP_PX).find(isBar);
  const bottomOf = (bar?: Element) => bar?.getBoundingClientRect().bottom ?? 0;
  const first = bottomOf(barBelow(0));
  const second = bottomOf(barBelow(first)); // documentation themes add a bar for the table of contents
  const padding = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
  return Math.max(0, first - padding, second - padding);
}

/** A taller element is a background, or the frame of the whole page. */
const isBar = (element: Element): boolean =>
  /fixed|sticky/.test(getComputedStyle(element).position) && element.clientHeight < innerHeight / 2;
