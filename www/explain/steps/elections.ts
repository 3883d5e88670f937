// Tells elections: timeouts, requests for votes, votes, and how leaders begin and end. The first election is told in more detail.

import type { Body, Event, Note, Refusal, TraceEvent } from '../../generated/engine.ts';
import { capitalized, duration, list, serverName } from '../format.ts';
import { inWords, type Server } from './cluster.ts';
import type { Narration } from './narration.ts';

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

/** How many failed elections in a row are told. */
const MOST_FAILURES = 3;

/** The term of the last election, and what came of it. */
interface Election {
  readonly term: number;
  isWon: boolean;
  /** The term of the election before, if nobody has won it. */
  readonly failed: number | null;
  /** The servers that have sent each candidate their vote, and the candidate itself. */
  readonly votes: Map<number, string[]>;
}

export class Elections {
  readonly #story: Narration;
  #election: Election | null = null;
  /** Whether there has been a leader before. */
  #hadLeader: boolean;
  /** How many elections have failed in a row. After a few of them, another failure is no news. */
  #failures = 0;
  /** When the only leader stopped, if nobody has led since. */
  #stoppedUs: number | null = null;

  constructor(story: Narration) {
    this.#story = story;
    this.#hadLeader = story.cluster.servers.some(({ log }) => log.length > 1);
  }

