// The sentences about the state of the cluster: the summary, and the answers to "why not?".

import { isDeepStrictEqual } from 'node:util';
import { settingValue } from '../../base/engine/settings.ts';
import type { ConfigurationFrame, Frame, ServerFrame } from '../../generated/engine.ts';
import {
  areOn,
  clientIn,
  isOff,
  type Kinds,
  type Moment,
  namesIn,
  SentenceChecker,
  sameNames,
  serverIn,
} from './sentences.ts';

const idsOf = ({ servers }: Frame, condition: (server: ServerFrame) => boolean): string[] =>
  servers.filter(condition).map(({ id }) => id);

const isLeader = ({ up, role }: ServerFrame): boolean => up && role === 'leader';

/** Whether more than half of each set of voters is in `ids`; with `slack`, one fewer is enough. */
const isMajorityOf = ({ voters, outgoing }: ConfigurationFrame, ids: readonly string[], slack = 0): boolean =>
  [voters, outgoing].every(
    (set) => set.length === 0 || 2 * (set.filter((id) => ids.includes(id)).length + slack) > set.length,
  );

/** Whether most voters of this leader have left its term behind. */
const isLeftBehind = (server: ServerFrame, frame: Frame): boolean =>
  isMajorityOf(
    server.configuration,
    idsOf(frame, ({ term }) => term > server.term),
  );

const hasLeader = (frame: Frame): boolean =>
  frame.servers.some((server) => isLeader(server) && !isLeftBehind(server, frame));

/** The running servers that these can exchange messages with, and themselves. */
function reachedBy(ids: readonly string[], frame: Frame): string[] {
  const { groups } = frame;
  const isFree = (id: string) => groups === null || !groups.some((group) => group.includes(id));
  const isTogether = (a: string, b: string) =>
    isFree(a) || isFree(b) || groups?.some((group) => group.includes(a) && group.includes(b));
  return idsOf(frame, ({ id, up }) => up && ids.some((other) => isTogether(id, other)));
}

/** The servers that get this leader's messages and whose replies arrive, and the leader itself. */
function answering(leader: ServerFrame, frame: Frame): string[] {
  const passes = (from: string, to: string) =>
    from === to ||
    (!frame.cuts.some((cut) => cut.from === from && cut.to === to) &&
      settingValue(frame.settings, 'loss', { from, to }) < 1_000_000);
  const side = reachedBy([leader.id], frame);
  return idsOf(
    frame,
    ({ id, paused }) => side.includes(id) && !paused && passes(id, leader.id) && passes(leader.id, id),
  );
}

/** Whether these servers are everybody that one of them can reach, and none of them gets the votes of a majority. */
function isMinority(ids: readonly string[], moment: Moment, slack: number): boolean {
  const members = ids.map((id) => serverIn(moment, id));
  return (
    members.every(({ up }) => up) &&
    ids.every((id) => reachedBy(ids, moment.frame).includes(id)) &&
    members.every((one) => {
      const { id, configuration, lastTerm, lastIndex } = one;
      if (configuration.voters.length === 0) return true;
      if (configuration.learners.includes(id) && !isLeader(one)) return true;
      // A server that knows that its removal is committed starts no election (thesis 4.2.2).
      const isVoter = [...configuration.voters, ...configuration.outgoing].includes(id);
      const isChanging = one.log.some(
        ({ kind, index }) => kind === 'configuration' && index > one.commitIndex,
      );
      if (!isVoter && !isChanging && one.role === 'follower') return true;
      const isAhead = (other: ServerFrame) =>
        other.lastTerm > lastTerm || (other.lastTerm === lastTerm && other.lastIndex > lastIndex);
      const votes = members.filter((other) => !isAhead(other)).map((other) => other.id);
      return !isMajorityOf(configuration, votes, slack);
    })
  );
}

