// @vitest-environment happy-dom

// Variations, *Undo* and *Redo* on the playground's own page, and what a reload and a link keep of them.

import { createHash } from 'node:crypto';
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import type { AppAction } from '../../../app/state.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { LinkMaker } from '../../../run/scenario/links.ts';
import { OWN_CASE_URL } from '../../../run/scenario/own-case-url.mjs';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { LONGEST_HISTORY } from '../../../stage/controller/stored-history.ts';
import { numberAt } from '../../../stage/moves/moments.ts';
import { urlOf } from '../../../stage/scene/url.ts';
import { MOST_VARIATIONS, variationsOf } from '../../../stage/state/history/history.ts';
import { moveNotesOf } from '../../../stage/state/state.ts';
import { detourStart, preparedVariations } from '../../../stage/state/talk/prepared.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE, given } from '../../engine.ts';
import { FakeStorage } from '../../fake-storage.ts';
import { HistoryTab } from '../../history-tab.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load(), MOVE_BY_MOVE.load()]));
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const KEY = 'raft-playground.histories';
const THREE = ['1. Split off S2 and the leader, S3', '2. Write on each side', '3. Heal the network'];

async function threeMoves() {
  const tab = await HistoryTab.open();
  await tab.press('split', 'write', 'split');
  expect(tab.headings()).toEqual(THREE);
  return tab;
}

const PREPARED = `${FRESH_RUN}@300ms C1 put x=2\n@600ms crash S1\n@900ms C1 put x=3\n@1200ms restart S1\n@1500ms C1 put x=4\n`;
const linkOf = (text: string, fields = '') => `${ENGINE.linkOf(text)}/view=stage${fields}`;

/** The prepared run, and a variation of it in which S5 crashes. */
async function twoVariations() {
  const tab = await HistoryTab.open(linkOf(PREPARED, '/at=2s'));
  await tab.instead(2);
  await tab.give('crash S5');
  return tab;
}

/** Opens a link in another tab. */
function received(url: string) {
  sessionStorage.clear();
  return HistoryTab.open(url.slice(1));
}

