// Turns the claims of a sentence into what its picture must show.

import type { Spotlight } from '../../diagrams/spotlight.ts';
import { type Claim, type Statement, subjectsOf } from '../../run/explain/claims.ts';
import { isAbout } from '../../run/explain/topics.ts';

export function spotlightOf({ text, phrases, claims = [], unnamed = [], about }: Statement): Spotlight {
  const all = <T extends Claim['type']>(type: T) =>
    claims.filter((claim): claim is Extract<Claim, { type: T }> => claim.type === type);
  const removed = all('removed').flatMap(({ names, entries }) =>
    names.flatMap((server) => entries.map((entry) => ({ ...entry, server }))),
  );
  // What has taken the place of a removed entry is a subject too.
  const places = [
    ...all('entry'),
    ...[...removed, ...(about?.entries ?? [])].map(({ server, index }) => ({ names: [server], index })),
  ];
  const [value] = all('value');
  return {
    names: about
      ? [...about.names, ...about.links.flatMap(({ from, to }) => [from, to])]
      : subjectsOf(claims),
    ...(about && { links: about.links }),
    unnamed,
    removed,
    votesOf: all('votes').flatMap(({ names }) => names),
    nextIndexOf: all('nextIndex').flatMap(({ names }) => names),
    hasLeases: all('lease').length > 0,
    ...(isAbout('heartbeats', { text, phrases }) && { hasHeartbeats: true }),
    ...(isAbout('indexes', { text, phrases }) && { hasIndexes: true }),
    ...(value && { key: value.key }),
    ...(places.length > 0 && {
      entries: (server, { index }) => places.some((one) => one.index === index && one.names.includes(server)),
    }),
  };
}
