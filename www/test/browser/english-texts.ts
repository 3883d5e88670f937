// Finds the English that a Chinese reader meets.

import type { Page } from '@playwright/test';
import { COMMANDS } from '../../generated/language.ts';

/** Words that Chinese engineers keep in English: names, units and keys. So do the paper's variables, which have an inner capital. */
const KEPT =
  /\b(\w+[a-z][A-Z]\w*|[A-Z\d]{2,}\w*|Raft( Playground)?|Leader|Follower|Candidate|Learner|Quorum|Paxos|Markdown|etcd|Consul|fsync|ms|Esc|Enter|Shift|Ctrl|Page (Up|Down)|get|put|del|no-op)\b/g;

/** The paper's other variables, as the cards name them. */
const VARIABLES = ['term', 'log', 'entries', 'success'];

/** A button's tooltip can be its line in the scenario, such as `crash S1`. */
const COMMAND = new RegExp(
  `^((${COMMANDS.join('|')}) (message )?[SCm]?\\d|C\\d (put|get)|set [a-z-]+ |heal\\b)`,
);

/** Runs in the page. Returns the visible texts and the accessible names, except for code and for what is marked as English. */
function textsInPage(): string[] {
  const texts: string[] = [];
  function visit(element: Element, lang: string): void {
    if (element.matches('script, style, code, pre, kbd, textarea')) return;
    const isDrawn = element.checkVisibility() || element.matches('title, option');
    if (!isDrawn && getComputedStyle(element).display !== 'contents') return;
    const own = element.getAttribute('lang') ?? lang;
    for (const child of (element.shadowRoot ?? element).childNodes) {
      if (child instanceof Element) visit(child, own);
      else if (child instanceof Text && own !== 'en') texts.push(child.data);
    }
    if (own === 'en') return;
    for (const name of ['aria-label', 'aria-valuetext', 'aria-description', 'title', 'placeholder', 'alt'])
      texts.push(element.getAttribute(name) ?? '');
  }
  visit(document.body, document.documentElement.lang);
  return texts;
}

/** Each text with an English word that should have been translated. */
export async function englishTexts(page: Page): Promise<string[]> {
  const texts = await page.evaluate(textsInPage);
  return texts
    .filter(
      (text) =>
        !COMMAND.test(text) && !VARIABLES.includes(text.trim()) && /[a-z]{3}/i.test(text.replace(KEPT, '')),
    )
    .map((text) => text.trim());
}
