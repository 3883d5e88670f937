// The website that an element's links lead to.

import type { State } from '../state/state.ts';

/** Empty in an embed that does not know the website. */
export const websiteOf = ({ playgroundUrl }: State): string =>
  playgroundUrl ?? location.href.replace(/[?#].*$/s, '');

/** Whether this is a story page or an answer. Their URL has the variations, so a reload and *Back* return to them. */
export const isOwnPage = (state: State): boolean =>
  !state.isEmbedded || location.href.startsWith(`${websiteOf(state)}questions/`);
