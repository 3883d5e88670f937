// @vitest-environment happy-dom

// A clicker on short runs: stops, variations and *Present*. present.long.test.ts has whole talks.

import { beforeAll, expect, test } from 'vitest';
import { loadPage } from '../../drawn-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

const THREE_MOVES =
  '#raft+1/servers+3/leader+S1/start/move-by-move/move/put+x=1/move/crash+S1/move/elect+S2/view=stage';

async function talk(link = `${THREE_MOVES}/present=1`) {
  const page = await usedPage(link);
  return {
    ...page,
    title: () => page.texts('h1').join(),
    sentence: () => page.texts('.stage-text').join(),
    async keys(...keys: string[]) {
      for (const key of keys) await page.press(key);
    },
  };
}

const down = (times: number): string[] => Array(times).fill('PageDown');

test('on the stage, Page Down goes from stop to stop, and Page Up retraces them', async () => {
  const page = await talk('#raft+1/servers+3/0ms+timeout+S1/200ms+crash+S1/view=stage/at=199ms');
  const said: string[] = [];
  for (const key of [...down(3), 'PageUp', 'PageUp']) {
    await page.keys(key);
    said.push(page.sentence());
  }
  expect(said.slice(0, 3).join('|')).toMatch(/^S1 crashed.*\|.*starts an election.*\|S\d wins term 2/);
  expect(said.slice(3)).toEqual([said[1], said[0]]);
});

test('one press announces a move, the next plays it, and Page Up reverses both', async () => {
  const page = await talk();
  const region = page.drawn.root.querySelector('.present-head [aria-live]');
  await page.keys(...down(2));
  const shown = () => [page.title(), page.sentence(), page.atUs()];
  const before = shown();
  await page.keys('PageDown');
  const announced = shown();
  expect(announced).toEqual(['Next: Crash the leader, S1', 'What will happen?', before[2]]);
  expect(region?.textContent).toBe(page.title());
  expect(page.names(/^S1, .*crashed/)).toEqual([]);
  await page.keys('PageDown');
  expect(page.title()).toBe('2 Crash the leader, S1');
  expect(page.names(/^S1, .*crashed/)).toHaveLength(1);
  await page.keys('PageUp');
  expect(shown()).toEqual(announced);
  await page.keys('PageUp');
  expect(shown()).toEqual(before);
});

test('after a student’s move, Page Down and Page Up return to the prepared moves', async () => {
  for (const wayBack of [down(2), ['PageUp']]) {
    const page = await talk();
    const prepared = page.scenario();
    const undo = page.names(/^Undo|undo$/);
    await page.keys(...down(3));
    await page.click('Instead…');
    await page.keys('3', 'c');
    expect(page.title()).toMatch(/^2 Crash .*S3/);
    await page.keys(...wayBack, 'Home', ...down(2));
    expect(page.scenario()).toBe(prepared);
    expect(page.texts('.present-head').join()).not.toMatch(/instead of/);
    expect(page.names(/^Undo|undo$/)).toEqual(undo);
    await page.keys(...down(2));
    expect(page.names(/^Or:/)).toEqual(['Or: crash S3 Backspace']);
  }
});

test('a move after the last one is a detour too, and stays as a variation', async () => {
  const page = await talk();
  const prepared = page.scenario();
  await page.keys(...down(6), '3', 'c', 'PageDown');
  expect(page.sentence()).toContain('Next: back to the prepared moves.');
  await page.keys(...down(2));
  expect([page.scenario(), page.sentence()]).toEqual([prepared, expect.stringContaining('the last move')]);
  await page.click(/^Then: crash S3/);
  await page.click(/^Back to the prepared moves/);
  expect(page.scenario()).toBe(prepared);
});

test('on the stage, Undo names the move that it takes back, also in another variation', async () => {
  const page = await talk(THREE_MOVES);
  await page.keys('PageUp', 'PageUp', '3', 'c');
  expect(page.texts('.moves-notice p')).toEqual(['One later move has not been played.']);
  await page.keys('Backspace');
  expect(page.names(/^Undo/)).toEqual(['Undo “Crash S3”']);
});

test('“.” and “b” blank the screen, and the next key only brings it back', async () => {
  const page = await talk();
  for (const [off, on] of [
    ['.', '.'],
    ['b', 'b'],
    ['b', 'PageDown'],
    ['.', 'Escape'],
    ['.', 'F5'],
  ] as const) {
    await page.keys(off);
    expect(page.names('Show the talk again')).toHaveLength(1);
    await page.keys(on);
    expect([page.names('Show the talk again'), page.title()]).toEqual([[], 'Start']);
  }
});

test('Escape closes what is open, then leaves full screen, and only then ends the talk', async () => {
  const page = await talk();
  await page.keys(...down(2));
  const screen = () => page.drawn.scene().isPresenting && page.drawn.state().talk.screen;
  for (const name of ['Instead…', 'Moves', 'Analysis', 'More…', /^S2, /]) {
    await page.click(name);
    expect(page.texts('.present-cover, .present-move b')).toHaveLength(1);
    await page.keys('Escape');
    expect([page.texts('.present-cover, .present-move b'), screen()]).toEqual([[], 'full']);
    await page.keys(...down(name === 'Instead…' ? 2 : 0));
  }
  const presses = [
    ['Escape', 'escaped'],
    ['F5', 'full'],
    ['Escape', 'escaped'],
    ['PageUp', 'window'],
    ['Escape', 'escaped'],
  ] as const;
  for (const [key, expected] of presses) {
    await page.keys(key);
    expect(screen()).toBe(expected);
    expect(page.texts('.page').join()).not.toMatch(/elect S2/i);
  }
  await page.keys('Escape');
  expect(screen()).toBe(false);
});
