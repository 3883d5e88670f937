// When the opening ends, the cluster glides to its place in the grid, and the other parts appear around it.

import { noChange } from 'lit-html';
import { AsyncDirective, directive, type PropertyPart } from 'lit-html/async-directive.js';
import { GLIDE_MS } from '../../../diagrams/glide.ts';

const TIMING = { duration: GLIDE_MS, easing: 'ease-in-out' };
const APPEARING = '.stage-logs, .stage-setup, .stage-analysis, .stage-flow, .stage-head, .stage-text';

class HandOver extends AsyncDirective {
  /** By the time of the hand-over the page has its new classes, so the old place must be known before. */
  #observer: ResizeObserver | null = null;
  #before: DOMRect | null = null;

  /** `place` is `null` if the cluster should jump. */
  render(_place: 'opening' | 'grid' | null): unknown {
    return noChange;
  }

  override update({ element }: PropertyPart, [place]: Parameters<HandOver['render']>): unknown {
    if (place === 'opening' && this.#observer === null) {
      this.#observer = new ResizeObserver(() => {
        this.#before = element.getBoundingClientRect();
      });
      this.#observer.observe(element);
    } else if (place !== 'opening' && this.#observer !== null) {
      const before = this.#before;
      this.disconnected();
      if (place === 'grid' && before) queueMicrotask(() => glideFrom(before, element));
    }
    return noChange;
  }

  protected override disconnected(): void {
    this.#observer?.disconnect();
    [this.#observer, this.#before] = [null, null];
  }
}

function glideFrom(before: DOMRect, cluster: Element): void {
  const now = cluster.getBoundingClientRect();
  const x = before.x + before.width / 2 - (now.x + now.width / 2);
  const y = before.y + before.height / 2 - (now.y + now.height / 2);
  const scale = Math.min(before.width / now.width, before.height / now.height);
  cluster.animate({ transform: [`translate(${x}px, ${y}px) scale(${scale})`, 'none'] }, TIMING);
  for (const part of cluster.closest('.stage-main')?.querySelectorAll(APPEARING) ?? [])
    part.animate({ opacity: [0, 0, 1] }, TIMING);
}

/** To be bound to any property of the cluster's cell. */
export const handOver = directive(HandOver);
