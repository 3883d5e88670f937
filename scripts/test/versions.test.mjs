import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the crates, the npm package and the extension have the same version', () => {
  const [, version] = /^version = "(.*)"/m.exec(readFileSync('Cargo.toml', 'utf8'));
  for (const folder of ['.', 'editors/vscode'])
    expect(JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')).version, folder).toBe(version);
});

test('the manual does not offer the unpublished npm package, whose name anyone could take', () => {
  const guides = readdirSync('docs').filter((name) => name.endsWith('.md'));
  for (const page of ['README.md', ...guides.map((name) => `docs/${name}`)])
    expect(readFileSync(page, 'utf8'), page).not.toMatch(/npm( install |\/)raft-playground/);
});
