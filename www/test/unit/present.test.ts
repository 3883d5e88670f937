// @vitest-environment happy-dom

// A lecturer's way through a prepared run: its stops, their arrows, and *Present*.

import { beforeAll, expect, test } from 'vitest';
import { type DrawnPage, drawnPage, loadPage } from '../drawn-page.ts';
import { FIVE_MOVES } from '../prepared-run.ts';

beforeAll(loadPage);

const texts = (page: DrawnPage, selector: string): string[] =>
  Array.from(page.root.querySelectorAll(selector), (one) => one.textContent.replace(/\s+/g, ' ').trim());
const sentence = (page: DrawnPage): string => texts(page, '.stage-text').join();
const arrows = (page: DrawnPage): string[] => texts(page, '.arrow-button');

async function pressUntil(page: DrawnPage, key: string, said: RegExp): Promise<void> {
  for (let presses = 0; !said.test(sentence(page)); presses++) {
    expect(presses, sentence(page)).toBeLessThan(60);
    await page.press(key);
  }
}

/** The time and the sentence before each press, until a press no longer moves the playhead. */
async function walk(page: DrawnPage, key: string): Promise<[number, string][]> {
  const seen: [number, string][] = [];
  while (seen.at(-1)?.[0] !== page.scene().atUs) {
    seen.push([page.scene().atUs, sentence(page)]);
    await page.press(key);
    expect(page.scene().playing).toBe(false);
  }
  return seen;
}

/** Split, Let it run, Heal, Let it run. */
async function typedRun(): Promise<DrawnPage> {
  const page = await drawnPage('#raft+1/0ms+timeout+S3/70ms+C1+put+x=1+via+S3/view=stage/at=200ms');
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  for (const key of ['j', 'i']) await page.press(key);
  await page.click('Let it run');
  await page.press('h');
  await page.click('Let it run');
  return page;
}

test('five moves have three stops each, and Page Up retraces them', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  const forward = await walk(page, 'PageDown');
  expect(forward).toHaveLength(1 + 5 * 3 + 1);
  for (const [i, [, said]] of forward.entries()) expect(said).not.toBe(forward[i - 1]?.[1]);
  expect(sentence(page)).toContain('That was the last move.');
  await page.press('PageUp');
  expect((await walk(page, 'PageUp')).slice(0, 16)).toEqual(forward.slice(0, 16).reverse());
});

test('a run that is opened long after its moves has the same stops', async () => {
  const forward = await walk(await drawnPage(FIVE_MOVES), 'PageDown');
  const back = await walk(await drawnPage(FIVE_MOVES.replace(/at=.*/, 'at=9s')), 'ArrowLeft');
  expect(back.slice(1, 16).reverse()).toEqual(forward.slice(1, 16));
});

test('Page Up reaches the moves of a run that is too long to be read at once', async () => {
  const page = await drawnPage(FIVE_MOVES.replace(/at=.*/, 'at=60s'));
  await pressUntil(page, 'PageUp', /^S3 crashed/);
  expect(page.scene().atUs).toBe(224_174);
});

test('→ pauses a run that plays', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/play=1`);
  expect(page.scene().playing).toBe(true);
  await page.press('ArrowRight');
  expect(page.scene()).toMatchObject({ atUs: 224_174, playing: false });
});

test('↓ and ↑ go by whole moves', async () => {
  const page = await drawnPage(FIVE_MOVES);
  const times = (await walk(page, 'ArrowDown')).map(([atUs]) => atUs);
  expect(times.slice(0, -1)).toEqual([224_000, 224_174, 842_988, 1_390_074, 1_876_105, 2_500_000]);
  expect((await walk(page, 'ArrowUp')).map(([atUs]) => atUs)).toEqual(times.toReversed());
});

test('a fault has no messages, and the request that overwrites a log opens its card', async () => {
  const page = await drawnPage(FIVE_MOVES);
  await pressUntil(page, 'PageDown', /^The network is healed/);
  expect(page.frame().messages).not.toEqual([]);
  expect(page.root.querySelectorAll('.cluster :is(.message, .round)')).toHaveLength(0);
  await pressUntil(page, 'PageDown', /^S2 removes x=2/);
  expect(arrows(page)).toEqual(['S1 to S2: append 2 entries']);
  await page.click('S1 to S2');
  expect(texts(page, '.inspect-card').join()).toContain('S2 removes entry 4');
  // The arrow's words open it too.
  const { selection } = page.scene();
  await page.press('Escape');
  page.root.querySelector('.arrow-words')?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  expect(page.scene().selection).toEqual(selection);
});

test('each typed move is one stop, with the arrows and marks of a figure', async () => {
  const page = await typedRun();
  expect(page.root.querySelector('.cluster .change-plate')).not.toBeNull();
  for (const key of ['PageUp', 'PageUp']) await page.press(key);
  expect(sentence(page)).toMatch(/^After .* leads term 2/);
  expect(arrows(page).join()).toContain('yes');
  expect(page.root.querySelector('.logs .change-plate')).not.toBeNull();
  await pressUntil(page, 'PageUp', /^Time waits/);
  const said = (await walk(page, 'PageDown')).map(([, one]) => one);
  expect(new Set(said).size).toBe(5);
  expect(said).toHaveLength(5);
  expect(sentence(page)).toContain('That was the last move.');
});

test('Present shows the later moves and the analysis only on request', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/analysis=all/flow=1`);
  for (const key of ['P', 'PageDown']) await page.press(key);
  expect(texts(page, 'h1')).toEqual(['1 Crash the leader, S3']);
  expect(page.root.querySelectorAll('.analysis, .flow-rows')).toHaveLength(0);
  await page.press('y');
  expect(texts(page, '.analysis-line')).toHaveLength(4);
  await page.click('Moves');
  expect(texts(page, '.move-title')).toContain('Heal the network');
});

