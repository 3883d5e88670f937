// Links to a run, and the page's address. Every published link must still give the same run.

import { readFileSync } from 'node:fs';
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Places } from '../../../app/places.ts';
import { compress, decompress } from '../../../run/scenario/link-compression.ts';
import { fingerprintOf, LinkMaker } from '../../../run/scenario/links.ts';
import { PARTS } from '../../../stage/panels/on-demand.ts';
import { variationsOf } from '../../../stage/state/history/history.ts';
import { ENGINE, given, startEngine } from '../../engine.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

const TEXT = 'raft 1\nservers 3\nseed 7\n@100ms timeout S1\n@600ms C1 put x=1\n@2s end\n';
const URL_SAFE = /^[\w+./=-]*[A-Za-z0-9]$/;
const PUBLISHED_LINKS = readFileSync('crates/raft-cli/tests/links.txt', 'utf8').trim().split('\n');

const address = { pathname: '/', search: '', hash: '' };
let historyEntries: string[] = [];
let entryStates: unknown[] = [];
let onArrival = () => {};

beforeAll(startEngine);
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  historyEntries = [''];
  entryStates = [null];
  Object.assign(address, { search: '', hash: '' });
  const go = (push: boolean) => (state: unknown, _: string, to: string) => {
    const { search, hash } = new URL(to, 'https://example.org');
    Object.assign(address, { search, hash });
    const index = push ? historyEntries.length : historyEntries.length - 1;
    historyEntries[index] = to;
    entryStates[index] = state;
  };
  vi.stubGlobal('location', address);
  vi.stubGlobal('history', { state: null, pushState: go(true), replaceState: go(false) });
  vi.stubGlobal('window', {
    performance, // the engine's clock
    addEventListener: (type: string, listener: () => void) => {
      if (type === 'popstate') onArrival = listener;
    },
  });
});

const realSetTimeout = globalThis.setTimeout;
/** Advances the page's timers by five seconds, and waits some real milliseconds in which texts are compressed. */
async function settle(): Promise<void> {
  for (let n = 0; n < 10; n += 1) {
    await vi.advanceTimersByTimeAsync(500);
    await new Promise((resolve) => realSetTimeout(resolve, 3));
  }
}

function follow({ store, effects }: Pick<ReturnType<typeof unrenderedPage>, 'store' | 'effects'>): void {
  new Places(store, effects).follow();
}

async function openLink(link: string) {
  address.hash = `#${link}`;
  const page = unrenderedPage();
  const opening = page.open(link);
  await settle();
  await opening;
  follow(page);
  return { ...page, staysPaused: !page.scene().playing };
}

test.each(PUBLISHED_LINKS.map((line) => line.split(' ')))(
  'the link with fingerprint %s still opens, and says so if the run differs now',
  async (fingerprint = '', link = '') => {
    const { text, refusals } = await openLink(link.replace(/^.*#/, ''));
    vi.useRealTimers();
    const isSame = (await fingerprintOf(ENGINE, text())) === fingerprint;
    const differs = [expect.stringContaining('made with release 0.1.0')];
    expect(refusals).toEqual(isSame || !link.includes('/is=') ? [] : differs);
  },
);

test('a link to a moment that takes too long to reach says that the run stopped early', async () => {
  let now = 0;
  const slowClock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000));
  const { refusals } = await openLink('raft+1/0ms+load+C1+put+every+10ms/at=3000000ms');
  slowClock.mockRestore();
  expect(refusals).toEqual([expect.stringContaining('the run stopped early')]);
});

