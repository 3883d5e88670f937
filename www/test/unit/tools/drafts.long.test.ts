// @vitest-environment happy-dom

// The editor's drafts: a draft changes only by edits of that draft.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { ENGINE as LAZY_ENGINE } from '../../../base/engine/engine.ts';
import { scenarioIn } from '../../../features/share/scenario-file.ts';
import { fingerprintOf } from '../../../run/scenario/links.ts';
import { figureLinkOf } from '../../../stage/scene/figure-link.ts';
import { addressOf, fragmentIn } from '../../../tools/editor/address.ts';
import { pastedEntry } from '../../../tools/editor/arrival.ts';
import { deleteDraft, savedDrafts, storeDraft, unsavedDrafts } from '../../../tools/editor/drafts.ts';
import { EXAMPLES, exampleText } from '../../../tools/editor/examples.ts';
import { EditorTab } from '../../editor-tab.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { FakeStorage } from '../../fake-storage.ts';
import { type Pick, picker } from '../../sample.ts';

const persist = vi.fn(async () => true);

beforeAll(() => void startEngine());
beforeEach(() => {
  vi.spyOn(LAZY_ENGINE, 'load').mockResolvedValue(ENGINE);
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  vi.stubGlobal('localStorage', new FakeStorage());
  vi.stubGlobal('navigator', { platform: 'Linux', storage: { persist } });
});
afterEach(() => vi.restoreAllMocks());

const EXAMPLE = exampleText('split-vote') ?? '';
const storedTexts = () =>
  savedDrafts()
    .map(({ text }) => text)
    .sort();

function chooseDraft(tab: EditorTab, text: string): Promise<void> {
  return tab.choose({ text, key: savedDrafts().find((draft) => draft.text === text)?.key });
}

function fillStorage(storage = localStorage) {
  return vi.spyOn(storage, 'setItem').mockThrow(new DOMException('', 'QuotaExceededError'));
}

test('an example is stored when it is edited, and then the editor asks for persistent storage', async () => {
  const tab = await EditorTab.open('?editor=split-vote');
  expect([storedTexts(), persist.mock.calls.length]).toEqual([[], 0]);
  tab.type('heal');
  expect([storedTexts(), persist.mock.calls.length]).toEqual([[`${EXAMPLE}heal`], 1]);
});

test('the warning about a link that was cut off stays after a reload', async () => {
  const link = '#raft+1/by=0.3.0/length=99/servers+3';
  const tab = await EditorTab.open();
  await expect(tab.reloadAt(`?editor${link}`, { text: 'raft 1\nservers 3' })).rejects.toThrow('cut off');
});

test('a draft that storage refuses stays listed after a visit to another text, until it is stored', async () => {
  const tab = await EditorTab.open('?editor=split-vote');
  const full = fillStorage();
  tab.type('heal');
  await tab.follow('?editor=questions/pre-vote');
  await tab.leaveAndReturn();
  expect(unsavedDrafts()).toMatchObject([{ text: `${EXAMPLE}heal` }]);
  expect(tab.pane.text).toBe(`${EXAMPLE}heal`);
  full.mockRestore();
  tab.type('!');
  expect([unsavedDrafts(), storedTexts()]).toEqual([[], [`${EXAMPLE}heal!`]]);
});

describe.each([false, true])('undo, after a reload: %s,', (reloads) => {
  test('does not turn a chosen draft into the example before it', async () => {
    (await EditorTab.open('?editor=split-vote')).type('heal');
    const tab = await EditorTab.open('?editor=split-vote');
    await chooseDraft(tab, `${EXAMPLE}heal`);
    if (reloads) await tab.reload();
    tab.pane.undo();
    expect([tab.pane.text, storedTexts()]).toEqual([EXAMPLE, [`${EXAMPLE}heal`]]);
    tab.type('end');
    expect(storedTexts()).toEqual([`${EXAMPLE}end`, `${EXAMPLE}heal`]);
  });

  test('returns to the earlier draft, and takes back its edits there', async () => {
    const tab = await EditorTab.open('?editor', { text: 'a' });
    tab.type('1');
    tab.type('2');
    await tab.choose({ text: 'b' });
    tab.type('1');
    await tab.go(-1);
    if (reloads) await tab.reload();
    const seen = [];
    for (const step of [...Array(4).fill(tab.pane.undo), ...Array(4).fill(tab.pane.redo)]) {
      step();
      seen.push(`${tab.pane.text}: ${storedTexts().join(' ')}`);
    }
    expect(seen).toEqual([
      'b1: a12 b1',
      'b: a12 b',
      'a12: a12 b',
      'a1: a1 b',
      'a12: a12 b',
      'b: a12 b',
      'b1: a12 b1',
      'a12: a12 b1',
    ]);
  });
});

