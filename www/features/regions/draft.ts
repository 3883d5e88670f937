// What the user has entered for a layout of their own, and its mistakes.

import { t } from '../../base/translations/t.ts';
import { CITIES, type City, roundTripMs } from '../../diagrams/regions/cities.ts';
import { type Layout, MAX_SERVERS, pairsOf } from './layout-text.ts';

export interface DraftRegion {
  /** Stays the same while the region is renamed. */
  readonly id: number;
  readonly title: string;
  readonly servers: number;
  readonly hasClient: boolean;
}

export interface Draft {
  readonly regions: readonly DraftRegion[];
  /** The round trips that the user has typed, by `pairKey`. Two known cities need none. */
  readonly typed: Readonly<Record<string, string>>;
}

/** The limits of the scenario language and of the field `names`. */
const MAX_NAME = 16;
const ROUND_TRIP_MS = { min: 0.1, max: 2000 };

export const pairKey = (one: DraftRegion, other: DraftRegion): string => `${one.id}-${other.id}`;

/** `São Paulo` gives `sao-paulo`. Letters outside ASCII have no place in it. */
const slugOf = (title: string): string =>
  (
    title
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  ).join('-');

export const cityOf = ({ title }: DraftRegion): City | undefined =>
  CITIES.find(
    (city) =>
      t(city.title) === title.trim() || (city.name === slugOf(title) && /^[\p{sc=Latn} -]+$/u.test(title)),
  );

/** What the field of a round trip shows. */
export function roundTripField({ typed }: Draft, one: DraftRegion, other: DraftRegion): string {
  const known = roundTripMs(cityOf(one)?.name ?? '', cityOf(other)?.name ?? '');
  return typed[pairKey(one, other)] ?? String(known ?? '');
}

/** Clients have no links to each other. */
export const linkedPairs = ({ regions }: Draft): [DraftRegion, DraftRegion][] =>
  pairsOf(regions).filter(([one, other]) => one.servers + other.servers > 0);

/** Takes `12`, `12.5 ms` and `12,5`, also in full-width digits. */
function readRoundTripMs(text: string): number | null {
  const [, number] =
    /^(\d+(?:[.,]\d{1,2})?|\.\d+)\s*(?:ms|毫秒)?$/i.exec(text.normalize('NFKC').trim()) ?? [];
  const ms = Number(number?.replace(',', '.'));
  return ms >= ROUND_TRIP_MS.min && ms <= ROUND_TRIP_MS.max ? ms : null;
}

/** The message for each wrong field: by a region's id, by `pairKey`, or under `all`. */
export function mistakesIn(draft: Draft): Map<string, string> {
  const mistakes = new Map<string, string>();
  const seen = new Set<string>();
  for (const region of draft.regions) {
    const title = region.title.trim();
    const same = cityOf(region)?.name ?? title.toLowerCase();
    const mistake = (message: string) => mistakes.set(String(region.id), message);
    if (title === '') mistake(t('Give this region a name.'));
    else if ([...title].length > MAX_NAME) mistake(t('A name can have at most # characters.', MAX_NAME));
    else if (seen.has(same)) mistake(t('Another region has this name.'));
    else if (region.servers === 0 && !region.hasClient) mistake(t('A region needs a server or a client.'));
    seen.add(same);
  }
  for (const [one, other] of linkedPairs(draft))
    if (readRoundTripMs(roundTripField(draft, one, other)) === null)
      mistakes.set(
        pairKey(one, other),
        t('Enter a round trip from # to # ms.', ROUND_TRIP_MS.min, ROUND_TRIP_MS.max),
      );
  const servers = draft.regions.reduce((sum, region) => sum + region.servers, 0);
  if (draft.regions.length < 2) mistakes.set('all', t('Choose at least two regions.'));
  else if (servers < 1 || servers > MAX_SERVERS)
    mistakes.set('all', t('The regions need 1 to # servers in all, but have #.', MAX_SERVERS, servers));
  return mistakes;
}

/** A scenario would read these as something else. */
const RESERVED =
  /^([sc]\d+|m\d+|leader|all|nobody|at|via|to|by|in|on|and|from|for|until|term|log|sometimes|servers?|clients?)$/;

/** The layout of a draft without mistakes, and the titles that differ from the regions' names in the scenario. */
export function layoutOf(draft: Draft): { layout: Layout; titles: Record<string, string> } {
  const titles: Record<string, string> = {};
  const named = new Map<string, DraftRegion>();
  for (const [i, region] of draft.regions.entries()) {
    const city = cityOf(region);
    let name = city?.name ?? slugOf(region.title).slice(0, MAX_NAME);
    const isTaken = named.has(name) || (!city && CITIES.some((one) => one.name === name));
    if (!/^[a-z][a-z\d-]*[a-z\d]$/.test(name) || RESERVED.test(name) || isTaken || /^region\d$/.test(name))
      name = `region${i + 1}`;
    named.set(name, region);
    if (!city && name !== region.title.trim()) titles[name] = region.title.trim();
  }
  const layout: Layout = {
    regions: Array.from(named, ([name, { servers, hasClient }]) => ({
      name,
      servers,
      clients: Number(hasClient),
    })),
    roundTripUs(one, other) {
      const [first, second] = [...named]
        .filter(([name]) => name === one || name === other)
        .map(([, region]) => region);
      if (!first || !second || first.servers + second.servers === 0) return null;
      return Math.round(1000 * (readRoundTripMs(roundTripField(draft, first, second)) ?? 0));
    },
  };
  return { layout, titles };
}

/** The draft for changing a layout. */
export function draftOf(layout: Layout, titleOf: (name: string) => string): Draft {
  const regions = layout.regions.map(({ name, servers, clients }, id) => ({
    id,
    name,
    title: titleOf(name),
    servers,
    hasClient: clients > 0,
  }));
  const typed: Record<string, string> = {};
  for (const [one, other] of pairsOf(regions)) {
    const us = layout.roundTripUs(one.name, other.name);
    const ms = us === null ? undefined : Number((us / 1000).toFixed(1));
    if (ms !== undefined && ms !== roundTripMs(one.name, other.name)) typed[pairKey(one, other)] = String(ms);
  }
  return { regions, typed };
}
