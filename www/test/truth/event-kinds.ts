// The sentences that say what happened in an event, and the reasons that name a server, an entry or a client.

import { packetOf } from '../../base/engine/causes.ts';
import type { Event, Message, ServerFrame, TraceEvent } from '../../generated/engine.ts';
import {
  always,
  areOn,
  clientIn,
  isOff,
  type Kinds,
  type Moment,
  namesIn,
  type Predicate,
  sameNames,
  serverIn,
  syncsLater,
} from './sentences.ts';

const numberOf = (id = ''): number => Number(id.slice(1));

/** Whether the event is of this type and, if it concerns a server, this one. */
const isEventOf = ({ event }: Moment, type: Event['type'], id?: string): boolean =>
  event?.event.type === type && (!('server' in event.event) || event.event.server === numberOf(id));

const happened =
  (type: Event['type']): Predicate =>
  ([id], moment) =>
    isEventOf(moment, type, id);

/** An event of a server after which the server is in a certain state. */
const serverIs =
  (type: Event['type'], holds: (server: ServerFrame) => boolean): Predicate =>
  ([id], moment) =>
    isEventOf(moment, type, id) && holds(serverIn(moment, id));

const noteOf = ({ event }: Moment, id?: string) =>
  event?.event.type === 'Noted' && event.event.server === numberOf(id) ? event.event.note : null;

/** The Raft message that the event sends, or that caused it. */
function messageOf({ event, trace }: Moment): Message | null {
  if (event === null) return null;
  const packet = event.event.type === 'Sent' ? event.event.packet : packetOf(event.cause, trace);
  return packet?.type === 'Raft' ? packet.message : null;
}

/** Whether the event sends a message of this kind from one server to another. */
const sends =
  (
    kind: Message['body']['type'],
    fits: (message: Message, rest: readonly string[]) => boolean = () => true,
  ): Predicate =>
  ([from, to, ...rest], moment) => {
    const message = moment.event?.event.type === 'Sent' ? messageOf(moment) : null;
    return (
      message !== null &&
      message.body.type === kind &&
      message.from === numberOf(from) &&
      message.to === numberOf(to) &&
      fits(message, rest)
    );
  };

const became =
  (role: ServerFrame['role']): Predicate =>
  ([id, term], moment) => {
    const note = noteOf(moment, id);
    return (
      note?.type === 'Became' &&
      note.role === role &&
      (serverIn(moment, id).term >= Number(term) || isLaterChange(moment, id))
    );
  };

const timerIs =
  (kind: 'electionTimer' | 'heartbeatTimer', isSet: boolean): Predicate =>
  ([id], moment) =>
    isLaterChange(moment, id) || (serverIn(moment, id)[kind] !== null) === isSet;

/** Whether the same moment has later events of this server, so that the state after the moment can differ. */
function isLaterChange({ event, frame, trace }: Moment, id?: string): boolean {
  for (let seq = (event?.seq ?? 0) + 1; seq < frame.seq; seq += 1) {
    const later = trace.event(seq)?.event;
    if (later && 'server' in later && later.server === numberOf(id)) return true;
  }
  return false;
}

/** Whether the server has heard from a leader of its term since its election timer was set. */
function hasHeardLeader({ event, trace, frame }: Moment): boolean {
  if (event?.event.type !== 'TimerFired') return false;
  const { server } = event.event;
  for (let seq = event.seq - 1; seq >= 0; seq -= 1) {
    const earlier = trace.event(seq);
    const what = earlier?.event;
    if (what?.type === 'TimerSet' && what.server === server && what.timer === 'election') return false;
    if (what?.type !== 'Delivered') continue;
    const packet = packetOf(earlier?.cause ?? null, trace);
    if (packet?.type !== 'Raft' || packet.message.to !== server) continue;
    const { body, term } = packet.message;
    const now = serverIn({ event, trace, frame }, `S${server}`);
    const own = now.role === 'preCandidate' ? now.term : now.term - 1; // a candidate has raised its term
    if ((body.type === 'AppendEntries' || body.type === 'InstallSnapshot') && term >= own) return true;
  }
  return false;
}

