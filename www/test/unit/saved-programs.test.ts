// The programs that "Write Raft" keeps in the browser, also while several tabs are open.

import { beforeEach, describe, expect, test, vi } from 'vitest';
import { SavedPrograms } from '../../pages/write/saved-programs.ts';

const KEY = 'raft-playground.own-raft';
const STARTER = '// starter';
const items = new Map<string, string>();
let refusal: Error | null = null;

beforeEach(() => {
  items.clear();
  refusal = null;
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem: (key: string, text: string) => {
      if (refusal) throw refusal;
      items.set(key, text);
    },
  });
});

const tab = () => new SavedPrograms(STARTER);
/** Programs that differ in one of twenty lines. */
const program = (name: string): string => `${'line\n'.repeat(20)}${name}`;
const draft = (name: string, at: number) => ({ text: program(name), at, worked: 1 });
const version = (name: string, at: number, passed = 0) => ({ text: program(name), at, passed });
const nameOf = ({ text }: { text: string }) => text.split('\n').at(-1);
/** What a tab finds that opens now. */
const found = () => ({ text: nameOf(tab().work), versions: tab().work.versions.map(nameOf) });

describe('one tab', () => {
  test('keeps one of several small steps as a version', () => {
    const one = tab();
    one.keep(version('a', 1));
    one.keep(version('b', 1_000));
    expect(found().versions).toEqual(['b']);
    one.keep(version('later', 600_000));
    one.keep(version('passes more', 601_000, 1));
    one.keep({ text: 'another program', at: 602_000, passed: 1 });
    expect(found().versions).toEqual(['another program', 'passes more', 'later', 'b']);
  });

  test('replaces its own program, and never keeps the starter', () => {
    const one = tab();
    one.keep({ text: STARTER, at: 1, passed: 0 });
    one.save(one.work);
    expect([items.size, one.failure]).toEqual([0, null]);
    one.save(draft('a', 1));
    one.save(draft('b', 2));
    expect(found()).toEqual({ text: 'b', versions: [] });
  });
});

describe('two tabs', () => {
  test.each([
    [0, 1],
    [1, 0],
  ])('lose nothing, and the newest text opens (tab %i closes first)', (...order) => {
    const tabs = [tab(), tab()];
    const drafts = [draft('older', 10), draft('newer', 20)];
    for (const n of [0, 1]) {
      tabs[n]?.keep(version(`version of ${n}`, n + 1));
      tabs[n]?.save(drafts[n] as (typeof drafts)[0]);
    }
    for (const n of order) tabs[n]?.save(drafts[n] as (typeof drafts)[0]);
    expect(found()).toEqual({ text: 'newer', versions: ['older', 'version of 1', 'version of 0'] });
  });

  test('a tab that was only opened does not bring its old text back', () => {
    const working = tab();
    working.save(draft('first', 10));
    const idle = tab();
    const opened = idle.work;
    working.save(draft('second', 20));
    idle.save(opened);
    expect(found()).toEqual({ text: 'second', versions: ['first'] });
  });
});

test('what release 0.2.0 stored opens whole, and stays so after a change', () => {
  const versions = Array.from({ length: 40 }, (_, n) => version(`old ${n}`, 1_000 - n, n % 15));
  items.set(KEY, JSON.stringify({ text: program('mine'), worked: 7, versions }));
  const one = tab();
  expect(one.work).toMatchObject({ text: program('mine'), worked: 7, versions });
  one.keep(version('new', 1_001));
  one.save(draft('new', 1_001));
  expect(tab().work).toMatchObject({ text: program('new'), worked: 7 });
  expect(tab().work.versions).toEqual(expect.arrayContaining(versions));
  expect(found().versions).toContain('mine');
});

test.each([
  ['QuotaExceededError', 'full'],
  ['SecurityError', 'blocked'],
])('a %s is told, and the changes are stored once that is possible', (name, failure) => {
  const one = tab();
  refusal = new DOMException('no', name);
  one.keep(version('a', 1));
  one.save(draft('b', 2));
  expect(one.failure).toBe(failure);
  expect(one.work.versions.map(nameOf)).toEqual(['a']);
  refusal = null;
  tab().save(draft('of another tab', 3));
  one.save(draft('c', 4));
  expect(one.failure).toBeNull();
  expect(found()).toEqual({ text: 'c', versions: ['of another tab', 'a'] });
});

test('a tab without an edit does not replace what a tab of release 0.2.0 stores meanwhile', () => {
  const one = tab();
  items.set(KEY, JSON.stringify({ text: '// old', worked: 1, versions: [] }));
  one.save({ text: STARTER, at: 0, worked: 0 });
  expect(one.work).toMatchObject({ text: '// old', worked: 1, versions: [] });
});
