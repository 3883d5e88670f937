import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { machine, tmpdir, type } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { gitHubAddress } from '../site/project-address.mjs';
import { checkGlibc, notesOf, withAddress } from '../tasks/release.mjs';

test('the notes of a release are its section of the changelog, once it is released', () => {
  const changelog =
    '# Changelog\n\n## 0.4.0 (not released yet)\n\nNew.\n\n## 0.3.0\n\n### Added\n\n* This.\n\n## 0.2.0\n';
  expect(notesOf('0.3.0', changelog)).toBe('### Added\n\n* This.');
  expect(notesOf('0.4.0', changelog)).toBeUndefined();
});

test('the published crate names the repository of the clone, if that is on GitHub', () => {
  const manifest = readFileSync('crates/raft-playground-core/Cargo.toml', 'utf8');
  const published = withAddress(manifest, gitHubAddress('git@github.com:ann/raft.git'));
  const [, fields] = published.split(/^\[.+\]$/m);
  expect(fields.match(/^(repository|homepage)\b.*/gm)).toEqual([
    'repository = "https://github.com/ann/raft"',
    'homepage = "https://ann.github.io/raft/"',
  ]);
  expect(withAddress(manifest, gitHubAddress('/srv/raft'))).toBe(manifest);
});

test('the action installs the program of a release only if its checksum is right', () => {
  const folder = mkdtempSync(join(tmpdir(), 'release-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const archive = `raft-${type()}-${machine()}.tar.gz`;
  writeFileSync(join(folder, 'raft'), '#!/bin/sh\necho raft 1.2.3\n', { mode: 0o755 });
  const pack = `tar -czf ${archive} raft && shasum -a 256 ${archive} > ${archive}.sha256`;
  spawnSync('sh', ['-c', pack], { cwd: folder });
  const installs = (name) => {
    const { status } = spawnSync('scripts/install-raft.sh', [pathToFileURL(folder).href, join(folder, name)]);
    return [status === 0, existsSync(join(folder, name, 'raft'))];
  };
  expect(installs('whole')).toEqual([true, true]);
  appendFileSync(join(folder, archive), '\0');
  expect(installs('changed')).toEqual([false, false]);
});

test('a Linux program is packed only if the glibc of Ubuntu 22.04 is enough', () => {
  const needing =
    (...versions) =>
    () =>
      checkGlibc(versions.map((one) => `  0x0070:   Name: GLIBC_${one}  Flags: none`).join('\n'));
  expect(needing('2.2.5', '2.35', '2.9')).not.toThrow();
  expect(needing('2.39', '2.9')).toThrow('needs GLIBC_2.39');
  expect(needing('ABI_DT_RELR', '2.34')).toThrow('needs GLIBC_ABI_DT_RELR');
  expect(needing()).toThrow('no glibc version');
});

test('third-party actions are pinned by commit', () => {
  const files = readdirSync('.github', { recursive: true }).filter((name) => name.endsWith('.yml'));
  const text = ['action.yml', ...files.map((name) => `.github/${name}`)]
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
  const actions = text.match(/(?<=uses: )(?!actions\/|\.\/)\S+/g);
  expect(actions.filter((action) => !/@[\da-f]{40}$/.test(action))).toEqual([]);
});
