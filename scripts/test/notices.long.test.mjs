import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bundleNotices, NOTICES_FILE, noticesText, programNotices } from '../site/notices.mjs';
import { PUBLISHED, SITE } from '../tasks/builds.mjs';

const read = (file) => readFileSync(file, 'utf8');
const namesIn = (text) => Array.from(text.matchAll(/^={100}\n(.+?)( [\d(].*)?$/gm), ([, name]) => name);
const missing = (text, names) => names.filter((name) => !namesIn(text).includes(name));

const EVERYWHERE = ['lit-html', 'serde', 'rand_pcg', 'The Rust standard library'];
const ELEMENT = [...EVERYWHERE, '@codemirror/view', 'style-mod', 'wasm-bindgen'];
const PROGRAMS = ['QuickJS-NG', 'acorn'];

test.each([
  [`embed/${NOTICES_FILE}`, [...ELEMENT, ...PROGRAMS, 'quickjs-wasi', 'wasi-libc']],
  ['raft-playground.html', ELEMENT],
])('%s has the notices of what is bundled, and none of tools', (file, names) => {
  const text = read(`${SITE}/${file}`);
  expect(missing(text, names)).toEqual([]);
  expect(text).toContain(read('node_modules/lit-html/LICENSE').trim());
  for (const tool of ['vitest', 'clap', 'proptest', 'serde_derive'])
    expect(namesIn(text)).not.toContain(tool);
});

// `npm run test:slow -- builds` runs this. The draft's page is never published, and has no notices.
test.runIf(SITE === PUBLISHED.folder)('the website has a notice for each library of the page', () => {
  const tools = ['vite', 'marked', 'send']; // they only build and serve the website
  const packages = Object.keys(JSON.parse(read('www/package.json')).devDependencies);
  const names = [
    ...packages.filter((name) => !tools.includes(name)),
    ...ELEMENT,
    ...PROGRAMS,
    'workbox-precaching',
  ];
  expect(missing(read(`${SITE}/${NOTICES_FILE}`), names)).toEqual([]);
});

test('the program has the notices of its crates and of the scripts that it embeds', async () => {
  const text = noticesText(await programNotices());
  expect(missing(text, [...EVERYWHERE, ...PROGRAMS, 'clap', 'clap_lex', 'rquickjs-sys'])).toEqual([]);
  expect(text).toContain('Fabrice Bellard');
});

test('a bundled package without a licence file fails the build, and so does unknown WebAssembly', () => {
  const root = mkdtempSync(join(tmpdir(), 'notices-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = `${root}/node_modules/outer/node_modules/@scope/inner`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/package.json`, '{"name": "@scope/inner", "version": "1.0.0", "license": "ISC"}');
  expect(() => bundleNotices([`${folder}/lib/a.js`])).toThrow('has no licence file');
  writeFileSync(`${folder}/licence.md`, 'The terms.');
  expect(bundleNotices([`${folder}/lib/a.js`])).toEqual(['@scope/inner 1.0.0 (ISC)\n\nThe terms.']);
  expect(() => bundleNotices([`${folder}/codec.wasm?url`])).toThrow('codec.wasm');
});
