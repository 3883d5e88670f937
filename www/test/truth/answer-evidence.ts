// What the oracle of the brief answer knows: the trace up to a position, and the traces of runs that go on from there.

import { editScenario, type Session } from '../../base/engine/engine.ts';
import type {
  Configuration,
  Event,
  Message,
  Operation,
  Outcome,
  TraceEvent,
} from '../../generated/engine.ts';
import { ENGINE } from '../engine.ts';
import { isMajority, TracedCluster, type TracedEntry, type TracedServer } from './traced-cluster.ts';

/** The instant at which a leader stopped working, or at which a winner went down before it had begun to. */
export interface LeaderStop {
  readonly leader: number;
  readonly term: number;
  readonly events: readonly TraceEvent[];
  readonly reachesMajority: boolean;
  readonly hasUnsyncedWrites: boolean;
}

export interface TracedOperation {
  readonly op: number;
  readonly client: number;
  readonly operation: Operation;
  readonly seq: number;
  end?: { readonly seq: number; readonly outcome: Outcome };
}

export interface TracedCommit {
  readonly leader: number;
  readonly term: number;
  /** The servers that had synced the entry. */
  readonly synced: readonly number[];
  readonly configurations: readonly Configuration[];
  /** The term of the last entry that was committed with it. */
  readonly lastTerm: number;
}

/** One run, read up to its playhead. */
export class TracedRun {
  readonly cluster = new TracedCluster();
  readonly events: TraceEvent[] = [];
  readonly wins: { seq: number; server: number; term: number }[] = [];
  readonly stops: LeaderStop[] = [];
  readonly operations: TracedOperation[] = [];
  /** For each committed entry, from index 1. */
  readonly commits: TracedCommit[] = [];
  /** The operations that any log has ever had. */
  readonly appended = new Set<number>();
  /** The outages that have ended, without the time for which the timers were held. */
  leaderlessUs = 0;
  hasForcedElection = false;
  /** The configuration of the last working leader. */
  lastConfiguration: Configuration | undefined;
  #instant: TraceEvent[] = [];
  #incumbent: { id: number; term: number; works: boolean } | undefined;
  #outageFromUs: number | undefined;
  readonly #formerConfigurations = new Map<number, Configuration>();

  readOn(session: Session): void {
    const end = session.seq();
    while (this.events.length < end)
      for (const traced of session.events(this.events.length, Math.min(512, end - this.events.length))) {
        if (traced.atUs !== this.#instant[0]?.atUs) this.#closeInstant();
        this.#follow(traced);
      }
    this.#closeInstant();
  }

  /** The message whose arrival has caused an event. */
  messageBehind({ cause }: TraceEvent): Message | undefined {
    const earlier = this.events[cause ?? -1];
    if (earlier?.event.type === 'Delivered' || earlier?.event.type === 'Duplicated')
      return this.messageBehind(earlier);
    return earlier?.event.type === 'Sent' && earlier.event.packet.type === 'Raft'
      ? earlier.event.packet.message
      : undefined;
  }

  /** The messages of Raft that a server has sent. */
  sentBy(id: number): (Message & { atUs: number })[] {
    const sent = [];
    for (const { event, atUs } of this.events)
      if (event.type === 'Sent' && event.packet.type === 'Raft' && event.packet.message.from === id)
        sent.push({ ...event.packet.message, atUs });
    return sent;
  }

  #follow(traced: TraceEvent): void {
    const { event, seq, cause } = traced;
    const { cluster } = this;
    this.events.push(traced);
    this.#instant.push(traced);
    if (event.type === 'Noted' && event.note.type === 'ConfigurationChanged')
      this.#formerConfigurations.set(event.server, cluster.server(event.server).configuration);
    cluster.apply(traced);
    if (event.type === 'Invoked') this.operations[event.op] = { ...event, seq };
    if (event.type === 'Returned') (this.operations[event.op] as TracedOperation).end = { seq, ...event };
    if (event.type === 'Written')
      for (const { op } of cluster.server(event.server).log) this.appended.add(op ?? -1);
    if (event.type === 'Committed') this.#noteCommits(cluster.server(event.server));
    if (event.type === 'Noted' && event.note.type === 'Became' && event.note.role === 'leader')
      this.wins.push({ seq, server: event.server, term: event.note.term });
    if (event.type === 'TimerFired' && event.timer === 'election' && cause === null && this.lastConfiguration)
      this.hasForcedElection = true;
  }

  #noteCommits({ id, term, configuration }: TracedServer): void {
    const { committed, servers } = this.cluster;
    const configurations = [configuration, this.#formerConfigurations.get(id) ?? configuration];
    for (let place = this.commits.length; place < committed.length; place++) {
      const synced = servers.filter(({ syncedLog }) => syncedLog[place]?.term === committed[place]?.term);
      const lastTerm = committed.at(-1)?.term ?? 0;
      this.commits.push({ leader: id, term, synced: synced.map((one) => one.id), configurations, lastTerm });
    }
  }

