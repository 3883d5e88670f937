// The state of a cluster, worked out from the raw events of its trace. The oracles use it, so it shares no code with the page or the engine.

import type { Configuration, Event, Note, Role, TraceEvent, Write } from '../../generated/engine.ts';

export interface TracedEntry {
  readonly term: number;
  /** A client's command, such as `C1.7 put x=1`. */
  readonly command: string;
  readonly op: number | null;
}

export class TracedServer {
  readonly id: number;
  isUp = true;
  isPaused = false;
  role: Role = 'follower';
  term = 0;
  follows = 0;
  configuration: Configuration;
  /** From index 1, including the entries that a snapshot has replaced. */
  log: TracedEntry[] = [];
  syncedLog: TracedEntry[] = [];
  unsynced: Write[] = [];
  applied = 0;
  isStalled = false;

  constructor(id: number, configuration: Configuration) {
    [this.id, this.configuration] = [id, configuration];
  }

  get runs(): boolean {
    return this.isUp && !this.isPaused;
  }
}

export const voterLists = ({ voters, outgoing }: Configuration): number[][] =>
  outgoing.length > 0 ? [voters, outgoing] : [voters];

export const isMajority = (configuration: Configuration, counts: (id: number) => boolean): boolean =>
  voterLists(configuration).every((list) => 2 * list.filter(counts).length > list.length);

export class TracedCluster {
  readonly servers: TracedServer[] = [];
  /** Each entry as the first server to commit it had it. */
  readonly committed: TracedEntry[] = [];
  isSteered = false;
  /** A trace has the setting `loss` only as text, so the caller says which links lose every message. */
  isDeadLink: (from: string, to: string) => boolean = () => false;
  readonly #cuts = new Set<string>();
  #groups: readonly string[][] = [];
  #initial: Configuration = { voters: [], outgoing: [], learners: [] };

  server(id: number): TracedServer {
    return this.servers[id - 1] as TracedServer;
  }

  apply({ event }: TraceEvent): void {
    if (event.type === 'Began') this.#initial.voters = Array.from({ length: event.voters }, (_, i) => i + 1);
    if (event.type === 'Began' || event.type === 'ServersAdded')
      while (this.servers.length < event.servers)
        this.servers.push(new TracedServer(this.servers.length + 1, this.#initial));
    if (event.type === 'Steered') this.isSteered = event.on;
    if (event.type === 'Partitioned') this.#groups = event.groups;
    if (event.type === 'LinkCut') this.#cuts.add(event.from + event.to);
    if (event.type === 'LinkMended') this.#cuts.delete(event.from + event.to);
    if (event.type === 'Healed') {
      this.#groups = [];
      this.#cuts.clear();
    }
    if ('server' in event) this.#applyToServer(this.server(event.server), event);
  }

  passes(from: number, to: number): boolean {
    const [sender, receiver] = [`S${from}`, `S${to}`];
    const [one, other] = [sender, receiver].map((name) => this.#groups.find((group) => group.includes(name)));
    const isSplit = one && other && one !== other;
    return (
      from === to || !(isSplit || this.#cuts.has(sender + receiver) || this.isDeadLink(sender, receiver))
    );
  }

  /** Whether the other server runs, and messages pass in both directions. */
  reaches(id: number, other: number): boolean {
    return this.server(other).runs && this.passes(id, other) && this.passes(other, id);
  }

  /** The leader of the highest term that a majority follows and reaches. A new voter that does not know of its vote yet counts as a follower. */
  workingLeader(): TracedServer | undefined {
    let best: TracedServer | undefined;
    for (const leader of this.servers) {
      if (!leader.runs || leader.role !== 'leader' || leader.term <= (best?.term ?? 0)) continue;
      const supports = (id: number) => {
        const { follows, configuration, term } = this.server(id);
        const isNew = !voterLists(configuration).flat().includes(id) && term <= leader.term;
        return (follows === leader.id || isNew) && this.reaches(leader.id, id);
      };
      if (isMajority(leader.configuration, supports)) best = leader;
    }
    return best;
  }

  #applyToServer(server: TracedServer, event: Event): void {
    switch (event.type) {
      case 'PoweredOff':
        this.#powerOff(server, event.through, event.entries);
        break;
      case 'Crashed':
        this.#stop(server);
        break;
      case 'Restarted':
        [server.isUp, server.configuration] = [true, this.#initial];
        break;
      case 'Paused':
      case 'Resumed':
        server.isPaused = event.type === 'Paused';
        break;
      case 'Wiped':
        [server.log, server.syncedLog, server.unsynced] = [[], [], []];
        break;
      case 'BeganWith':
      case 'BackupRestored':
        server.log = [];
        this.#write(server.log, event.write);
        [server.syncedLog, server.unsynced] = [[...server.log], []];
        break;
      case 'Written':
        this.#write(server.log, event.write);
        server.unsynced.push(event.write);
        break;
      case 'Synced':
        this.#sync(server, event.through);
        break;
      case 'DiskStalled':
        server.isStalled = true;
        break;
      case 'Committed':
        this.committed.push(...server.log.slice(this.committed.length, event.through));
        break;
      case 'Applied':
        server.applied = event.index;
        break;
      case 'Restored':
        server.applied = event.through;
        break;
      case 'Noted':
        this.#note(server, event.note);
        break;
    }
  }

  #stop(server: TracedServer): void {
    Object.assign(server, { isUp: false, isPaused: false, isStalled: false });
    Object.assign(server, { role: 'follower', follows: 0, applied: 0 });
  }

  /** The disk keeps the writes up to `through`, and so many entries of the next one. */
  #powerOff(server: TracedServer, through: number, count: number): void {
    this.#sync(server, through);
    const [torn] = server.unsynced;
    if (torn?.append && count > 0) {
      const append = { ...torn.append, entries: torn.append.entries.slice(0, count) };
      this.#write(server.syncedLog, { ...torn, append });
    }
    [server.log, server.unsynced] = [[...server.syncedLog], []];
    this.#stop(server);
  }

  #note(server: TracedServer, note: Note): void {
    if (note.type === 'LeaderKnown') server.follows = note.leader;
    if (note.type === 'ConfigurationChanged') server.configuration = note.configuration;
    if (note.type !== 'Became') return;
    [server.role, server.term] = [note.role, note.term];
    server.follows = note.role === 'leader' ? server.id : 0;
  }

  #sync(server: TracedServer, through: number): void {
    for (const write of server.unsynced) if (write.id <= through) this.#write(server.syncedLog, write);
    server.unsynced = server.unsynced.filter(({ id }) => id > through);
    server.isStalled = false;
  }

  #write(log: TracedEntry[], { snapshot, append }: Write): void {
    if (snapshot && log[snapshot.lastIndex - 1]?.term !== snapshot.lastTerm) {
      log.length = 0;
      for (let i = 0; i < snapshot.lastIndex; i++)
        log.push(this.committed[i] ?? { term: snapshot.lastTerm, command: '', op: null });
    }
    if (!append) return;
    log.length = append.first - 1;
    for (const { term, payload } of append.entries) {
      const command = payload.type === 'command' ? payload.text : '';
      const op = /C\d+\.(\d+)/.exec(command)?.[1];
      log.push({ term, command, op: op === undefined ? null : Number(op) });
    }
  }
}