describe('a variation', () => {
  test('begins with a move before a later one, even one that nobody has watched', async () => {
    const tab = await HistoryTab.open(linkOf(PREPARED, '/at=400ms'));
    await tab.give('crash S5');
    expect(tab.headings()).toEqual([
      '1. Write x=2',
      '2. Crash a follower, S5',
      'or: crash S1 · 3 more moves',
    ]);
    await tab.choose('crash S1');
    expect([tab.shown.text(), tab.atUs]).toEqual([tab.shown.state().written.canonical, 600_000]);
    expect(tab.headings().slice(1, 3)).toEqual(['2. Crash a follower, S1', 'or: crash S5']);
  });

  test('can play the rest, in which the restart follows the new crash', async () => {
    const tab = await twoVariations();
    await tab.edit({ type: 'playAgain' });
    expect(tab.headings().slice(1)).toEqual([
      '2. Crash a follower, S5',
      'or: crash S1 · 3 more moves',
      '3. Write x=3',
      '4. Restart S5',
      '5. Write x=4',
    ]);
  });

  test('stays when the visitor acts in the past again', async () => {
    const tab = await twoVariations();
    await tab.instead(2);
    await tab.give('pause S4');
    expect(tab.headings().slice(2)).toEqual(['or: crash S1 · 3 more moves', 'or: crash S5']);
  });

  test('shares its row with one that leaves the current variation by the same move', async () => {
    const tab = await twoVariations();
    await tab.choose('crash S1');
    await tab.instead(4);
    await tab.give('crash S2');
    await tab.choose('crash S5');
    expect(tab.headings().slice(2)).toEqual(['or: crash S1 · 2 more moves']);
    await tab.choose('crash S1');
    expect(tab.headings().at(-1)).toBe('or: restart S1 · one more move');
  });

  test('with other rules hangs under the start, and is shown at the same move', async () => {
    const tab = await twoVariations();
    await tab.edit({ type: 'rules', rules: ['pre-vote'] });
    expect(tab.headings()[0]).toBe('or: without PreVote · 5 moves');
    await tab.goTo(1);
    await tab.choose('without PreVote');
    expect([tab.headings()[0], tab.atUs]).toEqual(['or: with PreVote · 2 moves', 300_000]);
  });

  test('that leaves a story in steps is named after its move', async () => {
    const story = 'raft 1\nservers 3\nleader S1\nput x=1\ncrash S1\nelect S2\nput x=2';
    const tab = await HistoryTab.open(linkOf(story, '/at=60ms'));
    await tab.give('pause S3');
    await tab.choose('or: the whole story');
    expect(tab.headings()).toEqual(['or: pause S3']);
  });

  test('is deleted in one step of Undo', async () => {
    const tab = await twoVariations();
    await tab.act({ type: 'branchRemoved', id: tab.alternatives()[0]?.id ?? -1 });
    expect(tab.alternatives()).toEqual([]);
    await tab.undo();
    expect(tab.alternatives()).toMatchObject([{ text: 'or: crash S1 · 3 more moves' }]);
  });

  test('keeps the moves that the switch leaves, on and off', async () => {
    const tab = await HistoryTab.open(linkOf(PREPARED, '/at=250ms'));
    await tab.toggle();
    expect(tab.headings()).toEqual(['then: write x=2 · 4 more moves']);
    await tab.give('crash S1', 'crash S2');
    await tab.goTo(1);
    await tab.toggle();
    expect(tab.list()[0]).toMatch(/^Start, with: crash S1\./);
    expect(tab.headings()).toEqual(['or: move by move · 2 moves']);
    await tab.choose('move by move');
    expect(tab.moves).toHaveLength(2);
    await tab.choose('write x=2');
    expect(tab.moves).toHaveLength(5);
  });

  test('does not begin with the takeover from the opening, or with a preview of Compare reads', async () => {
    const tab = new HistoryTab();
    await tab.go('/');
    await tab.press('crash');
    expect(tab.history.present.others).toEqual([]);

    const reading = await HistoryTab.open(linkOf(PREPARED, '/at=500ms/panel=reads'));
    await vi.waitUntil(() => reading.shown.state().fiveReads);
    for (const way of ['lease', 'read-index'] as const)
      await reading.act({ type: 'readPlayed', way, readCase: null });
    expect([reading.history.present.others, reading.history.undo.length]).toEqual([[], 1]);
    // A visitor who goes on from the preview still has the prepared moves.
    await reading.give('crash S5');
    expect(reading.alternatives()).toMatchObject([{ text: 'or: crash S1 · 3 more moves' }]);
  });

  test('beyond the limit removes the oldest one, and says so', async () => {
    const tab = await HistoryTab.open(linkOf(PREPARED, '/at=2s'));
    for (let n = 1; n <= MOST_VARIATIONS; n++) {
      expect(tab.shown.notice()).toBeNull();
      await tab.instead(1);
      await tab.act(given(`C1 put y=${n}`));
    }
    expect(tab.history.present.others).toHaveLength(MOST_VARIATIONS - 1);
    expect(tab.shown.notice()).toMatch(/^A run can have 50 variations/);

    // A named one goes only if all others have names too.
    const name = (id: number) => tab.act({ type: 'branchNamed', id, name: `no. ${id}` });
    const oldest = tab.history.present.others.at(-1)?.id ?? -1;
    await name(oldest);
    await tab.instead(1);
    await tab.act(given('C1 put z=1'));
    expect(tab.history.present.others.at(-1)?.name).toBe(`no. ${oldest}`);
    for (const { id } of variationsOf(tab.history.present)) await name(id);
    await tab.instead(1);
    await tab.act(given('C1 put z=2'));
    expect(tab.shown.notice()).toBe(`A run can have 50 variations. Removed: “no. ${oldest}”.`);
  });

  test('keeps its name through Undo and Redo, and gives it to no other run', async () => {
    const tab = await twoVariations();
    const names = () => variationsOf(tab.history.present).map(({ name }) => name);
    await tab.press('write');
    await tab.act({ type: 'branchNamed', id: tab.alternatives()[0]?.id ?? -1, name: 'plan' });
    await tab.undo();
    expect(names()).toEqual([null, 'plan']);
    await tab.act({ type: 'branchNamed', id: tab.history.present.current.id, name: 'mine' });
    await tab.redo();
    expect(names()).toEqual(['mine', 'plan']);

    const startOver: AppAction = { type: 'runEdited', edit: { type: 'startOver' } };
    for (const action of [startOver, { type: 'presetChosen', name: 'leader-crash' } as const]) {
      await tab.act(action);
      await tab.act({ type: 'branchNamed', id: tab.history.present.current.id, name: 'new' });
      await tab.undo();
      expect(names()).toEqual(['mine', 'plan']);
    }
  });
});