  #closeInstant(): void {
    const events = this.#instant;
    const [first] = events;
    if (!first) return;
    this.#instant = [];
    const { cluster } = this;
    const working = cluster.workingLeader();
    const before = this.#incumbent;
    if (before && (working?.id !== before.id || working.term !== before.term)) {
      const { runs, role, configuration, unsynced } = cluster.server(before.id);
      if (before.works || !runs)
        this.stops.push({
          leader: before.id,
          term: before.term,
          events,
          reachesMajority: isMajority(configuration, (id) => cluster.reaches(before.id, id)),
          hasUnsyncedWrites: unsynced.length > 0,
        });
      if (before.works || !runs || role !== 'leader') this.#incumbent = undefined;
    }
    const win = this.wins.at(-1);
    if (win && win.seq >= first.seq) this.#incumbent = { id: win.server, term: win.term, works: false };
    if (working) {
      this.#incumbent = { id: working.id, term: working.term, works: true };
      this.lastConfiguration = working.configuration;
    }
    if (!working && !cluster.isSteered && this.lastConfiguration) this.#outageFromUs ??= first.atUs;
    else if (this.#outageFromUs !== undefined) {
      this.leaderlessUs += first.atUs - this.#outageFromUs;
      this.#outageFromUs = undefined;
    }
  }
}

/** The positions use C1 and C2. */
const PROBER = 'C3';
const PROBE_EVERY_US = 150_000;
const PROBES = 20;

/** A run that goes on from the position with the timers running, while a client of its own writes to every leader. */
export class Continuation extends TracedRun {
  readonly #firstSeq: number;

  constructor(
    timedText: string,
    past: TracedRun,
    atUs: number,
    commands: readonly string[],
    probes = PROBES,
  ) {
    super();
    const session = ENGINE.open(timedText);
    session.seek(atUs);
    this.#firstSeq = past.events.length;
    if (session.seq() !== this.#firstSeq) throw new Error('The continuation has another past.');
    const stalls = past.cluster.servers.filter((one) => one.isStalled && hasLongStall(past, one.id));
    const lasting = commands.includes('heal') ? [] : stalls.map(({ id }) => `stall S${id} 1h`);
    const release = past.cluster.isSteered ? ['steer off'] : [];
    session.command(['clients 3', ...lasting, ...commands, ...release].join('\n'));
    for (let probe = 0; probe < probes; probe++) {
      this.readOn(session);
      for (const { id, role } of this.cluster.servers)
        if (role === 'leader') session.command(`${PROBER} put probe=${probe} via S${id} within 20ms`);
      session.seek(session.atUs() + PROBE_EVERY_US);
    }
    this.readOn(session);
    session.free();
  }

  /** The elections that were won after the position. */
  get newWins(): TracedRun['wins'] {
    return this.wins.filter(({ seq }) => seq >= this.#firstSeq);
  }

  /** The commits of probes by the leaders that had appended them, with the probe's number. */
  get probeCommits(): (TracedCommit & { probe: number })[] {
    const found = [];
    for (const [place, { command, term }] of this.cluster.committed.entries()) {
      const [probe, commit] = [/probe=(\d+)/.exec(command)?.[1], this.commits[place]];
      if (probe !== undefined && commit?.term === term) found.push({ ...commit, probe: Number(probe) });
    }
    return found;
  }
}

/** The page counts a stall of at least an election timeout as a fault that lasts. */
function hasLongStall({ events }: TracedRun, id: number): boolean {
  let totalUs = 0;
  for (const { event } of events) {
    if (!('server' in event) || event.server !== id) continue;
    if (event.type === 'DiskStalled') totalUs += event.byUs;
    if (['Synced', 'Crashed', 'PoweredOff'].includes(event.type)) totalUs = 0;
  }
  return totalUs >= 150_000;
}

export class Evidence {
  readonly past = new TracedRun();
  readonly #timedText: string;
  readonly #atUs: number;
  readonly #continuations = new Map<string, Continuation>();

  /** The position is at the playhead. The run must have the default timeouts. */
  constructor(session: Session) {
    this.past.readOn(session);
    this.#atUs = session.atUs();
    const script = session
      .scenario()
      .script.filter(({ atUs, command }) => atUs <= this.#atUs && command.type !== 'end');
    this.#timedText = editScenario(session.text(), { script });
  }

  /** The present faults last, unless the commands end them. */
  after(commands: readonly string[] = [], probes?: number): Continuation {
    const key = String([commands, probes]);
    const known =
      this.#continuations.get(key) ??
      new Continuation(this.#timedText, this.past, this.#atUs, commands, probes);
    this.#continuations.set(key, known);
    return known;
  }

  /** The continuations in which a write's fate must hold: as things are, after all repairs, and after a crash of everything first. */
  endings(): Continuation[] {
    const all = this.past.cluster.servers.map(({ id }) => `S${id}`).join(' ');
    const repairs = ['heal', `resume ${all}`, `restart ${all}`];
    return [this.after(), this.after(repairs), this.after([`power-off ${all}`, ...repairs])];
  }
}

/** The writes of a log that take effect. The servers skip a request unless it is its session's newest (thesis 6.3). */
export function effectiveWrites(log: readonly TracedEntry[]): number[] {
  const newest = new Map<string, number>();
  const writes: number[] = [];
  for (const { command, op } of log) {
    const [session = ''] = command.split('.');
    if (op === null || op <= (newest.get(session) ?? -1)) continue;
    newest.set(session, op);
    if (command.includes(' put ')) writes.push(op);
  }
  return writes;
}

export const isEventOf = (id: number, type: Event['type']) => (traced: TraceEvent) =>
  traced.event.type === type && 'server' in traced.event && traced.event.server === id;