describe('the address', () => {
  test('leads to the text with its comments, which a reload keeps in the same draft', async () => {
    const tab = await EditorTab.open('?editor', { text: '#| show: logs\nservers A B C\nleader A\n' });
    tab.type('crash A # mine');
    const [address, { text }] = [await tab.address(), tab.pane];
    await tab.reload();
    expect([tab.pane.text, storedTexts(), await tab.address()]).toEqual([text, [text], address]);
    vi.stubGlobal('localStorage', new FakeStorage()); // another browser
    const other = await EditorTab.open(address);
    expect(other.pane.text).toBe(text);
    expect(storedTexts()).toEqual([]);
  });

  test('shows its own comments, although a draft has the same scenario with others', async () => {
    const tab = await EditorTab.open('?editor', { text: '' });
    tab.type('leader S1 # mine');
    await tab.address();
    expect(storedTexts()).toEqual(['leader S1 # mine']);
    const theirs = 'leader S1 # theirs';
    expect((await EditorTab.open(await addressOf(theirs))).pane.text).toBe(theirs);
  });

  test.each(EXAMPLES.map(([name]) => name))(
    'of a draft of %s opens that draft in a second tab',
    async (name) => {
      const tab = await EditorTab.open(`?editor=${name}`);
      tab.type('# mine');
      const [address, { text }] = [await tab.address(), tab.pane];
      (await EditorTab.open('?editor', { text: '' })).type('not a step');
      expect((await EditorTab.open(address)).keeper.entry).toMatchObject({
        text,
        key: tab.keeper.entry?.key,
      });
      expect((await EditorTab.open(`${address}/figure=1/alt=Other`)).keeper.entry?.key).toBeUndefined();
      vi.stubGlobal('localStorage', new FakeStorage()); // another browser
      expect((await EditorTab.open(address)).pane.text).toBe(text);
    },
  );

  test.each([
    [' https://a.example/?editor#raft+1/leader+S1\n', '#raft+1/leader+S1'],
    ['<https://a.example/#raft%2B1>', '#raft%2B1'],
    ['[![No. #1 (a)](a.svg)](https://a.example/#raft+1/live=1)', '#raft+1/live=1'],
    ['# from https://a.example/#raft+1', null],
    ['https://a.example/#raft+1\nleader S1', null],
    ['#raft-notes', null],
  ])('in the pasted text %j is %s', (pasted, fragment) => {
    expect(fragmentIn(pasted)).toBe(fragment);
  });

  test('names an example until that is edited, and adds no field to it', async () => {
    const tab = await EditorTab.open('?editor=split-vote');
    expect(await tab.address()).toBe('?editor=split-vote');
    tab.pane.replace('leader S1');
    expect((await EditorTab.open(await tab.address())).pane.text).toMatch(/^[^#]*leader S1\n?$/);
  });
});

test('undo finds its drafts after the oldest steps are forgotten', async () => {
  const tab = await EditorTab.open('?editor', { text: 'a' });
  for (let n = 0; n < 1015; n += 1) tab.pane.replace(`a${n}`);
  await tab.choose({ text: 'b' });
  for (let n = 0; n < 10; n += 1) tab.pane.replace(`b${n}`);
  expect(tab.pane.undoDepth).toBeLessThan(1026);
  for (let n = 0; n < 12; n += 1) tab.pane.undo();
  expect(storedTexts()).toEqual(['a1013', 'b']);
});

describe('a draft stays when all of it is selected and', () => {
  test.each([
    ['pasted over with a similar text', [['a\nb\nc\nD', 'input.paste']], 'a\nb\nc\nD'],
    [
      'typed over',
      [
        ['x', 'input.type'],
        ['y', 'input.type'],
      ],
      'xy',
    ],
    [
      'deleted before a paste',
      [
        ['', 'delete.selection'],
        ['x', 'input.paste'],
      ],
      'x',
    ],
  ] as const)('%s', async (_, inputs, text) => {
    const tab = await EditorTab.open('?editor', { text: 'a\nb\nc\n' });
    tab.type('d');
    tab.selectAll();
    for (const [input, event] of inputs) tab.input(input, event);
    expect(storedTexts()).toEqual(['a\nb\nc\nd', text].sort());
  });
});

test('other edits make no second draft, however many lines they change', async () => {
  const tab = await EditorTab.open('?editor', { text: 'Servers: 3\nLeader S1\nCrash S1\n' });
  tab.type('Heal');
  tab.selectAll();
  tab.view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'f', shiftKey: true, altKey: true }));
  expect(storedTexts()).toEqual([expect.stringContaining('servers 3\nleader S1\ncrash S1\nheal')]);
  tab.selectAll();
  tab.view.dispatch({ changes: { from: 0, insert: '# A file\n' }, userEvent: 'input.drop' });
  tab.pane.replace('another\ntext');
  expect(storedTexts()).toEqual(['another\ntext']);
});

