// Collects the steps of a run. Events of one kind that happen at nearly the same time become one step.

import { type EventLookup, packetOf } from '../../../base/engine/causes.ts';
import type { SessionView } from '../../../base/engine/engine.ts';
import type { Event, Packet, Setting, TraceEvent } from '../../../generated/engine.ts';
import type { Caption } from '../caption.ts';
import { type Claim, mentions, type Statement, subjectsOf } from '../claims.ts';
import { serverName } from '../format.ts';
import { wordCount } from '../word-count.ts';
import { withNewAside } from '../wording.ts';
import { Cluster } from './cluster.ts';
import { endsClaim } from './expiry.ts';
import { Loads } from './loads.ts';
import type { StepSentence } from './results.ts';
import { Script } from './script.ts';

export type StepKind =
  | 'start'
  /** A server starts an election. */
  | 'timeout'
  | 'votesRequested'
  | 'votesGranted'
  | 'refused'
  | 'elected'
  /** A candidate loses. */
  | 'lost'
  | 'steppedDown'
  | 'heartbeats'
  | 'requested'
  | 'readRequested'
  | 'appended'
  /** Servers have an entry on disk. */
  | 'written'
  | 'committed'
  | 'answered'
  /** A client stops waiting. */
  | 'gaveUp'
  /** The followers know that an entry is committed. */
  | 'learned'
  /** Something stops, fails or is changed from outside, or works again. */
  | 'incident'
  /** Elections go on and on, or cannot succeed. */
  | 'stalemate'
  /** It only says that a property is violated. */
  | 'violation'
  /** It says what happens, and then that this violates a property. */
  | 'violating'
  | 'opening'
  | StepSentence['kind']
  /** The author of the scenario says something. */
  | 'caption'
  /** How things stand where there is nothing more to tell. */
  | 'outcome';

/** A moment of a run that matters, told in one or two short sentences. Its claims hold from `atUs` on. */
export interface NarrationStep extends Statement {
  /** The event that completes the step. */
  readonly seq: number;
  readonly atUs: number;
  /** When the next step begins. For the last step: until when the run is known. */
  readonly untilUs: number;
  /** When one of its claims ends, or one of its actors stops. From then until the next step, the stage only says how things stand. */
  readonly expiresUs?: number;
  readonly kind: StepKind;
  /** Whether it is part of a scenario's steps, outside `wait`. Then time stands still while it is read. */
  readonly isSteered?: boolean;
  /** How long it stays after its sentence has been read. */
  readonly lookSeconds?: number;
  /** How long the step plays, in place of the time that its words and messages would get. */
  readonly seconds?: number;
  /** It confirms a command of the user whose effect on the servers is still to come. */
  readonly awaitsEffect?: boolean;
  readonly aside: string | null;
  readonly claims: readonly Claim[];
}

/** A message that a step is about, on its way. */
export interface Flight {
  readonly sentUs: number;
  readonly arrivesUs: number;
}

/** What a step says about these servers, clients or links. */
export type Say = (names: readonly string[]) => Statement;

interface Options {
  /** Events with the same topic that happen at nearly the same time become one step. */
  readonly topic?: string;
  /** How much time may pass between the first and the last of them. */
  readonly withinUs?: number;
  /** Of the steps with this text, only the first is told. */
  readonly once?: string;
}

/** Events of one kind belong to one step if no more time than this passes between the first and the last of them. */
export const TOGETHER_US = 5_000;
/** About a round trip at the default latency. */
const ROUND_US = 30_000;
/** Between two steps there is at least this much time. Otherwise the second one is left out, or becomes the aside of the first. */
const SHORTEST_US = 50;
/** A caption shows the entries that were removed at most this long before it. */
const RECENT_US = 150_000;
/** The reader has five seconds for a step, and reads 200 words a minute. */
const MOST_WORDS = 16;

/** S2 comes before S10. */
const byName = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1);

const fits = (text: string, aside: string): boolean => wordCount(`${text} ${aside}`) <= MOST_WORDS;

/** Steps of these kinds are told rather than others of the same moment. */
const TURNING_POINTS: ReadonlySet<StepKind> = new Set([
  'elected',
  'committed',
  'violation',
  'violating',
  'stalemate',
]);

