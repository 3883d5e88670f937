// Finds out whether it is a figure's turn in a reveal.js or Marp deck. Both say in their markup which slide they show.

const SLIDE = '.reveal:not(.overview, .paused) .slides section.present:not(.stack), .bespoke-marp-active';
/** A deck that is laid out as a page, for scrolling or printing. */
const AS_PAGE = '.reveal-scroll, .reveal-print';
/** The parts of a slide that appear one by one. */
const SHOWN = '.fragment.visible, [data-bespoke-marp-fragment=active]';
const PENDING = '.fragment:not(.visible), [data-bespoke-marp-fragment=inactive]';

export const isInDeck = (figure: Element): boolean =>
  figure.closest('.reveal .slides, .bespoke-marp-slide') !== null && !figure.closest(AS_PAGE);

/** Whether the figure is on the current slide, and nothing there comes before it in this direction. */
export function hasTurn(figure: Element, by: 1 | -1, canMove: (other: Element) => boolean): boolean {
  const slide = figure.closest(SLIDE);
  if (!slide || slide.closest('.stack:not(.present)') || figure.closest(PENDING)) return false;
  // A deck within a page has the keys only while it has the focus.
  if (slide.closest('.reveal.embedded:not(.focused, :focus-within)')) return false;
  const parts = [...slide.querySelectorAll(`${figure.localName}, ${by === 1 ? PENDING : SHOWN}`)];
  if (by === -1) parts.reverse();
  const isDue = (part: Element) => part.localName !== figure.localName || canMove(part);
  return !parts.slice(0, parts.indexOf(figure)).some(isDue);
}
