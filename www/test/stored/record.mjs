// Writes COMMIT.json for each release, by running that release's own storage code: `node www/test/stored/record.mjs`.

import 'fake-indexeddb/auto';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { transformWithOxc } from 'vite';

const git = (/** @type {string[]} */ ...words) => execFileSync('git', words, { encoding: 'utf8' });

/**
 * The release's module that mentions `key`, or `null` if it has none.
 * @param {string} commit
 * @param {string} key
 */
async function moduleWith(commit, key) {
  const grep = (/** @type {string} */ text) =>
    git('grep', '-lF', text, commit, '--', 'www', ':!www/test').trim();
  let source;
  try {
    source = git('show', grep(key));
  } catch {
    return null;
  }
  if (source.includes('shell/storage.ts')) source = git('show', `${commit}:www/shell/storage.ts`) + source;
  // The first releases have their storage code as private functions of the lesson runner.
  source = source
    .replace(/^import [^;]*;/gm, '')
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

for (const commit of Object.values(JSON.parse(readFileSync('scripts/releases.json', 'utf8'))).flat()) {
  const items = new Map();
  const value = {
    getItem: (/** @type {string} */ key) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  };
  Object.defineProperty(globalThis, 'localStorage', { value, configurable: true });
  globalThis.indexedDB = new IDBFactory();

  const lessons = await moduleWith(commit, 'lessons-done');
  lessons.storeCompleted(['01-consensus', '06-figure-8']);
  lessons.storeScore?.({}, '02-elections', { unaided: 1, questions: 2 });

  const programs = await moduleWith(commit, 'raft-playground.own-raft');
  if (programs?.SavedPrograms) {
    const saved = new programs.SavedPrograms('// starter');
    for (const version of VERSIONS) saved.keep(version);
    saved.save({ ...DRAFT, at: START + VERSIONS.length });
  } else programs?.storeWork({ ...DRAFT, versions: VERSIONS.reduce(programs.withVersion, []) }, START);

  const kept = await moduleWith(commit, 'export const keptTraces');
  await kept?.keep?.(TRACE);
  await kept?.keptTraces.add?.({ name: TRACE.name, since: START, content: TRACE, more: [], answers: [] });
  const traces = (await (kept?.keptTraces.all?.() ?? kept?.keptTraces())) ?? [];
  for (const trace of traces) trace.content = await trace.content.text();

  const stored = { localStorage: Object.fromEntries(items), databases: await indexedDB.databases(), traces };
  writeFileSync(
    new URL(`${commit.slice(0, 7)}.json`, import.meta.url),
    `${JSON.stringify(stored, null, 2)}\n`,
  );
}