test('a link for five servers and twenty commands is at most 700 characters long', async () => {
  const commands = Array.from(
    { length: 20 },
    (_, n) =>
      [`@${n * 137 + 100}ms crash S${(n % 5) + 1}`, `@${n * 137 + 100}ms C1 put colour=blue${n}`][n % 2],
  );
  const text = `raft 1\ntitle Crashes, and what clients see of them\nservers 5\nset pre-vote on\n${commands.join('\n')}\n@9s end\n`;
  const link = (await new LinkMaker(ENGINE).make({ text }, { at: '1500ms', view: 'space-time' }, true)) ?? '';
  expect(link).toMatch(URL_SAFE);
  expect(link.length).toBeLessThanOrEqual(700 - 'https://raft-playground.example/#'.length);
});

test('a long scenario is compressed and read back, and one that is too long has no link', async () => {
  const lines = (n: number, what: (n: number) => string) =>
    Array.from({ length: n }, (_, i) => what(i)).join('\n');
  const links = new LinkMaker(ENGINE);
  const long = ENGINE.open(`raft 1\n${lines(200, (i) => `@${i * 97}ms C1 put key${i}=value${i}`)}`).text();
  const link = (await links.make({ text: long }, {}, false)) ?? '';
  expect(link).toMatch(URL_SAFE);
  expect(link.length).toBeLessThan(3000);
  expect((await openLink(link)).text()).toBe(long);
  const noise = lines(1900, (i) => `@${i}ms C1 put k${(i * 7919) % 9973}=v${(i * i * 31) % 99991}`);
  expect(await links.make({ text: `raft 1\n${noise}\n` }, {}, false)).toBeNull();
});

test('compressed text is restored exactly, and damaged, incomplete or oversized data are refused', async () => {
  for (const text of ['', 'raft 1', 'ß → 中\n'.repeat(99)]) {
    const [, letters = '', length = ''] = /^deflate=(.*)\/length=(\d+)$/.exec(await compress(text)) ?? [];
    expect(await decompress(letters, Number(length))).toBe(text);
    if (text === '') continue;
    expect(await decompress(letters, Number(length) + 1)).toBeNull();
    expect(await decompress(letters.slice(0, -2), Number(length))).toBeNull();
  }
  const bomb = /^deflate=(.*)\/length/.exec(await compress('a'.repeat(10_000_000)))?.[1] ?? '';
  expect(bomb.length).toBeLessThan(20_000);
  expect(await decompress(bomb, 60_000)).toBeNull();
  expect(await decompress(bomb, 10_000_000)).toBeNull();
  expect(await decompress('\u0000(', 4)).toBeNull();
});

test('a link restores the time, the speed and the view', async () => {
  const link = `${ENGINE.linkOf(TEXT)}/at=700.5ms/view=space-time/speed=0.01/is=`;
  const { state, staysPaused, refusals } = await openLink(link);
  expect(state().preset).toBeNull();
  expect(state().scene).toMatchObject({
    atUs: 700_500,
    view: 'space-time',
    speed: 3,
    playing: false,
  });
  expect({ staysPaused, refusals }).toEqual({ staysPaused: true, refusals: [] });
  const away = await openLink(`${ENGINE.linkOf('raft 1\n@24000s end')}/at=9e9ms/play=1`);
  expect(away.staysPaused).toBe(false);
});

test('a link with the name of a built-in scenario opens it, unless the texts differ', async () => {
  expect(
    (
      await openLink(`${ENGINE.linkOf(readFileSync('scenarios/split-vote.raft', 'utf8'))}/from=split-vote`)
    ).state().preset,
  ).toBe('split-vote');
  expect((await openLink(`${ENGINE.linkOf(TEXT)}/from=split-vote`)).state().preset).toBeNull();
  const name = 'broken/one-vote'; // a `/` ends a line of a link
  const text = readFileSync(`scenarios/${name}.raft`, 'utf8');
  const link = (await new LinkMaker(ENGINE).make({ text, builtIn: name }, {}, false)) ?? '';
  expect(link).toMatch(URL_SAFE);
  expect((await openLink(link)).state().preset).toBe(name);
});

