// Moves the focus after a move or a change of the menu, and keeps it within the window. Call these after the rendering.

import type { MoveMenu } from '../../../stage/moves/typed/menu.ts';

const HEADING = '.moves h3';

const show = (element: Element | null | undefined): void => element?.scrollIntoView({ block: 'nearest' });

function focus(element: HTMLElement | null | undefined): void {
  element?.focus({ preventScroll: true });
  show(element);
}

/** Shows the moves and the latest caption. If both do not fit, the caption matters more, and gets the focus instead of their heading. */
export function revealPanel(section: Element, focused = HEADING): void {
  const heading = section.querySelector<HTMLElement>(HEADING);
  const target = section.querySelector<HTMLElement>(focused) ?? heading;
  const caption = section.querySelector<HTMLElement>('.story-panel:last-child figcaption');
  target?.focus({ preventScroll: true });
  show(section.querySelector('.moves'));
  if (!caption || section.querySelector('[role=alert]')) return;
  show(caption);
  if (!target || target.getBoundingClientRect().bottom <= innerHeight) return;
  // A button keeps the keyboard's focus, so that it can be pressed again.
  if (target !== heading && target.matches(':focus-visible')) show(target);
  else focus(Object.assign(caption, { tabIndex: -1 }));
}

/** Shows as much as fits of the moves that a menu has opened. Those of *More…* stand below the suggested ones. */
export function revealMenu(section: Element): void {
  const added = [...section.querySelectorAll<HTMLElement>('.moves-more')];
  show(section.querySelector('.moves'));
  show(added.at(-1));
  focus(added[0] ?? section.querySelector<HTMLElement>(HEADING));
}

/** Returns to the server whose menu has closed, or else to *More…*. Before the first move, the servers are in the story's own panel. */
export function revealOpener(section: Element, closed: MoveMenu): void {
  let id = closed.type === 'server' ? closed.id : null;
  if (closed.type === 'choice') id = closed.choice.server ?? null;
  const server = (section.getRootNode() as ParentNode).querySelector<HTMLElement>(
    `[data-menu="${id}"] button`,
  );
  show(section.querySelector('.moves'));
  focus(server ?? section.querySelector<HTMLElement>('[data-action=more]'));
}
