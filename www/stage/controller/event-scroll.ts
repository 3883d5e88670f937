// Scrolls the event list to the selected event or to the playhead, but only once, so that the reader can scroll away.

import type { Scene } from '../scene/scene.ts';

export class EventScroll {
  #scrolledTo: { box: Element; key: string } | null = null;

  /** Call it after each rendering. */
  follow(root: Element, { selection, level, playing }: Scene): void {
    // During playback the list follows its own end. Measuring it in every frame would cost more than the rest of the rendering.
    if (playing) {
      this.#scrolledTo = null;
      return;
    }
    const box = root.querySelector<HTMLElement>('#events');
    const seq = selection?.type === 'event' ? selection.seq : box?.dataset.current;
    const row = box?.querySelector<HTMLElement>(`[data-seq="${seq}"]`);
    if (!box || !row) return;
    const key = `${seq} ${selection?.type} ${level} ${box.clientHeight}`;
    // A list that was hidden is a new element, which begins at its top.
    if (box === this.#scrolledTo?.box && key === this.#scrolledTo.key) return;
    this.#scrolledTo = { box, key };
    reveal(row, box);
  }
}

function reveal(row: HTMLElement, box: HTMLElement): void {
  const top = row.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
  const above = top < box.scrollTop;
  const below = top + row.offsetHeight > box.scrollTop + box.clientHeight * 0.85;
  if (above || below)
    box.scrollTop =
      top - Math.max(0, Math.min(box.clientHeight * 0.6, box.clientHeight - row.offsetHeight - 8));
}