const CHANGES: ReadonlySet<Event['type']> = new Set([
  'Crashed',
  'PoweredOff',
  'Restarted',
  'Paused',
  'Resumed',
  'Partitioned',
  'Healed',
  'LinkCut',
  'LinkMended',
  'SettingChanged',
]);

/** These change no server at once. */
const INDIRECT_CHANGES: ReadonlySet<Event['type']> = new Set(['Healed', 'LinkMended', 'SettingChanged']);

/** The settings that come with the user's first write. */
const FOR_REQUESTS = ['storage', 'client-retry', 'client-window'];

type OpenStep = { -readonly [key in keyof NarrationStep]: NarrationStep[key] } & {
  readonly names: readonly string[];
  readonly topic: string | undefined;
  readonly beganUs: number;
};

export class NarrationWriter {
  readonly cluster: Cluster;
  readonly loads: Loads;
  readonly script: Script;
  readonly lookup: EventLookup;
  readonly steps: OpenStep[] = [];
  /** The setting that an event has changed. */
  readonly changedSetting: (seq: number) => Setting | null;
  readonly flights: Flight[] = [];
  /** The entries that servers have removed since the last caption. */
  readonly #removals: { readonly atUs: number; readonly claim: Claim }[] = [];
  /** When the latest incident happened. */
  incidentUs = -1;
  /** When the network was last repaired. */
  healedUs = -1;
  /** How often servers, the network or the settings have been changed from outside. */
  changes = 0;
  /** Whether the narration has said that no leader lasts. Until the next change, the comings and goings of leaders are no news then. */
  isRestless = false;
  /** Whether there has been a leader before. */
  hadLeader = false;
  /** The latest of the {@link INDIRECT_CHANGES} that the user may have made. */
  #indirectSeq = -1;
  readonly #told = new Set<string>();
  /** The messages in flight that a step is about. */
  readonly #inFlight = new Map<number, { sentUs: number; arrivesUs: number }>();

  constructor(lookup: EventLookup, session: SessionView, servers?: number) {
    this.cluster = new Cluster(session, servers);
    this.changedSetting = (seq) => session.changedSetting(seq);
    this.lookup = lookup;
    this.loads = new Loads(lookup.scenario());
    this.script = new Script(lookup.scenario());
  }

  /** In free play, the events of one round of messages share a step. A prepared scenario may be about their order. */
  get oneRound(): Options {
    return this.script.isOpen ? { withinUs: ROUND_US } : {};
  }

  /** Whether a setting changes only for the sake of the user's write. The narration tells the write. */
  preparesWrite(traceEvent: TraceEvent): boolean {
    if (traceEvent.event.type !== 'SettingChanged' || !this.script.isOpen) return false;
    const name = this.changedSetting(traceEvent.seq)?.name ?? '';
    return FOR_REQUESTS.includes(name) && [...this.rest(traceEvent)].some(({ type }) => type === 'Invoked');
  }