test('Figure 8 opens with both endings, which keep its title', async () => {
  const tab = await HistoryTab.open();
  await tab.act({ type: 'presetChosen', name: 'figure-8-moves' });
  const terms = () => tab.shown.frame().servers.map(({ lastTerm }) => lastTerm);
  await tab.goTo(4);
  expect(terms()).toEqual([3, 3, 3, 3, 3]);
  await tab.choose('(e)');
  expect(terms()).toEqual([4, 4, 4, 1, 3]);
  const list = tab.list();
  const other = await received(await tab.shown.url());
  expect([other.shown.frame().title, other.list()]).toEqual(['Figure 8', list]);
  await other.choose('(d)');
  expect(other.shown.frame().servers.map(({ lastTerm }) => lastTerm)).toEqual([3, 3, 3, 3, 3]);
});

describe('Undo and Redo', () => {
  test('flip between the rules at the same move', async () => {
    const tab = await threeMoves();
    await tab.edit({ type: 'rules', rules: ['check-quorum'] });
    await tab.goTo(2);
    const at = () => [
      numberAt(tab.atUs, tab.shown.effects.run.scenario),
      tab.shown.text().includes('check-quorum'),
    ];
    await tab.undo();
    expect(at()).toEqual([2, false]);
    await tab.goTo(1);
    await tab.redo();
    expect(at()).toEqual([1, true]);
  });

  test('stay at the same move when an earlier one is left out', async () => {
    const tab = await HistoryTab.open(linkOf(PREPARED, '/at=2s'));
    await tab.leaveOut(1);
    await tab.goTo(2);
    await tab.undo();
    expect(tab.atUs).toBe(900_000);
  });

  test('keep undone moves as a variation when another move follows', async () => {
    const tab = await threeMoves();
    await tab.undo();
    await tab.undo();
    await tab.give('crash S5');
    expect(tab.headings().slice(1)).toEqual([
      '2. Crash a follower, S5',
      'undone: write on each side · one more move',
    ]);
    // They were probably a mistake, so they stay out of links until the visitor returns to them.
    expect([moveNotesOf(tab.shown.state()).unplayed, await tab.shown.url()]).toEqual([
      null,
      expect.not.stringContaining('others='),
    ]);
    await tab.choose('undone');
    await tab.choose('or: crash S5');
    expect(await tab.shown.url()).toContain('others=');
  });

  test('work 150 times in a row, and leave no variation behind', async () => {
    const tab = await HistoryTab.open();
    for (let n = 0; n < 150; n++) {
      await tab.act({ type: 'scrubbed', atUs: tab.atUs + 1000 });
      await tab.act(given('crash S3'));
      await tab.undo();
    }
    expect([tab.shown.refusals, tab.headings()]).toEqual([[], []]);
  });

  test('bring back the question of a link', async () => {
    const tab = await HistoryTab.open(linkOf(PREPARED, '/at=2s/asked=Why/answers=writes/answered=2s'));
    await tab.press('crash');
    expect(tab.shown.scene().asked).toBeNull();
    await tab.undo();
    expect(tab.shown.scene()).toMatchObject({ asked: 'Why', answers: ['writes'], answeredUs: 2_000_000 });
  });

  test('name a move as the list does', async () => {
    const page = await drawnPage(`#${linkOf(FRESH_RUN, '/at=200ms')}`);
    const label = (button: string) => page.root.querySelector(button)?.getAttribute('aria-label');
    await page.click('Crash S3');
    await page.settle();
    expect([label('.undo'), label('.redo')]).toEqual(['Undo “Crash the leader, S3”', 'Nothing to redo']);
    await page.press('z');
    expect([label('.undo'), label('.redo')]).toEqual(['Nothing to undo', 'Redo “Crash S3”']);
    await page.press('Z');
    expect(page.text()).toContain('crash S3');
  });
});