const timedOut =
  (holds: (server: ServerFrame) => boolean): Predicate =>
  (_, moment) => {
    const { event } = moment.event ?? {};
    return event?.type === 'TimerFired' && holds(serverIn(moment, `S${event.server}`));
  };

const mayNotCampaign = ({ id, role, configuration: { voters, outgoing } }: ServerFrame): boolean =>
  role === 'leader' || ![...voters, ...outgoing].includes(id);

const hasChangeToApply = ({ log, lastApplied, commitIndex }: ServerFrame): boolean =>
  log.some(({ index, configuration }) => configuration && index > lastApplied && index <= commitIndex);

export const ELECTION_KINDS: Kinds = {
  '{S}’s election timer expired.': happened('TimerFired'),
  'A command made {S}’s election timer expire.': happened('TimerFired'),
  'It does not start an election: only a voter that is not the leader does (§5.2).': timedOut(mayNotCampaign),
  'It does not start an election: only a voter that is not the leader does (§5.2), and only after it has applied every committed membership change.':
    timedOut((server) => mayNotCampaign(server) || hasChangeToApply(server)),
  'The server starts an election (§5.2).': startsElection,
  'The server asks whether it could win an election (thesis 9.6).': startsElection,
  'It did not hear from a leader in that time, so it starts an election (§5.2).': (parts, moment) =>
    startsElection(parts, moment) && !hasHeardLeader(moment),
  'It did not hear from a leader in that time, so it asks whether it could win an election (thesis 9.6).': (
    parts,
    moment,
  ) => startsElection(parts, moment) && !hasHeardLeader(moment),
  '{S} is a follower in term {n}.': became('follower'),
  '{S} is a pre-candidate in term {n}.': became('preCandidate'),
  '{S} is a candidate in term {n}.': became('candidate'),
  '{S} is elected leader of term {n}.': became('leader'),
  '{S} is the leader of this term (§5.2).': ([id], moment) => {
    const message = messageOf(moment);
    return message !== null && message.from === numberOf(id) && message.term === termNow(moment);
  },
  '{S} leads term {n}.': ([, term], moment) => messageOf(moment)?.term === Number(term),
  '{S}, a candidate in term {n}, asks for its vote (§5.1, §5.2).': ([id, term], moment) => {
    const message = messageOf(moment);
    return message?.body.type === 'RequestVote' && `S${message.from}` === id && message.term === Number(term);
  },
  '{S} is in a higher term.': ([id], moment) => {
    const message = messageOf(moment);
    return message !== null && `S${message.from}` === id && message.term === termNow(moment);
  },
  'Elected with {n} of {n} vote, a majority (§5.2).': isElected,
  'Elected with {n} of {n} votes, a majority (§5.2).': isElected,
  'Elected with {n} of {n} votes, because the majority rule is off (§5.2).': ([votes, voters], moment) =>
    isOff(moment, 'election-majority') &&
    2 * Number(votes) <= Number(voters) &&
    hasVotes(Number(votes), Number(voters), moment),
  'Elected with {n} of {n} votes (§5.2).': ([votes, voters], moment) => {
    const server = leaderOfEvent(moment);
    const isJoint = (server?.configuration.outgoing.length ?? 0) > 0;
    return 2 * Number(votes) <= Number(voters) && (isJoint || isOff(moment, 'count-voters-once'));
  },
  'A server votes once per term, so no other server can win this term.': (_, moment) => {
    const server = leaderOfEvent(moment);
    const { violations, servers, settings } = moment.frame;
    return (
      settings.every(({ name, value }) => !(name === 'rule' && value === 'off') && value !== 'lies') &&
      !syncsLater(moment.frame) &&
      violations.every(({ property }) => property !== 'ElectionSafety') &&
      servers.every(({ id, role, term }) => id === server?.id || role !== 'leader' || term !== server?.term)
    );
  },
  '{S} votes for itself.': ([id], moment) => hasVotedFor(id, id, moment),
  '{S} votes for {S}.': ([id, candidate], moment) => hasVotedFor(id, candidate, moment),
  'The candidate’s log is at least as up to date as its own (§5.4.1).': (_, moment) => {
    const message = messageOf(moment);
    if (message?.body.type !== 'RequestVote') return false;
    const own = serverIn(moment, `S${message.to}`);
    const ownTerm = own.log.at(-1)?.term ?? own.snapshot?.lastTerm ?? 0;
    const { lastLogTerm, lastLogIndex } = message.body;
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= own.lastIndex);
  },
  '{S} counts itself.': (parts, moment) => noteOf(moment, parts[0])?.type === 'VoteCounted',
  '{S} counts {S}, which would vote for it.': ([id], moment) => messageOf(moment)?.to === numberOf(id),
  '{S} counts its own vote.': hasCounted,
  '{S} counts the vote from {S}.': hasCounted,
  '{S} refuses to vote for {S}.': ([id, candidate], moment) => {
    const note = noteOf(moment, id);
    return note?.type === 'VoteRefused' && note.candidate === numberOf(candidate);
  },
  '{S} would vote for {S}.': ([id, candidate], moment) => {
    const note = noteOf(moment, id);
    return note?.type === 'PreVoteGranted' && note.candidate === numberOf(candidate);
  },
  'The request is from term {n}, but this server is already in term {n} (§5.1).': ([theirs, ours], moment) =>
    Number(theirs) < Number(ours) && messageOf(moment)?.term === Number(theirs),
  'It already voted for {S} in this term, and a server votes only once per term (§5.2).': (
    [candidate],
    moment,
  ) => areOn('one-vote')([], moment) && serverIn(moment, `S${messageOf(moment)?.to}`).votedFor === candidate,
  'When the request arrived, it ended at entry {n} of term {n}, the candidate’s log at entry {n} of term {n}.':
    ([index, term, theirs, theirTerm], moment) => {
      const own = serverIn(moment, `S${messageOf(moment)?.to}`);
      const isAhead = [Number(term), Number(index)] > [Number(theirTerm), Number(theirs)];
      const hasForgotten = moment.frame.violations.some(({ property }) => property === 'Durability');
      // A reply that waited for the disk repeats this sentence. The log was compared when the request arrived.
      const isRepeated = moment.event !== null && moment.event.atUs < moment.frame.atUs;
      return (
        (own.lastIndex === Number(index) || hasForgotten || isRepeated) &&
        (isAhead ||
          isOff(moment, 'term-before-index') ||
          Number(term) > Number(theirTerm) ||
          (term === theirTerm && Number(index) > Number(theirs)))
      );
    },
};

