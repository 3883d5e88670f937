// Translates the bar in place, because it is plain HTML (scripts/site/bar.mjs).

import { BAR_LABELS } from '../../base/translations/zh/bar.ts';

const LABELS: Readonly<Record<string, string>> = { ...BAR_LABELS, Play: BAR_LABELS['Play|page'] };
/** Links to the other pages are marked as English. */
const TRANSLATED_PAGES = ['play', 'learn', 'puzzles', 'figures'];

export function translateBar(bar: HTMLElement): void {
  bar.lang = 'zh-Hans';
  // `markPage` has made the tab's title from the English link.
  document.title = document.title.replace(/^.+(?= · Raft Playground$)/, (page) => LABELS[page] ?? page);
  for (const element of bar.querySelectorAll<HTMLElement>('*')) {
    const text = element.childElementCount === 0 && LABELS[element.textContent];
    if (text) element.textContent = text;
    for (const name of ['aria-label', 'placeholder']) {
      const value = LABELS[element.getAttribute(name) ?? ''];
      if (value) element.setAttribute(name, value);
    }
    const { page } = element.dataset;
    if (page && !TRANSLATED_PAGES.includes(page)) element.setAttribute('hreflang', 'en');
  }
  for (const link of bar.querySelectorAll<HTMLAnchorElement>(
    '.site-name, [data-page=learn], [data-page=figures]',
  ))
    link.href += 'zh/';
  Object.assign(bar.querySelector('.site-language') ?? {}, { lang: 'en', textContent: 'English' });
}
