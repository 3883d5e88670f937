// Lets a server travel to its new place along an arrow. As in glide.ts, the diagram draws only the end, and the browser animates the way.

import { noChange } from 'lit-html';
import { Directive, directive, type PropertyPart } from 'lit-html/directive.js';
import type { Point } from '../geometry.ts';
import { GLIDE_MS } from '../glide.ts';

export interface Journey {
  readonly at: Point;
  /** The event of the server's last move, and the arrow of that move. */
  readonly seq: number;
  readonly arrow: readonly Point[];
}

class Travel extends Directive {
  #last: Journey | null = null;
  #running: Animation | undefined;

  /** With `null`, the server jumps. */
  render(_journey: Journey | null): unknown {
    return noChange;
  }

  override update({ element }: PropertyPart, [journey]: Parameters<Travel['render']>) {
    const last = this.#last;
    this.#last = journey;
    if (!last || !journey) return noChange;
    const { at, seq } = journey;
    const arrow = seq > last.seq ? journey.arrow : [];
    if (arrow.length === 0 && at.x === last.at.x && at.y === last.at.y) return noChange;
    const way = [last.at, ...arrow, at];
    const lengths = [0];
    for (const [i, { x, y }] of way.slice(1).entries()) {
      const before = way[i] as Point;
      lengths.push((lengths[i] ?? 0) + Math.hypot(x - before.x, y - before.y));
    }
    const frames = way.map(({ x, y }, i) => ({
      translate: `${x - at.x}px ${y - at.y}px`,
      offset: (lengths[i] ?? 0) / (lengths.at(-1) ?? 1),
    }));
    this.#running?.cancel();
    this.#running = element.animate(frames, {
      duration: arrow.length > 0 ? 1.5 * GLIDE_MS : GLIDE_MS,
      easing: 'ease-in-out',
    });
    return noChange;
  }
}

/** To be bound to any property of the server's element. */
export const travel = directive(Travel);
