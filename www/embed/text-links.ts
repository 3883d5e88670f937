// Lets links and buttons in an author's text control an element, without a script of the author's:
//
//   <a href="#election" data-raft-at="600ms">the second round</a>
//   <button data-raft-for="election" data-raft-command="crash leader">Crash the leader</button>

import { EmbeddedPlayground } from './element.ts';
import { FIGURE_WANTED } from './live-links.ts';

const CONTROL = '[data-raft-at], [data-raft-command], [data-raft-play]';

/** The element that a control names, or else the last one before it, or else the first one. */
function targetOf(control: HTMLElement): Element | null | undefined {
  const id = control.dataset.raftFor ?? /^#(.+)/.exec(control.getAttribute('href') ?? '')?.[1];
  if (id !== undefined) {
    // Markdown has no common way to give a code block an id, so an element around it can have one.
    const named = document.getElementById(id);
    return named?.querySelector('raft-playground') ?? named;
  }
  const all = [...document.querySelectorAll('raft-playground')];
  return (
    all.findLast((one) => control.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_PRECEDING) ?? all[0]
  );
}

export function followTextLink(event: MouseEvent): void {
  const control = event.target instanceof Element ? event.target.closest<HTMLElement>(CONTROL) : null;
  if (!control) return;
  const target = targetOf(control);
  if (!(target instanceof EmbeddedPlayground)) {
    console.warn('“data-raft-for” or “href” must name the id of a <raft-playground>.', control);
    return;
  }
  event.preventDefault();
  target.dispatchEvent(new Event(FIGURE_WANTED));
  target.scrollIntoView({ block: 'nearest' });
  void target.obey(control.dataset);
}
