// What Firefox's reader mode keeps of a page.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';

interface ReaderArticle {
  /** The article's HTML. */
  readonly content: string;
  readonly textContent: string;
}

export function inReaderMode(page: Page): Promise<ReaderArticle> {
  const library = readFileSync('node_modules/@mozilla/readability/Readability.js', 'utf8');
  return page.evaluate(`(() => {
    ${library}
    return new Readability(document.cloneNode(true)).parse();
  })()`);
}
