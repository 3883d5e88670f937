// Entry point for the static pages of the website.

import { keepPage } from './site/offline/client.ts';
import { connectSearchField } from './site/search/field.ts';
import { showBarIn } from './stage/shell/bar-language.ts';
import { visitorLanguage } from './stage/shell/language.ts';

const { lang } = document.documentElement;
void showBarIn(visitorLanguage(lang === 'en' ? undefined : lang));
connectSearchField();

// A frame on another website gets no service worker.
if (window === top)
  addEventListener('load', () => keepPage(new URL(/* @vite-ignore */ '../sw.js', import.meta.url)));
