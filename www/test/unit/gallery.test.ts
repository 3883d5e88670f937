import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenariosWith } from '../../panels/gallery/gallery.ts';

const cards = (search: string) => scenariosWith(search).flatMap((group) => group.cards);
const names = (search: string) => cards(search).map(({ name }) => name);

test('the gallery has every scenario, each with a description', () => {
  expect(names('')).toEqual(readFileSync('crates/raft-lab/tests/fingerprints.txt', 'utf8').match(/^\S+/gm));
  expect(cards('').filter(({ about }) => about.length < 20)).toEqual([]);
});

test('a search needs all of its words, in any order, case and spelling of hyphens', () => {
  expect(names('  CRASHES leader ')).toContain('leader-crash');
  expect(names('leader lease')).not.toContain('leader-crash');
  expect(names('prevote')).toContain('broken/pre-vote');
  expect(scenariosWith('zebra')).toEqual([]);
});
