// Finds out whether it is a figure's turn in a deck of slides. reveal.js and Marp say in their markup which slide they show. In Slidev, a
// figure has its turn while it has the focus.

import { STOP_KEYS } from '../app/keys.ts';

const SLIDE = [
  '.reveal:not(.overview, .paused) .slides section.present:not(.stack)',
  'body:not([data-bespoke-view=overview]) .bespoke-marp-active',
].join();
const SLIDEV = '.slidev-page';
/** A deck that is laid out as a page, for scrolling or printing. */
const AS_PAGE = '.reveal-scroll, .reveal-print';
/** The parts of a slide that appear one by one. */
const SHOWN = '.fragment.visible, [data-bespoke-marp-fragment=active]';
const PENDING = '.fragment:not(.visible), [data-bespoke-marp-fragment=inactive]';

/** Some remotes send these keys. In an article, they scroll. */
const VERTICAL_KEYS: Readonly<Record<string, 1 | -1>> = { ArrowDown: 1, ArrowUp: -1 };

export const isInDeck = (figure: Element): boolean =>
  figure.closest(`.reveal .slides, .bespoke-marp-slide, ${SLIDEV}`) !== null && !figure.closest(AS_PAGE);

/** Where a key leads in the deck of this figure: forward, back or nowhere. */
export function directionOf(event: KeyboardEvent, figure: Element): 1 | -1 | undefined {
  const { key, shiftKey, altKey, ctrlKey, metaKey } = event;
  if (altKey || ctrlKey || metaKey) return undefined;
  if (key === ' ') return shiftKey ? -1 : 1;
  if (shiftKey) return undefined;
  if (/^Arrow(Left|Right)$/.test(key) && figure.closest('.reveal.rtl')) return key === 'ArrowLeft' ? 1 : -1;
  return STOP_KEYS[key] ?? VERTICAL_KEYS[key];
}

/** Whether the figure is on the current slide, and nothing there comes before it in this direction. */
export function hasTurn(figure: Element, by: 1 | -1, canMove: (other: Element) => boolean): boolean {
  if (figure.closest(SLIDEV)) return figure.matches(':focus-within');
  const slide = figure.closest(SLIDE);
  if (!slide || slide.closest('.stack:not(.present)') || figure.closest(PENDING)) return false;
  const parts = [...slide.querySelectorAll(`${figure.localName}, ${by === 1 ? PENDING : SHOWN}`)];
  if (by === -1) parts.reverse();
  const isDue = (part: Element) => part.localName !== figure.localName || canMove(part);
  return !parts.slice(0, parts.indexOf(figure)).some(isDue);
}

/** The decks within a page that have used a key although they did not have the focus. */
const listening = new WeakSet<Element>();

/** Calls `step` in place of what the deck would do with this key. The event must not have reached the document yet. */
export function takeKey(event: KeyboardEvent, figure: Element, step: () => void): void {
  const deck = figure.closest('.reveal.embedded:not(.focused, :focus-within)');
  if (deck && !listening.has(deck)) {
    afterUseBy(deck, event, () => {
      listening.add(deck);
      step();
    });
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  step();
}

/**
 * With `keyboardCondition: 'focused'`, a deck within a page ignores the key, but its markup does not show that option. So the deck gets
 * the key, and is kept from changing the slide.
 */
function afterUseBy(deck: Element, event: KeyboardEvent, callback: () => void): void {
  const done = new AbortController();
  let wasLeaving = false;
  const stay = (change: Event) => {
    change.preventDefault();
    wasLeaving = true;
  };
  const decide = () => {
    done.abort();
    // On its last slide, the deck only marks the key as used. Another deck would do that too.
    if (wasLeaving || (event.defaultPrevented && !document.querySelector('.reveal.focused'))) callback();
  };
  deck.addEventListener('beforeslidechange', stay, { signal: done.signal });
  window.addEventListener('keydown', decide, { signal: done.signal });
  setTimeout(() => done.abort()); // the page may stop the event on its way
}

/** Slidev ignores all keys while a button or a slider has the focus, so the focus moves to the figure as a whole. */
export function releaseFocus(figure: Element): void {
  const focused = figure.shadowRoot?.activeElement;
  if (!figure.closest(SLIDEV) || !(focused instanceof HTMLElement)) return;
  focused.blur(); // the page hears nothing of a move within the shadow root
  figure.shadowRoot?.querySelector<HTMLElement>('.root')?.focus({ preventScroll: true });
}
