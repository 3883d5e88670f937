// Chooses the visitor's language: that of a link, else of the tab, else of the bar's switch, else the first of the browser's languages
// that the page has.

import { Stored } from '../../base/browser/storage.ts';

const KEY = 'raft-playground.language';
export const chosenLanguage = new Stored(KEY);
/** The address loses a link's `lang` with the first move, so the tab keeps it. */
export const tabLanguage = new Stored(KEY, 'tab');

/** In the query, or else in the fragment. */
export const LINKED_LANGUAGE = /[?&/]lang=([\w.-]+)/;

/** `ofPage` is the language of a translated page, which counts like a link's. */
export function visitorLanguage(ofPage?: string): 'zh' | 'en' {
  const linked = LINKED_LANGUAGE.exec(location.search + location.hash)?.[1] ?? ofPage;
  if (linked) tabLanguage.write(linked);
  const preferred = navigator.languages.find((one) => /^(zh|yue|en)/i.test(one)) ?? 'en';
  // Readers of traditional Chinese get the simplified text too, because it is closer than English.
  return /^(zh|yue)/i.test(linked ?? tabLanguage.read() ?? chosenLanguage.read() ?? preferred) ? 'zh' : 'en';
}
