// Programs, traces and lesson results in the browser's storage: with several tabs, earlier releases, a wrong clock and no room.

import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { mergeProgressFile } from '../../../app/evening/progress-file.ts';
import { syncResults } from '../../../features/lessons/storage/results.ts';
import { keptTraces } from '../../../tools/judge/kept.ts';
import { ProgramRecords } from '../../../tools/write/program-records.ts';
import { SavedPrograms } from '../../../tools/write/saved-programs.ts';
import { FakeStorage } from '../../fake-storage.ts';

const LEGACY = 'raft-playground.own-raft';
const STARTER = '// starter';

beforeEach(() => {
  vi.stubGlobal('localStorage', new FakeStorage());
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
});
afterEach(() => vi.restoreAllMocks());

const refuse = (name: string) => () => {
  throw new DOMException('refused', name);
};
const fillWebStorage = () =>
  vi.spyOn(FakeStorage.prototype, 'setItem').mockImplementation(refuse('QuotaExceededError'));
const fillDatabase = () =>
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(refuse('QuotaExceededError'));
const blockDatabase = () => vi.spyOn(indexedDB, 'open').mockImplementation(refuse('SecurityError'));

/** Programs that differ in their last line. */
const program = (name: string): string => `${'line\n'.repeat(20)}${name}`;
const nameOf = ({ text }: { text: string }) => text.split('\n').at(-1);

/** Opens a new tab, or reloads the one with this `session`. */
async function openTab(session = new FakeStorage()) {
  vi.stubGlobal('sessionStorage', session);
  const records = new ProgramRecords(() => {});
  onTestFinished(() => records.close());
  const saved = new SavedPrograms(records, STARTER);
  const opened = await saved.open();
  await records.flush();
  const type = (text: string) => {
    vi.stubGlobal('sessionStorage', session);
    saved.save('own', text, 1);
    return records.flush();
  };
  return { ...opened, session, records, saved, type, names: () => saved.versions.map(nameOf) };
}

describe('one tab', () => {
  test('keeps the best of several small edits as a version, and never the starter', async () => {
    const { saved, records } = await openTab();
    saved.keep(STARTER, 0);
    saved.checkpoint(STARTER, 0);
    expect(records.all).toEqual([]);
    for (const name of ['a', 'b']) for (const passed of [0, 1, 2]) saved.checkpoint(program(name), passed);
    saved.checkpoint(program('half typed'), 0);
    vi.advanceTimersByTime(600_000);
    saved.checkpoint(program('later'), 0);
    saved.checkpoint(program('passes more'), 1);
    saved.checkpoint('another program', 1);
    expect((await openTab()).names()).toEqual(['another program', 'passes more', 'later', 'b']);
  });

  test('keeps the text from before a large deletion, but not each keystroke', async () => {
    const tab = await openTab();
    for (const text of [program('a'), program('ab'), '', 'x', 'xy', 'x', 'xz']) await tab.type(text);
    expect((await openTab()).names()).toEqual(['xz', 'ab']);
    expect(Object.keys(localStorage)).toEqual([]);
  });

  test('an edited program from a link does not become the reader’s own', async () => {
    const tab = await openTab();
    await tab.type(program('mine'));
    tab.saved.save('guest', program('linked'), 1);
    expect(await openTab(tab.session)).toMatchObject({ text: program('mine'), guest: program('linked') });
    expect((await openTab()).text).toBe(program('mine'));
  });

  test('a clock that is set back changes neither the order nor the number of versions', async () => {
    const before = await openTab();
    for (let n = 0; n < 150; n++) before.saved.keep(`version ${n}`, 0);
    await before.type(program('before'));
    vi.setSystemTime(Date.now() - 3_600_000);
    const tab = await openTab();
    for (let n = 1; n <= 110; n++) {
      await tab.type(program(`key ${n}`));
      tab.saved.checkpoint(program(`key ${n}`), 0);
    }
    const after = await openTab();
    expect(after.text).toBe(program('key 110'));
    expect(after.names().slice(0, 3)).toEqual(['key 110', 'before', 'version 149']);
    expect(after.names()).toHaveLength(152);
  });
});

