// Seeded layouts of regions, as the form makes them.

import { CITIES } from '../diagrams/regions/cities.ts';
import { type DraftRegion, layoutOf, pairKey } from '../features/regions/draft.ts';
import { pairsOf } from '../features/regions/layout-text.ts';
import { picker } from './sample.ts';

const OWN_NAMES = ['dc1', 'dc2', 'Rack B', 'us-east-1a', 'Head office', 'Zürich', 'disaster-recover', '上海'];

/** Three of four layouts have only known cities. */
export function randomLayout(seed: number) {
  const pick = picker(seed);
  const titles = CITIES.map(({ title }): string => title);
  if (seed % 4 === 0) titles.splice(4, Infinity, ...OWN_NAMES);
  const regions: DraftRegion[] = [];
  let left = 9;
  for (let count = pick([2, 3, 3, 4, 5]); regions.length < count;) {
    const title = pick(titles.filter((one) => !regions.some((region) => region.title === one)));
    const servers = Math.min(left, pick(regions.length < 2 ? [1, 1, 2, 3, 4] : [0, 1, 1, 2, 3]));
    left -= servers;
    const hasClient = servers === 0 || regions.length === 0 || pick([true, false]);
    regions.push({ id: regions.length, title, servers, hasClient });
  }
  const typed: Record<string, string> = {};
  for (const [one, other] of pairsOf(regions))
    if (OWN_NAMES.includes(one.title) || OWN_NAMES.includes(other.title))
      typed[pairKey(one, other)] = pick(['1.5', '8', '40', '120']);
  return layoutOf({ regions, typed });
}

/** The fragment that opens a scenario on the stage. */
export const stageLink = (text: string): string =>
  `#${text.trim().replace(/^@/gm, '').split('\n').map(encodeURIComponent).join('/').replaceAll('%20', '+')}/view=stage`;
