// Entry point for the static pages of the website.

import { connectSearchField } from './search/field.ts';
import { keepPage } from './shell/offline-client.ts';

connectSearchField();

// A frame on another website gets no service worker.
if (window === top)
  addEventListener('load', () => keepPage(new URL(/* @vite-ignore */ '../sw.js', import.meta.url)));
