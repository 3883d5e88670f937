// Places a menu beside what it belongs to. If there is no room, it is below or above.

import { computePosition, flip, shift } from '@floating-ui/dom';
import { directive } from 'lit-html/directive.js';
import type { Box } from '../../diagrams/geometry.ts';
import { Popup, type PopupOptions } from '../popup.ts';

interface Options extends PopupOptions {
  /** What the menu must not cover, in pixels from the corner of its parent. */
  readonly anchor: Box;
  /** The selector of the ancestor within which the menu stays. */
  readonly inside: string;
}

class Anchored extends Popup<Options> {
  #anchor = '';
  #sizes: ResizeObserver | null = null;

  protected override rendered(menu: HTMLElement, options: Options): void {
    const { anchor } = options;
    // Measuring in every frame would slow down playback.
    if (JSON.stringify(anchor) === this.#anchor) return;
    this.#anchor = JSON.stringify(anchor);
    const parent = menu.parentElement as HTMLElement;
    this.#sizes?.disconnect();
    // A new observer reports once before the next paint.
    this.#sizes = new ResizeObserver(() => void place(menu, parent, options));
    this.#sizes.observe(menu);
    this.#sizes.observe(parent);
  }

  protected override disconnected(): void {
    this.#sizes?.disconnect();
    super.disconnected();
  }
}

export const anchored = directive(Anchored);

async function place(menu: HTMLElement, parent: HTMLElement, { anchor, inside }: Options): Promise<void> {
  const area = parent.getBoundingClientRect();
  const scale = area.width / parent.offsetWidth; // slides scale their content
  const box = new DOMRect(
    area.x + anchor.x * scale,
    area.y + anchor.y * scale,
    anchor.width * scale,
    anchor.height * scale,
  );
  const boundary = parent.closest(inside) ?? parent;
  const within = { boundary, rootBoundary: boundary.getBoundingClientRect() };
  const { x, y } = await computePosition({ getBoundingClientRect: () => box }, menu, {
    placement: 'right',
    middleware: [
      flip({ ...within, crossAxis: false, fallbackPlacements: ['left', 'bottom', 'top'] }),
      shift({ ...within, crossAxis: true, padding: 4 }),
    ],
  });
  menu.style.setProperty('--left', `${Math.round(x)}px`);
  menu.style.setProperty('--top', `${Math.round(y)}px`);
}
