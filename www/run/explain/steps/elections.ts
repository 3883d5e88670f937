// Tells elections: timeouts, requests for votes, votes, and how leaders begin and end. The first election is told in more detail.
// Elections that go on and on are told once, with their cause.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Body, Event, Note, ServerRole, TraceEvent } from '../../../generated/engine.ts';
import { type AnswerSlug, REFUSAL_ANSWERS } from '../answer-slugs.ts';
import { narrated } from '../caption.ts';
import { type Claim, hasRole, mentions, type Statement } from '../claims.ts';
import { serverName, verb } from '../format.ts';
import { stillLeading } from '../outcome.ts';
import { named, phraseOf, termOf } from '../phrases.ts';
import { isMajority } from '../quorum.ts';
import { type BriefRefusal, briefRefusal, sharedRefusal } from '../refusals.ts';
import { rulesOffAt } from '../rule-history.ts';
import { badTiming } from '../timing.ts';
import { namesOf, numberOf, sentence, shareOf, stateSentence } from '../wording.ts';
import { Defeats } from './defeats.ts';
import type { NarrationWriter } from './narration.ts';

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

/** How many failed elections in a row are told. */
const MOST_FAILURES = 2;

const TOO_SHORT = phraseOf('the timeout is shorter than the heartbeat');

/** Marks a clause that tells an election without a winner, so that its rule can be found. */
const splitVote = (clause: Phrase): Phrase =>
  typeof clause === 'string' || 'type' in clause ? clause : [clause[0], clause[1], 'split-vote'];

/** The term of the last election, and what came of it. */
interface Election {
  readonly term: number;
  isWon: boolean;
  /** The term of the election before, if nobody has won it. */
  readonly failed: number | null;
}

export class Elections {
  readonly #narration: NarrationWriter;
  readonly #defeats: Defeats;
  #election: Election | null = null;
  /** How many elections have failed in a row since the latest change from outside. */
  #failures = 0;
  /** How many such changes there had been when the last election began. */
  #changes = -1;
  /** The latest reason of each voter to refuse each candidate. */
  readonly #refusals = new Map<string, BriefRefusal>();

  constructor(narration: NarrationWriter) {
    this.#narration = narration;
    this.#defeats = new Defeats(narration);
  }

  /** Whether the narration has said that elections go on and on. */
  get #isOldNews(): boolean {
    return (
      this.#narration.isRestless ||
      (this.#failures >= MOST_FAILURES && this.#changes === this.#narration.changes)
    );
  }