  /** Whether the requests for votes and the votes are steps of their own. */
  get #isOnStage(): boolean {
    return !this.#hadLeader && this.#failures < 2;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    if (event.type === 'Sent' && event.packet.type === 'Raft') {
      const { from, to, term, body } = event.packet.message;
      if (isAboutVotes(body) && this.#failures < MOST_FAILURES) this.#story.watch(traceEvent.atUs, event);
      if (body.type === 'RequestVote') this.#requested(traceEvent, from);
      if (body.type === 'RequestVoteReply' && body.granted) this.#granted(traceEvent, from, to, term);
    } else if (event.type === 'TimerFired' && event.timer === 'heartbeat') {
      this.#story.tell(
        traceEvent,
        'heartbeats',
        [serverName(event.server)],
        ([leader]) => [`${leader} sends heartbeats, so that no other server starts an election.`],
        { once: 'heartbeats' },
      );
    } else if (event.type === 'Crashed' || event.type === 'PoweredOff') {
      const { cluster } = this.#story;
      const isLed = cluster.servers.some(({ isUp, role }) => isUp && role === 'leader');
      if (!isLed && cluster.server(event.server).role === 'leader') this.#stoppedUs ??= traceEvent.atUs;
    } else if (event.type === 'Noted') this.#note(traceEvent, event);
  }

  #note(traceEvent: TraceEvent, { server: id, note }: Extract<Event, { type: 'Noted' }>): void {
    const server = this.#story.cluster.server(id);
    if (note.type === 'VoteRefused') this.#refused(traceEvent, server, note);
    if (note.type === 'Ignored' && note.because === 'staleTerm') this.#ignored(traceEvent, server);
    if (note.type === 'QuorumLost')
      this.#story.tell(
        traceEvent,
        'steppedDown',
        [server.name],
        ([leader]) => [`${leader} gets no replies from a majority, so it steps down.`],
        { once: `${server.name} ${traceEvent.atUs}` },
      );
    if (note.type !== 'Became') return;
    if (note.role === 'candidate') this.#stood(traceEvent, server);
    else if (note.role === 'leader') this.#won(traceEvent, server);
    else if (note.role === 'preCandidate')
      this.#story.tell(
        traceEvent,
        'timeout',
        [server.name],
        (names) => [
          `${list(names)} ${names.length > 1 ? 'ask' : 'asks'} first whether a majority would vote for a new leader.`,
        ],
        { topic: 'preVote', once: `${server.name} ${note.term} preVote` },
      );
    else if (server.lastRole === 'leader')
      this.#story.tell(
        traceEvent,
        'steppedDown',
        [server.name],
        ([leader]) => [`${leader} learns of term ${note.term} and steps down.`],
        { once: `${server.name} ${traceEvent.atUs}` },
      );
  }

  /** A server has become a candidate. */
  #stood(traceEvent: TraceEvent, { name, term }: Server): void {
    const last = this.#election;
    const isOpen = last !== null && !last.isWon;
    const isNext = last === null || term > last.term;
    if (isNext) {
      this.#election = { term, isWon: false, failed: isOpen ? last.term : null, votes: new Map() };
      const isChanged = this.#story.steps.at(-1)?.kind === 'incident';
      this.#failures = isOpen && !isChanged ? this.#failures + 1 : 0;
    }
    if (this.#failures >= MOST_FAILURES) return;
    const why = this.#whyCandidate(traceEvent);
    const failed = this.#election?.term === term ? this.#election.failed : null;
    this.#story.tell(
      traceEvent,
      'timeout',
      [name],
      (names) => {
        if (names.length > 1 && failed !== null)
          return [`Nobody has won term ${failed}, so ${list(names)} become candidates together.`];
        if (names.length > 1)
          return [`${list(names)} become candidates at the same time.`, 'Each votes for itself.'];
        if (isOpen && isNext)
          return [`Nobody has won term ${last.term}, so ${name} starts an election in term ${term}.`];
        if (isOpen && term === last.term)
          return [`${name} is a candidate in term ${term} too.`, 'It votes for itself.'];
        if (this.#hadLeader) return [`${why} ${name} starts an election in term ${term}.`];
        return [`${name} times out first and becomes a candidate in term ${term}.`, 'It votes for itself.'];
      },
      { topic: 'timeout' },
    );
  }

  /** Why a server starts an election although there has been a leader. */
  #whyCandidate(traceEvent: TraceEvent): string {
    const packet = this.#story.packetOf(traceEvent);
    if (packet?.type === 'Raft' && packet.message.body.type === 'TimeoutNow')
      return `${serverName(packet.message.from)} has asked it to take over:`;
    if (packet?.type === 'Raft' && packet.message.body.type === 'PreVoteReply')
      return 'A majority would vote for it:';
    const timer = traceEvent.cause === null ? null : this.#story.lookup.event(traceEvent.cause);
    // A timer that fires without a cause was set off by a command.
    return timer?.event.type === 'TimerFired' && timer.cause !== null
      ? 'No heartbeat came in time:'
      : 'A timer runs out:';
  }

  #requested(traceEvent: TraceEvent, from: number): void {
    const { cluster } = this.#story;
    const { name, term, role } = cluster.server(from);
    // A slow disk can delay the requests until the server has given up.
    if (role !== 'candidate' || !this.#isOnStage || !this.#story.isNew(`${name} asks in ${term}`)) return;
    const { voters } = cluster.configuration;
    const majority = capitalized(inWords(Math.floor(voters.length / 2) + 1));
    const aside = `${majority} of ${inWords(voters.length)} are a majority.`;
    this.#story.tell(
      traceEvent,
      'votesRequested',
      [name],
      (names) =>
        names.length > 1
          ? [`${list(names)} ask the others for their votes.`, aside]
          : [`${name} asks the other servers for their votes.`, aside],
      { topic: 'votesRequested' },
    );
  }

  /** A vote is on its way to the candidate. Tells the votes when they are a majority. */
  #granted(traceEvent: TraceEvent, from: number, to: number, term: number): void {
    const { cluster } = this.#story;
    const candidate = serverName(to);
    const election = this.#election;
    if (election?.term !== term) return;
    const votes = election.votes.get(to) ?? [candidate];
    const wasMajority = cluster.isMajority(votes);
    votes.push(serverName(from));
    election.votes.set(to, votes);
    if (!this.#isOnStage || wasMajority || !cluster.isMajority(votes)) return;
    const [, ...others] = votes;
    this.#story.tell(traceEvent, 'votesGranted', [candidate], () => [
      `${list(others.sort())} ${others.length > 1 ? 'vote' : 'votes'} for ${candidate}.`,
      `With its own vote, ${cluster.share(votes)}: a majority.`,
    ]);
  }

  #refused(
    traceEvent: TraceEvent,
    { name, term }: Server,
    { candidate, because }: NoteOf<'VoteRefused'>,
  ): void {
    const asks = serverName(candidate);
    const reason = whyRefused(because, term);
    if (reason === null) return;
    this.#story.tell(
      traceEvent,
      'refused',
      [name],
      (names) => {
        const isOne = names.length === 1;
        return [`${list(names)} ${isOne ? 'refuses' : 'refuse'} to vote for ${asks}.`, reason(isOne, asks)];
      },
      // A missing entry decides an election. The other reasons are the same each time.
      { topic: `refused ${asks}`, once: because.type === 'LogBehind' ? `${asks} ${term}` : because.type },
    );
  }

  /** Tells that a vote comes too late. */
  #ignored(traceEvent: TraceEvent, { name }: Server): void {
    const packet = this.#story.packetOf(traceEvent);
    if (packet?.type !== 'Raft' || packet.message.body.type !== 'RequestVoteReply') return;
    const { from, term, body } = packet.message;
    if (!body.granted) return;
    const text = `${name} ignores ${serverName(from)}’s vote, because it is for term ${term}.`;
    this.#story.tell(traceEvent, 'refused', [name], () => [text], { once: 'old vote' });
  }

  #won(traceEvent: TraceEvent, { name, term, votes }: Server): void {
    const { cluster } = this.#story;
    this.#hadLeader = true;
    if (this.#election?.term === term) this.#election.isWon = true;
    const gapUs = this.#stoppedUs === null ? null : traceEvent.atUs - this.#stoppedUs;
    this.#stoppedUs = null;
    const counted = [...votes];
    const share = cluster.share(counted);
    const old = cluster.servers.filter(
      (other) => other.isUp && other.role === 'leader' && other.name !== name,
    );
    const aside = !cluster.isMajority(counted)
      ? 'No majority: a rule is off.'
      : old.length > 0
        ? `${list(old.map((other) => other.name))} still ${old.length > 1 ? 'believe that they lead' : 'believes that it leads'}.`
        : gapUs === null
          ? 'It is the leader now.'
          : `Nobody led for ${duration(Math.round(gapUs / 1000) * 1000)}.`;
    this.#story.tell(traceEvent, 'elected', [name], () => [
      `${name} wins term ${term} with ${share} votes.`,
      aside,
    ]);
  }
}

const isAboutVotes = ({ type }: Body): boolean => type === 'RequestVote' || type === 'RequestVoteReply';

/** Why one or more servers refuse a vote, in a few words; `null` if that is not worth a step. */
function whyRefused(because: Refusal, term: number): ((isOne: boolean, candidate: string) => string) | null {
  switch (because.type) {
    case 'AlreadyVoted':
      return (isOne) => `${isOne ? 'It has' : 'They have'} already voted in term ${term}.`;
    case 'LogBehind':
      return (isOne, candidate) => `${candidate}’s log lacks entries that ${isOne ? 'it has' : 'they have'}.`;
    case 'HearsLeader':
      return (isOne) =>
        because.leader === null
          ? 'There may still be a leader.'
          : `${isOne ? 'It hears' : 'They hear'} from ${serverName(because.leader)}.`;
    default:
      return null;
  }
}