describe('two tabs', () => {
  test('each reloads its own program, and a new tab opens the newest', async () => {
    const [one, two] = [await openTab(), await openTab()];
    await one.type(program('older'));
    vi.advanceTimersByTime(1);
    await two.type(program('newer'));
    expect(await openTab(one.session)).toMatchObject({ text: program('older'), otherTab: 'newer' });
    expect(await openTab(two.session)).toMatchObject({ text: program('newer'), otherTab: null });
    const third = await openTab();
    expect([third.text, third.otherTab, third.names()]).toEqual([
      program('newer'),
      'source',
      ['newer', 'older'],
    ]);
  });

  test('an idle tab keeps its text, but does not make it the newest', async () => {
    const working = await openTab();
    await working.type(program('first'));
    const idle = await openTab();
    await working.type(program('second'));
    expect((await openTab(idle.session)).text).toBe(program('first'));
    expect((await openTab()).text).toBe(program('second'));
  });

  test('a stale journal entry does not undo a later edit', async () => {
    const tab = await openTab();
    void tab.type(program('a'));
    const journal = { ...localStorage };
    await tab.type(program('ab'));
    Object.assign(localStorage, journal);
    await openTab();
    expect([(await openTab()).names(), Object.keys(localStorage)]).toEqual([['ab'], []]);
  });
});

describe('a failed write', () => {
  test.each([
    ['full', fillDatabase],
    ['blocked', blockDatabase],
  ])('to a %s database is reported, and the journal has the edit', async (failure, fail) => {
    localStorage.setItem(LEGACY, JSON.stringify({ text: 'old', worked: 1, versions: [] }));
    const fault = fail();
    const tab = await openTab();
    await tab.type(program('a'));
    expect([tab.text, tab.records.failure, tab.saved.isAtRisk]).toEqual(['old', failure, false]);
    expect((await openTab()).text).toBe(program('a'));
    fault.mockRestore();
    expect([(await openTab()).names(), Object.keys(localStorage)]).toEqual([['a', 'old'], [LEGACY]]);
  });

  test('is reported if the browser blocks every kind of storage', async () => {
    blockDatabase();
    vi.stubGlobal('localStorage', undefined);
    vi.spyOn(globalThis, 'BroadcastChannel').mockThrow(new DOMException('refused', 'SecurityError'));
    const tab = await openTab();
    expect([tab.text, tab.records.failure]).toEqual([STARTER, 'blocked']);
  });

  test('is retried with the next one, which needs no Web Storage', async () => {
    const tab = await openTab();
    await tab.type(program('a'));
    fillWebStorage();
    const fault = fillDatabase();
    tab.saved.keep('kept', 0);
    await tab.type(program('b'));
    expect(tab.saved.isAtRisk).toBe(true);
    fault.mockRestore();
    await tab.type(program('c'));
    expect([tab.records.failure, tab.saved.isAtRisk]).toEqual([null, false]);
    const reloaded = await openTab(tab.session);
    expect([reloaded.text, reloaded.names()]).toEqual([program('c'), ['c', 'kept']]);
  });

  test('of lesson results is reported, and their file adds to other results', async () => {
    const results = { completed: ['a'], scores: { a: { unaided: 2, questions: 2 } } };
    const fault = fillWebStorage();
    expect(syncResults(results)).toEqual({ ...results, unsaved: expect.stringContaining('no space') });
    fault.mockRestore();
    syncResults({ completed: ['b'], scores: { a: { unaided: 1, questions: 2 } } });
    expect(await mergeProgressFile(new Blob([JSON.stringify(results)]))).toBe('merged');
    expect(syncResults()).toEqual({ ...results, completed: ['b', 'a'], unsaved: null });
  });
});

const storedBy = (commit: string) => JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8'));

