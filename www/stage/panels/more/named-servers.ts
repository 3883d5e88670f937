// Reads whom a query is about: “pause S3”, “slow down a follower”, “kill two servers”.

import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { idsOf, isLeading } from '../controls/faults.ts';
import type { ServerRule } from './findable.ts';

/** The query with the names of `servers A B C` as S1, S2 and S3. Case matters, because “a” is a word too. */
export function withIds(query: string, names: Ui['names']): string {
  const ids = new Map([...(names ?? [])].map(([id, name]) => [name.replace(/\p{Cf}/gu, ''), id]));
  return query.replace(/[\p{L}\d_]+/gu, (word) => ids.get(word) ?? word);
}

/** The servers and clients of this run that the query names, in its order. */
export function namedIn(query: string, { servers, clients }: Frame): string[] {
  const known = [...servers, ...clients].map(({ id }) => id);
  const named = [...query.matchAll(/\b(s|c|server |node |client )(\d+)\b/gi)].map(
    ([, kind = '', number]) => `${/^c/i.test(kind) ? 'C' : 'S'}${number}`,
  );
  return [...new Set(named)].filter((id) => known.includes(id));
}

const COUNTS = ['one', 'two', 'three', 'four', 'five'];
const SEVERAL =
  /\b([1-5]|one|two|three|four|five) (?:of (?:the )?\w+ )?(?:server|node|follower|replica|machine)s\b/i;

/** How many servers the query asks for. */
function countIn(query: string, { servers }: Frame): number | undefined {
  if (/\b(all|every\w*|whole|entire|followers)\b/i.test(query) && !SEVERAL.test(query)) return servers.length;
  if (/\b(majority|quorum)\b/i.test(query)) return Math.floor(servers.length / 2) + 1;
  const word = SEVERAL.exec(query)?.[1]?.toLowerCase();
  return word === undefined ? undefined : Number(word) || COUNTS.indexOf(word) + 1;
}

/** The servers that a result begins with. */
export function serversFor(query: string, { usual, fits }: ServerRule, frame: Frame): readonly string[] {
  const named = namedIn(query, frame).filter((id) => id.startsWith('S'));
  if (named.length > 0) return named;
  const possible = frame.servers.filter((server) => fits?.(server, frame) ?? true);
  const [leaders, followers] = [possible.filter(isLeading), possible.filter((server) => !isLeading(server))];
  leaders.sort((a, b) => b.term - a.term); // a replaced leader can still act as one
  let role = usual;
  if (/\b(followers?|(one|single|slow) (server|node|replica|machine))\b/i.test(query)) role = 'follower';
  else if (/\b(leader|coordinator|master|primary)\b/i.test(query) && leaders.length > 0) role = 'leader';
  const count = countIn(query, frame) ?? (role === 'all' ? possible.length : 1);
  if (/\bfollowers\b/i.test(query)) return idsOf(followers.slice(0, count));
  const ranked = role === 'follower' ? [...followers, ...leaders] : [...leaders, ...followers];
  return idsOf(possible.filter((server) => ranked.indexOf(server) < count));
}
