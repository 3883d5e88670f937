// Describes how a server changes its role, how it votes, and how it counts votes.

import { type EventLookup, packetOf } from '../../base/engine/causes.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import type { Note, Packet, Role, TraceEvent } from '../../generated/engine.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { serverName } from './format.ts';
import { isSound } from './rule-history.ts';
import { ifOn, offText, SYNCS_LATER } from './rule-sentences.ts';
import type { RulesOff } from './rules-off.ts';

/** An election takes fewer events than this. Only a very busy cluster has more, and then the votes are not named. */
const LONGEST_ELECTION = 4_000;

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

/** A timer event without a cause comes from a command: a timer that expires by itself was set by an earlier event. */
export function describeElectionTimeout(
  { seq, atUs, cause }: TraceEvent,
  server: number,
  lookup: EventLookup,
): Explanation {
  const name = serverName(server);
  const reaction = reactionToTimeout(seq, lookup);
  const what =
    cause === null ? `A command made ${name}’s election timer expire.` : `${name}’s election timer expired.`;
  if (reaction === null) return { what, why: whyNoElection(atUs, lookup) };
  return cause === null
    ? { what, why: `The server ${reaction}.` }
    : { what, why: `It did not hear from a leader in that time, so it ${reaction}.` };
}

/** What a server does when its election timer expires; `null` if nothing. */
function reactionToTimeout(seq: number, lookup: EventLookup): string | null {
  if (lookup.event(seq + 1) === null) return 'starts an election (§5.2)';
  for (let next = lookup.event(seq + 1); next?.cause === seq; next = lookup.event(next.seq + 1)) {
    const { event } = next;
    if (event.type !== 'Noted' || event.note.type !== 'Became') continue;
    return event.note.role === 'preCandidate'
      ? 'asks whether it could win an election (thesis 9.6)'
      : 'starts an election (§5.2)';
  }
  return null;
}

function whyNoElection(atUs: number, lookup: EventLookup): string {
  const rule = 'It does not start an election: only a voter that is not the leader does (§5.2)';
  const membership = timedSettings(lookup.scenario()).findLast(
    (one) => one.atUs <= atUs && one.setting.name === 'membership',
  );
  return membership?.setting.value === 'when-applied'
    ? `${rule}, and only after it has applied every committed membership change.`
    : `${rule}.`;
}

/** Describes that a server has a new role. */
export function describeRole(
  event: TraceEvent,
  server: number,
  { role, term }: NoteOf<'Became'>,
  off: RulesOff,
  lookup: EventLookup,
): Explanation {
  const name = serverName(server);
  switch (role) {
    case 'follower':
      return {
        what: `${name} is a follower in term ${term}.`,
        why: whyFollower(packetOf(event.cause, lookup), term),
      };
    case 'preCandidate': {
      const asks =
        'It asks the other voters whether it could win, and increments its term only if a majority says yes.';
      return {
        what: `${name} is a pre-candidate in term ${term}.`,
        why: `${ifOn(off, ['election-majority'], asks)} ${ifOn(off, ['pre-vote-stickiness'], 'This way it does not disturb a working leader (thesis 9.6).')}`,
      };
    }
    case 'candidate':
      return {
        what: `${name} is a candidate in term ${term}.`,
        why: 'It has incremented its term and asks the other voters for their votes (§5.2).',
      };
    case 'leader':
      return {
        what: `${name} is elected leader of term ${term}.`,
        why: whyElected(event, server, off, lookup),
      };
    default:
      return undescribed(role);
  }
}

/** Why a message turned a server into a follower; `null` if no message did. */
function whyFollower(packet: Packet | null, ownTerm: number): string | null {
  if (packet?.type !== 'Raft') return null;
  const { from, term, body } = packet.message;
  if (body.type === 'AppendEntries' || body.type === 'InstallSnapshot')
    return term === ownTerm
      ? `${serverName(from)} is the leader of this term (§5.2).`
      : `${serverName(from)} leads term ${term}. ${offText('stale-append')}`;
  return body.type === 'RequestVote'
    ? `${serverName(from)}, a candidate in term ${term}, asks for its vote (§5.1, §5.2).`
    : `${serverName(from)} is in a higher term. A server that sees a higher term adopts it and becomes a follower (§5.1).`;
}

/** What happened between the start of an election and an event of the candidate. */
interface Election {
  /** The voters whose votes were counted, in order. */
  readonly counted: readonly number[];
  /** Whether a counted vote was given in another term. */
  readonly hasOldVote: boolean;
  /** The number of voters: those whom the candidate asked, and itself. */
  readonly voters: number;
}