export const SUMMARY_KINDS: Kinds = {
  '{S} is the leader in term {n}.': ([id, term], moment) => {
    const server = serverIn(moment, id);
    const others = moment.frame.servers.filter((other) => isLeader(other) && other.id !== id);
    return (
      isLeader(server) && server.term === Number(term) && others.every((other) => other.term < server.term)
    );
  },
  '{names} are all leaders in term {n}.': ([names, term], { frame }) =>
    namesIn(names).length > 1 &&
    sameNames(
      namesIn(names),
      idsOf(frame, (server) => isLeader(server) && server.term === Number(term)),
    ),
  'There is no leader.': (_, { frame }) =>
    !hasLeader(frame) && frame.servers.every(({ up, paused, role }) => !up || paused || role !== 'candidate'),
  'There is no leader: {S} is requesting votes in term {n}.': ([id, term], moment) => {
    const { up, role, term: own } = serverIn(moment, id);
    return !hasLeader(moment.frame) && up && role === 'candidate' && own === Number(term);
  },
  '{S} also acts as leader, in term {n}.': ([id, term], moment) => {
    const server = serverIn(moment, id);
    return isLeader(server) && server.term === Number(term);
  },
  '{names} believes it is the leader, but cannot commit new entries.': areLeftBehind,
  '{names} believe they are the leader, but cannot commit new entries.': areLeftBehind,
  '{S} gets no replies, so it cannot commit new entries.': ([id], moment) => {
    const leader = serverIn(moment, id);
    return isLeader(leader) && sameNames(answering(leader, moment.frame), [leader.id]);
  },
  '{S} gets too few replies, so it cannot commit new entries.': ([id], moment) => {
    const leader = serverIn(moment, id);
    return isLeader(leader) && !isMajorityOf(leader.configuration, answering(leader, moment.frame));
  },
  '{names} is down.': areDown,
  '{names} are down.': areDown,
  '{names} is paused.': arePaused,
  '{names} are paused.': arePaused,
  '{names} is waiting for its disk.': waitForDisks,
  '{names} are waiting for their disks.': waitForDisks,
  '{names} has no majority, so it cannot win a new election or commit new entries.': arePowerless,
  '{names} have no majority, so they cannot win a new election or commit new entries.': arePowerless,
  '{names} has no majority, but can {any}, because that rule is off.': areEnoughWithoutRule,
  '{names} have no majority, but can {any}, because that rule is off.': areEnoughWithoutRule,
  'S1 is the coordinator.': (_, { frame }) =>
    frame.protocol === 'twoPhaseCommit' && frame.servers[0]?.twoPhase?.coordinates === true,
};

function areLeftBehind([names]: readonly string[], moment: Moment): boolean {
  const leaders = namesIn(names).map((id) => serverIn(moment, id));
  return (
    leaders.every((server) => isLeader(server) && isLeftBehind(server, moment.frame)) &&
    areOn('commit-majority')([], moment)
  );
}

function areDown([names]: readonly string[], { frame }: Moment): boolean {
  return sameNames(
    namesIn(names),
    idsOf(frame, ({ up }) => !up),
  );
}

function arePaused([names]: readonly string[], { frame }: Moment): boolean {
  return sameNames(
    namesIn(names),
    idsOf(frame, ({ up, paused }) => up && paused),
  );
}

const isBlocked = (id: string | undefined, moment: Moment): boolean => {
  const { up, paused, unsynced } = serverIn(moment, id);
  return up && !paused && unsynced > 0 && settingValue(moment.frame.settings, 'storage') === 'blocking';
};

function waitForDisks([names]: readonly string[], moment: Moment): boolean {
  return namesIn(names).every((id) => isBlocked(id, moment));
}

function arePowerless([names]: readonly string[], moment: Moment): boolean {
  const slack = isOff(moment, 'commit-majority') || isOff(moment, 'election-majority') ? 1 : 0;
  return isMinority(namesIn(names), moment, slack);
}

function areEnoughWithoutRule([names, can = '']: readonly string[], moment: Moment): boolean {
  const ids = namesIn(names);
  if (!isMinority(ids, moment, 0)) return false;
  // With this rule off, a majority of the new voters is enough during a membership change.
  if (isOff(moment, 'both-majorities')) return true;
  return (
    !isMinority(ids, moment, 1) &&
    can.includes('election') === isOff(moment, 'election-majority') &&
    can.includes('commit') === isOff(moment, 'commit-majority')
  );
}

/** The entry that a "why not" answer is about. The test sets it before it checks the answer. */
export interface Subject {
  index: number;
  term: number;
}
export const subject: Subject = { index: 0, term: 0 };

const hasEntry = ({ log }: ServerFrame): boolean =>
  log.some(({ index, term }) => index === subject.index && term === subject.term);

/** `2 of 5 servers`, `1 of 3 voters`, `2 of 3 new voters and 1 of 3 old voters`: whether so many have the entry. */
function isCount(text: string, { frame }: Moment): boolean {
  const holders = idsOf(frame, hasEntry);
  const sets = [...text.matchAll(/(\d+) of (\d+)/g)].map(([, held, all]) => `${held} ${all}`);
  // During a membership change servers can differ about the voters: one of their views must fit.
  const configurations = frame.servers.map(({ configuration }) => configuration);
  // Stopped servers have no view. The voters that the page shows also count if a log has them.
  const { needed: _, ...shown } = frame.configuration;
  const isLogged = frame.servers.some(({ log }) =>
    log.some(({ configuration }) => isDeepStrictEqual(configuration, shown)),
  );
  if (isLogged) configurations.push(frame.configuration);
  const views = configurations.map(({ voters, outgoing }) =>
    [voters, outgoing]
      .filter((set) => set.length > 0)
      .map((set) => `${set.filter((id) => holders.includes(id)).length} ${set.length}`),
  );
  const everybody = [`${holders.length} ${frame.servers.length}`];
  return [...views, everybody].some((view) => view.slice(0, sets.length).join() === sets.join());
}

