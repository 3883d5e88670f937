import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { firstVisit, sizeTable } from '../tasks/size.mjs';

let folder;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'size-'));
  put(
    'index.html',
    `<link rel="icon" href="data:,"><script type="module" crossorigin src="./assets/index-12345678.js"></script>
    <link rel="preload" href="./assets/engine-12345678.wasm" as="fetch"><a href="./start/">Start</a>`,
  );
  put('assets/index-12345678.js', 'y'.repeat(90_000));
  put('assets/engine-12345678.wasm', 'z'.repeat(60));
  put('assets/editor-12345678.js', 'y'.repeat(9_000));
  for (const name of ['embed/raft-playground.js', 'embed/raft-playground.whole.js', 'raft-playground.html'])
    put(name, 'element');
});

afterEach(() => rmSync(folder, { recursive: true }));

function put(name, content) {
  mkdirSync(join(folder, name, '..'), { recursive: true });
  writeFileSync(join(folder, name), content);
}

test('a first visit loads the page and all files that its HTML names', () => {
  expect(firstVisit(folder).map(({ name }) => name)).toEqual([
    'index.html',
    'assets/index-12345678.js',
    'assets/engine-12345678.wasm',
  ]);
});

test('the table has sizes with and without compression, and file names without hashes', () => {
  expect(sizeTable(folder)).toMatch(/\| assets\/index\.js \| 90\.0 \| 0\.\d \|/);
  expect(sizeTable(folder)).toMatch(/\| \*\*a first visit\*\* \| 90\.3 \|/);
});
