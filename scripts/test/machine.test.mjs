import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { requireNode, requireUnix } from '../tasks/machine.mjs';

test.each(['26.0.0', '26.15.1', '27.0.0'])('Node %s works', (version) => {
  expect(() => requireNode(version)).not.toThrow();
});

test.each(['20.19.0', '24.16.0', '25.9.0'])('Node %s is refused', (version) => {
  expect(() => requireNode(version)).toThrow(`Node ${version} is not supported: install Node 26 or newer.`);
});

test('the package asks for the same version of Node', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8')).engines.node).toBe('>=26');
});

test('on Windows the message names WSL, not a missing program', () => {
  expect(() => requireUnix('win32')).toThrow('On Windows, run it in WSL');
  for (const platform of ['linux', 'darwin']) expect(() => requireUnix(platform)).not.toThrow();
});
