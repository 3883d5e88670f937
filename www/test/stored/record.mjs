// Writes what the newest release stores, and its links, to COMMIT.json: `node www/test/stored/record.mjs COMMIT SITE`. It runs the storage
// code of that commit, and uses SITE, the folder with its built website.

import 'fake-indexeddb/auto';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { openDB } from 'idb';
import { transformWithOxc } from 'vite';
import { recordVisit } from './record-visit.mjs';

const git = (/** @type {string[]} */ ...words) => execFileSync('git', words, { encoding: 'utf8' });

const [revision, site] = process.argv.slice(2);
if (!revision || !site) throw new Error('Name the commit of the release, and the folder of its website.');
const commit = git('rev-parse', `${revision}^{commit}`).trim();
// Playwright needs the real clock and globals, so this comes first.
const visit = await recordVisit(site);

/**
 * Imports a module of the release.
 * @param {string} path within `www/`
 */
async function moduleOf(path) {
  let source = git('show', `${commit}:www/${path}`);
  for (const shared of ['base/browser/storage.ts', 'base/browser/database.ts', 'run/scenario/hash.ts'])
    if (source.includes(shared.slice(shared.lastIndexOf('/'))))
      source = git('show', `${commit}:www/${shared}`) + source;
  source = source.replace(/^import [^;]*;/gm, '');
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

/** Returns the records in IndexedDB. */
async function storePrograms() {
  const { ProgramRecords, contentId } = await moduleOf('tools/write/program-records.ts');
  const records = new ProgramRecords(() => {});
  for (const version of VERSIONS)
    records.put({ ...version, id: contentId(version.text), worked: 0, isDraft: false });
  await records.close();
  // The tab closes before its last edit reaches the database, so that edit stays in the journal.
  records.flush = () => {};
  records.put({ ...DRAFT, id: 'draft', at: START + VERSIONS.length, passed: 0, isDraft: true });
  return (await openDB('raft-playground.programs')).getAll('programs');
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

const items = emptyStorage('localStorage');
emptyStorage('sessionStorage');

const { syncResults } = await moduleOf('features/lessons/storage/results.ts');
syncResults({
  completed: ['01-consensus', '06-figure-8'],
  scores: { '02-elections': { unaided: 1, questions: 2 } },
});

const programs = await storePrograms();

const { keptTraces } = await moduleOf('tools/judge/kept.ts');
await keptTraces.add({ name: TRACE.name, since: START, content: TRACE, more: [], answers: [] });
const traces = await keptTraces.all();
for (const trace of traces) trace.content = await trace.content.text();

const stored = { localStorage: items, databases: await indexedDB.databases(), traces, programs, visit };
writeFileSync(new URL(`${commit.slice(0, 7)}.json`, import.meta.url), `${JSON.stringify(stored, null, 2)}\n`);