test.each([
  ['the stage', '#raft+1/0ms+timeout+S2/view=stage/at=2s'],
  ['a story', OWN_CASE_URL],
])('Share keeps the texts for %s when it closes, also through Undo', async (_, link) => {
  const page = await drawnPage(link);
  const fields = () => [...page.root.querySelectorAll<HTMLInputElement>('.share-answer .field')];
  for (const key of ['a', 'c', 's']) await page.press(key);
  await page.settle();
  for (const [i, value] of ['Why?', 'Because.'].entries()) {
    Object.assign(fields()[i] ?? {}, { value });
    fields()[i]?.dispatchEvent(new Event('input'));
    await page.settle();
  }
  await page.press('Escape');
  expect(fields()).toEqual([]);
  for (const key of ['z', 's']) await page.press(key);
  expect(fields().map(({ value }) => value)).toEqual(['Why?', 'Because.']);
});

test('the moves of an own case are the prepared moves of a link that opens in Present', async () => {
  const sender = await drawnPage(OWN_CASE_URL);
  for (const id of ['S2', 'S3']) {
    sender.dispatch({ type: 'movesMade', moves: [['crash', id]] });
    await sender.settle();
  }
  const tab = await HistoryTab.open(`${ENGINE.linkOf(sender.text())}/view=stage/present=1`);
  expect(tab.history.undo).toHaveLength(2);
  expect(detourStart(tab.history)).toBeNull();
  expect(preparedVariations(tab.history).map(({ text }) => text)).toEqual([sender.text()]);
});

describe('after a reload', () => {
  test.each<[string, (tab: HistoryTab) => Promise<unknown>]>([
    ['Start over', (tab) => tab.edit({ type: 'startOver' })],
    ['the switch at move 1', (tab) => tab.goTo(1).then(tab.toggle)],
    ['Leave out', (tab) => tab.leaveOut(1)],
  ])('Undo takes back %s, and Redo makes it again', async (_, change) => {
    const tab = await threeMoves();
    await change(tab);
    const changed = tab.list();
    await tab.reload();
    await tab.undo();
    expect(tab.headings()).toEqual(THREE);
    await tab.reload();
    await tab.redo();
    expect(tab.list()).toEqual(changed);
  });

  test('a student’s move stays a detour of the talk', async () => {
    const tab = new HistoryTab();
    await tab.go('/?scenario=figure-8-moves&present=1');
    const prepared = preparedVariations(tab.history).map(({ text }) => text);
    await tab.act({ type: 'movesMade', moves: [['crash', 'S4']] });
    await tab.reload();
    expect(detourStart(tab.history)).not.toBeNull();
    expect(preparedVariations(tab.history).map(({ text }) => text)).toEqual(prepared);
  });

  test('later moves keep their outcomes', async () => {
    const tab = await threeMoves();
    const seen = tab.list();
    expect(seen.at(-1)).toContain('x=2 is overwritten');
    await tab.goTo(1);
    await tab.reload();
    expect(tab.list()).toEqual(seen);
  });

  test('and after a visit to another page, the variations are there, and the rest can be played', async () => {
    const tab = await twoVariations();
    const before = tab.list();
    await tab.reload();
    await tab.go('/?break');
    await tab.play();
    await tab.act({ type: 'paused' });
    expect(tab.list()).toEqual(before);
    await tab.edit({ type: 'playAgain' });
    expect(tab.moves).toHaveLength(5);
  });

  /** Storage that refuses what is longer than this. */
  function limitStorage(length: number) {
    const storage = new FakeStorage();
    vi.spyOn(storage, 'setItem').mockImplementation((key, text) => {
      if (text.length > length) throw new DOMException('', 'QuotaExceededError');
      Reflect.set(storage, key, text);
    });
    vi.stubGlobal('sessionStorage', storage);
  }

  test('without storage, the link has the variations, and Undo takes back the moves', async () => {
    limitStorage(0);
    const tab = await twoVariations();
    await tab.shown.places.leave();
    await tab.reload();
    expect([tab.shown.notice(), tab.headings().at(-1)]).toEqual([null, 'or: crash S1 · 3 more moves']);
    await tab.undo();
    expect(tab.shown.text()).not.toContain('crash S5');
  });

  test('with little storage, Undo has its latest steps, and the page says so', async () => {
    limitStorage(6000);
    const tab = await HistoryTab.open();
    for (let n = 0; n < 20; n++) await tab.press('write');
    await tab.reload();
    expect(tab.shown.notice()).toMatch(/^The tab had no room for the whole history/);
    await tab.undo();
    expect(tab.moves).toHaveLength(19);
  });

  test('a stored history has a limit', async () => {
    const writes = Array.from({ length: 900 }, (_, i) => `@${100 + i}ms C1 put key${i}=${i}\n`).join('');
    const tab = await HistoryTab.open(linkOf(FRESH_RUN + writes, '/at=1001ms'));
    for (let n = 0; n < 30; n++) await tab.act(given(`C1 put y=${n}`));
    await tab.reload();
    expect(sessionStorage.getItem(KEY)?.length).toBeLessThan(LONGEST_HISTORY);
    expect([tab.moves.length, tab.history.undo.length > 5]).toEqual([930, true]);
  });

  test.each([
    ['no JSON', () => '[{'],
    ['another form', (text: string) => text.replaceAll('"variations"', '"lines"')],
    [
      'a missing text',
      (text: string) => text.replace(/"texts":\[.*?\],"isShortened"/, '"texts":[],"isShortened"'),
    ],
    ['a text with an error', (text: string) => text.replaceAll('crash S5', 'crush S5')],
  ])('a stored history with %s leaves the run of the link', async (_, damage) => {
    const tab = await twoVariations();
    const read = sessionStorage.getItem.bind(sessionStorage);
    const storage = new FakeStorage();
    vi.spyOn(storage, 'getItem').mockImplementation((key) => {
      const text = Reflect.get(storage, key) ?? read(key);
      return key === KEY && text ? damage(text) : text;
    });
    vi.stubGlobal('sessionStorage', storage);
    await tab.reload();
    expect(tab.headings().slice(1)).toEqual(['2. Crash a follower, S5', 'or: crash S1 · 3 more moves']);
  });
});

