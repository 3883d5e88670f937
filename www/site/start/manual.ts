// The script of the manual's pages.

import { addCopyButtons } from './copy-buttons.ts';
import { showOwnUrl } from './own-url.ts';

const { site, url } = (document.querySelector('.docs') as HTMLElement).dataset as {
  site: string;
  url: string;
};

showOwnUrl(url, site);
addCopyButtons();