function electionBefore({ seq }: TraceEvent, candidate: number, lookup: EventLookup): Election | null {
  const counted: number[] = [];
  const voters = new Set([candidate]);
  const terms = new Set<number>();
  for (let at = seq - 1; at >= 0 && at > seq - LONGEST_ELECTION; at -= 1) {
    const found = lookup.event(at);
    if (found === null) return null;
    const { event, cause } = found;
    if (event.type === 'Sent' && event.packet.type === 'Raft' && event.packet.message.from === candidate) {
      const { to, body } = event.packet.message;
      if (body.type === 'RequestVote') voters.add(to);
    }
    if (event.type !== 'Noted' || event.server !== candidate) continue;
    if (event.note.type === 'VoteCounted') {
      counted.unshift(event.note.voter);
      const vote = packetOf(cause, lookup);
      if (vote?.type === 'Raft' && vote.message.body.type === 'RequestVoteReply')
        terms.add(vote.message.term);
    }
    if (event.note.type === 'Became') {
      const { term } = event.note;
      return { counted, voters: voters.size, hasOldVote: [...terms].some((given) => given !== term) };
    }
  }
  return null;
}

function whyElected(event: TraceEvent, server: number, off: RulesOff, lookup: EventLookup): string {
  const election = electionBefore(event, server, lookup);
  if (election === null)
    return ifOn(
      off,
      ['election-majority'],
      'A candidate becomes leader when it has the votes of a majority (§5.2).',
    );
  const { counted, voters, hasOldVote } = election;
  const votes = new Set(counted).size;
  const isMajority = votes > voters / 2;
  const reason = isMajority
    ? ', a majority'
    : off.has('election-majority')
      ? ', because the majority rule is off'
      : '';
  return [
    `Elected with ${votes} of ${voters} ${voters === 1 ? 'vote' : 'votes'}${reason} (§5.2).`,
    ...(votes < counted.length ? [offText('count-voters-once')] : []),
    ...(hasOldVote ? [offText('votes-of-this-term')] : []),
    ...(off.has('one-vote') ? [offText('one-vote')] : []),
    ...(isSound(lookup) ? ['A server votes once per term, so no other server can win this term.'] : []),
  ].join(' ');
}

/** Describes that a server gave or counted a vote. */
export function describeVote(
  event: TraceEvent,
  server: number,
  note: NoteOf<'VoteGranted' | 'VoteCounted'>,
  off: RulesOff,
  lookup: EventLookup,
): Explanation {
  const name = serverName(server);
  if (note.type === 'VoteGranted')
    return note.candidate === server
      ? { what: `${name} votes for itself.`, why: 'Every candidate does (§5.2).' }
      : {
          what: `${name} votes for ${serverName(note.candidate)}.`,
          why: `${ifOn(off, ['one-vote', 'durable-vote', 'synced-vote'], 'A server votes once per term (§5.2).')} ${ifOn(
            off,
            ['up-to-date-vote', 'term-before-index'],
            'The candidate’s log is at least as up to date as its own (§5.4.1).',
          )}`,
        };
  const isOwn = note.voter === server;
  if (roleBefore(event, server, lookup) === 'preCandidate')
    return {
      what: isOwn
        ? `${name} counts itself.`
        : `${name} counts ${serverName(note.voter)}, which would vote for it.`,
      why: ifOn(
        off,
        ['election-majority'],
        'It starts an election when a majority would vote for it (thesis 9.6).',
      ),
    };
  return isOwn
    ? {
        what: `${name} counts its own vote.`,
        why: off.has('sync-every')
          ? SYNCS_LATER
          : ifOn(
              off,
              ['durable-vote'],
              'A candidate’s own vote counts once its disk has reported it as synced (Figure 2, thesis 3.8).',
            ),
      }
    : {
        what: `${name} counts the vote from ${serverName(note.voter)}.`,
        why: ifOn(
          off,
          ['election-majority', 'votes-of-this-term'],
          'A candidate becomes leader when it has the votes of a majority (§5.2).',
        ),
      };
}

/** The role of a server before an event; `null` if it took that role long ago. */
function roleBefore({ seq }: TraceEvent, server: number, lookup: EventLookup): Role | null {
  for (let at = seq - 1; at >= 0 && at > seq - LONGEST_ELECTION; at -= 1) {
    const event = lookup.event(at)?.event;
    if (event?.type === 'Noted' && event.server === server && event.note.type === 'Became')
      return event.note.role;
  }
  return null;
}