const isNotCommitted = ({ frame }: Moment): boolean =>
  frame.servers.every((server) => !hasEntry(server) || server.commitIndex < subject.index);
const leaderIn = ({ frame }: Moment): ServerFrame | undefined =>
  frame.servers.filter(isLeader).sort((a, b) => b.term - a.term)[0];

/** The reasons why servers lack an entry. One sentence joins them: `S3 is down, and S2 is paused.` */
const MISSING_REASONS: Kinds = {
  '{names} is down': ([names], moment) => namesIn(names).every((id) => !serverIn(moment, id).up),
  '{names} are down': ([names], moment) => namesIn(names).every((id) => !serverIn(moment, id).up),
  '{names} is paused': ([names], moment) => namesIn(names).every((id) => serverIn(moment, id).paused),
  '{names} are paused': ([names], moment) => namesIn(names).every((id) => serverIn(moment, id).paused),
  '{S}, the leader, is paused': ([id], moment) =>
    isLeader(serverIn(moment, id)) && serverIn(moment, id).paused,
  '{S}, the leader, is waiting for its disk': ([id], moment) =>
    isLeader(serverIn(moment, id)) && isBlocked(id, moment),
  '{S} cannot reach {names}': ([id = '', names], { frame }) =>
    namesIn(names).every((to) => !isReached(id, to, frame)),
  '{names} must receive a snapshot first': ([names], moment) =>
    namesIn(names).every((id) =>
      leaderIn(moment)?.progress.some(({ server, state }) => server === id && state === 'snapshot'),
    ),
};
const reasons = new SentenceChecker(MISSING_REASONS);

/** Answers to "Why is this not committed?". */
export const ENTRY_KINDS: Kinds = {
  'It is committed on {names}, but {S} does not know this yet: it learns the commit index from AppendEntries (§5.3).':
    ([names, id], moment) => {
      const informed = namesIn(names).map((name) => serverIn(moment, name));
      // A snapshot does not show which entry it has at an index, so one of the logs must.
      return (
        informed.some(hasEntry) &&
        informed.every((server) => hasEntry(server) || (server.snapshot?.lastIndex ?? 0) >= subject.index) &&
        informed.every(({ commitIndex }) => commitIndex >= subject.index) &&
        serverIn(moment, id).commitIndex < subject.index
      );
    },
  'The entry committed at {n} is part of the snapshot of {S}.': ([index, id], moment) =>
    (serverIn(moment, id).snapshot?.lastIndex ?? 0) >= Number(index),
  '{S} does not know this yet: it learns the commit index from AppendEntries (§5.3).': ([id], moment) =>
    serverIn(moment, id).commitIndex < subject.index,
  'It is on {any}; {any} needed (§5.3).': needsMore,
  'It is on {any}; {any} needed (§5.3, §6).': needsMore,
  'It is on {any}, but {S}, the leader of term {n}, has a different entry at {n}, from term {n}.': (
    [where = '', id, term, index, other],
    moment,
  ) => {
    const leader = serverIn(moment, id);
    const entry = leader.log.find((one) => one.index === Number(index));
    return isCount(where, moment) && leader.term === Number(term) && entry?.term === Number(other);
  },
  'It is on {any}, but {S}, the leader of term {n}, does not have it.': ([where = '', id], moment) =>
    isCount(where, moment) && !hasEntry(serverIn(moment, id)),
  'When {S} receives that entry, it replaces this one (§5.3).': ([id], moment) =>
    hasEntry(serverIn(moment, id)),
  'The next entry that {S} receives at {n} replaces it (§5.3).': ([id], moment) =>
    hasEntry(serverIn(moment, id)),
  'It is on {any}, but there is no leader to commit it.': ([where = ''], moment) =>
    isCount(where, moment) && leaderIn(moment) === undefined,
  'A new leader that has this entry commits it together with the first entry of its own term (§5.4.2).':
    areOn('own-term-commit'),
  'It is on {any}, but it is from term {n} and the leader is in term {n}.': (
    [where = '', term, own],
    moment,
  ) => isCount(where, moment) && Number(term) === subject.term && leaderIn(moment)?.term === Number(own),
  'A leader counts copies only for entries of its own term.': areOn('own-term-commit'),
  'This entry is committed together with the next one of those (§5.4.2).': areOn('own-term-commit'),
  'It is on {any}, but only {any} of them synced it to disk; {any} needed (§5.3, Figure 2).': (
    [where = ''],
    moment,
  ) => isCount(where, moment) && isNotCommitted(moment),
  'It is on {any}, but {S}, the leader, is paused.': ([, id], moment) => serverIn(moment, id).paused,
  'It is on {any}, but {S}, the leader, is waiting for its disk.': ([, id], moment) => isBlocked(id, moment),
  'It is on {any}, and {S} knows it.': ([where = ''], moment) =>
    isCount(where.replace(/, and enough.*/, ''), moment) && isNotCommitted(moment),
  'It can commit the entry in its next step.': (_, moment) => leaderIn(moment) !== undefined,
  'It is on {any}, but {S} does not know this yet: messages from {names} do not reach it (§5.3).': (
    [where = '', id = '', names],
    moment,
  ) => isCount(where, moment) && namesIn(names).every((from) => !isReached(from, id, moment.frame)),
  'It is on {any}, but {S} does not know this yet: it has no acknowledgement from {names} (§5.3).': (
    [where = '', id, names],
    moment,
  ) =>
    isCount(where, moment) &&
    namesIn(names).every((name) =>
      serverIn(moment, id).progress.every(
        ({ server, matchIndex }) => server !== name || matchIndex < subject.index,
      ),
    ),
  'It needs a new leader: {S}’s term is over.': ([id], moment) => isStale(id, moment),
  'It is on {any}, but it needs a new leader: {S}’s term is over.': ([where = '', id], moment) =>
    isCount(where, moment) && isStale(id, moment),
  'There is no leader to send it.': (_, moment) => leaderIn(moment) === undefined,
  '{names} has not received it yet.': lackEntry,
  '{names} have not received it yet.': lackEntry,
  '{any}.': ([text = ''], moment) =>
    text.split(', and ').every((reason) => reasons.mistakeIn(reason, moment) === null),
};

