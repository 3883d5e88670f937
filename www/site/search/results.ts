// Results as HTML, for the list below the bar and for `questions/?q=WORDS`. Queries and entries only ever become text nodes.

import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import type { SearchLoader } from './loader.ts';
import type { EntryKind, SearchResult, SearchResults } from './site-search.ts';

export const HEADINGS: Readonly<Record<EntryKind, string>> = {
  answers: 'Questions',
  topics: 'Topics',
  article: 'Article',
  figures: 'Figures',
  lessons: 'Lessons',
  scenarios: 'Scenarios',
  puzzles: 'Puzzles',
  manual: 'Docs',
};

export function element(
  tag: string,
  attributes: Record<string, string>,
  ...content: (Node | string)[]
): HTMLElement {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...content);
  return made;
}

export function resultLink({ entry, url, excerpt }: SearchResult, site: URL): HTMLElement {
  const text = excerpt().map((part, n) => (n % 2 === 1 ? element('mark', {}, part) : part));
  return element(
    'a',
    { href: new URL(url, site).href },
    element('b', {}, entry.title),
    ' ',
    element('small', {}, entry.label ?? ''),
    element('span', {}, ...text),
  );
}

export function ownCaseLink({ ownCase }: SearchResults, { site, state }: SearchLoader): HTMLElement | '' {
  // While the index loads, every result is weak.
  if (ownCase === null || (ownCase === 'described' && state === 'loading')) return '';
  return element(
    'a',
    { href: site + OWN_CASE_URL, class: 'search-what-if' },
    element('b', {}, 'What if…? Try your own case'),
    element('span', {}, 'Choose a cluster, crash servers or split the network, and see what Raft does.'),
  );
}

export function statusOf(
  query: string,
  { groups, unknown, ownCase }: SearchResults,
  { state }: SearchLoader,
): string {
  if (state === 'loading') return 'Searching…';
  if (state === 'incomplete')
    return 'Some pages could not be searched. Check your connection and search again.';
  const ignored = unknown.length > 0 ? ` No page mentions “${unknown[0]}”.` : '';
  if (groups.length === 0 && ownCase !== 'named')
    return `No results for “${query.trim()}”.${unknown[0] === query.trim() ? '' : ignored}`;
  return `Results for “${query.trim()}”.${ignored}`;
}

/** Calls `update` when more has been indexed, but not while `list` is pressed: a link that is replaced then gets no click. */
export function followLoader(loader: SearchLoader, list: HTMLElement, update: () => void): void {
  let isPressed = false;
  let isStale = false;
  list.addEventListener('pointerdown', ({ button }) => {
    isPressed = button < 2; // a context menu swallows the release
  });
  for (const type of ['pointerup', 'pointercancel'])
    addEventListener(type, () => {
      if (isStale) setTimeout(update); // after the click
      isPressed = isStale = false;
    });
  loader.addEventListener('change', () => {
    if (isPressed) isStale = true;
    else update();
  });
}

/** Later results of a kind seldom help, and would push the next kind off the screen. */
const MOST_ON_PAGE = 6;

/** Fills the section above the index of the questions, and updates it while the search loads. */
export function showOnPage(section: HTMLElement, query: string, loader: SearchLoader): void {
  const status = element('p', { role: 'status' });
  const lists = element('div', {});
  const restorePlace = keepPlace();
  function update(): void {
    const found = loader.search.find(query);
    const focused = lists.querySelector<HTMLAnchorElement>(':focus')?.href;
    status.textContent = statusOf(query, found, loader);
    if (found.groups.length === 0 && loader.state !== 'loading')
      status.append(' All questions are listed below.');
    lists.replaceChildren(ownCaseLink(found, loader));
    for (const { kind, results } of found.groups) {
      const items = results
        .slice(0, MOST_ON_PAGE)
        .map((one) => element('li', {}, resultLink(one, loader.site)));
      lists.append(element('h2', {}, HEADINGS[kind]), element('ol', {}, ...items));
    }
    for (const link of lists.querySelectorAll('a'))
      if (link.href === focused) link.focus({ preventScroll: true });
    restorePlace();
  }
  section.replaceChildren(status, lists);
  section.hidden = false;
  followLoader(loader, lists, update);
  update();
}

/** After Back, the browser scrolls before the results are there. The returned function scrolls again, until the reader takes over. */
function keepPlace(): () => void {
  let top: number | undefined = history.state?.top;
  history.replaceState(null, '');
  addEventListener('click', () => history.replaceState({ top: scrollY }, ''));
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    addEventListener(type, () => {
      top = undefined;
    });
  return () => {
    if (top !== undefined) scrollTo({ top, behavior: 'instant' });
  };
}
