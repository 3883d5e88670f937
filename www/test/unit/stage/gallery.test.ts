// The gallery's list and its search.

import { expect, test } from 'vitest';
import { find } from '../../../app/find.ts';
import { KEYWORDS } from '../../../base/search/keywords.ts';
import { lessons } from '../../../features/lessons/search-entries.ts';
import { BROKEN_GROUPS, GROUPS } from '../../../run/scenario/catalog-descriptions.ts';
import { FEATURED } from '../../../stage/panels/gallery/featured.ts';
import { brokenRules, scenarios } from '../../../stage/panels/gallery/search-entries.ts';
import { QUERIES } from '../../queries.ts';

const ENTRIES = [...lessons, ...scenarios, ...brokenRules];

const names = (query: string) => find(query).results.map(({ entry }) => entry.name);

test('the gallery has one Figure 8, and each scenario has a description', () => {
  const listed = GROUPS.flatMap(({ items }) => items);
  expect(listed.filter(({ title }) => title.startsWith('Figure 8'))).toHaveLength(1);
  const scenarios = [...listed, ...BROKEN_GROUPS.flatMap(({ items }) => items)];
  expect(scenarios.filter(({ about }) => about.length < 20)).toEqual([]);
});

test('pictures and keywords name only lessons and scenarios that exist', () => {
  const known = new Set(ENTRIES.map(({ name }) => name));
  const named = [...FEATURED.map(({ name }) => name), ...Object.keys(KEYWORDS)];
  expect(named.filter((name) => !known.has(name))).toEqual([]);
});

test('the first result answers what a learner asks', () => {
  const wrong = QUERIES.filter(([query, ...right]) => !right.includes(names(query)[0] ?? ''));
  expect(wrong.map(([query]) => `${query}: ${names(query).slice(0, 3).join(', ')}`)).toEqual([]);
});

test('each lesson, scenario and rule is among the first two results for its title', () => {
  const missed = ENTRIES.filter(({ name, title }) => !names(title).slice(0, 2).includes(name));
  expect(missed.map(({ name }) => name)).toEqual([]);
});

test('the spelling of a name does not matter', () => {
  for (const query of ['nextindex', 'next_index', 'NEXT INDEX', 'next-index', 'next idnex', 'nextInd'])
    expect(names(query), query).toEqual(names('nextIndex'));
});

test('the result for a lesson shows its paragraph on the subject', () => {
  expect(find('matchIndex').results[0]?.passage.text).toContain('matchIndex');
});

test('words that no text has are reported, and the others are searched', () => {
  expect(find('zebra')).toEqual({ results: [], unknown: ['zebra'] });
  const results = find('snapshot').results.map(({ coverage: _, ...match }) => match);
  expect(find('zebra snapshot')).toMatchObject({ results, unknown: ['zebra'] });
  for (const query of ['', '???', '領導者', 'q'.repeat(100_000)]) expect(names(query)).toEqual([]);
});
