import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { SITE } from '../tasks/builds.mjs';

test('the package contains both forms of the element, its types and the files that it loads later, and nothing else', () => {
  const output = execFileSync('npm', ['pack', '--dry-run', '--json', resolve(SITE, 'embed')], {
    encoding: 'utf8',
  });
  const [{ files }] = Object.values(JSON.parse(output)); // an array until npm 11, and then an object
  const names = files.map(({ path }) => path.replace(/^assets\/.*/, 'assets'));
  expect([...new Set(names)].sort()).toEqual(
    [
      'LICENSE-APACHE',
      'LICENSE-MIT',
      'README.md',
      'THIRD-PARTY-NOTICES.txt',
      'assets',
      'custom-elements.json',
      'first-picture.js',
      'markdown.js',
      'package.json',
      'raft-playground.d.ts',
      'raft-playground.js',
      'raft-playground.whole.js',
      'remark.js',
      'server.js',
      ...['first-picture', 'preact', 'react', 'remark', 'solid', 'vue'].map((name) => `types/${name}.d.ts`),
    ].sort(),
  );
});

test('no script of the package imports a computed path, which Next.js refuses to bundle', () => {
  const folder = resolve(SITE, 'embed');
  const scripts = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.js'));
  const computesPath = (name) =>
    /\bimport\((\w|`[^`]*\$\{)/.test(readFileSync(resolve(folder, name), 'utf8'));
  expect(scripts).toContain('raft-playground.js');
  expect(scripts.filter(computesPath)).toEqual([]);
});

test('the script for jsDelivr imports no file, because the bare URL of the package has no directory', () => {
  const read = (name) => readFileSync(resolve(SITE, 'embed', name), 'utf8');
  const { jsdelivr, main } = JSON.parse(read('package.json'));
  const importsFile = (name) => /\b(from|import)\(?["'`]\.\.?\//.test(read(name));
  expect([importsFile(main), importsFile(jsdelivr)]).toEqual([true, false]);
});

test('the script for code blocks is under 4 kB with gzip, and also works as a classic script', () => {
  const script = readFileSync(resolve(SITE, 'embed/markdown.js'), 'utf8');
  expect(gzipSync(script).length).toBeLessThan(4000);
  expect(() => new Function(script)).not.toThrow();
});
