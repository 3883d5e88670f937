import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builds } from '../lib/releases.mjs';

test('the crates, the npm package and the extension have the same version', () => {
  const [, version] = /^version = "(.*)"/m.exec(readFileSync('Cargo.toml', 'utf8'));
  for (const folder of ['.', 'editors/vscode'])
    expect(JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')).version, folder).toBe(version);
});

test('each release that the website builds has its recorded runs, and a folder for each of its builds', () => {
  const commits = JSON.parse(readFileSync('scripts/releases.json', 'utf8'));
  const recorded = readdirSync('crates/raft-session/tests/released');
  expect(recorded).toEqual(expect.arrayContaining(Object.keys(commits)));
  const folders = builds(commits).map(({ name, commit }) => `${name} ${commit.slice(0, 7)}`);
  expect(folders.slice(0, 3)).toEqual(['0.1.0 6b04c45', '0.2.0 70f335c', '0.2.0-bd70c6d bd70c6d']);
});

test('the manual pins the script to the latest release that the website has', () => {
  const latest = Object.keys(JSON.parse(readFileSync('scripts/releases.json', 'utf8'))).at(-1);
  expect(readFileSync('docs/EMBEDDING.md', 'utf8')).toContain(`/releases/${latest}/embed/markdown.js`);
});

test('the manual does not offer the unpublished npm package, whose name anyone could take', () => {
  const guides = readdirSync('docs').filter((name) => name.endsWith('.md'));
  for (const page of ['README.md', ...guides.map((name) => `docs/${name}`)])
    expect(readFileSync(page, 'utf8'), page).not.toMatch(/npm( install |\/)raft-playground/);
});