test('the warning stays with a text until it is stored', async () => {
  const tab = await EditorTab.open('?editor', { text: 'a' });
  tab.type('1');
  const fault = fillStorage();
  tab.type('2');
  await tab.reload();
  expect([tab.pane.text, tab.keeper.failure]).toEqual(['a12', 'full']);
  await tab.choose({ text: 'b' });
  expect(tab.keeper.failure).toBeNull();
  await tab.reload();
  tab.pane.undo();
  expect([tab.pane.text, tab.keeper.failure]).toEqual(['a12', 'full']);
  fault.mockRestore();
  await tab.reload();
  expect([tab.keeper.failure, storedTexts()]).toEqual([null, ['a1', 'a12']]);
});

test.each(['example', 'earlier link'])(
  'a reload of an %s that the entry had opens the latest text',
  async (which) => {
    const tab = await EditorTab.open('?editor=split-vote');
    if (which !== 'example') tab.type('heal\n');
    const [address, state] = [await tab.address(), history.state];
    tab.type('heal # mine');
    await tab.address();
    const { text } = tab.pane;
    for (const known of [state, null]) {
      await tab.reloadAt(address, known);
      expect([tab.pane.text, storedTexts()]).toEqual([text, [text]]);
    }
    await tab.reloadAt('?editor=roles', null);
    expect(tab.pane.text).toBe(exampleText('roles'));
  },
);

test('the link Editor returns to the tab’s own draft, unless that is deleted', async () => {
  const tab = await EditorTab.open('?editor', { text: 'a' });
  tab.type('1');
  const own = savedDrafts();
  (await EditorTab.open('?editor', { text: 'b' })).type('1');
  tab.activate();
  await tab.leaveAndReturn();
  expect(tab.pane.text).toBe('a1');
  own.forEach(deleteDraft);
  await tab.leaveAndReturn();
  expect(tab.pane.text).toBe('b1');
});

test('the tab keeps a text that cannot be stored, or asks before it leaves', async () => {
  const tab = await EditorTab.open('?editor', { text: 'a' });
  fillStorage();
  tab.type('1');
  expect(tab.keeper.leave()).toBe(true);
  await tab.leaveAndReturn();
  expect([tab.pane.text, tab.keeper.failure]).toEqual(['a1', 'full']);
  const fault = fillStorage(sessionStorage);
  expect(tab.keeper.leave()).toBe(false);
  fault.mockRestore();
  await tab.choose({ text: 'b' });
  expect(tab.keeper.leave(), 'the tab keeps only one text').toBe(false);
});

test('restoring a draft brings back what another tab wrote after the list was opened', async () => {
  const tab = await EditorTab.open('?editor', { text: 'a' });
  tab.type('1');
  const listed = savedDrafts();
  tab.type('2');
  for (const draft of listed) storeDraft(deleteDraft(draft));
  expect(storedTexts()).toEqual(['a12']);
});

