// Fields as people type them: with Chinese punctuation, with repeats, or at the end of a sentence.

import { afterEach, expect, test, vi } from 'vitest';
import { NAMES } from '../../../stage/scene/figure-formats.ts';
import { readScene, writeScene } from '../../../stage/scene/scene.ts';
import { splitUrl } from '../../../stage/scene/url.ts';
import { query } from '../../../stage/shell/address.ts';

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['names', '甲、乙、丙', '甲, 乙, 丙'],
  ['names', '甲；乙，丙、', '甲, 乙, 丙'],
  ['names', 'A; B; C', 'A, B, C'],
  ['names', 'S2＝甲、C1=客户', 'S2=甲, C1=客户'],
  ['names', 'S2=甲、乙', 'S2=甲\\、乙'],
  ['names', 'A;B, C', 'A\\;B, C'],
  ['labels', 'leader=主；follower=从', 'leader=主, follower=从'],
  ['hide', 'timers、roles，legend；timers', 'timers roles legend'],
  ['show', 'cluster、disks、disks，logs　disks', 'cluster disks logs disks'],
  ['follow', 'C1，2', 'C1 2'],
  ['clip', '100ms。。1s', '100ms..1000ms'],
  ['slider', 'servers 3～9', 'servers 3..9'],
  ['buttons', 'A: heal\n'.repeat(51), undefined],
  ['names', 'A,'.repeat(501), undefined],
])('%s, case %#', (name, typed, written) => {
  expect(writeScene(readScene(new Map([[name, typed]])).stated).get(name)).toBe(written);
});

test.each([...',，、;；=＝\\'])('a name with %s survives a link', (sign) => {
  for (const names of [{ S1: `a${sign}b` }, { C1: `a${sign}`, S2: `${sign}b` }])
    expect(NAMES.read(NAMES.write(names))).toEqual(names);
});

test.each(['.', ',', ').', '?', '!"', "'", '>', '**', '...', '。', '）、', '”'])(
  '%s after a query is ignored',
  (ending) => {
    for (const meant of ['break=one-vote', 'scenario=leader-crash&at=500ms', 'own', 'logs=[1,2],[1]']) {
      const typed = `https://raft.example/?${meant}${ending}`;
      expect(splitUrl(typed).query).toBe(meant);
      vi.stubGlobal('location', new URL(typed));
      expect([...query()]).toEqual([...new URLSearchParams(meant)]);
    }
  },
);

test.each([
  'embed&caption=It+fails.',
  'embed&names=A,B*',
  'logs=%281%29',
  'embed&link=raft%2B1%2F0ms%2Bsay%2B%22Hi.%22',
  'embed&poster=data%3Aimage%2Fsvg%2Bxml%2C%3Csvg%2F%3E',
])('%s keeps its end', (meant) => {
  expect(splitUrl(`https://raft.example/?${meant}`).query).toBe(meant);
});
