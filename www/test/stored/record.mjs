// Writes COMMIT.json for a release, by running that release's own storage code: `node www/test/stored/record.mjs VERSION [SITE]`.
// From 0.8.0 on, it needs SITE: the folder with that release's built website.

import 'fake-indexeddb/auto';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { Window } from 'happy-dom';
import { openDB } from 'idb';
import { transformWithOxc } from 'vite';
import { recordVisit } from './record-visit.mjs';

const [version = '', site] = process.argv.slice(2);
const commits = JSON.parse(readFileSync('scripts/releases.json', 'utf8'))[version];
const isAtLeast = (/** @type {string} */ first) => version.localeCompare(first, 'en', { numeric: true }) >= 0;
const needsSite = isAtLeast('0.8.0');
if (!commits || needsSite !== Boolean(site))
  throw new Error('Name a version in scripts/releases.json, and from 0.8.0 on the folder of its website.');
// Playwright needs the real clock and globals, so this comes first.
const visit = site ? await recordVisit(site, isAtLeast) : undefined;

const git = (/** @type {string[]} */ ...words) => execFileSync('git', words, { encoding: 'utf8' });

/**
 * The release's module that mentions `key`, or `null` if it has none.
 * @param {string} commit
 * @param {string} key
 * @param {string[]} needed Other files in `www/` that it uses.
 */
async function moduleWith(commit, key, needed = []) {
  const grep = (/** @type {string} */ text) =>
    git('grep', '-lF', text, commit, '--', 'www', ':!www/test', ':!*.md').trim();
  let source;
  try {
    source = git('show', grep(key));
  } catch {
    return null;
  }
  for (const shared of ['shell/storage.ts', 'shell/database.ts', ...needed])
    if (source.includes(shared)) source = git('show', `${commit}:www/${shared}`) + source;
  // The first releases have their storage code as private functions of the lesson runner.
  source = source
    .replace(/^import (?!\{[^;]*'@codemirror)[^;]*;/gm, '')
    .replace(/(?<=from ')@codemirror\/\w+/g, (name) => import.meta.resolve(name))
    .replace(/^function (rememberDone|storeCompleted)/m, 'export function storeCompleted');
  const { code } = await transformWithOxc(source, 'storage.ts');
  return import(`data:text/javascript,${encodeURIComponent(code)}`);
}

const START = Date.UTC(2026, 0, 1);
/** More than any release keeps. */
const VERSIONS = Array.from({ length: 110 }, (_, n) => ({ at: START + n, passed: n % 15, text: `// v${n}` }));
const DRAFT = { text: 'function Heartbeat(me) {} // été', worked: 7 };
const TRACE = new File(['{"s":1,"term":1,"role":"leader"}'], 's1.ndjson');
Date.now = () => START;
Object.assign(globalThis, { openDB }); // the modules lose their imports

/**
 * Returns the records in IndexedDB, if the release keeps its programs there.
 * @param {string} commit
 */
async function storePrograms(commit) {
  const database = await moduleWith(commit, 'export class ProgramRecords');
  if (database) {
    const records = new database.ProgramRecords(() => {});
    for (const version of VERSIONS)
      records.put({ ...version, id: database.contentId(version.text), worked: 0, isDraft: false });
    await records.close();
    // The tab closes before its last edit reaches the database, so that edit stays in the journal.
    records.flush = () => {};
    records.put({ ...DRAFT, id: 'draft', at: START + VERSIONS.length, passed: 0, isDraft: true });
    return (await openDB('raft-playground.programs')).getAll('programs');
  }
  const programs = await moduleWith(commit, 'raft-playground.own-raft');
  if (programs?.SavedPrograms) {
    const saved = new programs.SavedPrograms('// starter');
    for (const version of VERSIONS) saved.keep(version);
    saved.save({ ...DRAFT, at: START + VERSIONS.length });
  } else programs?.storeWork({ ...DRAFT, versions: VERSIONS.reduce(programs.withVersion, []) }, START);
  return undefined;
}

/** The editor runs in happy-dom. What its text pane imports only to draw is left out. */
async function prepareEditor() {
  const window = new Window({ url: 'http://localhost/?editor' });
  const { document, history, location, MutationObserver } = window;
  Object.assign(globalThis, { window, document, history, location, MutationObserver });
  const unused = { completion: () => [], highlighting: [], lineResults: [], withoutFences: String };
  Object.assign(globalThis, unused, { addressedPage: () => 'editor' });
  return window;
}

/**
 * Writes two drafts in one tab, if the release has the editor. Returns that tab's history entry.
 * @param {string} commit
 */
async function storeDrafts(commit) {
  const drafts = await moduleWith(commit, 'raft-playground.draft.', ['shell/history.ts']);
  if (!drafts) return undefined;
  const { TextPane } = await moduleWith(commit, 'export class TextPane', [
    'editor/commands.ts',
    'editor/diff.ts',
  ]);
  const window = await prepareEditor();
  let ids = 0;
  Object.assign(crypto, { getRandomValues: () => [7, ++ids] });
  let keeper = new drafts.DraftKeeper({ text: '# Mine\nservers 甲 乙 丙\nleader 甲' });
  const pane = new TextPane(window.document, { edited: () => keeper.save(pane.text), lineChosen() {} });
  pane.open(keeper.text);
  pane.insertLine(3, 'say "été" # a comment');
  keeper.close();

  Date.now = () => START + 1;
  keeper = new drafts.DraftKeeper({ text: '# Mine\nservers A B C\nleader A' });
  pane.replace(keeper.text);
  pane.insertLine(3, 'not a step');
  keeper.saveLine(pane.line);
  keeper.flush();
  pane.storeUndoHistory();
  pane.destroy();
  Date.now = () => START;
  return window.history.state;
}

/** @param {'localStorage' | 'sessionStorage'} name */
function emptyStorage(name) {
  /** @type {Record<string, string>} */
  const items = Object.create({
    getItem: (/** @type {string} */ key) => items[key] ?? null,
    setItem: (/** @type {string} */ key, /** @type {string} */ text) => Reflect.set(items, key, text),
    removeItem: (/** @type {string} */ key) => Reflect.deleteProperty(items, key),
  });
  Object.defineProperty(globalThis, name, { value: items, configurable: true });
  return items;
}

for (const commit of commits) {
  const [items, tabItems] = [emptyStorage('localStorage'), emptyStorage('sessionStorage')];
  globalThis.indexedDB = new IDBFactory();

  const lessons = await moduleWith(commit, 'lessons-done');
  const [completed, score] = [['01-consensus', '06-figure-8'], { unaided: 1, questions: 2 }];
  lessons.storeCompleted?.(completed);
  lessons.storeScore?.({}, '02-elections', score);
  lessons.syncResults?.({ completed, scores: { '02-elections': score } });

  const programs = await storePrograms(commit);

  const kept = await moduleWith(commit, 'export const keptTraces');
  await kept?.keep?.(TRACE);
  await kept?.keptTraces.add?.({ name: TRACE.name, since: START, content: TRACE, more: [], answers: [] });
  const traces = (await (kept?.keptTraces.all?.() ?? kept?.keptTraces())) ?? [];
  for (const trace of traces) trace.content = await trace.content.text();

  const editorEntry = visit ? undefined : await storeDrafts(commit);

  const stored = {
    localStorage: items,
    databases: await indexedDB.databases(),
    traces,
    programs,
    ...(editorEntry && { sessionStorage: tabItems, editorEntry }),
    visit,
  };
  writeFileSync(
    new URL(`${commit.slice(0, 7)}.json`, import.meta.url),
    `${JSON.stringify(stored, null, 2)}\n`,
  );
}
