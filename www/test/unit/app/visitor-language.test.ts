// @vitest-environment happy-dom
// Which language a visitor gets, and the bar in that language.

import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { bar } from '../../../../scripts/site/bar.mjs';
import { markPage } from '../../../stage/shell/bar.ts';
import { showBarIn } from '../../../stage/shell/bar-language.ts';
import { visitorLanguage } from '../../../stage/shell/language.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  sessionStorage.clear();
  document.body.replaceChildren();
});

const prefer = (...languages: string[]) => vi.stubGlobal('navigator', { languages, language: languages[0] });

test.each([
  ['zh-CN en', 'zh'],
  ['zh-TW', 'zh'],
  ['zh-HK en', 'zh'],
  ['zh-MY', 'zh'],
  ['zh-Hant-TW', 'zh'],
  ['yue-Hant-HK', 'zh'],
  ['ja zh-CN en', 'zh'],
  ['en-US zh-CN', 'en'],
  ['de en zh', 'en'],
  ['de', 'en'],
])('a browser that prefers %s gets %s', (languages, expected) => {
  prefer(...languages.split(' '));
  expect(visitorLanguage()).toBe(expected);
});

test('a link, the tab and the switch override the browser, in that order', () => {
  prefer('zh-TW');
  localStorage.setItem('raft-playground.language', 'en');
  expect([visitorLanguage(), visitorLanguage('zh-Hans'), visitorLanguage()]).toEqual(['en', 'zh', 'zh']);
  vi.stubGlobal('location', new URL('https://example.org/?lang=en'));
  expect(visitorLanguage()).toBe('en');
});

const { language } = JSON.parse(readFileSync('www/test/stored/136a96e.json', 'utf8')).visit;

test.each(['sender', 'recipient'])('the %s of a Chinese link in release 0.14.0 keeps Chinese', (who) => {
  prefer('en');
  for (const name of ['localStorage', 'sessionStorage'] as const)
    for (const [key, text] of Object.entries<string>(language[who][name]))
      globalThis[name].setItem(key, text);
  expect(visitorLanguage()).toBe('zh');
});

test('a Chinese link of release 0.14.0 opens in Chinese', () => {
  prefer('en');
  vi.stubGlobal('location', new URL(language.link, 'https://example.org/'));
  expect(visitorLanguage()).toBe('zh');
});

test('the tab’s title is Chinese, whether the page is marked before the bar is translated or after', async () => {
  document.body.innerHTML = bar('./');
  markPage('puzzles');
  await showBarIn('zh');
  expect(document.title).toBe('谜题 · Raft Playground');
  markPage('learn');
  expect(document.title).toBe('学习 · Raft Playground');
});
