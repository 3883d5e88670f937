// Tells why a candidate loses: as soon as it has too many refusals, or else when it gives up.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Event, Refusal, TraceEvent } from '../../../generated/engine.ts';
import { mentions, type Statement } from '../claims.ts';
import { serverName, verb } from '../format.ts';
import { named, phraseOf, termOf } from '../phrases.ts';
import { isMajority } from '../quorum.ts';
import { rulesOffAt } from '../rule-history.ts';
import { englishName, namesOf, sentence } from '../wording.ts';
import type { NarrationWriter } from './narration.ts';

interface Campaign {
  readonly term: number;
  /** The answers that have been given, by voter. */
  readonly answers: Map<string, Refusal['type'] | 'granted'>;
  /** The voters whose refusal has arrived. */
  readonly refusers: Set<string>;
  /** When those became too many. */
  lostUs?: number;
}

/** The rest of the sentence, after "loses the election:". */
type Reason = (losers: readonly string[]) => Phrase;

/** Candidates that lose for the same reason within this time share a sentence. */
const TOGETHER_US = 20_000;

export class Defeats {
  readonly #narration: NarrationWriter;
  /** By candidate. */
  readonly #campaigns = new Map<string, Campaign>();

  constructor(narration: NarrationWriter) {
    this.#narration = narration;
  }

  /** Follows a new candidate. Returns whether its previous election has timed out undecided. */
  follow(name: string, term: number): boolean {
    const last = this.#campaigns.get(name);
    this.#campaigns.set(name, { term, answers: new Map(), refusers: new Set() });
    return last?.term === term - 1 && last.lostUs === undefined;
  }

  read(traceEvent: TraceEvent): void {
    if (this.#campaigns.size === 0) return;
    const { event } = traceEvent;
    if (event.type === 'Delivered') this.#delivered(traceEvent);
    else if (event.type === 'Noted') this.#noted(traceEvent, event);
    else if (event.type === 'Crashed' || event.type === 'PoweredOff')
      this.#campaigns.delete(serverName(event.server));
  }

  #campaign(id: number, term: number | undefined): Campaign | undefined {
    const campaign = this.#campaigns.get(serverName(id));
    return campaign?.term === term ? campaign : undefined;
  }

  #messageOf(traceEvent: TraceEvent) {
    const packet = this.#narration.packetOf(traceEvent);
    return packet?.type === 'Raft' ? packet.message : null;
  }

  #noted(traceEvent: TraceEvent, { server, note }: Extract<Event, { type: 'Noted' }>): void {
    const name = serverName(server);
    if (note.type === 'VoteGranted' || note.type === 'VoteRefused') {
      const request = this.#messageOf(traceEvent);
      if (request?.body.type !== 'RequestVote') return;
      const answer = note.type === 'VoteGranted' ? 'granted' : note.because.type;
      this.#campaign(request.from, request.term)?.answers.set(name, answer);
    } else if (note.type === 'Became' && note.role === 'leader') this.#campaigns.delete(name);
    else if (note.type === 'Became' && note.role === 'follower') this.#gaveUp(traceEvent, server);
  }

  #delivered(traceEvent: TraceEvent): void {
    const reply = this.#messageOf(traceEvent);
    if (reply?.body.type !== 'RequestVoteReply' || reply.body.granted) return;
    const campaign = this.#campaign(reply.to, reply.term);
    if (!campaign || campaign.lostUs !== undefined) return;
    const { cluster, lookup } = this.#narration;
    const { answers, refusers } = campaign;
    const name = serverName(reply.to);
    refusers.add(serverName(reply.from));
    const { unreachable } = cluster.sideOf(name);
    const possible = cluster.servers
      .map((server) => server.name)
      .filter((one) => answers.get(one) === 'granted' || !(refusers.has(one) || unreachable.includes(one)));
    // With a rule off, fewer votes may be enough.
    if (isMajority(cluster.count(possible, name)) || rulesOffAt(traceEvent, lookup).size > 0) return;
    campaign.lostUs = traceEvent.atUs;
    this.#tell(traceEvent, name, campaign, refusalReason(campaign));
  }

  #gaveUp(traceEvent: TraceEvent, id: number): void {
    const { cluster } = this.#narration;
    const { name, term } = cluster.server(id);
    const campaign = this.#campaign(id, cluster.previous?.term);
    const message = this.#messageOf(traceEvent);
    this.#campaigns.delete(name);
    // A win goes unnoticed here while the narration ignores repeated elections.
    if (!campaign || !message || cluster.previous?.role === 'leader') return;
    // Another step of the same moment, such as the winner's, may have displaced the defeat.
    const told = this.#narration.steps.findLast(({ kind, names }) => kind === 'lost' && names.includes(name));
    if (told && told.atUs >= (campaign.lostUs ?? Infinity)) return;
    const winner = serverName(message.from);
    if (term > campaign.term)
      this.#tell(traceEvent, name, campaign, () => phraseOf('term # has already begun', termOf(term)));
    else
      this.#tell(
        traceEvent,
        name,
        campaign,
        () => phraseOf('# got enough votes first', named(winner)),
        winner,
      );
  }

  #tell(traceEvent: TraceEvent, name: string, { term }: Campaign, reason: Reason, ...others: string[]): void {
    const say = (names: readonly string[]): Statement => ({
      ...sentence(
        names,
        phraseOf(
          verb(names, '# loses the election: #', '# lose the election: #'),
          namesOf(names),
          reason(names),
        ),
      ),
      claims: [mentions(...names, ...others)],
    });
    const why = englishName(reason([]));
    const once = `${name} lost ${why} ${this.#narration.changes}`;
    const topic = `lost ${term} ${why}`;
    this.#narration.tell(traceEvent, 'lost', [name], say, { topic, once, withinUs: TOGETHER_US });
  }
}

function refusalReason({ answers, refusers }: Campaign): Reason {
  const reasons = new Set([...refusers].map((name) => answers.get(name)));
  if (reasons.has('LogBehind')) {
    const behind = (names: readonly string[]) =>
      phraseOf(verb(names, 'its log is behind', 'their logs are behind'));
    return reasons.has('AlreadyVoted')
      ? (names) => phraseOf('#, and the votes are split', behind(names))
      : behind;
  }
  return () =>
    phraseOf(reasons.has('AlreadyVoted') ? 'too many votes went to others' : 'too many servers refuse');
}
