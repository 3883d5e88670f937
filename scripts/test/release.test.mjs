import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { machine, tmpdir, type } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { notesOf } from '../lib/release.mjs';

test('the notes of a release are its section of the changelog, once it is released', () => {
  const changelog =
    '# Changelog\n\n## 0.4.0 (not released yet)\n\nNew.\n\n## 0.3.0\n\n### Added\n\n* This.\n\n## 0.2.0\n';
  expect(notesOf('0.3.0', changelog)).toBe('### Added\n\n* This.');
  expect(notesOf('0.4.0', changelog)).toBeUndefined();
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
