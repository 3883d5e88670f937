// Asks the engine about the cluster just after the event that a narration is reading, and keeps each answer until an event outdates it.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type {
  CommitReason,
  EntryCopies,
  Event,
  Majority,
  Reach,
  ServerRole,
  TraceEvent,
} from '../../../generated/engine.ts';
import type { PlacedEntry } from '../claims.ts';
import { isServer, serverName, serverNumber } from '../format.ts';
import { phraseOf } from '../phrases.ts';
import { entriesRemovedAt } from '../placed-entries.ts';
import { reachOf } from '../quorum.ts';

export type Groups = readonly (readonly string[])[];

/** What has happened to data on disks that Raft does not survive. */
const DISK_FAILURES: Partial<Record<Event['type'], Phrase>> = {
  Wiped: phraseOf('a disk was wiped'),
  BackupRestored: phraseOf('a disk was restored from an older backup'),
  SyncClaimed: phraseOf('a disk has lied'),
  SyncPostponed: phraseOf('servers rely on copies that are not synced'),
};

export class Cluster {
  /** Only Raft needs majorities. */
  readonly isRaft: boolean;
  failureOfDisk: Phrase | null = null;
  /** The groups of the partition. */
  groups: Groups = [];
  /** The groups before the latest change. */
  lastGroups: Groups = [];
  /** Whether the narration has followed the run from its start. */
  knowsAll = true;
  /** If the event stops a server or changes its role: the server as it was. */
  previous: ServerRole | null = null;
  /** If the event truncates a log: the entries that it removes. */
  removed: readonly PlacedEntry[] = [];
  /** The servers whose process is paused. */
  readonly paused = new Set<string>();
  readonly #session: SessionView;
  /** The event after the one that is being read. */
  #seq = 0;
  readonly #servers: (ServerRole | null)[];
  #sides: readonly Reach[] | null = null;

  /** `servers` is their number where the narration begins. */
  constructor(session: SessionView, servers = session.scenario().servers) {
    const { protocol } = session.scenario();
    this.#session = session;
    this.isRaft = protocol === 'raft';
    this.#servers = new Array(servers).fill(null);
  }

  get servers(): ServerRole[] {
    return this.#servers.map((_, i) => this.server(i + 1));
  }

  server(id: number): ServerRole {
    const server = this.#servers[id - 1] ?? this.#session.roleAt(this.#seq, id);
    if (server === null) throw new Error(`There is no server ${id}.`);
    this.#servers[id - 1] = server;
    return server;
  }

  /** Whether this is a server that is down or paused. */
  isStopped(name: string): boolean {
    return isServer(name) && (this.paused.has(name) || !this.server(serverNumber(name)).isUp);
  }

  /** How many of the voters these servers are, by the configuration of one server, or else by the current one. */
  count(names: readonly string[], knownTo?: string): Majority[] {
    return this.#session.majoritiesAt(
      this.#seq,
      Uint32Array.from(names, serverNumber),
      knownTo ? serverNumber(knownTo) : 0,
    );
  }

  /** Whether these servers can elect a leader. Each goes by the members that it knows. */
  canElect(names: readonly string[]): boolean {
    return this.#session.canElectAt(this.#seq, Uint32Array.from(names, serverNumber));
  }

  /** Whether a server that stops at this time has been removed from the cluster. */
  stopsAsRemoved(name: string, atUs: number): boolean {
    return this.#session.lanes(atUs, atUs).spans.some(({ server, removed }) => server === name && removed);
  }

  /** The side of the split on which a server or client is. */
  sideOf(name: string): Reach {
    this.#sides ??= this.#session.sidesAt(this.#seq);
    return reachOf(this.#sides, name);
  }

  /** The running servers on that side. */
  reachedBy(name: string): ServerRole[] {
    const { unreachable } = this.sideOf(name);
    return this.servers.filter((server) => !unreachable.includes(server.name));
  }

  copies({ index, term }: Omit<PlacedEntry, 'text'>): EntryCopies {
    return this.#session.copiesAt(this.#seq, index, term);
  }

  wasCommitted({ index, term }: PlacedEntry): boolean {
    return this.#session.wasCommittedAt(this.#seq, index, term);
  }

  /** `null` if the leader does not have the entry. */
  whyCommitted(leader: number, { index, term }: Omit<PlacedEntry, 'text'>): CommitReason | null {
    return this.#session.whyCommittedAt(this.#seq, leader, index, term);
  }

  /** Moves past an event. What the event erases is asked for first, because the engine is slow to go back. */
  apply({ seq, event }: TraceEvent): void {
    this.#seq = seq;
    this.failureOfDisk = DISK_FAILURES[event.type] ?? this.failureOfDisk;
    if (event.type === 'Paused') this.paused.add(serverName(event.server));
    if (event.type === 'Resumed' || event.type === 'Restarted') this.paused.delete(serverName(event.server));
    switch (event.type) {
      case 'Partitioned':
      case 'Healed':
        this.lastGroups = this.groups;
        this.groups = event.type === 'Healed' ? [] : event.groups;
        this.#sides = null;
        break;
      case 'ServersAdded':
        while (this.#servers.length < event.servers) this.#servers.push(null);
        this.#sides = null;
        break;
      case 'ClientsAdded':
        this.#sides = null;
        break;
      case 'Crashed':
      case 'PoweredOff':
      case 'Restarted':
      case 'Wiped':
      case 'BackupRestored':
      case 'BeganWith':
        this.#forget(event.server);
        this.#sides = null;
        break;
      case 'Noted': {
        const { note, server } = event;
        if (note.type === 'Became' || note.type === 'VoteCounted') this.#forget(server);
        if (note.type === 'ConfigurationChanged') this.#sides = null;
        if (note.type === 'Truncated')
          this.removed = entriesRemovedAt(this.#session, seq, server, note.from, note.through);
        break;
      }
    }
    this.#seq = seq + 1;
  }

  #forget(id: number): void {
    this.previous = this.server(id);
    this.#servers[id - 1] = null;
  }
}