describe('an earlier run of the tab', () => {
  async function recentRuns(tab: HistoryTab) {
    await tab.act({ type: 'overlayToggled', overlay: 'scenarios' });
    return tab.shown.state().recentRuns;
  }

  test('keeps its Redo while another one is made', async () => {
    const tab = await threeMoves();
    await tab.undo();
    await tab.undo();
    await tab.go('/questions/');
    await tab.go(`/${OWN_CASE_URL}`);
    await tab.give('crash S1');
    await tab.back();
    await tab.back();
    await tab.redo();
    await tab.redo();
    expect(tab.headings()).toEqual(THREE);
  });

  test('is listed under Scenarios unless it was only watched, and opens as it was left', async () => {
    const tab = await twoVariations();
    await tab.act({ type: 'paused' });
    const left = [tab.list(), tab.atUs, tab.history.undo.length];
    for (const name of ['split-vote', 'leader-crash']) await tab.act({ type: 'presetChosen', name });
    await tab.give('crash S4');
    await tab.reload();
    const runs = await recentRuns(tab);
    expect(runs).toHaveLength(1);
    for (const recent of runs) await tab.act({ type: 'recentRunChosen', recent });
    await tab.settle();
    expect([tab.list(), tab.atUs, tab.history.undo.length]).toEqual(left);
    expect([tab.shown.scene().overlay, tab.shown.notice()]).toEqual([null, null]);
    expect((await recentRuns(tab)).map(({ history }) => history.present.current.text)).toEqual([
      expect.stringContaining('crash S4'),
    ]);
    await tab.back();
    expect(tab.shown.text()).toContain('crash S4');
  });

  test('is dropped when a dozen later ones are stored', async () => {
    const tab = await HistoryTab.open();
    for (let n = 0; n < 14; n++) {
      await tab.act({ type: 'presetChosen', name: 'first-value' });
      await tab.give(`C1 put y=${n}`);
    }
    const values = (await recentRuns(tab)).map(
      ({ history }) => /y=(\d+)/.exec(history.present.current.text)?.[1],
    );
    expect(values.slice(0, 10).join(' ')).toBe('12 11 10 9 8 7 6 5 4 3');
    expect(values).not.toContain('0');
  });
});