  /** Adds a step, or adds these names to the last step if that has the same topic. */
  tell(
    { seq, atUs }: Pick<TraceEvent, 'seq' | 'atUs'>,
    kind: StepKind,
    names: readonly string[],
    say: Say,
    { topic, once, withinUs = TOGETHER_US }: Options = {},
  ): void {
    if (kind === 'incident') this.incidentUs = atUs;
    if (kind !== 'start' && this.script.isSteered(atUs)) return;
    const previous = this.steps.at(-1);
    // A command of the reader begins a step of its own, however soon it follows the one before. So does an event that interrupts a step.
    const isSeparate =
      previous && previous.atUs < atUs && (this.script.isByHand(atUs) || this.#isInterrupted(previous));
    const last = isSeparate ? undefined : previous;
    if (last?.kind === 'caption') {
      // A caption cannot have told a fault that comes after it.
      const isFault = kind === 'incident' && this.lookup.event(seq)?.cause === null;
      const silentUs = isFault || TURNING_POINTS.has(kind) ? SHORTEST_US - 1 : TOGETHER_US;
      if (atUs - last.atUs <= silentUs) return; // the author tells this moment
    }
    const joins =
      last !== undefined &&
      topic !== undefined &&
      last.topic === topic &&
      atUs - last.beganUs <= withinUs &&
      !names.some((name) => last.names.includes(name));
    if (once !== undefined && !this.isNew(once) && !joins) return;
    const all = joins ? [...last.names, ...names].sort(byName) : names;
    const {
      text,
      phrases,
      subject,
      aside: more = null,
      claims = [],
      explainedIn,
      way,
      actors = [],
      asideActors = [],
    } = say(all);
    // A server's disk and messages can still cause events after it has stopped.
    if (this.#isAnyStopped(actors)) return;
    const aside = more !== null && fits(text, more) && !this.#isAnyStopped(asideActors) ? more : null;
    const beganUs = joins ? last.beganUs : atUs;
    const step: OpenStep = {
      seq,
      atUs,
      untilUs: atUs,
      kind,
      text,
      phrases,
      subject,
      aside,
      claims,
      actors,
      asideActors: aside === null ? [] : asideActors,
      names: all,
      topic,
      beganUs,
    };
    if (explainedIn) step.explainedIn = explainedIn;
    if (way) step.way = way;
    if (seq === this.#indirectSeq) step.awaitsEffect = true;
    // Nor does a later event replace the step of such a command.
    const isSameMoment =
      last !== undefined && atUs - last.atUs < (this.script.isByHand(last.atUs) ? 1 : SHORTEST_US);
    const told = isSameMoment && !joins ? asOneStep(last, step) : step;
    if (told === last) return;
    if (joins || isSameMoment) this.steps.pop();
    const before = this.steps.at(-1);
    if (before) before.untilUs = atUs;
    this.steps.push(told);
  }

  /** Adds a caption of the author. It replaces what the narration would say about the same moment. */
  caption({ seq, atUs }: TraceEvent, caption: Caption): void {
    const last = this.steps.at(-1);
    if (last && last.kind !== 'caption' && !last.isSteered && atUs - last.atUs <= TOGETHER_US)
      this.steps.pop();
    // A caption has no claims of its own. It may speak of what has just gone, and of any server.
    const removed = this.#removals
      .splice(0)
      .flatMap((one) => (atUs - one.atUs <= RECENT_US ? one.claim : []));
    const claims =
      removed.length > 0 ? [...removed, mentions(...this.cluster.servers.map(({ name }) => name))] : [];
    this.add({ seq, atUs, kind: 'caption', ...caption, aside: null, claims });
  }

  /** Adds a step as it is, however soon it follows the last one. */
  add(step: Omit<NarrationStep, 'untilUs'>): void {
    const { atUs, kind } = step;
    const before = this.steps.at(-1);
    if (before) before.untilUs = atUs;
    // A caption lasts into the next step, which may be a `wait`.
    const isSteered = this.script.isSteered(kind === 'caption' ? atUs + 1 : atUs);
    this.steps.push({
      ...step,
      untilUs: atUs,
      names: [],
      topic: undefined,
      beganUs: atUs,
      ...(isSteered && { isSteered }),
    });
  }

  /** Whether this is asked for the first time. */
  isNew(what: string): boolean {
    const isNew = !this.#told.has(what);
    this.#told.add(what);
    return isNew;
  }

  /** Whether `isNew` has been asked for this. */
  hasTold(what: string): boolean {
    return this.#told.has(what);
  }

  /** Records that a step is about this message, so that the reader should see it travel. */
  watch(atUs: number, { message, arrivesUs }: Extract<Event, { type: 'Sent' }>): void {
    if (this.#inFlight.has(message)) return;
    const flight = { sentUs: atUs, arrivesUs };
    this.#inFlight.set(message, flight);
    this.flights.push(flight);
  }

  /** The message that led to an event. */
  packetOf({ cause }: TraceEvent): Packet | null {
    return packetOf(cause, this.lookup);
  }

  /** The other events of the same moment, after this one. */
  *rest({ seq, atUs }: TraceEvent): Generator<Event> {
    for (let next = seq + 1; ; next++) {
      const event = this.lookup.event(next);
      if (event?.atUs !== atUs) return;
      yield event.event;
    }
  }

  /** Follows the run. Must see every event before the steps about it are told. */
  apply(traceEvent: TraceEvent): void {
    this.cluster.apply(traceEvent);
    const { event, atUs } = traceEvent;
    const isStop = event.type === 'Crashed' || event.type === 'PoweredOff' || event.type === 'Paused';
    if (isStop) this.#withdrawActions(atUs);
    // The last step can still move to a later time, which leaves the one before it standing.
    for (const step of this.steps.slice(-2))
      if (
        step.expiresUs === undefined &&
        step.atUs < atUs &&
        ((isStop && this.#isInterrupted(step)) ||
          step.claims.some((claim) => endsClaim(event, claim, this.cluster)))
      )
        step.expiresUs = atUs;
    if (event.type === 'Noted' && event.note.type === 'Truncated' && !this.isRestless) {
      const names = [serverName(event.server)];
      this.#removals.push({ atUs, claim: { type: 'removed', names, entries: this.cluster.removed } });
    }
    if (event.type === 'Sent' && this.script.isSteered(atUs)) this.watch(atUs, event);
    if (CHANGES.has(event.type) && !this.preparesWrite(traceEvent)) {
      if (event.type === 'Healed' || event.type === 'LinkMended') this.healedUs = atUs;
      if (INDIRECT_CHANGES.has(event.type) && this.script.isByHand(atUs)) this.#indirectSeq = traceEvent.seq;
      this.changes += 1;
      this.isRestless = false;
    }
    if (event.type !== 'Delivered' && event.type !== 'Lost' && event.type !== 'Held') return;
    const flight = this.#inFlight.get(event.message);
    if (flight) flight.arrivesUs = atUs; // a message can be lost, held or delivered before its time
    this.#inFlight.delete(event.message);
  }

  #isAnyStopped(names: readonly string[] = []): boolean {
    return names.some((name) => this.cluster.isStopped(name));
  }

  #isInterrupted({ actors, asideActors }: Statement): boolean {
    return this.#isAnyStopped(actors) || this.#isAnyStopped(asideActors);
  }

  /** Takes back what a server was said to do in the instant in which it stops, because no picture shows it doing that. */
  #withdrawActions(atUs: number): void {
    const step = this.steps.at(-1);
    if (step?.atUs !== atUs) return;
    if (this.#isAnyStopped(step.actors)) this.steps.pop();
    else if (this.#isAnyStopped(step.asideActors)) {
      step.aside = null;
      step.asideActors = [];
      step.claims = [mentions(...subjectsOf(step.claims))]; // the aside may have had claims of its own
    }
  }
}

/** Tells two steps of one moment as one. If the second cannot be the aside of the first, returns the one that matters more. */
function asOneStep(last: OpenStep, next: OpenStep): OpenStep {
  const { kind, subject, text, seq, atUs } = next;
  if (text === last.text) return last;
  const asides =
    subject && subject.name === last.subject?.name ? [subject.withPronoun] : next.phrases?.clauses;
  const both = withNewAside(last, asides ?? []);
  const isViolation = kind === 'violation' && last.kind !== 'violation' && last.kind !== 'violating';
  if (
    fits(both.text, both.aside ?? '') &&
    (last.aside === null || (isViolation && last.kind !== 'answered'))
  ) {
    const later = atUs > last.atUs && { seq, atUs, untilUs: atUs }; // before that, the aside is not true yet
    const claims = [...overtaken(last.claims, next.claims), ...next.claims];
    const { expiresUs: _, ...earlier } = both;
    return {
      ...earlier,
      ...later,
      claims,
      asideActors: next.actors ?? [],
      explainedIn: last.explainedIn ?? next.explainedIn,
      kind: isViolation ? 'violating' : last.kind,
    };
  }
  return TURNING_POINTS.has(kind) && !TURNING_POINTS.has(last.kind) ? next : last;
}

/** The earlier claims of one moment. The picture shows only the later state of a server or client, so the earlier one is merely mentioned. */
function overtaken(earlier: readonly Claim[], later: readonly Claim[]): Claim[] {
  const changed = subjectsOf(later.filter(({ type }) => type !== 'mentions'));
  return earlier.map((claim) =>
    claim.type !== 'removed' && claim.names.some((name) => changed.includes(name))
      ? { type: 'mentions', names: claim.names }
      : claim,
  );
}
