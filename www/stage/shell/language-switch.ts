// Changes the visitor's language. The page loads again, so no text or cache keeps the old one. A reload keeps the run (reload.ts).

import { chosenLanguage, LINKED_LANGUAGE, tabLanguage } from './language.ts';

export function switchTo(language: 'zh' | 'en'): void {
  const failure = chosenLanguage.write(language);
  tabLanguage.write(null);
  // The article, *Figures* and the pages of *Learn* have a page for each language.
  const edition = document.querySelector<HTMLAnchorElement>(`.actions a[hreflang^=${language}]`);
  if (edition) {
    location.assign(edition.href);
    return;
  }
  const url = new URL(location.href);
  // Without storage, only the address can carry the choice. A fragment states its own length, so the query overrides it instead.
  if (failure || LINKED_LANGUAGE.test(url.hash)) url.searchParams.set('lang', language);
  else if (url.searchParams.has('lang')) url.searchParams.delete('lang');
  history.replaceState(history.state, '', url);
  location.reload();
}