describe('a link', () => {
  async function threeVariations() {
    const tab = await twoVariations();
    await tab.edit({ type: 'playAgain' });
    await tab.act({ type: 'branchNamed', id: 1, name: 'S5 / 100 % 五' });
    await tab.instead(3);
    await tab.give('pause S2');
    await tab.edit({ type: 'playAgain' });
    return tab;
  }

  const textsIn = ({ history }: HistoryTab) =>
    history.present.others.map(({ id, text, name }) => [
      id - history.present.current.id,
      name,
      text.replace(/^title .*\n/m, ''),
    ]);

  test('carries the variations and their names in less than 900 characters', async () => {
    const tab = await threeVariations();
    const url = await tab.shown.url();
    expect(url.length).toBeLessThan(900);
    const sent = textsIn(tab);
    expect(textsIn(await received(url))).toEqual(sent);
  });

  test('that is cut off anywhere within them opens the whole ones, and says so', async () => {
    const tab = await threeVariations();
    const [url, sent] = [await tab.shown.url(), textsIn(tab)];
    const counts = new Set<number>();
    for (let length = url.indexOf('/others=') + 9; length < url.length; length += 23) {
      const other = await received(url.slice(0, length));
      const opened = textsIn(other);
      expect([other.moves.length, opened]).toEqual([5, sent.slice(0, opened.length)]);
      expect(other.shown.notice()).toMatch(/cut off/);
      counts.add(opened.length);
    }
    expect([...counts]).toEqual([0, 1]);
  });

  test('with an error in one variation opens the others', async () => {
    const tab = await threeVariations();
    const other = await received((await tab.shown.url()).replace('crash+S1', 'crush+S1'));
    expect(other.history.present.others).toHaveLength(1);
    expect(other.shown.notice()).toMatch(/^Some variations in this link were cut off or damaged/);
  });

  test('that would be too long leaves out the oldest variations', async () => {
    const lines = (n: number) =>
      Array.from({ length: 60 }, (_, i) => `@${300 + i}ms C1 put y=${n}\n`).join('');
    const others = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => ({
      text: FRESH_RUN + lines(n),
      name: null,
      order: n,
    }));
    const url = await urlOf(
      { run: { text: FRESH_RUN, others }, scene: { view: 'stage' } },
      new LinkMaker(ENGINE),
      false,
    );
    expect(url?.omitted).toBeGreaterThan(0);
    expect(url?.fragment.length).toBeLessThanOrEqual(8000);
    const opened = (await HistoryTab.open(url?.fragment)).history.present.others;
    expect(opened.map(({ text }) => /y=(\d)/.exec(text)?.[1])).toEqual(
      others.slice(0, -(url?.omitted ?? 0)).map((_, i) => String(i + 1)),
    );
  });

  test('that is too long gets the advice to save a file, which has only one variation', async () => {
    const noise = (i: number) => createHash('sha256').update(String(i)).digest('hex').slice(0, 32);
    const writes = Array.from({ length: 260 }, (_, i) => `@${3000 + i}ms C1 put ${noise(i)}=${noise(-i)}\n`);
    const page = await drawnPage(`#${linkOf(PREPARED, '/at=2s')}`);
    page.dispatch({ type: 'scenarioApplied', text: PREPARED + writes.join('') });
    page.dispatch(given('crash S5'));
    page.dispatch({ type: 'branchChosen', id: page.state().history.present.others[0]?.id ?? -1 });
    await page.settle();
    await page.press('s');
    await page.settle(); // the form loads when it is first drawn
    const status = await vi.waitUntil(
      () => page.root.querySelector('.share [role=status]')?.textContent,
      30_000,
    );
    expect(status).toMatch(/too long for a link.*A file or an embed has only the current variation/);
    await page.click('Options', '.share');
    expect(page.root.querySelector('.share-footer')?.textContent).toContain('Save this variation as a file');
  });

  test('from Share has them wherever it opens, and an embed has only the current one', async () => {
    const url = await (await twoVariations()).shown.url();
    const page = await drawnPage(url);
    for (const start of ['This moment', 'From the start']) {
      const link = await page.share(start);
      expect((await received(link.slice(link.indexOf('#')))).alternatives()).toHaveLength(1);
    }
    await page.press('s');
    await page.click('Embed');
    const embed = await vi.waitUntil(
      () => page.root.querySelector<HTMLTextAreaElement>('.share-text')?.value,
      30_000,
    );
    expect([embed.includes('crash S5'), /others=|crash.S1/.test(embed)]).toEqual([true, false]);
  });
});
