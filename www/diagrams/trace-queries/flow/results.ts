// Gives each round its tally and its results. They follow what the sender has noted, so they hold with learners, in a joint
// configuration, and with a rule off.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Majority, Note, ProgressState, Role, TraceEvent } from '../../../generated/engine.ts';
import { clientName, serverName, serverNumber } from '../../../run/explain/format.ts';
import {
  type CommittedChange,
  type FlowMark,
  type FlowRound,
  indexesOf,
  isElection,
  isMajority,
  isSuccess,
  isUnderWay,
  tallyAt,
} from '../../flow/types.ts';
import { statusIn } from '../../members.ts';
import { keyReadBy } from '../../sequence/words.ts';
import { termOf } from '../../transmission.ts';
import type { Name } from '../../types.ts';
import type { FlowRows } from './rows.ts';

/** What a server knows until its role or term changes. */
class Tenure {
  readonly role: Role;
  readonly term: number;
  /** When each vote was counted. */
  readonly votes = new Map<Name, number>();
  election: FlowRound | null = null;
  readonly followers = new Map<Name, { readonly state: ProgressState; readonly matchIndex: number }>();
  /** The rounds whose entries are not committed, and those whose entries are not on the leader's disk. */
  uncommitted: FlowRound[] = [];
  unsynced: FlowRound[] = [];
  /** The leader's appends that are not on its disk, with their first indexes. */
  writes: { readonly id: number; readonly first: number }[] = [];
  highestSent = 0;
  hasLostQuorum = false;
  /** The leader's latest change of the members, until it is committed. */
  change: CommittedChange | null = null;
  /** Asking the engine for each round would replay a part of the trace. */
  voters: readonly Majority[] | null = null;

  constructor(role: Role = 'follower', term = 0) {
    this.role = role;
    this.term = term;
  }
}

export class FlowResults {
  readonly #source: SessionView;
  readonly #rows: FlowRows;
  readonly #tenures = new Map<Name, Tenure>();
  readonly #commitIndexes = new Map<Name, number>();

  constructor(source: SessionView, rows: FlowRows) {
    this.#source = source;
    this.#rows = rows;
  }

