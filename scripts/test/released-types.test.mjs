import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const PROGRAMS = 'scripts/test/released-types';

test('a program for each release compiles against the current declarations', () => {
  const releases = Object.keys(JSON.parse(readFileSync('scripts/releases.json', 'utf8')));
  expect(releases.filter((version) => !existsSync(`${PROGRAMS}/${version}.ts`))).toEqual([]);
  const { status, stdout } = spawnSync('npx', ['tsc', '--project', PROGRAMS], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});
