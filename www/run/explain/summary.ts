// Summarizes the state of the cluster in a few sentences. The page shows this where the scenario has no caption that is true.

import type { Phrase } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Frame, PartitionSide, ServerFrame } from '../../generated/engine.ts';
import type { Worded } from './caption.ts';
import { resultCaption } from './caption.ts';
import { verb } from './format.ts';
import { listOf, named, phraseOf, termOf } from './phrases.ts';
import { isDeposed, isMajority, leaderOf, leadersOf, majorities, reachedBy } from './quorum.ts';
import { rulesOffIn } from './rules-off.ts';
import { waitsForDisk } from './server-health.ts';
import { namesOf } from './wording.ts';

export const summary = (frame: Frame): string => narratedSummary(frame).text;

/** Names the leader, servers that wrongly act as leader, servers that do not run, and groups without a majority. */
export function narratedSummary(frame: Frame): Worded {
  const { servers, protocol } = frame;
  const idsOf = (condition: (server: ServerFrame) => boolean) =>
    servers.filter(condition).map(({ id }) => id);
  const stopped = [
    about(
      idsOf(({ up }) => !up),
      translatable('# is down'),
      translatable('# are down'),
    ),
    about(
      idsOf(({ up, paused }) => up && paused),
      translatable('# is paused'),
      translatable('# are paused'),
    ),
    about(
      idsOf((server) => waitsForDisk(server, frame)),
      translatable('# is waiting for its disk'),
      translatable('# are waiting for their disks'),
    ),
  ];
  const all =
    protocol === 'raft'
      ? [...leaders(frame), ...stopped, ...minorities(frame), ...unansweredLeaders(frame)]
      : [phraseOf('# is the coordinator', named('S1')), ...stopped];
  return resultCaption({ clauses: all.filter((one) => one !== ''), asides: [], isNarrated: true });
}

const about = (ids: readonly string[], ofOne: string, ofSeveral: string, ...values: Phrase[]): Phrase =>
  ids.length === 0 ? '' : phraseOf(verb(ids, ofOne, ofSeveral), namesOf(ids), ...values);

/** While one of these rules is off, a leader may commit entries although a majority is in a higher term. */
const COMMIT_RULES = ['commit-majority', 'removed-does-not-count'] as const;

function leaders(frame: Frame): Phrase[] {
  const acting = leadersOf(frame);
  const off = rulesOffIn(frame);
  const isPowerless = (server: ServerFrame) =>
    isDeposed(server, frame) && !COMMIT_RULES.some((rule) => off.has(rule));
  const powerless = acting.filter(isPowerless).map(({ id }) => id);
  const others = acting.filter(({ id }) => !powerless.includes(id));
  const term = leaderOf({ ...frame, servers: others })?.term;
  const current = others.filter((server) => server.term === term).map(({ id }) => id);
  return [
    term === undefined ? noLeader(frame) : leading(current, term),
    ...others
      .filter((server) => server.term !== term && !server.paused)
      .map(({ id, term }) => phraseOf('# also acts as leader, in term #', named(id), termOf(term))),
    about(
      powerless,
      translatable('# believes it is the leader, but cannot commit new entries'),
      translatable('# believe they are the leader, but cannot commit new entries'),
    ),
  ];
}

const leading = (ids: readonly string[], term: number): Phrase =>
  phraseOf(verb(ids, '# is the leader in term #', '# are all leaders in term #'), namesOf(ids), termOf(term));

function noLeader({ servers }: Frame): Phrase {
  const candidates = servers.filter(({ up, paused, role }) => up && !paused && role === 'candidate');
  const [newest] = candidates.sort((a, b) => b.term - a.term);
  return newest
    ? phraseOf('there is no leader: # is requesting votes in term #', named(newest.id), termOf(newest.term))
    : phraseOf('there is no leader');
}

/** A sentence for each leader whose side has a majority, but which cut links or paused followers keep from committing. */
function unansweredLeaders(frame: Frame): Phrase[] {
  const sentences: Phrase[] = [];
  for (const leader of leadersOf(frame)) {
    const { id, paused, configuration } = leader;
    const side = frame.sides[frame.groups?.findIndex((group) => group.includes(id)) ?? 0];
    // Other sentences already cover these cases.
    if (paused || isDeposed(leader, frame) || side?.canCommit === false) continue;
    // Without this rule, a leader can count a copy that `majorities` leaves out.
    if (rulesOffIn(frame).has('removed-does-not-count')) continue;
    const reached = reachedBy(frame, id);
    if (isMajority(majorities(configuration, reached, 'commit'))) continue;
    sentences.push(
      phraseOf(
        reached.length > 1
          ? '# gets too few replies, so it cannot commit new entries'
          : '# gets no replies, so it cannot commit new entries',
        named(id),
      ),
    );
  }
  return sentences;
}

/** A sentence for each group of servers that can reach each other and have no majority. */
function minorities(frame: Frame): Phrase[] {
  const grouped = frame.groups?.flat() ?? [];
  // A server that is in no group reaches all groups. Without a partition, all servers are one group.
  return frame.sides.map((side, i) => {
    const group = frame.groups?.[i] ?? [];
    const members = frame.servers.filter(({ id, up }) => up && (group.includes(id) || !grouped.includes(id)));
    return members.some((server) => isDeposed(server, frame))
      ? ''
      : minority(
          side,
          members.map(({ id }) => id),
        );
  });
}

function minority({ hasMajority, canElect, canCommit }: PartitionSide, ids: readonly string[]): Phrase {
  if (hasMajority) return '';
  const possible: Phrase[] = [];
  if (canElect) possible.push(phraseOf('win a new election'));
  if (canCommit) possible.push(phraseOf('commit new entries'));
  return possible.length === 0
    ? about(
        ids,
        translatable('# has no majority, so it cannot win a new election or commit new entries'),
        translatable('# have no majority, so they cannot win a new election or commit new entries'),
      )
    : about(
        ids,
        translatable('# has no majority, but can #, because that rule is off'),
        translatable('# have no majority, but can #, because that rule is off'),
        listOf(possible),
      );
}