test('the page warns if the run differs from the one that was shared', async () => {
  expect((await openLink(`${ENGINE.linkOf(TEXT)}/is=01234567`)).refusals).toEqual([
    expect.stringContaining('made with release 0.1.0'),
  ]);
  expect((await openLink(`${ENGINE.linkOf(TEXT)}/by=9.9.9/is=01234567`)).refusals).toEqual([
    expect.stringContaining('made with release 9.9.9'),
  ]);
  expect((await openLink(`${ENGINE.linkOf(TEXT)}/by=${ENGINE.version()}/is=01234567`)).refusals).toEqual([
    'This run differs from the one that the author of the link saw.',
  ]);
});

test('a link that the page of 0.3.0 made for a last command with a range of times does not differ', async () => {
  const text = 'raft 1\nservers 3\n@0ms timeout S1\n@100ms..900ms crash S1\n';
  const run = ENGINE.open(text);
  run.seek(5_000_000);
  const link = `${ENGINE.linkOf(text)}/by=0.3.0/is=${run.fingerprint().slice(0, 8)}`;
  expect((await openLink(link)).refusals).toEqual([]);
  expect((await openLink(link.replace(/is=.*/, 'is=01234567'))).refusals).toHaveLength(1);
});

test('an invalid or damaged link gives an error message and does not change the run', async () => {
  const page = await openLink(ENGINE.linkOf(TEXT));
  const text = page.text();
  for (const [link, sentence] of [
    ['top', /does not contain a scenario/],
    ['raft+1/deflate=AAAA/length=9', /damaged/],
    ['raft+1/title+.y', /known escape/],
    [`raft+1/${'x'.repeat(300_000)}`, /link is too long/],
  ] as const) {
    address.hash = `#${link}`;
    onArrival();
    await settle();
    expect(page.refusals.at(-1)).toMatch(sentence);
    expect(page.text()).toBe(text);
  }
  address.hash = '#raft+1/1s+crahs+S1';
  onArrival();
  await settle();
  expect(page.state()).toMatchObject({
    scene: { drawer: 'script' },
    errors: [{ line: 2, nearest: 'crash' }],
  });
  expect(page.text()).toBe(text);
});

test('the address follows the reader’s actions at most once a second, but not playback', async () => {
  const { dispatch, effects, store } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: TEXT });
  follow({ store, effects });
  await settle();
  expect(historyEntries).toHaveLength(1);
  expect(address.hash).toMatch(/2s\+end|2000ms\+end/);
  const before = address.hash;
  for (let n = 0; n < 50; n += 1) dispatch({ type: 'steppedForward' });
  expect(address.hash).toBe(before);
  await settle();
  expect(address.hash).toMatch(
    /^#raft\+1\/by=[\d.]+\/is=[\da-f]{8}\/.*\/at=[\d.]+ms\/flow=0\/drawer=none\/zoom=[\d.ms]+$/,
  );
  dispatch({ type: 'playToggled' });
  dispatch({ type: 'ticked', atUs: 400_000 });
  await settle();
  expect(address.hash).toContain('/at=500.013ms/play=1');
  expect(vi.getTimerCount()).toBe(0);
  dispatch({ type: 'ticked', atUs: 500_000 });
  expect(vi.getTimerCount()).toBe(0);
  dispatch(given('crash S2'));
  await settle();
  expect(address.hash).toMatch(/\/5000\d\dus\+crash\+S2\//);
  expect(historyEntries).toHaveLength(1);
  effects.run.session?.free();
});

test('the browser’s Back button returns to the previous scenario', async () => {
  const { dispatch, text, effects, store } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  follow({ store, effects });
  await settle();
  dispatch({ type: 'scenarioApplied', text: TEXT });
  await settle();
  expect(historyEntries).toHaveLength(2);
  expect(historyEntries[0]).toContain('/scenario=first-value');
  address.hash = historyEntries[0]?.replace('/', '') ?? '';
  onArrival();
  await settle();
  expect(text()).toContain('title');
  expect(historyEntries).toHaveLength(2);
});

