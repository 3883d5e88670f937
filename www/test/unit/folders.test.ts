// The page's directories, and which of them may import which. docs/ARCHITECTURE.md describes them.

import { globSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

/** A file imports only from its own folder and from those before it. The entry files, directly in `www/`, come last. */
const FOLDERS = [
  'generated/',
  'base/',
  'run/',
  'diagrams/',
  'stage/',
  'features/regions/',
  'features/reads/',
  'features/placement/',
  'features/figures/',
  'features/ask/',
  'features/what-if/',
  'features/share/',
  'features/puzzles/',
  'features/lessons/',
  'features/homework/',
  'app/',
  'site/',
  'tools/',
  'embed/',
];

/** The orders of subfolders, with the rule of `FOLDERS`. A file belongs to the last folder of a list that contains it. */
// biome-ignore format: one order in each row
const ORDERS = [
  ['base/translations/', 'base/engine/', 'base/search/'],
  ['run/explain/', 'run/scenario/', 'run/conditions/'],
  ['diagrams/', 'diagrams/trace-queries/'],
  ['stage/moves/', 'stage/scene/', 'stage/state/', 'stage/moves/offers/', 'stage/panels/', 'stage/shell/', 'stage/controller/'],
  ['tools/editor/', 'tools/experiments/', 'tools/break/', 'tools/write/', 'tools/judge/'],
];

/** What stands before a path: in imports and exports of any kind, in `@import`, and in the address of a worker. */
const NAMED_PATH = /\b(?:from|import|url|URL)\s*\(?\s*(?:\/\*.*?\*\/\s*)?['"`](\.\.?\/[^'"`]*)/g;
const GLOB_PATTERNS = /import\.meta\.glob[^(]*\(\s*(\[.*?['"],?\s*\]|'.*?')/gs;

/** The paths and patterns that a file names, relative to `www/`. */
function importsOf(file: string, source: string): string[] {
  const paths = Array.from(source.matchAll(NAMED_PATH), ([, path = '']) => path);
  for (const [, patterns = ''] of source.matchAll(GLOB_PATTERNS))
    for (const [, pattern = ''] of patterns.matchAll(/'(\..*?)'/g)) paths.push(pattern);
  return paths.map((path) => posix.join(posix.dirname(file), path));
}

const placeIn = (order: readonly string[], path: string): number =>
  order.findLastIndex((folder) => path.startsWith(folder));

/** A path outside all folders is an entry file, a test, or a pattern that spans folders. */
const levelOf = (path: string): number =>
  placeIn(FOLDERS, path) < 0 ? FOLDERS.length : placeIn(FOLDERS, path);

function mayImport(file: string, path: string): boolean {
  // Content such as scenarios lies outside `www/`, and an address without an extension is a page of the website.
  if (path.startsWith('../') || path.endsWith('/') || path === '.') return true;
  if (path.startsWith('pkg/')) return file.startsWith('base/engine/') || file.endsWith('-task.ts');
  if (levelOf(path) > levelOf(file)) return false;
  return ORDERS.every((order) => placeIn(order, file) < 0 || placeIn(order, path) <= placeIn(order, file));
}

function violations(file: string, source: string): string[] {
  const found = [];
  for (const path of importsOf(file, source))
    if (!mayImport(file, path)) found.push(`${file} must not import ${path}`);
  const onlyDraws = file.startsWith('diagrams/') && !file.startsWith('diagrams/trace-queries/');
  if (onlyDraws && source.includes('SessionView'))
    found.push(`${file} must leave the session to diagrams/trace-queries/`);
  return found;
}

test('www/ and features/ have only the known directories', () => {
  const known = [...FOLDERS, 'features/', 'test/', 'pkg/', 'node_modules/'];
  const found = [];
  for (const parent of ['', 'features/'])
    for (const entry of readdirSync(`www/${parent}`, { withFileTypes: true }))
      if (entry.isDirectory()) found.push(`${parent}${entry.name}/`);
  expect(found.filter((folder) => !known.includes(folder))).toEqual([]);
  expect(globSync('www/features/*.{ts,js,mjs,css}')).toEqual([]);
});

test('a file imports only from its own folder and those before it', () => {
  const patterns = FOLDERS.map((folder) => `${folder}**/*.{ts,js,mjs,css}`);
  // The scripts in generated/ are bundles.
  const files = globSync([...patterns, '*.ts'], { cwd: 'www', exclude: ['generated/*.js'] });
  expect(files).toContain('main.ts');
  expect(files.flatMap((file) => violations(file, readFileSync(`www/${file}`, 'utf8')))).toEqual([]);
});

test.each([
  ['run/a.ts', "import { b } from '../stage/b.ts';"],
  ['run/a.ts', "import type {\n  B,\n} from '../stage/b.ts';"],
  ['run/a.ts', "type B = import('../stage/b.ts').B;"],
  ['run/a.ts', "export * from '../stage/b.ts';"],
  ['run/a.ts', "import '../stage/b.css';"],
  ['run/a.ts', "import styles from '../stage/b.css?inline';"],
  ['run/a.ts', "await import(\n  '../stage/b.ts'\n);"],
  ['run/a.ts', "import.meta.glob<Record<string, B>>('../stage/*.ts', { eager: true });"],
  ['run/a.ts', "import.meta.glob(\n  ['./*.ts', '../stage/*.ts', '!**/c.ts'],\n);"],
  ['stage/a.ts', "import.meta.glob('../features/*/b.ts');"],
  ['run/a.ts', "new Worker(new URL('../tools/b-worker.ts', import.meta.url));"],
  ['run/a.mjs', "import { b } from '../stage/b.mjs';"],
  ['base/a.css', '@import "../stage/b.css";'],
  ['base/a.css', '@import url("../stage/b.css");'],
  ['features/puzzles/a.ts', "import '../homework/b.ts';"],
  ['embed/a.ts', "import '../main.ts';"],
  ['embed/a.ts', "import '../test/b.ts';"],
  ['stage/scene/a.ts', "import '../state/b.ts';"],
  ['diagrams/logs/a.ts', "import '../trace-queries/b.ts';"],
  ['diagrams/logs/a.ts', 'function draw(session: SessionView) {}'],
  ['tools/a.ts', "import '../pkg/raft_wasm.js';"],
])('%s must not contain %j', (file, source) => {
  expect(violations(file, source)).toHaveLength(1);
});

test.each([
  ['stage/state/a.ts', "import '../scene/b.ts'; import './c.ts'; import '../../run/d.ts';"],
  ['main.ts', "import './embed/b.ts';"],
  ['run/a.ts', "import.meta.glob('../../scenarios/*.raft');"],
  ['site/a.ts', "new URL(/* @vite-ignore */ '../', import.meta.url);"],
  ['diagrams/trace-queries/a.ts', 'function read(session: SessionView) {}'],
  ['base/engine/a.ts', "import '../../pkg/raft_wasm.js';"],
  ['tools/a-task.ts', "import '../pkg/raft_worker_wasm.js';"],
])('%s may contain %j', (file, source) => {
  expect(violations(file, source)).toEqual([]);
});