describe('release 0.7.0', () => {
  const stored = JSON.parse(readFileSync('www/test/stored/93f903e.json', 'utf8'));
  const OLDER = '# Mine\nservers 甲 乙 丙\nleader 甲\nsay "été" # a comment';
  const NEWER = '# Mine\nservers A B C\nleader A\nnot a step';
  beforeEach(() => void Object.assign(localStorage, stored.localStorage));

  test('its drafts open whole, and an edit keeps their format', async () => {
    const tab = await EditorTab.open();
    expect(tab.pane.text).toBe(NEWER);
    await chooseDraft(tab, OLDER);
    expect({ ...localStorage }).toEqual(stored.localStorage);
    tab.type('!');
    expect(storedTexts()).toEqual([NEWER, `${OLDER}!`]);
    for (const { key } of savedDrafts())
      expect(Object.keys(JSON.parse(localStorage[key]))).toEqual(
        Object.keys(JSON.parse(stored.localStorage[key])),
      );
  });
});

describe.each([
  ['0.8.0', '234d29f', { theme: 'light' }],
  ['0.9.0', '8722afa', { theme: 'light' }],
  ['0.10.0', 'b6841ca', {}],
  ['0.11.0', 'aa6ae68', {}],
  ['0.12.0', '2017820', {}],
  ['0.13.0', '77d217a', {}],
  ['0.14.0', '136a96e', {}],
  ['0.15.0', '613de0f', {}],
])('release %s', (_, commit, addedByExport) => {
  const { visit } = JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8'));
  const [older, newer] = visit.typed;

  test('its drafts open whole, and its tab keeps the undo history', async () => {
    Object.assign(localStorage, visit.localStorage);
    expect((await EditorTab.open()).pane.text).toBe(newer);
    const tab = await EditorTab.open(visit.editor.address, visit.editor.entry, visit.sessionStorage);
    expect([tab.pane.text, { ...localStorage }]).toEqual([newer, visit.localStorage]);
    tab.pane.undo();
    tab.type('!');
    expect(storedTexts()).toEqual([`${older}!`, newer]);
  });

  test('its SVG has the whole text', async () => {
    expect(await scenarioIn(new File([visit.svg], 'mine.svg'))).toEqual({ text: newer });
  });

  test('its live picture links to the same run and fields', async () => {
    vi.useRealTimers(); // a slow machine opens the link in several slices
    const fragment = fragmentIn(visit.liveLine) ?? '';
    const { text } = await pastedEntry(fragment);
    const { run, scene } = figureLinkOf(newer);
    expect(figureLinkOf(text)).toEqual({ run, scene: { ...scene, ...addedByExport } });
    const fingerprint = await fingerprintOf(ENGINE, text);
    expect(fragment).toContain(`/is=${fingerprint?.slice(0, 8)}/`);
  });
});

test.each(['b6841ca', '136a96e', '613de0f'])(
  'a draft that %s could not save opens whole, and an edit saves it',
  async (commit) => {
    const { visit } = JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8'));
    const text = visit.typed[1];
    const full = fillStorage();
    const tab = await EditorTab.open('?editor', undefined, visit.tabWithUnsavedDraft);
    expect([tab.pane.text, unsavedDrafts()]).toMatchObject([text, [{ text }]]);
    full.mockRestore();
    tab.type('!');
    expect([unsavedDrafts(), storedTexts()]).toEqual([[], [`${text}!`]]);
  },
);

/**
 * What the author has done to the text that they saw. Only `edit` may change a stored draft. `write` puts their own text in its place,
 * and `look` goes to another text or leaves this one.
 */
type ActionKind = 'edit' | 'write' | 'look';

/** An author in one tab, who remembers what each step of undo would take back. */
class Author {
  readonly tab: EditorTab;
  readonly #pick: Pick;
  readonly #done: ActionKind[] = [];
  #undone: ActionKind[] = [];

  constructor(tab: EditorTab, pick: Pick) {
    this.tab = tab;
    this.#pick = pick;
  }

