import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { earlyAnswers } from '../site/early-answers.mjs';

test('only the requested answer is drawn, and all that its page loads is there', async () => {
  const site = mkdtempSync(join(tmpdir(), 'early-'));
  onTestFinished(() => rmSync(site, { recursive: true }));
  const folderWith = await earlyAnswers(site);
  const read = async (path) => readFileSync((await folderWith(path)) + path, 'utf8');

  expect(await read('/questions/index.html')).toContain('href="pre-vote.html"');
  const page = await read('/questions/pre-vote.html');
  const folder = await folderWith('/questions/');
  expect(readdirSync(`${folder}/questions/pictures`)).toEqual(['frame', 'narrow', 'pre-vote.svg']);

  const needed = [...page.matchAll(/(?:stylesheet" href|module" src)="([^"]+)"/g)];
  expect(needed).toHaveLength(5);
  for (const [, url] of needed)
    expect(await read(new URL(url, 'http://localhost/questions/').pathname), url).not.toBe('');
  const [, className] = /<text [^>]*class="([\w-]+)/.exec(page);
  expect(await read('/questions/pictures.css')).toContain(`.${className}`);
  expect(await folderWith('/questions/no-such-answer.html')).toBeUndefined();
});