const termNow = (moment: Moment): number => {
  const { event } = moment.event ?? {};
  return event?.type === 'Noted' && event.note.type === 'Became' ? event.note.term : -1;
};

function startsElection(_: readonly string[], moment: Moment): boolean {
  const { event } = moment.event ?? {};
  if (event?.type !== 'TimerFired') return false;
  const { role, up } = serverIn(moment, `S${event.server}`);
  return role !== 'follower' || !up; // a full disk can stop the server in the same moment
}

/** The server whose election the event reports. */
function leaderOfEvent(moment: Moment): ServerFrame | null {
  const { event } = moment.event ?? {};
  return event?.type === 'Noted' ? serverIn(moment, `S${event.server}`) : null;
}

function hasVotes(votes: number, voters: number, moment: Moment): boolean {
  const server = leaderOfEvent(moment);
  if (server === null) return false;
  const { configuration } = server;
  const all = new Set([...configuration.voters, ...configuration.outgoing, server.id]);
  return new Set(server.votes).size === votes && all.size === voters;
}

function isElected([votes, voters]: readonly string[], moment: Moment): boolean {
  return 2 * Number(votes) > Number(voters) && hasVotes(Number(votes), Number(voters), moment);
}

function hasVotedFor(id: string | undefined, candidate: string | undefined, moment: Moment): boolean {
  const note = noteOf(moment, id);
  return (
    note?.type === 'VoteGranted' &&
    note.candidate === numberOf(candidate) &&
    (serverIn(moment, id).votedFor === candidate || isLaterChange(moment, id) || isOff(moment, 'one-vote'))
  );
}