  /** Starts the tally of a new round. */
  begin(round: FlowRound): void {
    const { kind, id, first } = round;
    const tenure = this.#tenureOf(first.from);
    // A duplicate is counted with its original. A request that has waited for the disk can outlast its sender's role.
    if (first.sent.event.type === 'Duplicated' || tenure.term !== termOf(first)) return;
    const { last } = indexesOf(round);
    if (isElection(round) && tenure.role === (kind === 'vote' ? 'candidate' : 'preCandidate')) {
      tenure.election = round;
      this.#startTally(round, tenure.votes);
    } else if (kind === 'read') this.#startTally(round, new Map([[first.from, id]]));
    else if (kind === 'append' && last > (this.#commitIndexes.get(first.from) ?? 0)) {
      const sets = this.#startTally(round, new Map());
      tenure.uncommitted.push(round);
      if (!this.#countCopies(round, id)) tenure.unsynced.push(round);
      if (last <= tenure.highestSent) return;
      tenure.highestSent = last;
      const others = sets.flatMap(({ voters }) => voters).filter((voter) => voter !== first.from);
      round.unsent = new Map(others.map((voter) => [voter, tenure.followers.get(voter)?.state ?? 'probe']));
    }
  }

  receiveReply(round: FlowRound, mark: FlowMark, seq: number): void {
    const { role, term } = this.#tenureOf(round.first.from);
    if (role !== 'leader' || term !== termOf(round.first)) return;
    if (round.kind === 'append') this.#countCopies(round, seq);
    // A follower that refuses because of its log still accepts the leader (thesis 6.4).
    if (round.kind !== 'read' || mark.refusal?.type === 'StaleTerm') return;
    const counted = round.tally?.counted.set(mark.to, seq);
    if (!counted || round.results.some(isSuccess)) return;
    // The voters may have changed since the round began.
    const tally = { counted, sets: this.#votersOf(round.first.from, seq) };
    if (isMajority(tallyAt({ tally }))) this.#rows.addResult(round, { kind: 'still-leader' });
  }

  /** `trigger` is the round whose message has caused the event. */
  follow({ event, seq, atUs }: TraceEvent, trigger: FlowRound | null): void {
    if (event.type === 'Returned') {
      if (trigger === null)
        this.#rows.addAside({
          kind: 'gives-up',
          client: clientName(event.client),
          operation: this.#source.operation(event.op) ?? null,
        });
      else if (event.outcome.type === 'Failed') this.#rows.addResult(trigger, { kind: 'failed' });
      else if (keyReadBy(trigger.first.request) !== null) {
        const read = this.#source.lanes(atUs, atUs).ops.find(({ op }) => op === event.op);
        if (read?.stale) this.#rows.addResult(trigger, { kind: 'stale' });
      }
    }
    if (!('server' in event)) return;
    const server = serverName(event.server);
    const tenure = this.#tenureOf(server);
    switch (event.type) {
      case 'Crashed':
      case 'PoweredOff':
      case 'Restarted':
        this.#tenures.delete(server);
        this.#commitIndexes.delete(server);
        break;
      case 'Written':
        if (tenure.role === 'leader' && event.write.append)
          tenure.writes.push({ id: event.write.id, first: event.write.append.first });
        break;
      case 'Synced':
      case 'SyncClaimed':
      case 'SyncPostponed':
        tenure.writes = tenure.writes.filter(({ id }) => id > event.through);
        tenure.unsynced = tenure.unsynced.filter((round) => !this.#countCopies(round, seq));
        break;
      case 'Restored':
      case 'Committed':
        this.#commitIndexes.set(server, Math.max(event.through, this.#commitIndexes.get(server) ?? 0));
        if (event.type === 'Committed' && tenure.role === 'leader')
          this.#commit(server, event.through, trigger);
        break;
      case 'Noted':
        this.#note(server, event.note, seq, trigger);
        break;
    }
  }

  #note(server: Name, note: Note, seq: number, trigger: FlowRound | null): void {
    const tenure = this.#tenureOf(server);
    switch (note.type) {
      case 'Became':
        this.#changeRole(server, new Tenure(note.role, note.term), trigger);
        break;
      case 'VoteCounted':
        if (!tenure.votes.has(serverName(note.voter))) tenure.votes.set(serverName(note.voter), seq);
        if (tenure.election) this.#rows.touch(tenure.election);
        break;
      case 'Progress':
        tenure.followers.set(serverName(note.follower), note);
        if (trigger?.kind === 'append' && termOf(trigger.first) === tenure.term)
          this.#countCopies(trigger, seq);
        break;
      case 'QuorumLost':
        tenure.hasLostQuorum = true;
        break;
      case 'ConfigurationChanged': {
        const { index, configuration } = note;
        const removed = [server, ...tenure.followers.keys()].filter(
          (id) => statusIn(configuration, serverNumber(id)) === 'not a member',
        );
        for (const id of removed) tenure.followers.delete(id);
        tenure.voters = null;
        // With `membership when-applied`, the commit has come first.
        if (index > (this.#commitIndexes.get(server) ?? 0)) tenure.change = { index, configuration, removed };
        break;
      }
      case 'Truncated': {
        const count = note.through - note.from + 1;
        const cells = this.#source.logAt(seq, serverNumber(server), note.from, Math.min(count, 4));
        this.#rows.addResult(trigger, { kind: 'replaces', cells, count });
        break;
      }
    }
  }

  #changeRole(server: Name, next: Tenure, trigger: FlowRound | null): void {
    const rows = this.#rows;
    const { role, election, hasLostQuorum } = this.#tenureOf(server);
    this.#tenures.set(server, next);
    // With a rule off, the deciding vote can be a duplicate, or belong to an earlier election.
    if (next.role === 'leader') rows.addResult(trigger ?? election, { kind: 'leads', server });
    else if (hasLostQuorum) rows.addAside({ kind: 'loses-quorum', server });
    else if (role === 'leader') rows.addResult(trigger, { kind: 'steps-down', server });
    else if (
      role === 'preCandidate' &&
      next.role === 'candidate' &&
      election &&
      isMajority(tallyAt(election))
    )
      rows.addResult(election, { kind: 'wins-pre-vote' });
    else if (role === 'candidate' && next.role === 'follower' && trigger?.kind === 'heartbeat')
      rows.addResult(trigger, { kind: 'withdraws', server });
    rows.setLifeline(server, next.role === 'leader' ? next.term : null);
    if (next.role === 'leader') rows.prominent.delete(server);
    if (next.role !== 'follower') rows.prominent.add(server);
  }

  /** A failed attempt keeps its tally. The commit belongs to the rounds that have led to it, or that are still collecting replies. */
  #commit(server: Name, index: number, trigger: FlowRound | null): void {
    const rows = this.#rows;
    const tenure = this.#tenureOf(server);
    const covered = tenure.uncommitted.filter((round) => indexesOf(round).last <= index);
    tenure.uncommitted = tenure.uncommitted.filter((round) => indexesOf(round).last > index);
    const change = tenure.change && tenure.change.index <= index ? tenure.change : null;
    if (change) tenure.change = null;
    // Without a trigger, the leader's own disk has completed the majority.
    const decisive = trigger ?? covered.at(-1) ?? null;
    for (const round of covered)
      if (round === decisive || (isUnderWay(round) && !rows.isAboveBand(round)))
        rows.addResult(round, { kind: 'committed' });
    if (!decisive || !covered.includes(decisive))
      rows.addResult(decisive, { kind: 'commits', server, index, change });
  }

  #startTally(round: FlowRound, counted: Map<Name, number>): readonly Majority[] {
    round.tally = { sets: this.#votersOf(round.first.from, round.id), counted };
    return round.tally.sets;
  }

  #votersOf(server: Name, seq: number): readonly Majority[] {
    const tenure = this.#tenureOf(server);
    tenure.voters ??= this.#source.majoritiesAt(seq, [], serverNumber(server));
    return tenure.voters;
  }

  /** Counts all copies that the leader knows of, also from earlier rounds. Returns whether its own is among them. */
  #countCopies(round: FlowRound, seq: number): boolean {
    const counted = round.tally?.counted;
    if (!counted) return false;
    const { from } = round.first;
    const { followers, writes } = this.#tenureOf(from);
    const { last } = indexesOf(round);
    for (const [follower, { matchIndex }] of followers)
      if (matchIndex >= last && !counted.has(follower)) counted.set(follower, seq);
    if (!counted.has(from) && (writes[0]?.first ?? Infinity) > last) counted.set(from, seq);
    this.#rows.touch(round);
    return counted.has(from);
  }

  #tenureOf(server: Name): Tenure {
    const tenure = this.#tenures.get(server) ?? new Tenure();
    this.#tenures.set(server, tenure);
    return tenure;
  }
}