  /** Whether the requests for votes and the votes of this candidate are steps of their own. */
  #isInDetail(candidate: number, traceEvent: TraceEvent): boolean {
    return !this.#narration.hadLeader && !this.#isOldNews && !this.#isHopeless(candidate, traceEvent);
  }

  /** Whether a server reaches too few others to win an election. */
  #isHopeless(id: number, traceEvent: TraceEvent): boolean {
    const { cluster, lookup } = this.#narration;
    const { name, isUp } = cluster.server(id);
    return isUp && !cluster.sideOf(name).canElect && rulesOffAt(traceEvent, lookup).size === 0;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    if (!this.#isOldNews) this.#defeats.read(traceEvent);
    if (event.type === 'Sent' && event.packet.type === 'Raft') {
      const { from, to, term, body } = event.packet.message;
      if (!isAboutVotes(body) || this.#isOldNews || this.#isHopeless(from, traceEvent)) return;
      this.#narration.watch(traceEvent.atUs, event);
      if (body.type === 'RequestVote') this.#requested(traceEvent, from);
      if (body.type === 'RequestVoteReply' && body.granted) this.#granted(traceEvent, from, to, term);
    } else if (event.type === 'TimerFired' && event.timer === 'heartbeat') {
      this.#heartbeats(traceEvent, serverName(event.server));
    } else if (event.type === 'Noted' && !this.#narration.isRestless) this.#note(traceEvent, event);
  }

  #heartbeats(traceEvent: TraceEvent, leader: string): void {
    if (this.#narration.isRestless) return;
    const say = (): Statement => ({
      ...sentence(
        [leader],
        phraseOf('# sends heartbeats, so that no other server starts an election', named(leader)),
      ),
      claims: hasRole([leader], 'leader'),
    });
    this.#narration.tell(traceEvent, 'heartbeats', [leader], say, { once: 'heartbeats' });
  }

  #note(traceEvent: TraceEvent, { server: id, note }: Extract<Event, { type: 'Noted' }>): void {
    const server = this.#narration.cluster.server(id);
    const { name, term } = server;
    const isNews = () => !this.#isOldNews && !this.#isHopeless(id, traceEvent);
    const stepsDown = (clause: Phrase, claims: Claim[], explainedIn: AnswerSlug) =>
      this.#narration.tell(
        traceEvent,
        'steppedDown',
        [name],
        () => ({ ...sentence([name], clause), claims, explainedIn }),
        {
          once: `${name} ${traceEvent.atUs}`,
        },
      );
    if (note.type === 'VoteRefused' && isNews()) this.#refused(traceEvent, server, note);
    if (note.type === 'Ignored' && note.because === 'staleTerm' && isNews())
      this.#ignored(traceEvent, server);
    if (note.type === 'QuorumLost')
      stepsDown(
        phraseOf('# gets no replies from a majority, so it steps down', named(name)),
        hasRole([name], 'follower'),
        'check-quorum',
      );
    if (note.type !== 'Became') return;
    if (note.role === 'leader') this.#won(traceEvent, server);
    else if (note.role === 'follower') {
      const { cluster } = this.#narration;
      if (cluster.previous?.role !== 'leader') return;
      const hasVote = cluster.count([name], name).some(({ counted }) => counted.length > 0);
      if (!hasVote && cluster.previous.term === term) this.#left(traceEvent, id);
      else
        stepsDown(
          phraseOf('# learns of term # and steps down', named(name), termOf(term)),
          hasRole([name], 'follower', term),
          'leader-steps-down',
        );
    } else if (this.#isHopeless(id, traceEvent)) this.#cannotWin(traceEvent, server);
    else if (note.role === 'candidate') this.#stood(traceEvent, server);
    else
      this.#narration.tell(
        traceEvent,
        'timeout',
        [name],
        (names) => ({
          ...sentence(
            names,
            phraseOf(
              verb(
                names,
                '# asks first whether a majority would vote for a new leader',
                '# ask first whether a majority would vote for a new leader',
              ),
              namesOf(names),
            ),
          ),
          claims: hasRole(names, 'preCandidate'),
        }),
        { topic: 'preVote', once: `${name} ${term} preVote` },
      );
  }

  /** A leader has committed a configuration in which it has no vote. */
  #left(traceEvent: TraceEvent, id: number): void {
    const names = [serverName(id)];
    const next = [...this.#narration.rest(traceEvent)].filter(
      (event) => 'server' in event && event.server === id,
    );
    const stops = next.some(({ type }) => type === 'Crashed');
    const takesSnapshot = next.some((event) => event.type === 'Written' && event.write.snapshot);
    const aside = takesSnapshot ? phraseOf('its snapshot records the change') : null;
    const say = (): Statement => ({
      ...(stops
        ? stateSentence(names, phraseOf('# was removed, so it steps down and stops', namesOf(names)), aside)
        : sentence(names, phraseOf('# is no longer a voter, so it steps down', namesOf(names)), aside)),
      claims: stops ? [{ type: 'process', names, is: 'down' }] : hasRole(names, 'follower'),
    });
    this.#narration.tell(traceEvent, 'steppedDown', names, say, { once: `${names} ${traceEvent.atUs}` });
  }

  /** Tells once for each side that its candidates are too few. */
  #cannotWin(traceEvent: TraceEvent, { name, role }: ServerRole): void {
    const { cluster, changes } = this.#narration;
    const reached = cluster.reachedBy(name).map((one) => one.name);
    const sets = cluster.count(reached, name);
    const say = (): Statement => ({
      ...sentence(
        [name],
        phraseOf('# wants to lead, but cannot win', named(name)),
        // By an outdated configuration, it may reach enough.
        isMajority(sets) ? null : phraseOf('it reaches only #', shareOf(sets, 'servers')),
      ),
      claims: [...hasRole([name], role), mentions(...reached)],
    });
    this.#narration.tell(traceEvent, 'stalemate', [name], say, { once: `${reached} cannot win ${changes}` });
  }

  /** A server has become a candidate. */
  #stood(traceEvent: TraceEvent, { name, term }: ServerRole): void {
    const narration = this.#narration;
    const last = this.#election;
    const isOpen = last !== null && !last.isWon;
    const isNext = last === null || term > last.term;
    const timing = badTiming(narration.script.settingsAt(traceEvent.atUs));
    const isLed = narration.cluster.servers.some(({ role }) => role === 'leader');
    const whyDeposed = isLed ? timing?.whyDeposed : null;
    if (isNext) {
      const isRepeated = this.#changes === narration.changes;
      this.#election = { term, isWon: false, failed: isOpen ? term - 1 : null };
      this.#changes = narration.changes;
      this.#failures = isOpen && isRepeated ? this.#failures + 1 : 0;
      // A user who has chosen such a timeout wants to see its effect, not the details of the first election.
      narration.isRestless =
        (isRepeated || (narration.script.isOpen && narration.hadLeader)) && timing?.doLeadersLast === false;
      if (narration.isRestless) this.#election = null; // the narration no longer follows who wins
      const clause = narration.isRestless
        ? phraseOf('there is no stable leader')
        : splitVote(phraseOf('one election after another fails'));
      if (narration.isRestless || this.#failures === MOST_FAILURES)
        narration.tell(traceEvent, 'stalemate', [], () =>
          narrated(clause, whyDeposed ?? timing?.cause ?? null),
        );
    }
    if (this.#isOldNews) return;
    const wasUndecided = this.#defeats.follow(name, term);
    const isTooShort = Boolean(whyDeposed);
    const why = this.#whyCandidate(traceEvent, isTooShort);
    const failed = this.#election?.term === term ? this.#election.failed : null;
    const words = (names: readonly string[]): Statement => {
      const [who, now] = [namesOf(names), termOf(term)];
      if (names.length > 1 && failed !== null)
        return narrated(
          splitVote(phraseOf('nobody has won term #, so # become candidates together', termOf(failed), who)),
        );
      if (names.length > 1)
        return narrated(phraseOf('# become candidates at the same time', who), isTooShort ? TOO_SHORT : null);
      if (wasUndecided)
        return sentence(
          names,
          splitVote(phraseOf('# got too few votes in time, so it tries again in term #', who, now)),
        );
      if (isOpen && isNext)
        return narrated(
          splitVote(
            phraseOf('nobody has won term #, so # starts an election in term #', termOf(term - 1), who, now),
          ),
        );
      if (isOpen && term === last.term)
        return sentence(names, phraseOf('# is a candidate in term # too', who, now));
      if (this.#narration.hadLeader)
        return narrated(phraseOf('#: # starts an election in term #', why, who, now));
      return sentence(names, phraseOf('# times out first and becomes a candidate in term #', who, now));
    };
    narration.tell(
      traceEvent,
      'timeout',
      [name],
      (names) => ({ ...words(names), actors: names, claims: hasRole(names, 'candidate', term) }),
      { topic: `timeout ${term}`, ...narration.oneRound },
    );
  }

  /** Why a server starts an election although there has been a leader. */
  #whyCandidate(traceEvent: TraceEvent, isTooShort: boolean): Phrase {
    const packet = this.#narration.packetOf(traceEvent);
    if (packet?.type === 'Raft' && packet.message.body.type === 'TimeoutNow')
      return phraseOf('the leader has asked it to take over');
    if (packet?.type === 'Raft' && packet.message.body.type === 'PreVoteReply')
      return phraseOf('a majority would vote for it');
    const timer = traceEvent.cause === null ? null : this.#narration.lookup.event(traceEvent.cause);
    // A timer that fires without a cause was set off by a command.
    if (timer?.event.type !== 'TimerFired' || timer.cause === null) return phraseOf('a timer runs out');
    return isTooShort ? TOO_SHORT : phraseOf('no heartbeat came in time');
  }

  #requested(traceEvent: TraceEvent, from: number): void {
    const { cluster } = this.#narration;
    const { name, term, role } = cluster.server(from);
    // A slow disk can delay the requests until the server has given up.
    if (role !== 'candidate' || !this.#isInDetail(from, traceEvent)) return;
    if (!this.#narration.isNew(`${name} asks in ${term}`)) return;
    const [set] = cluster.count([], name);
    const say = (names: readonly string[]): Statement => ({
      ...sentence(
        names,
        phraseOf(
          verb(names, '# votes for itself and asks the others', '# vote for themselves and ask the others'),
          namesOf(names),
        ),
        set ? phraseOf('# of # are a majority', numberOf(set.needed), numberOf(set.voters.length)) : null,
      ),
      claims: hasRole(names, 'candidate'),
    });
    this.#narration.tell(traceEvent, 'votesRequested', [name], say, { topic: 'votesRequested' });
  }

  /** A vote is on its way to the candidate. All votes that follow each other are one step, because the picture shows them all. */
  #granted(traceEvent: TraceEvent, from: number, to: number, term: number): void {
    const { cluster } = this.#narration;
    const { name: candidate, role } = cluster.server(to);
    const isCurrent = this.#election?.term === term && cluster.server(from).term === term;
    if (!isCurrent || role !== 'candidate' || !this.#isInDetail(to, traceEvent)) return;
    const off = rulesOffAt(traceEvent, this.#narration.lookup);
    const votesOnce = !['one-vote', 'durable-vote', 'synced-vote'].some((rule) => off.has(rule));
    const say = (names: readonly string[]): Statement => ({
      ...sentence(
        names,
        phraseOf(verb(names, '# votes for #', '# vote for #'), namesOf(names), named(candidate)),
        votesOnce ? phraseOf('a server votes only once per term') : null,
      ),
      claims: [{ type: 'votedFor', names, candidate }],
    });
    this.#narration.tell(traceEvent, 'votesGranted', [serverName(from)], say, {
      topic: `votes for ${candidate} in ${term}`,
      withinUs: Number.POSITIVE_INFINITY,
    });
  }

  #refused(
    traceEvent: TraceEvent,
    { name, term }: ServerRole,
    { candidate, because }: NoteOf<'VoteRefused'>,
  ): void {
    const asks = serverName(candidate);
    const reason = briefRefusal(because, rulesOffAt(traceEvent, this.#narration.lookup), asks, term);
    if (reason === null) return;
    this.#refusals.set(`${name} ${asks}`, reason);
    const inTerm: Claim[] = because.type === 'AlreadyVoted' ? [{ type: 'term', names: [name], term }] : [];
    this.#narration.tell(
      traceEvent,
      'refused',
      [name],
      (names) => ({
        ...sentence(
          names,
          phraseOf(
            verb(names, '# refuses to vote for #', '# refuse to vote for #'),
            namesOf(names),
            named(asks),
          ),
          sharedRefusal(names.flatMap((one) => this.#refusals.get(`${one} ${asks}`) ?? [])),
        ),
        claims: [mentions(...names, asks), ...inTerm],
        explainedIn: REFUSAL_ANSWERS[because.type],
      }),
      // A missing entry decides an election. The other reasons are the same each time.
      {
        topic: `refused ${asks}`,
        once: because.type === 'LogBehind' ? `${asks} ${term}` : because.type,
      },
    );
  }

  /** Tells that a vote comes too late. */
  #ignored(traceEvent: TraceEvent, { name }: ServerRole): void {
    const packet = this.#narration.packetOf(traceEvent);
    if (packet?.type !== 'Raft' || packet.message.body.type !== 'RequestVoteReply') return;
    const { from, term, body } = packet.message;
    if (!body.granted) return;
    const said = sentence(
      [name],
      phraseOf(
        '# ignores #’s vote, because it is for term #',
        named(name),
        named(serverName(from)),
        termOf(term),
      ),
    );
    const claims = [mentions(name, serverName(from))];
    this.#narration.tell(traceEvent, 'refused', [name], () => ({ ...said, claims }), { once: 'old vote' });
  }

  #won(traceEvent: TraceEvent, { name, term, votes }: ServerRole): void {
    const { cluster } = this.#narration;
    this.#narration.hadLeader = true;
    this.#failures = 0;
    // The elections of a minority are not recorded, so this term can be a later one.
    if (this.#election && this.#election.term <= term) this.#election.isWon = true;
    const sets = cluster.count(votes, name);
    const old = cluster.servers
      .filter((other) => other.isUp && other.role === 'leader' && other.name !== name)
      .map((other) => other.name);
    let aside = old.length > 0 ? stillLeading(old) : null;
    if (!isMajority(sets)) aside = phraseOf('no majority: a rule is off');
    this.#narration.tell(traceEvent, 'elected', [name], () => ({
      ...sentence(
        [name],
        phraseOf('# wins term # with #|narrated', named(name), termOf(term), shareOf(sets, 'votes')),
        aside,
      ),
      claims: [
        ...hasRole([name], 'leader', term),
        { type: 'votes', names: [name], count: votes.length },
        ...hasRole(old, 'leader'),
        mentions(...votes),
      ],
    }));
  }
}

const isAboutVotes = ({ type }: Body): boolean => type === 'RequestVote' || type === 'RequestVoteReply';