function hasCounted([id, voter = id]: readonly string[], moment: Moment): boolean {
  const note = noteOf(moment, id);
  return (
    note?.type === 'VoteCounted' &&
    note.voter === numberOf(voter) &&
    serverIn(moment, id).votes.includes(voter ?? '')
  );
}

const isNewCluster: Predicate = ([names], moment) =>
  moment.event?.event.type === 'Recovered' &&
  namesIn(names).every((id) => sameNames(namesIn(names), serverIn(moment, id).configuration.voters));

const isRole =
  (...types: readonly string[]): Predicate =>
  ([id], moment) =>
    types.includes(noteOf(moment, id)?.type ?? '');

/** What happened in a server, apart from elections. */
export const SERVER_KINDS: Kinds = {
  'The cluster starts: {n} server with empty disks and {n} client.': hasStarted,
  'The cluster starts: {n} server with empty disks and {n} clients.': hasStarted,
  'The cluster starts: {n} servers with empty disks and {n} client.': hasStarted,
  'The cluster starts: {n} servers with empty disks and {n} clients.': hasStarted,
  'The cluster starts: {n} servers and {n} client.': hasStarted,
  'The cluster starts: {n} servers and {n} clients.': hasStarted,
  '{S} begins with {any} on its disk.': serverIs('BeganWith', ({ up }) => up),
  '{S} has {any} only in memory.': happened('Kept'),
  '{S} removes its entries from {n} onwards, but only in memory.': happened('Kept'),
  '{S} crashed.': ([id], moment) => !serverIn(moment, id).up || isLaterChange(moment, id),
  '{S} lost power.': serverIs('PoweredOff', ({ unpowered }) => unpowered),
  '{S} lost power during a write: {any} of it reached the disk.': serverIs(
    'PoweredOff',
    ({ unpowered }) => unpowered,
  ),
  '{S} restarted.': serverIs('Restarted', ({ up }) => up),
  '{S} gets an empty disk.': serverIs('Wiped', ({ term, lastIndex }) => term === 0 && lastIndex === 0),
  '{S}’s disk is backed up.': happened('BackedUp'),
  '{S} gets an older copy of its disk, with {any}.': happened('BackupRestored'),
  '{S}’s machine freezes, and its clock with it.': happened('Frozen'),
  '{S}’s clock is behind by {time}.': happened('ClockJumped'),
  '{S} has no backup, so it does not {any}.': happened('OrderLost'),
  '{S} is paused.': serverIs('Paused', ({ paused }) => paused),
  '{S} resumed.': serverIs('Resumed', ({ paused }) => !paused),
  '{S}’s clock jumped forward by {time}.': happened('ClockJumped'),
  '{S}’s clock jumped back by {time}.': happened('ClockJumped'),
  '{S} set its election timer to {time}.': timerIs('electionTimer', true),
  '{S} set its heartbeat timer to {time}.': timerIs('heartbeatTimer', true),
  '{S}’s election timer will expire in {time}.': timerIs('electionTimer', true),
  '{S}’s heartbeat timer will expire in {time}.': timerIs('heartbeatTimer', true),
  '{S} stopped its election timer.': timerIs('electionTimer', false),
  '{S} stopped its heartbeat timer.': timerIs('heartbeatTimer', false),
  '{S}’s heartbeat timer expired.': happened('TimerFired'),
  '{S} writes {any} to its disk.': happened('Written'),
  '{S}’s disk has synced write {n} and all writes before it.': happened('Synced'),
  '{S}’s disk falsely reports that it has synced write {n} and all writes before it.':
    happened('SyncClaimed'),
  '{S} relies on write {n} and all writes before it, and syncs them later.': happened('SyncPostponed'),
  '{S}’s disk is full, so a write failed.': happened('DiskFull'),
  '{S}’s disk stalls for {time}.': happened('DiskStalled'),
  '{S} marks all entries through entry {n} as committed.': ([id, index], moment) =>
    serverIn(moment, id).commitIndex >= Number(index) || !serverIn(moment, id).up,
  '{S} applied entry {n} to its state machine.': ([id, index], moment) =>
    serverIn(moment, id).lastApplied >= Number(index) || !serverIn(moment, id).up,
  '{S} set its state machine to the state in the snapshot, after entry {n}.': ([id, index], moment) =>
    serverIn(moment, id).lastApplied >= Number(index),
  '{S} is told to take a snapshot.': happened('Ordered'),
  '{S} is told to make {S} a voter.': happened('Ordered'),
  '{S} is told to make {S} a learner.': happened('Ordered'),
  '{S} is told to remove {S} from the cluster.': happened('Ordered'),
  '{S} is told to make {names} the only voter.': happened('Ordered'),
  '{S} is told to make {names} the only voters.': happened('Ordered'),
  '{S} is told to transfer its leadership to {S}.': happened('Ordered'),
  '{S} is the leader itself, so it does not {any}.': ([id], moment) =>
    moment.event?.event.type === 'OrderLost' && serverIn(moment, id).role === 'leader',
  'With no leader, nobody {any}.': (_, { event, frame }) =>
    event?.event.type === 'OrderLost' &&
    frame.servers.every(({ role, up, paused }) => role !== 'leader' || !up || paused),
  '{S} is down, so it does not {any}.': ([id], moment) =>
    moment.event?.event.type === 'OrderLost' && !serverIn(moment, id).up,
  '{S} is paused, so it does not {any}.': ([id], moment) =>
    moment.event?.event.type === 'OrderLost' && serverIn(moment, id).paused,
  '{names} becomes a new cluster.': isNewCluster,
  '{names} become a new cluster.': isNewCluster,
  'The operator abandons the other servers.': happened('Recovered'),
  'It keeps its log.': happened('Recovered'),
  'They all get the log of {S}, the most up to date.': ([id], moment) =>
    moment.frame.servers
      .filter((one) => serverIn(moment, id).configuration.voters.includes(one.id))
      .every(({ lastIndex }) => lastIndex === serverIn(moment, id).lastIndex),
  'Committed entries that only the others had are lost.': happened('Recovered'),
  'Admin commands are not retried: issue it again later.': happened('OrderLost'),
  '{S} knows that it is the leader.': ([id], moment) =>
    serverIn(moment, id).leader === id || isLaterChange(moment, id),
  '{S} follows {S}.': ([id, leader], moment) =>
    serverIn(moment, id).leader === leader || isLaterChange(moment, id),
  '{S} uses the configuration of entry {n}: {any}.': ([id, , members = ''], moment) => {
    const names = (noun: string) => namesIn(new RegExp(`(?:^|; )${noun}s? ([^;]+)`).exec(members)?.[1]);
    return sameNames(names('voter'), serverIn(moment, id).configuration.voters) || isLaterChange(moment, id);
  },
  '{S} refuses to change the cluster.': isRole('ChangeRefused'),
  '{S} starts to transfer its leadership to {S}.': isRole('TransferStarted'),
  '{S} does not transfer its leadership to {S}.': isRole('TransferRefused'),
  '{S} cancels the transfer of its leadership to {S}.': isRole('TransferAborted'),
  '{S} has had no replies from a majority for too long.': isRole('QuorumLost'),
  '{S} ignores a message from {S}.': isRole('Ignored'),
  '{S} removed {entries} from its log.': isRole('Truncated'),
  '{S} refuses AppendEntries from {S}.': isRole('AppendRefused'),
  '{S} notes that {S}’s log matches its own through entry {n}.': ([id, follower, index], moment) =>
    isLaterChange(moment, id) ||
    serverIn(moment, id).progress.some((one) => one.server === follower && one.matchIndex === Number(index)),
  'The next entry to send is {n} (matchIndex and nextIndex, §5.3).': (_, { event }) =>
    event?.event.type === 'Noted',
  'It has no entry {n}: its log ends at entry {n}.': ([index, last], moment) =>
    Number(last) < Number(index) && serverIn(moment, `S${messageOf(moment)?.to}`).lastIndex === Number(last),
  'Its entry {n} has term {n}, but the leader’s has term {n}.': ([, own, other], moment) =>
    own !== other && areOn('log-check')([], moment),
  'As far as it knows, {S} is still the leader.': ([leader], moment) =>
    serverIn(moment, `S${messageOf(moment)?.to}`).leader === leader,
};