test('Back and Forward restore the variations and their names', async () => {
  await PARTS.yourRun.load();
  const { dispatch, state, text, effects, store, refusals } = unrenderedPage();
  const names = () => variationsOf(state().history.present).map(({ name }) => name);
  dispatch({ type: 'scenarioApplied', text: TEXT });
  follow({ store, effects });
  dispatch({ type: 'scrubbed', atUs: 700_000 });
  dispatch({ type: 'scrubbed', atUs: 300_000 });
  dispatch(given('crash S1'));
  dispatch({ type: 'branchNamed', id: state().history.present.current.id, name: 'what I tried' });
  await settle();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  await settle();
  const [one, other] = historyEntries.map((link, i) => ({ link, state: entryStates[i] }));
  const goTo = async (entry: typeof one) => {
    address.hash = entry?.link.replace('/', '') ?? '';
    Object.assign(history, { state: entry?.state });
    onArrival();
    await settle();
  };
  expect(one?.link).toContain('/title+Your+run');
  expect(names()).toEqual([null]);
  await goTo(one);
  expect(text()).toContain('crash S1');
  expect(names()).toEqual(['what I tried', null]);
  expect(state().scene.atUs).toBe(300_000);
  await goTo(other);
  expect([state().preset, names()]).toEqual(['first-value', [null]]);
  await goTo(one);
  expect(names()).toEqual(['what I tried', null]);
  expect(historyEntries).toHaveLength(2);
  expect(refusals).toEqual([]);
});

test('the address names the open lesson, and not its run', async () => {
  address.search = '?lesson=02-elections';
  const { dispatch, effects, store } = unrenderedPage();
  dispatch({ type: 'presetChosen', name: 'first-value' });
  dispatch({ type: 'lessonCommanded', command: { type: 'open', name: '02-elections' } });
  await vi.dynamicImportSettled();
  follow({ store, effects });
  await settle();
  expect(historyEntries).toEqual(['/?lesson=02-elections']);
  dispatch({ type: 'lessonCommanded', command: { type: 'open', name: '03-split-votes' } });
  await vi.dynamicImportSettled();
  await settle();
  expect(historyEntries).toEqual(['/?lesson=02-elections', '/?lesson=03-split-votes']);
  dispatch({ type: 'modeLeft' });
  dispatch({ type: 'steppedForward' });
  await settle();
  expect(historyEntries.at(-1)).toMatch(/^\/#raft\+1/);
});

test('a link that is pasted into a lesson leaves it', async () => {
  address.search = '?lesson=02-elections';
  const page = unrenderedPage();
  await page.open(address.search);
  follow(page);
  address.hash = `#${ENGINE.linkOf(TEXT)}`;
  onArrival();
  await settle();
  expect([page.scene().mode.type, page.frame().seed, address.search]).toEqual(['play', '7', '']);
});

test('a link is called cut off only if its text is, even where the run stays the same', async () => {
  const link =
    (await vi.waitFor(() => new LinkMaker(ENGINE).make({ text: `${TEXT}expect leader S1\n` }, {}, true))) ??
    '';
  expect((await openLink(link)).refusals).toEqual([]);
  expect((await openLink(link.replaceAll('+', '%2B'))).refusals).toEqual([]);
  const { refusals } = await openLink(link.slice(0, link.lastIndexOf('/')));
  expect(refusals).toEqual([expect.stringContaining('cut off')]);
});

test('a whole link of release 0.2.0 whose run differs today is not called damaged', async () => {
  const text = readFileSync('scenarios/leader-crash.raft', 'utf8');
  const { refusals } = await openLink(ENGINE.linkOf(text).replace('/', '/by=0.2.0/is=ecc4863e/'));
  expect(refusals).toEqual([expect.stringMatching(/^This link was made with release 0\.2\.0\. /)]);
});
