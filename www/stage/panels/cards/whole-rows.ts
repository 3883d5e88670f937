// Shortens the scrolling part of a card, so that its lower edge runs between two rows and not through one.

import { noChange } from 'lit-html';
import { AsyncDirective, directive, type ElementPart } from 'lit-html/async-directive.js';

const ROWS = 'tr, h3, p, summary, dt, dd, .tiles > div';

class WholeRows extends AsyncDirective {
  #body: HTMLElement | null = null;
  #sizes = new ResizeObserver(() => this.#body && trim(this.#body));
  #watched: Element[] = [];

  render(): unknown {
    return noChange;
  }

  override update({ element }: ElementPart): unknown {
    this.#body = element as HTMLElement;
    queueMicrotask(() => this.#watch()); // the rows are drawn after this
    return noChange;
  }

  /** The body's own size is not watched, because trimming changes it. */
  #watch(): void {
    const card = this.#body?.parentElement;
    if (!this.isConnected || !card?.parentElement) return;
    const siblings = [...card.children].filter((one) => one !== this.#body);
    const parts = [card.parentElement, ...siblings, ...(this.#body?.children ?? [])];
    // A new observation measures, which would slow down playback if it happened in every frame.
    if (parts.length === this.#watched.length && parts.every((one, i) => one === this.#watched[i])) return;
    this.disconnected();
    this.#watched = parts;
    for (const part of parts) this.#sizes.observe(part);
  }

  protected override disconnected(): void {
    this.#sizes.disconnect();
    this.#watched = [];
  }

  protected override reconnected(): void {
    this.#watch();
  }
}

export const wholeRows = directive(WholeRows);

function trim(body: HTMLElement): void {
  const { scrollTop } = body;
  body.style.removeProperty('max-height');
  if (scrollTop > 0) {
    body.scrollTop = scrollTop;
    return;
  }
  const { top, bottom, height } = body.getBoundingClientRect();
  const scale = height / body.offsetHeight; // slides scale their content
  let edge = bottom;
  for (const row of body.querySelectorAll(ROWS)) {
    const box = row.getBoundingClientRect();
    if (box.top >= bottom || box.bottom <= bottom + 1) continue;
    // A paragraph keeps the lines that fit.
    const line = row.matches('p, dd') ? scale * Number.parseFloat(getComputedStyle(row).lineHeight) : 0;
    edge = Math.min(edge, line > 0 ? bottom - ((bottom - box.top) % line) : box.top);
  }
  if (edge < bottom) body.style.setProperty('max-height', `${(edge - top) / scale}px`);
}