test('in Present, a move waits for the next press, which also closes a card', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  for (const key of ['1', 'c']) await page.press(key);
  expect([sentence(page), page.scene().playing]).toEqual([expect.stringMatching(/^S1 crashed/), false]);
  for (const key of ['2', 'PageUp']) await page.press(key);
  expect(page.scene()).toMatchObject({ selection: null, playing: false });
});

test('after a change of rules, Present says what the same move did before', async () => {
  const page = await drawnPage(
    '#raft+1/0ms+timeout+S3/200ms+partition+S5+.b+S1+S2+S3+S4/900ms+heal/at=199ms/present=1',
  );
  await pressUntil(page, 'PageDown', /last move/);
  await pressUntil(page, 'PageUp', /^The network is healed/);
  await page.click('PreVote');
  expect([sentence(page), page.scene().playing]).toEqual([
    expect.stringMatching(/^The network is healed/),
    false,
  ]);
  expect(texts(page, '.earlier')).toEqual([]);
  await page.press('PageDown');
  expect(texts(page, '.earlier').join()).toMatch(/^Compare: Without PreVote: S3 steps down/);
  expect(texts(page, 'h1')).toEqual(['2 Heal the network With PreVote']);
});

test('Present is in the link, waits there, and ends with Escape', async () => {
  const page = await drawnPage('?scenario=split-vote&present=1');
  expect(page.scene()).toMatchObject({ view: 'stage', playing: false });
  expect(await page.share()).toContain('present=1');
  await page.press('Escape');
  expect(await page.url()).not.toContain('present');
});

test('a question becomes a variation, and one key returns to the prepared moves', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  for (const key of ['ArrowDown', 'ArrowDown']) await page.press(key);
  await page.click('Instead…');
  expect(texts(page, '.present-move p')).toEqual([
    'Make a move instead of “Split off S3 and the leader, S2”.',
  ]);
  for (const key of ['4', 'c', 'PageDown']) await page.press(key);
  expect(texts(page, '.present-move :is(h1, button)')).toEqual([
    '2 Crash a follower, S4',
    'Or: split off S2 and S3 Backspace',
  ]);
  await page.press('h');
  expect(texts(page, '.present-move button')).toEqual(['Back to the prepared moves Backspace']);
  await page.press('Backspace');
  expect(texts(page, '.present-move :is(h1, button)')).toEqual([
    '2 Split off S3 and the leader, S2',
    'Or: crash S4 Backspace',
  ]);
  await pressUntil(page, 'PageDown', /^S3 restarted/);
});

test('Figure 8 has a stop for each part, and one key switches between its endings', async () => {
  const page = await drawnPage('?scenario=figure-8-moves&present=1&at=0ms');
  const part = () => /\(.\)/.exec(texts(page, 'h1').join())?.[0];
  const parts = [];
  await pressUntil(page, 'PageDown', /^Time waits/);
  for (const key of ['PageDown', 'PageDown', 'PageDown', 'PageDown', 'Backspace', 'Backspace']) {
    await page.press(key);
    parts.push(part());
  }
  expect(parts).toEqual(['(a)', '(b)', '(c)', '(d)', '(e)', '(d)']);
});

test('a run without moves has no last move', async () => {
  const page = await drawnPage('#raft+1/0ms+timeout+S1/view=stage/at=200ms');
  await walk(page, 'PageDown');
  expect(sentence(page)).toContain('This run has no moves.');
});
