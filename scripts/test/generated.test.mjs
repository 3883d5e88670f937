// @ts-check

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkGenerated } from '../tasks/generated.mjs';

test('an outdated file fails its test until it is updated on purpose', () => {
  const folder = mkdtempSync(join(tmpdir(), 'generated-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const file = join(folder, 'words.txt');
  writeFileSync(file, 'same\nold\n');
  vi.stubEnv('UPDATE', undefined);
  expect(() => checkGenerated(file, 'same\nnew\n')).toThrow('from line 2. Run `npm run generate`');
  expect(readFileSync(file, 'utf8')).toBe('same\nold\n');
  vi.stubEnv('UPDATE', '1');
  checkGenerated(file, 'same\nnew\n');
  expect(readFileSync(file, 'utf8')).toBe('same\nnew\n');
});