function hasStarted([servers, clients]: readonly string[], { frame }: Moment): boolean {
  return frame.servers.length === Number(servers) && frame.clients.length === Number(clients);
}

/** Messages between servers at the moment when they are sent. */
export const MESSAGE_KINDS: Kinds = {
  '{S} asks {S} for its vote in term {n}.': sends('RequestVote', ({ term }, [n]) => term === Number(n)),
  '{S} sends {S} its vote for term {n}.': sends(
    'RequestVoteReply',
    ({ term, body }, [n]) => term === Number(n) && 'granted' in body && body.granted,
  ),
  '{S} tells {S} that it will not vote for it in term {n}.': sends(
    'RequestVoteReply',
    ({ body }) => 'granted' in body && !body.granted,
  ),
  '{S} asks {S} whether it would vote for it in term {n}.': sends(
    'PreVote',
    ({ term }, [n]) => term + 1 === Number(n),
  ),
  '{S} tells {S} that it would vote for it.': sends('PreVoteReply'),
  '{S} tells {S} that it would not vote for it.': sends('PreVoteReply'),
  '{S} tells {S} to start an election at once.': sends('TimeoutNow'),
  '{S} asks {S} for the commit index, to answer a read.': sends('ReadIndex'),
  '{S} tells {S} that it cannot confirm the read.': sends('ReadIndexReply'),
  '{S} tells {S} that it can answer the read once it has applied entry {n}.': sends('ReadIndexReply'),
  '{S} sends {S} a heartbeat for term {n}.': sends('AppendEntries', ({ term }, [n]) => term === Number(n)),
  '{S} tells {S} that the commit index is {n}.': sends(
    'AppendEntries',
    ({ body }, [n]) => 'leaderCommit' in body && body.leaderCommit === Number(n),
  ),
  '{S} asks {S} whether their logs match through entry {n}.': sends(
    'AppendEntries',
    ({ body }, [n]) => 'prevLogIndex' in body && body.prevLogIndex === Number(n),
  ),
  '{S} sends {S} {entries}.': sends(
    'AppendEntries',
    ({ body }) => 'entries' in body && body.entries.length > 0,
  ),
  '{S} tells {S} that their logs match through entry {n}.': sends('AppendEntriesReply'),
  '{S} refuses AppendEntries from {S} at entry {n}.': sends('AppendEntriesReply'),
  '{S} tells {S} that it has refused its AppendEntries.': sends('AppendEntriesReply'),
  'The refusal names no entry, so the leader learns only the sender’s term (§5.1).': always,
  '{S} sends {S} its snapshot through entry {n}.': sends('InstallSnapshot'),
  '{S} refuses the snapshot from {S}.': sends('InstallSnapshotReply'),
  '{S} tells {S} that their logs match through entry {n}, the end of the snapshot.':
    sends('InstallSnapshotReply'),
  'Its log is empty.': (_, moment) => {
    const { body } = messageOf(moment) ?? {};
    return body !== undefined && 'lastLogIndex' in body && body.lastLogIndex === 0;
  },
  'Its log ends at entry {n} of term {n}.': ([index, term], moment) => {
    const { body } = messageOf(moment) ?? {};
    return (
      body !== undefined &&
      'lastLogIndex' in body &&
      body.lastLogIndex === Number(index) &&
      body.lastLogTerm === Number(term)
    );
  },
  '{S} compares this with its own log (§5.4.1).': areOn('up-to-date-vote'),
  'There is no previous entry, so any log matches (§5.3).': (_, moment) => {
    const { body } = messageOf(moment) ?? {};
    return body?.type === 'AppendEntries' && body.prevLogIndex === 0;
  },
  '{S} accepts this message only if its log has entry {n} with term {n} (§5.3).': areOn('log-check'),
  'If {S} is still the leader, it retries from an earlier entry (§5.3).': always,
  'Their logs can match through entry {n} of term {n} at most, so the leader skips the entries after it (§5.3).':
    always,
};

