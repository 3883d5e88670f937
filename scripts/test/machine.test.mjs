import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { requireNode, requireUnix } from '../lib/machine.mjs';

const enginesOf = (folder) => JSON.parse(readFileSync(`${folder}package.json`, 'utf8')).engines.node;

test.each(['20.19.0', '20.20.2', '22.12.0', '23.0.0', '24.16.0'])('Node %s works', (version) => {
  expect(() => requireNode(version)).not.toThrow();
});

test.each(['18.20.0', '20.18.3', '21.7.0', '22.11.0'])('Node %s is refused', (version) => {
  expect(() => requireNode(version)).toThrow(
    `Node ${version} is not supported: install Node 22.12 or newer.`,
  );
});

test("the package asks for the versions of Node that Vite's package names", () => {
  expect(enginesOf('')).toBe('^20.19.0 || >=22.12.0');
  expect(enginesOf('')).toBe(enginesOf('node_modules/vite/'));
});

test('on Windows the message names WSL, not a missing program', () => {
  expect(() => requireUnix('win32')).toThrow('On Windows, run it in WSL');
  for (const platform of ['linux', 'darwin']) expect(() => requireUnix(platform)).not.toThrow();
});
