// What the form makes of the names and round trips that users enter.

import { beforeAll, expect, test } from 'vitest';
import { missingLatencies } from '../../../../app/text-editor/city-lines.ts';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { CITIES, roundTripMs } from '../../../../diagrams/regions/cities.ts';
import { croppedMap } from '../../../../diagrams/regions/map.ts';
import { type Draft, layoutOf, mistakesIn } from '../../../../features/regions/draft.ts';
import { pairsOf } from '../../../../features/regions/layout-text.ts';
import { newClusterText } from '../../../../features/regions/new-cluster.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(startEngine);

const draft = (titles: string[], roundTrip?: string, servers = 1): Draft => ({
  regions: titles.map((title, id) => ({ id, title, servers, hasClient: true })),
  typed: roundTrip === undefined ? {} : { '0-1': roundTrip },
});

test('each pair of cities has a round trip that light in a fibre could make', () => {
  const radians = (degrees: number) => (degrees * Math.PI) / 180;
  for (const [one, other] of pairsOf(CITIES)) {
    const [a, b] = [radians(one.latitude), radians(other.latitude)];
    const cosine =
      Math.sin(a) * Math.sin(b) +
      Math.cos(a) * Math.cos(b) * Math.cos(radians(one.longitude - other.longitude));
    const leastMs = (2 * 6371 * Math.acos(cosine)) / 200;
    expect(roundTripMs(other.name, one.name), `${one.name} ${other.name}`).toBeGreaterThan(leastMs);
  }
});

test('the map of California and Tokyo shows the Pacific, and an unknown place has no map', () => {
  const size = { width: 800, height: 400 };
  const [california, tokyo] = croppedMap(['california', 'tokyo'], size)?.pins ?? [];
  expect(tokyo?.x).toBeLessThan(california?.x ?? 0);
  expect(croppedMap(['california', 'constructor'], size)).toBeNull();
});

test.each(['12', '12.0', '12,0', ' 12 ms', '１２', '12毫秒'])('the round trip %j is 12 ms', (typed) => {
  expect(mistakesIn(draft(['a', 'b'], typed)).size).toBe(0);
  expect(layoutOf(draft(['dc1', 'dc2'], typed)).layout.roundTripUs('dc1', 'dc2')).toBe(12_000);
});

test.each(['', '0', '-5', 'far', '1,000', '1e3', '12 s', '2001'])('the round trip %j is refused', (typed) => {
  expect([...mistakesIn(draft(['Paris', 'Tokyo'], typed))]).toEqual([
    ['0-1', 'Enter a round trip from 0.1 to 2000 ms.'],
  ]);
});

test.each([
  [draft(['Paris', ' '], '5'), '1', 'Give this region a name.'],
  [draft(['Paris', 'paris'], '5'), '1', 'Another region has this name.'],
  [draft(['Paris', 'x'.repeat(17)], '5'), '1', 'A name can have at most 16 characters.'],
  [draft(['Paris']), 'all', 'Choose at least two regions.'],
  [draft(['Paris', 'Tokyo'], '5', 5), 'all', 'The regions need 1 to 9 servers in all, but have 10.'],
])('a mistake is reported at its field: %#', (entered, field, message) => {
  expect([...mistakesIn(entered)]).toEqual([[field, message]]);
});

test.each([
  'Zürich',
  '上海',
  'S1',
  'leader',
  '1st floor',
  'a',
  '<b>"#',
  'region2',
  'Paris 2',
  'set',
  'random',
])('a region can be called %j', (title) => {
  const { layout, titles } = layoutOf(draft([title, '北京'], '5'));
  const { regions } = parseScenario(newClusterText(layout, []));
  expect(regions.map(({ name }) => titles[name] ?? name)).toEqual([title, '北京']);
});

test('timeouts grow only if the distances need it', () => {
  const text = (...cities: string[]) => newClusterText(layoutOf(draft(cities)).layout, []);
  expect(text('London', 'Paris')).not.toContain('election-timeout');
  expect(text('London', 'Sydney')).toContain('set election-timeout 2000ms..4000ms');
});

test('the editor offers the latencies that a text lacks', () => {
  const text =
    'region tokyo S1\nregion paris S2\nregion london S3\nregion dc1 S4\nset latency london<->tokyo 1ms';
  expect(missingLatencies(text)).toEqual([
    'set latency tokyo<->paris 112.9ms..115.1ms',
    'set latency paris<->london 5.4ms..5.6ms',
  ]);
});