/** What clients do, and what happens to messages and to the network. */
export const NETWORK_KINDS: Kinds = {
  '{C} wants to {operation}.': isOperation,
  '{C} also wants to {operation}.': ([id], moment) => clientIn(moment, id).waiting > 0 || isBusyLater(moment),
  '{C} asks {S} to {operation}.': ([id], { event }) =>
    event?.event.type === 'Sent' &&
    event.event.packet.type === 'Request' &&
    `C${event.event.packet.from}` === id,
  '{C} asks {S} for the value of {any}.': ([id], { event }) =>
    event?.event.type === 'Sent' &&
    event.event.packet.type === 'Query' &&
    `C${event.event.packet.from}` === id,
  '{S} replies to {C}: it has the write.': isResponse('Accepted'),
  '{S} replies to {C}: done.': isResponse('Done'),
  '{S} replies to {C}: done, the value is {any}.': isResponse('Done'),
  '{S} sends the reply for {C} to {S}.': happened('Sent'),
  '{S} sends {C}’s request “{any}” on to {S}.': happened('Sent'),
  '{S} passes it on to the client.': happened('Sent'),
  '{S} replies to {C} that it is not the leader.': isResponse('NotLeader'),
  '{S} replies to {C} that the transaction is aborted.': isResponse('Aborted'),
  '{S} replies to {C} that it is not the coordinator.': isResponse('NotCoordinator'),
  'As far as it knows, {S} is.': always,
  'It does not know the leader either.': always,
  'It is not the leader, and does not know the leader either.': always,
  '{S} is.': ([id], { frame }) =>
    frame.servers.some((server) => server.id === id && server.twoPhase?.coordinates),
  '{C}’s {operation} returned nothing: no such key.': hasEnded('ok'),
  '{C}’s {operation} returned {any}.': hasEnded('ok'),
  '{C}’s {operation} is done.': hasEnded('ok'),
  '{C}’s {operation} failed.': hasEnded('failed'),
  '{C}’s {operation} ended without a reply.': hasEnded('unknown'),
  '{any} was lost.': happened('Lost'),
  '{S} received {any}.': happened('Delivered'),
  '{C} received {any}.': happened('Delivered'),
  'The network duplicated {any}.': happened('Duplicated'),
  'The network holds back {any}.': happened('Held'),
  'The network now delivers {any}.': happened('Hastened'),
  '{S} was down.': ([id], moment) => wasDown(numberOf(id), moment),
  'A partition or a cut link blocked it.': wasBlocked,
  'It is not part of the current step.': (_, { event }) =>
    event?.event.type === 'Lost' && event.event.because === 'suppressed',
  'The network is split: {any}.': ([groups = ''], { frame }) =>
    groups === frame.groups?.map((group) => group.join(', ').replace(/, (?=[^,]*$)/, ' and ')).join(' | '),
  'No partition separates the servers.': (_, { frame }) =>
    (frame.groups ?? []).flat().every((name) => name.startsWith('C')) || frame.groups?.length === 1,
  'The partition separates only {names} from {names}.': ([clients, servers], { frame }) =>
    sameNames(namesIn(servers), frame.groups?.flat().filter((name) => name.startsWith('S')) ?? []) &&
    namesIn(clients).every((id) =>
      frame.groups?.find((group) => group.includes(id))?.every((name) => name.startsWith('C')),
    ),
  'The network is healed.': (_, { frame }) => frame.groups === null && frame.cuts.length === 0,
  'The link from {any} to {any} is cut.': ([from, to], { frame }) =>
    frame.cuts.some((cut) => cut.from === from && cut.to === to),
  'The link from {any} to {any} works again.': ([from, to], { frame }) =>
    !frame.cuts.some((cut) => cut.from === from && cut.to === to),
  'The next {any} from {any} to {any} will be {any}.': happened('Planned'),
  'There is a client now.': (_, { frame }) => frame.clients.length === 1,
  'There are {n} servers now.': ([n], { frame }) => frame.servers.length === Number(n),
  'There are {n} clients now.': ([n], { frame }) => frame.clients.length === Number(n),
  'A setting changed: {any}.': ([setting = ''], { event }) =>
    event?.event.type === 'SettingChanged' && event.event.setting === setting,
  'The steps hold the election timers.': (_, { event }) => event?.event.type === 'Steered' && event.event.on,
  'All timers run again.': (_, { event }) => event?.event.type === 'Steered' && !event.event.on,
  'The scenario has ended.': (_, { frame }) => frame.ended,
  'The previous caption no longer describes the run.': (_, { frame }) => frame.said === '',
};

