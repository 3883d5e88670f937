import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { digest, ifChanged } from '../tasks/if-changed.mjs';

let source;
let output;
let works;

beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'stamped-'));
  source = join(folder, 'source');
  output = join(folder, 'output');
  works = 0;
  mkdirSync(source);
  writeFileSync(join(source, 'a.rs'), 'one');
});

const stamp = () => join(output, '.stamp');

async function make(settings) {
  await ifChanged(stamp(), digest([source, join(source, 'missing')], settings), async () => {
    mkdirSync(output, { recursive: true });
    works += 1;
  });
  return works;
}

test('the work runs only once for the same inputs', async () => {
  expect(await make()).toBe(1);
  expect(await make()).toBe(1);
});

test('the work runs again after a file is changed, renamed or added', async () => {
  await make();
  writeFileSync(join(source, 'a.rs'), 'two');
  expect(await make()).toBe(2);
  rmSync(join(source, 'a.rs'));
  writeFileSync(join(source, 'b.rs'), 'two');
  expect(await make()).toBe(3);
  mkdirSync(join(source, 'deeper'));
  writeFileSync(join(source, 'deeper', 'c.rs'), '');
  expect(await make()).toBe(4);
});

test('the work runs again if its output was deleted', async () => {
  await make();
  rmSync(output, { recursive: true });
  expect(await make()).toBe(2);
});

test('the work runs again after it has failed', async () => {
  const failing = async () => {
    mkdirSync(output, { recursive: true });
    throw new Error('broken');
  };
  await expect(ifChanged(stamp(), digest([source]), failing)).rejects.toThrow('broken');
  expect(await make()).toBe(1);
});

test('a file that changes during the work is noticed the next time', async () => {
  await ifChanged(stamp(), digest([source]), async () => {
    mkdirSync(output);
    writeFileSync(join(source, 'a.rs'), 'edited meanwhile');
  });
  expect(await make()).toBe(1);
});

test('the work runs again with other settings', async () => {
  await make('draft');
  expect(await make('page')).toBe(2);
  expect(await make('draft')).toBe(3);
});

test('the work runs again after work for other settings has failed halfway', async () => {
  await make('page');
  const failing = () => Promise.reject(new Error('broken'));
  await expect(ifChanged(stamp(), digest([source], 'draft'), failing)).rejects.toThrow('broken');
  expect(await make('page')).toBe(2);
});