  /** The few words and examples make equal texts likely. */
  readonly #actions: Record<string, readonly [ActionKind, (tab: EditorTab, pick: Pick) => unknown]> = {
    type: ['edit', (tab, pick) => tab.type(pick(['x', 'y', 'heal']))],
    'add a line': ['edit', ({ pane }, pick) => pane.insertLine(pick([0, 1]), pick(['heal', 'crash S1']))],
    'remove a line': ['edit', ({ pane }) => pane.removeLine(1)],
    'paste over': [
      'write',
      (tab, pick) => overwrite(tab, pick([`${tab.pane.text}\nend`, 'heal']), 'input.paste'),
    ],
    'type over': ['write', (tab) => overwrite(tab, 'z', 'input.type')],
    'cut all': ['look', (tab) => overwrite(tab, '', 'delete.cut')],
    example: ['look', (tab, pick) => tab.choose({ text: pick([EXAMPLE, 'servers A B C\n\n']) })],
    draft: ['look', (tab, pick) => savedDrafts().length > 0 && chooseDraft(tab, pick(storedTexts()))],
    link: [
      'look',
      (tab, pick) => tab.follow(pick(['?editor#raft+1/servers+3', '?editor=split-vote', '?editor'])),
    ],
    back: ['look', (tab) => tab.go(-1)],
    forward: ['look', (tab) => tab.go(1)],
  };

  async act(): Promise<[name: string, kind: ActionKind]> {
    const { tab } = this;
    const name = this.#pick([
      ...Object.keys(this.#actions),
      'type',
      'undo',
      'undo',
      'undo',
      'undo',
      'redo',
      'reload',
    ]);
    const action = this.#actions[name];
    if (action) {
      const [meant, perform] = action;
      const { doc } = tab.view.state;
      const kind = meant === 'write' && doc.length === 0 ? 'edit' : meant; // there is nothing to write over
      await perform(tab, this.#pick);
      if (tab.view.state.doc === doc) return [name, 'look'];
      this.#done.push(kind);
      this.#undone = [];
      return [name, kind];
    }
    if (name === 'reload') {
      const before = [tab.pane.text, tab.pane.canUndo, tab.pane.canRedo];
      await tab.reload();
      expect([tab.pane.text, tab.pane.canUndo, tab.pane.canRedo]).toEqual(before);
      return [name, 'look'];
    }
    const [from, to] = name === 'undo' ? [this.#done, this.#undone] : [this.#undone, this.#done];
    const kind = from.pop();
    if (kind) to.push(kind);
    tab.pane[name === 'undo' ? 'undo' : 'redo']();
    return [name, kind === 'edit' ? 'edit' : 'look'];
  }
}

function overwrite(tab: EditorTab, text: string, userEvent: string): void {
  if (text === tab.pane.text) return;
  tab.selectAll();
  tab.input(text, userEvent);
}

const SEEDS = Array.from(
  { length: process.env.SWEEP ? 8 * Number(process.env.SWEEP) : 2 },
  (_, seed) => seed,
);

test.each(SEEDS)('a random walk in two tabs loses no text: seed %i', async (seed) => {
  const pick = picker(seed);
  const authors = [new Author(await EditorTab.open(), pick), new Author(await EditorTab.open(), pick)];
  let author = authors[1] as Author;
  let seenByOther: Record<string, string> = {};
  const path: string[] = [];
  for (let n = 0; n < 120; n += 1) {
    // Without a pause, the history entry lags behind the text.
    vi.advanceTimersByTime(pick([1, 1000]));
    if (pick([true, false, false, false, false, false])) {
      const before = savedDrafts();
      author = authors.find((other) => other !== author) as Author;
      author.tab.activate();
      // A frozen tab gets no events.
      for (const [key, newValue] of pick([Object.entries(localStorage), []]))
        if (seenByOther[key] !== newValue)
          author.tab.keeper.storageChanged({ key, newValue } as StorageEvent);
      expect(savedDrafts()).toEqual(expect.arrayContaining(before));
      seenByOther = { ...localStorage };
      path.push('other tab');
    }
    if (n % 25 === 24 && savedDrafts().length > 0) deleteDraft(pick(savedDrafts()));

    const [before, shown] = [savedDrafts(), author.tab.pane.text];
    const [name, kind] = await author.act();
    path.push(name);
    const after = new Map(savedDrafts().map(({ key, text }) => [key, text]));
    const lost = before.filter(({ key, text }) => after.get(key) !== text).map(({ text }) => text);
    const isEditedDraft = kind === 'edit' && lost.length === 1 && lost[0] === shown;
    if (!isEditedDraft) expect(lost, path.join(' › ')).toEqual([]);
    if (kind !== 'look') expect([...after.values()], path.join(' › ')).toContain(author.tab.pane.text);
  }
});