/** Whether the network was cut while the message was on its way. */
function wasBlocked(_: readonly string[], moment: Moment): boolean {
  const loss = lossOf(moment);
  for (let seq = loss?.seq ?? 0; seq >= 0; seq -= 1) {
    const type = moment.trace.event(seq)?.event.type;
    if (type === 'Partitioned' || type === 'LinkCut') return true;
    if (type === 'Healed' && seq < (loss?.cause ?? 0)) return false;
  }
  return false;
}

/** Whether the server was down when the message was lost. */
function wasDown(server: number, moment: Moment): boolean {
  for (let seq = lossOf(moment)?.seq ?? 0; seq >= 0; seq -= 1) {
    const event = moment.trace.event(seq)?.event;
    if (event === undefined || !('server' in event) || event.server !== server) continue;
    if (event.type === 'Crashed' || event.type === 'PoweredOff') return true;
    if (event.type === 'Restarted') return false;
  }
  return false;
}

/** The event that reports the loss of the message that this moment is about. */
const lossOf = ({ event, trace }: Moment): TraceEvent | null =>
  event?.event.type === 'Sent' ? trace.fateOf(event.event.message, event.seq) : event;

function isOperation([id, operation = '']: readonly string[], { frame }: Moment): boolean {
  const client = frame.clients.find((one) => one.id === id);
  const texts = [client?.current?.text, client?.last?.text];
  return texts.some((text) => text === operation);
}

/** Whether a queued operation may have started in the same moment. */
const isBusyLater = ({ frame, event }: Moment): boolean => frame.seq > (event?.seq ?? 0) + 1;

function isResponse(type: string): Predicate {
  return ([from, to], { event }) =>
    event?.event.type === 'Sent' &&
    event.event.packet.type === 'Response' &&
    event.event.packet.reply.type === type &&
    `S${event.event.packet.from}` === from &&
    `C${event.event.packet.to}` === to;
}

function hasEnded(outcome: string): Predicate {
  return ([id, operation, value], moment) => {
    const { last } = clientIn(moment, id);
    return (
      last !== null &&
      last.outcome === outcome &&
      last.text === operation &&
      (value === undefined || last.value === value)
    );
  };
}
