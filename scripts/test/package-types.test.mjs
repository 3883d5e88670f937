import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a program that follows the manual compiles against the declarations of the package', () => {
  const project = 'scripts/test/package-types';
  const { status, stdout } = spawnSync('npx', ['tsc', '--project', project], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});
