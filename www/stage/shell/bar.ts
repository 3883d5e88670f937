// What the pages add to the bar, which is part of the HTML (scripts/site/bar.mjs): which of them is shown, and what it can share.

import { addressedPage, isFrame, type PageName, query } from './address.ts';

const inBar = <Found extends HTMLElement>(selector: string): Found | null =>
  document.querySelector<Found>(`.site-bar ${selector}`);

/** *Ask the logs* is a mode of the playground, but has its own link. Lessons count as *Learn*. */
export type BarLink = PageName | 'learn' | 'logs';

/** The bar's link to a page. */
export const linkTo = (name: BarLink): HTMLElement | null => inBar(`[data-page=${name}]`);

/** Shows the bar as the address needs it, or removes it from a frame. */
export function placeBar(): void {
  const bar = document.querySelector('.site-bar');
  if (isFrame()) bar?.remove();
  bar?.classList.remove('unconfirmed');
  const page = addressedPage();
  const mode = query().has('logs') ? 'logs' : query().has('lesson') ? 'learn' : 'play';
  markPage(page === 'play' ? mode : page);
}

/** Marks a page in the bar, and gives the tab its title. */
export function markPage(name: BarLink): void {
  const link = linkTo(name);
  if (link === null || link.hasAttribute('aria-current')) return;
  inBar('[aria-current]')?.removeAttribute('aria-current');
  link.setAttribute('aria-current', 'page');
  document.title = name === 'play' ? 'Raft Playground' : `${link.textContent} · Raft Playground`;
}

/** Closes *Tools*, and the menu of a narrow page. */
export function closeMenu(): void {
  for (const menu of ['#site-tools', 'nav']) inBar(menu)?.togglePopover?.(false);
}

/** Shows *Share* in the bar, with what it does. `null` hides it. */
export function offerShare(share: (() => void) | null): void {
  const button = inBar('.site-share');
  if (button === null) return;
  button.hidden = share === null;
  button.onclick = share;
}
