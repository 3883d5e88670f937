// @vitest-environment happy-dom
// The cards, Compare reads and a puzzle have no English for a Chinese visitor.

import { beforeAll, beforeEach, expect, test } from 'vitest';
import { setLanguage } from '../../../stage/state/language.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { REFUSED_VOTE } from '../../refused-vote.ts';

beforeAll(loadPage, 60_000);
beforeEach(() => setLanguage('zh'));

/** Commands, the paper's variables, and the terms that Chinese keeps. */
const KEPT =
  /(put )?\w+=\w+|\b(get \w|true|false|ms|Esc|Raft|Leader|Follower|Candidate|[A-Za-z][a-z]+[A-Z]\w+|term|log|entries|success)\b/g;

/** A button's tooltip can be its command. */
function englishIn({ root }: DrawnPage, selector: string): string[] {
  const parts = [...root.querySelectorAll(`${selector}, ${selector} *`)];
  expect(parts.length).toBeGreaterThan(8);
  const texts = parts.flatMap((part) => [
    part.getAttribute('aria-label'),
    part.matches('.button') ? null : part.getAttribute('title'),
    ...[...part.childNodes].map((node) => (node.nodeType === Node.TEXT_NODE ? node.textContent : null)),
  ]);
  return texts.filter((text): text is string => /[a-z]{2}/i.test(text?.replace(KEPT, '') ?? ''));
}

const PENDING = '#raft+1/servers+3/0ms+timeout+S1/100ms+crash+S2+S3/110ms+C1+put+x=1+via+S1/view=stage';

test.each(['S1', 'S2', 'S1.1', 'S1.2', 'C1', 'S1-S2'])('the card of %s', async (selection) => {
  expect(englishIn(await drawnPage(`${PENDING}/at=140ms/select=${selection}`), '#inspector')).toEqual([]);
});

test('the card of a refusal', async () => {
  const page = await drawnPage(`${REFUSED_VOTE}/view=stage/at=18ms`);
  page.root
    .querySelector('.message[aria-label*="S2"]')
    ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  await page.settle();
  expect(page.root.querySelector('.inspect-title')?.textContent).toBe('S2 为什么拒绝投票');
  expect(englishIn(page, '#inspector')).toEqual([]);
});

test('Compare reads', async () => {
  const page = await drawnPage('?scenario=leader-local-read&at=1599ms');
  page.dispatch({ type: 'stagePanelToggled', panel: 'reads' });
  await page.settle();
  expect(englishIn(page, '.five-reads')).toEqual([]);
});

test('a built-in puzzle', async () => {
  const page = await drawnPage('?puzzle=new-leader');
  await page.click('提示');
  expect(englishIn(page, '.task-card')).toEqual([]);
});

test('an author’s title is no label, so it keeps what looks like a context', async () => {
  const page = await drawnPage(`#raft+1/title+${encodeURIComponent('A B|C')}/servers+3/view=stage`);
  expect(page.root.querySelector('h1')?.textContent).toContain('A B|C');
});
