// Keeps the follow-up question that an answer's URL points to.

import type { Snippet } from './snippets.ts';

/** The link to an answer's page, at the follow-up question that the sender has opened. */
export function answerLink(page: string): Pick<Partial<Snippet>, 'ownPage' | 'title'> {
  const section = document.getElementById(location.hash.slice(1));
  const heading = section?.matches('.follow-up') && section.querySelector('h2');
  return heading ? { ownPage: page + location.hash, title: heading.textContent } : { ownPage: page };
}