describe('earlier releases', () => {
  test.each(['6b04c45', 'bd70c6d', '70f335c', '55d1c86', '49f97a6'])(
    'the lesson results of %s are copied',
    (commit) => {
      const items = storedBy(commit).localStorage;
      Object.assign(localStorage, items);
      syncResults({ completed: ['new'] });
      expect({ ...localStorage }).toMatchObject(items);
      localStorage.setItem('raft-playground.lessons-done', '["later"]');
      const { completed, scores } = syncResults();
      expect(completed).toEqual(['later', '01-consensus', '06-figure-8', 'new']);
      expect(scores).toEqual(JSON.parse(items['raft-playground.lessons-scores'] ?? '{}'));
    },
  );

  describe.each(['70f335c', '55d1c86', '49f97a6'])('%s', (commit) => {
    const { localStorage: items, databases, traces } = storedBy(commit);

    test('programs are copied once, even by two tabs at a time', async () => {
      Object.assign(localStorage, items);
      const { text, worked, versions } = JSON.parse(items[LEGACY]);
      const [tab] = await Promise.all([openTab(), openTab()]);
      expect([tab.text, tab.saved.worked, tab.saved.versions.slice(1)]).toEqual([text, worked, versions]);
      await tab.type('new');
      expect((await openTab()).text).toBe('new');
      expect({ ...localStorage }).toEqual(items);
      localStorage.removeItem(LEGACY);
      expect((await openTab()).records.all).toHaveLength(versions.length + 2);
    });

    test('traces are shared with an open tab of that release', async () => {
      const old = await openDB(databases[0].name, databases[0].version, {
        upgrade: (created) => created.createObjectStore('traces', { keyPath: 'id', autoIncrement: true }),
      });
      await old.add('traces', { ...traces[0], content: new Blob([traces[0].content]) });
      await keptTraces.add({ name: 'new', since: 0, content: new Blob() });
      const [first] = await keptTraces.all();
      expect({ ...first, content: await first?.content.text() }).toEqual(traces[0]);
      expect([await old.count('traces'), await indexedDB.databases()]).toEqual([2, databases]);
    });
  });

  test.each([
    'fe11f70',
    'b6a24a5',
    '93f903e',
    '234d29f',
    '8722afa',
    'b6841ca',
    'aa6ae68',
    '2017820',
    '77d217a',
    '136a96e',
    '613de0f',
  ])('the programs, traces and lesson results of %s open', async (commit) => {
    const { localStorage: items, programs, traces } = storedBy(commit);
    Object.assign(localStorage, items);
    for (const [name, records] of Object.entries({ programs, traces })) {
      const old = await openDB(`raft-playground.${name}`, 1, {
        upgrade: (created) => created.createObjectStore(name, { keyPath: 'id', autoIncrement: true }),
      });
      for (const record of records) await old.put(name, record);
    }
    const tab = await openTab();
    expect([tab.text, tab.saved.worked]).toEqual(['function Heartbeat(me) {} // été', 7]);
    expect(tab.names().slice(1)).toEqual(Array.from({ length: 110 }, (_, n) => `// v${109 - n}`));
    expect(await keptTraces.all()).toEqual(traces);
    expect(syncResults()).toMatchObject({
      completed: ['01-consensus', '06-figure-8'],
      scores: { '02-elections': { unaided: 1, questions: 2 } },
    });
  });

  test('0.2.0 cannot cut the history, and its later edits are picked up', async () => {
    Object.assign(localStorage, storedBy('49f97a6').localStorage);
    await (await openTab()).type('new');
    localStorage.setItem(LEGACY, storedBy('70f335c').localStorage[LEGACY].replace('été', 'edited'));
    const tab = await openTab();
    expect(tab.text).toContain('edited');
    expect(tab.records.all).toHaveLength(103);
  });

  test.each(['{', '7', '{"versions":[null,{"text":1}]}', '{"text":"old starter","worked":0,"versions":[]}'])(
    '%s does not displace the program',
    async (stored) => {
      await (await openTab()).type('mine');
      localStorage.setItem(LEGACY, stored);
      expect((await openTab()).text).toBe('mine');
    },
  );
});