/** Whether this is the latest leader, and the entry or too many of its voters are from a later term. */
function isStale(id: string | undefined, moment: Moment): boolean {
  const leader = serverIn(moment, id);
  const loyal = idsOf(moment.frame, ({ term }) => term <= leader.term);
  return (
    leader === leaderIn(moment) &&
    (leader.term < subject.term || !isMajorityOf(leader.configuration, loyal, 0))
  );
}

function needsMore([where = '', needed = '']: readonly string[], moment: Moment): boolean {
  const held = [...where.matchAll(/(\d+) of/g)].map(([, n]) => Number(n));
  const counts = [...needed.matchAll(/\d+/g)].map(([n]) => Number(n));
  return isCount(where, moment) && held.some((n, i) => n < (counts[i] ?? 0));
}

function lackEntry([names]: readonly string[], moment: Moment): boolean {
  return namesIn(names).every((id) => !hasEntry(serverIn(moment, id)));
}

/** Whether the network delivers messages from one server to another. */
function isReached(from: string, to: string, { groups, cuts }: Frame): boolean {
  const isSplit =
    groups?.some((group) => group.includes(from) && !group.includes(to)) &&
    groups.some((group) => group.includes(to) && !group.includes(from));
  return !isSplit && !cuts.some((cut) => cut.from === from && cut.to === to);
}

/** Answers to "Why is it not done?". */
export const OPERATION_KINDS: Kinds = {
  'The last message about it, from {any} to {any}, was lost.': () => true,
  '{S} replied to {C} that it is not the leader.': ([, id], moment) => clientIn(moment, id).id === id,
  'Its request is on the way to {S}.': ([id], { frame }) =>
    frame.messages.some(({ to, kind }) => to === id && (kind === 'Request' || kind === 'Query')),
  '{S} has received the request.': ([id], moment) => serverIn(moment, id).id === id,
  'It can reply once a majority has answered a new round of heartbeats and it has applied all entries that were committed before (§8, thesis 6.4).':
    areOn('read-round', 'read-majority', 'read-round-after', 'fresh-rounds'),
  'It can reply once the command is committed and applied (§5.3, §8).': (_, { frame }) =>
    frame.protocol === 'raft',
  'A transaction needs the vote of every server, and a read waits while a transaction has locked its key.': (
    _,
    { frame },
  ) => frame.protocol === 'twoPhaseCommit',
};
