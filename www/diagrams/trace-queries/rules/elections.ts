// The rules of becoming the leader: a timeout, a win, a split vote, and a transfer that has to wait.

import { packetOf } from '../../../base/engine/causes.ts';
import type { Note, TraceEvent } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import type { RuleEvidence, RuleStretch } from './evidence.ts';

/** Of the elections of a stretch, only this many at the end are looked at. */
const MOST_TERMS = 4;

/** `won` is the event in which a server becomes the leader. */
export function ruleOfWin(run: RuleEvidence, won: TraceEvent, id: number): RuleFact | null {
  const { seq, atUs } = won;
  if (
    run.isAnyOff(atUs, 'election-majority', 'votes-of-this-term', 'both-majorities', 'removed-does-not-count')
  )
    return null;
  const leader = run.session.roleAt(seq + 1, id);
  if (!leader) return null;
  const sets = run.voterSets(seq, id);
  const voters = [...new Set(leader.votes)].filter((name) => sets.some((set) => set.voters.includes(name)));
  if (!isMajority(run.session.majoritiesAt(seq, Uint32Array.from(voters, serverNumber), id))) return null;
  voters.sort((a, b) => serverNumber(a) - serverNumber(b));
  return { kind: 'won', server: leader.name, term: leader.term, sets, voters };
}

/** Why a server has become a candidate, or asks for pre-votes. */
export function ruleOfCampaign(
  run: RuleEvidence,
  { seq, cause }: TraceEvent,
  id: number,
  { role, term }: Extract<Note, { type: 'Became' }>,
): RuleFact | null {
  const server = serverName(id);
  const packet = packetOf(cause, run.trace);
  const hasPreVotes = packet?.type === 'Raft' && packet.message.body.type === 'PreVoteReply';
  if (role === 'preCandidate' || hasPreVotes)
    return { kind: 'pre-vote', server, sets: run.voterSets(seq, id) };
  const isByTimer = cause !== null && run.trace.event(cause)?.event.type === 'TimerFired';
  return isByTimer ? { kind: 'timed-out', server, term } : null;
}

/** What the voters have told one candidate in one term. */
interface Tally {
  /** Including its own. */
  readonly votes: string[];
  /** The servers that had already voted for another candidate. */
  readonly taken: string[];
}

/**
 * The latest election of a stretch that a candidate would have won if the servers that it asked had not voted for rivals. An election
 * that only begins at the stretch's end stands for the one before it. `isStated` says that the sentence itself names those votes as the
 * reason, so no refusal is needed to show it.
 */
export function ruleOfSplitVote(run: RuleEvidence, stretch: RuleStretch, isStated = false): RuleFact | null {
  const { fromUs, toUs, fromSeq, endSeq } = stretch;
  if (run.isAnyOff(toUs, 'one-vote', 'durable-vote', 'synced-vote', 'election-majority')) return null;
  const terms = new Set<number>();
  for (const { event } of run.between(fromSeq, endSeq))
    if (event.type === 'Noted' && event.note.type === 'Became' && event.note.role === 'candidate')
      terms.add(fromUs === toUs ? event.note.term - 1 : event.note.term);
  for (const term of [...terms].sort((a, b) => b - a).slice(0, MOST_TERMS)) {
    const tallies = talliesOf(run, endSeq, term);
    const [first] = tallies.keys();
    const sets = first === undefined ? [] : run.voterSets(endSeq, first);
    const [set, joint] = sets;
    if (first === undefined || !set || joint) continue;
    const count = (names: readonly string[]) => set.voters.filter((name) => names.includes(name)).length;
    const all = [...tallies.values()];
    const cast = all.flatMap(({ votes }) => votes);
    const wasDecisive = all.some(
      ({ votes, taken }) => count(isStated ? cast : [...votes, ...taken]) >= set.needed,
    );
    if (all.length < 2 || !wasDecisive || all.some(({ votes }) => count(votes) >= set.needed)) continue;
    const candidates = Array.from(tallies, ([id, { votes }]) => ({
      name: serverName(id),
      votes: count(votes),
    }));
    return { kind: 'split-vote', server: serverName(first), term, sets, candidates };
  }
  return null;
}

/** By candidate, in their order. Empty if the term has a winner, or if the search does not reach its beginning. */
function talliesOf(run: RuleEvidence, endSeq: number, term: number): Map<number, Tally> {
  const tallies = new Map<number, Tally>();
  function tallyOf(id: number): Tally {
    const tally = tallies.get(id) ?? { votes: [], taken: [] };
    tallies.set(id, tally);
    return tally;
  }
  for (const { event, cause, seq } of run.before(endSeq)) {
    if (event.type !== 'Noted') continue;
    const { server, note } = event;
    const packet = packetOf(cause, run.trace);
    const isAsked =
      packet?.type === 'Raft' && packet.message.body.type === 'RequestVote' && packet.message.term === term;
    if (isAsked && note.type === 'VoteGranted') tallyOf(note.candidate).votes.push(serverName(server));
    if (isAsked && note.type === 'VoteRefused' && note.because.type === 'AlreadyVoted')
      tallyOf(note.candidate).taken.push(serverName(server));
    if (note.type !== 'Became' || note.term !== term) continue;
    if (note.role === 'leader') return new Map();
    if (note.role === 'candidate') tallyOf(server).votes.push(serverName(server));
    if (isFirstOfTerm(run, seq, term)) return new Map([...tallies].sort(([a], [b]) => a - b));
  }
  return new Map();
}

function isFirstOfTerm({ session }: RuleEvidence, seq: number, term: number): boolean {
  for (let id = 1; ; id++) {
    const server = session.roleAt(seq, id);
    if (!server) return true;
    if (server.term >= term) return false;
  }
}

/** The latest transfer of the leadership, unless its leader has told the successor to take over. */
export function ruleOfTransfer(run: RuleEvidence, { endSeq }: RuleStretch): RuleFact | null {
  for (const { event, atUs } of run.before(endSeq)) {
    const sent = event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message : null;
    if (sent?.body.type === 'TimeoutNow') return null;
    if (event.type !== 'Noted' || event.note.type !== 'TransferStarted') continue;
    if (run.isAnyOff(atUs, 'transfer-caught-up')) return null;
    return { kind: 'transfer-waits', server: serverName(event.server), successor: serverName(event.note.to) };
  }
  return null;
}
