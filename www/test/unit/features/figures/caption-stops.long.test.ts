// @vitest-environment happy-dom

// What a stop draws for its sentence, and whether the oracle of captions notices a mistake.

import { beforeAll, describe, expect, test } from 'vitest';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { CLAIM_WORDS, checkCaption } from '../../../truth/captions.ts';
import { type DrawnCluster, drawnCluster } from '../../../truth/drawn-cluster.ts';

beforeAll(loadPage);

const texts = (page: DrawnPage, selector: string): string[] =>
  Array.from(page.root.querySelectorAll(selector), (one) => one.textContent.replace(/\s+/g, ' ').trim());
const sentence = (page: DrawnPage): string => texts(page, '.stage-text').join();
const arrows = (page: DrawnPage): string[] => texts(page, '.arrow-button').sort();
const presented = (name: string) => drawnPage(`?scenario=${name}&present=1&at=0ms`);

/** Presses Page Down until the sentence matches, and returns the sentences on the way. */
async function goTo(page: DrawnPage, said: RegExp): Promise<string[]> {
  const passed: string[] = [];
  while (!said.test(sentence(page))) {
    expect(passed.length, passed.join('\n')).toBeLessThan(40);
    await page.press('PageDown');
    passed.push(sentence(page));
  }
  return passed;
}

test('Figure 7 shows the refusals, nextIndex going back and the repair, with the paper’s letters', async () => {
  const page = await presented('figure-7');
  expect(texts(page, '.log-row .name').join(' ')).toBe('L a b c d e f');
  await goTo(page, /^c and d refuse to vote/);
  expect(arrows(page)).toEqual([expect.stringMatching(/^c to L: no/), expect.stringMatching(/^d to L: no/)]);
  await goTo(page, /\(f\) refuse\./);
  expect(arrows(page)).toContain('a to L: no: entry 10 is missing');
  expect(texts(page, '.next-index')).toEqual(Array(4).fill('nextIndex 11'));
  await page.press('PageDown');
  expect(texts(page, '.next-index')).toEqual(Array(4).fill('nextIndex 10'));
  await goTo(page, /^\(f\) agrees/);
  expect(arrows(page)).toEqual(['L to f: append 8 entries']);
  expect(texts(page, '.cluster .latest')).toEqual([]);
});

test('in an answer of Ask the logs, the votes and the refused appends have separate stops', async () => {
  const page = await drawnPage('?logs=3/334/335');
  page.dispatch({ type: 'askCommanded', command: { type: 'chosen', cell: { server: 3, index: 0 } } });
  await page.settle();
  await page.click('Let S3 win');
  await goTo(page, /^S3 wins with 3 of 3 votes/);
  expect(arrows(page)).toEqual(['S1 to S3: yes', 'S2 to S3: yes']);
  expect(texts(page, '.cluster .message')).toEqual([]);
  await page.press('PageDown');
  expect(sentence(page)).toMatch(/refuses? S3’s message/);
  expect(arrows(page).join()).toContain('to S3: no');
  expect(texts(page, '.next-index')).toEqual(['nextIndex 3']);
});

test('Present draws the timers only while the sentence is about them', async () => {
  const page = await presented('split-vote');
  const hasTimers = () => page.root.querySelector('.hides-timers') === null;
  await goTo(page, /nobody wins term 1/);
  expect(hasTimers()).toBe(false);
  await page.press('PageDown');
  expect([sentence(page), hasTimers()]).toEqual([expect.stringContaining("S3's runs out first"), true]);
  expect(drawnCluster(page.root).servers.map(({ term }) => term)).toEqual([1, 1, 1, 1, 1]);
  expect(texts(page, '.server:has(.timer.soon) .name')).toEqual(['S3']);
});

test('no election is left out between a candidate and the winner of a later term', async () => {
  const page = await presented('leader-local-read');
  await goTo(page, /S3 starts an election in term 2/);
  expect((await goTo(page, /^S4 wins term 3/)).join(' ')).toMatch(/S4 refuses .* S4 .* in term 3/);
});

test('elections that fail again and again have few stops', async () => {
  await goTo(await presented('broken/leader-stickiness'), /For ten seconds/);
});

test.each([
  ['frozen-leader', /S1 trusted its lease/, '.cluster .lease'],
  ['power-failure-unsynced', /C1 reads x and finds no value/, '.client.stale'], // at the time of the end
  ['fsync-stall', /S1 is still writing it/, '.log-row .on-disk'],
])('in %s, the stop of %s draws %s', async (name, said, selector) => {
  const page = await presented(name);
  expect(page.root.querySelector(selector)).toBeNull();
  await goTo(page, said);
  expect(page.root.querySelector(selector)).not.toBeNull();
});

describe('the oracle of captions, at (d) of Figure 8', () => {
  /** Each is false. S5 leads term 5, all servers run, and all have x=1 and x=3. S1, S2 and S3 have removed x=2. */
  const MISTAKES = [
    'S6 waits.',
    '(f) waits.',
    'S1 leads.',
    'S5 wins term 4.',
    'They have elected S2.',
    'S5 steps down.',
    'S5 is a candidate in term 5.',
    'While S1 is down, S5 wins term 5.',
    'S5 is cut off.',
    'S5 has three of five votes.',
    'S2 votes for S3.',
    "S4 has S3's vote.",
    'S2 times out and asks the others.',
    'S2 and S3 refuse.',
    'S4 has x=2.',
    'S4 waits. It lacks x=3.',
    'Only S5 has x=3.',
    'S5 copies x=3 only to S2.',
    'S1 has entry 3.',
    'S1 lacks entry 2.',
    'S1 sends its new entry.',
    'x=3 is on four of five servers.',
    'x=3 is committed.',
    'S5 has committed x=3.',
    'x=1 is not committed.',
    'S5 overwrites x=1.',
    'S4 removes x=2.',
    'The old entry 2 is replaced on S2 and S3.',
    'Its nextIndex is 2.',
    'C1 reads 1.',
    'C1 has its answer.',
    'Its lease ends.',
  ];
  const wrong = (caption: string, cluster: DrawnCluster) =>
    checkCaption(caption, cluster).filter(({ holds }) => !holds);

  test('notices a mistake in each kind of claim, and accepts what is true or yet to come', async () => {
    const page = await presented('figure-8-moves');
    await goTo(page, /^Entry 2 \(x=3\) is on 1 of 5/);
    const atB = drawnCluster(page.root);
    const early = ['S1 restarts.', 'All logs are equal.'].flatMap((caption) => wrong(caption, atB));
    await goTo(page, /^Entry 2 \(x=3\) is on 5 of 5/);
    const cluster = drawnCluster(page.root);
    expect(MISTAKES.filter((caption) => wrong(caption, cluster).length === 0)).toEqual([]);
    expect(wrong('S5 leads term 5. It has x=3. If S5 crashes, S1 will win.', cluster)).toEqual([]);

    const refused = { ...cluster, messages: [{ from: 'S1', to: 'S5', words: 'no' }] };
    const found = [
      ...early,
      ...wrong('S5 wins.', refused),
      ...wrong('The other servers elect a leader.', { ...cluster, servers: cluster.servers.slice(0, 4) }),
      ...MISTAKES.flatMap((caption) => wrong(caption, cluster)),
    ];
    expect(CLAIM_WORDS.filter((words) => !found.some((one) => one.words === words))).toEqual([]);
  });
});
