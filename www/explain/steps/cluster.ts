// Follows the servers through the events of a run, as far as the sentences of the steps need to know them.

import type {
  ConfigurationFrame,
  Event,
  Frame,
  Payload,
  Role,
  TraceEvent,
  Write,
} from '../../generated/engine.ts';
import type { PlacedEntry } from '../claims.ts';
import { serverName } from '../format.ts';
import { plainCommand } from '../message-names.ts';
import { currentConfiguration, isMajority, type Majority, majorities } from '../quorum.ts';

interface LogEntry {
  readonly term: number;
  /** `x=1`, `del x`, `no-op`, as in the picture. */
  readonly text: string;
}

export interface FollowedServer {
  readonly name: string;
  isUp: boolean;
  role: Role;
  /** The role before the current one. */
  lastRole: Role;
  term: number;
  /** The servers whose votes it has counted in this term. */
  votes: Set<string>;
  /** By index. The first entry has index 1; entries that a snapshot covers may be missing. */
  log: LogEntry[];
  commitIndex: number;
  /** The last entry that is on its disk. */
  syncedIndex: number;
  /** The members of the cluster, as far as it knows. */
  configuration: ConfigurationFrame;
  /** For each write since the last restart: the last index of the log after it. */
  writes: number[];
}

/** These entries of a server's log. Of a long run, a story knows only the last ones. */
export const entriesOf = ({ log }: FollowedServer, from: number, through: number): PlacedEntry[] =>
  log.slice(from, through + 1).flatMap((entry, i) => ({ ...entry, index: from + i }));

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
export const inWords = (n: number): string => NUMBERS[n] ?? String(n);

/** How many of the voters are counted: `two of five`. */
export const shareOf = (sets: readonly Majority[]): string =>
  sets.map(({ counted, voters }) => `${inWords(counted.length)} of ${inWords(voters.length)}`).join(' and ');

export type Groups = readonly (readonly string[])[];

/** What the entries without a command are called. */
const NAMES: Readonly<Record<string, string>> = { noop: 'no-op', configuration: 'a configuration' };

/** What a log entry contains, in as few characters as possible. */
function entryText(payload: Payload): string {
  if (payload.type !== 'command') return NAMES[payload.type] ?? '';
  return plainCommand(payload.text).replace(/^put /, '');
}

export class Cluster {
  servers: readonly FollowedServer[] = [];
  /** The configuration of the latest leader. */
  configuration: ConfigurationFrame = { voters: [], outgoing: [], learners: [] };
  /** Only Raft needs majorities. */
  isRaft = true;
  #firstConfiguration = this.configuration;
  /** What has happened to data on disks that Raft does not survive. */
  failureOfDisk: string | null = null;
  /** The groups of the partition. */
  groups: Groups = [];
  /** The groups before the latest change. */
  lastGroups: Groups = [];
  /** Whether it has followed the run from its start. */
  knowsAll = true;
  /** By index: the term of the entry that was committed there first, if that is known. */
  readonly #committed: (number | undefined)[] = [0];

  /** Follows the run from this moment on. Of the logs, it knows only what the frame has. */
  resume(frame: Frame): void {
    this.knowsAll = false;
    this.isRaft = frame.protocol === 'raft';
    this.groups = frame.groups ?? [];
    this.configuration = currentConfiguration(frame);
    this.servers = frame.servers.map((server) => {
      const { id, up, role, term, votes, commitIndex, syncedIndex, lastIndex } = server;
      const log = new Array<LogEntry>(lastIndex + 1);
      for (const cell of server.log)
        log[cell.index] = { term: cell.term, text: NAMES[cell.kind] ?? cell.text };
      const configuration = up ? server.configuration : this.configuration;
      const known = { role, term, log, commitIndex, syncedIndex, configuration };
      return { ...known, name: id, isUp: up, lastRole: role, votes: new Set(votes), writes: [] };
    });
    for (const server of this.servers) this.#commit(server, server.commitIndex);
  }

  server(id: number): FollowedServer {
    const server = this.servers[id - 1];
    if (server === undefined) throw new Error(`There is no server ${id}.`);
    return server;
  }

  /** Whether these servers are a majority of the voters; during joint consensus, of both sets of voters. */
  isMajority(names: readonly string[]): boolean {
    return isMajority(majorities(this.configuration, names));
  }

  /** Whether these servers can elect a leader and commit entries. Each goes by the members that it knows. */
  canDecide(names: readonly string[]): boolean {
    return this.servers.some(
      ({ name, configuration }) => names.includes(name) && isMajority(majorities(configuration, names)),
    );
  }

  /** How many of the voters these servers are: `two of five`. */
  share(names: readonly string[]): string {
    return shareOf(majorities(this.configuration, names));
  }

  /** The running servers that no split separates from this server or client. */
  reachedBy(name: string): FollowedServer[] {
    const sideOf = (one: string) => this.groups.find((group) => group.includes(one));
    const own = sideOf(name);
    return this.servers.filter((one) => one.isUp && (!own || (sideOf(one.name) ?? own) === own));
  }

  /** Whether it is certain that no server has committed this entry. */
  wasNeverCommitted(index: number, term: number): boolean {
    return index >= this.#committed.length || (this.#committed[index] ?? term) !== term;
  }

  /** The servers whose logs contain an entry, on disk or not. */
  holders(index: number, term: number, onDisk: boolean): string[] {
    return this.servers
      .filter(({ log, syncedIndex }) => log[index]?.term === term && (!onDisk || syncedIndex >= index))
      .map(({ name }) => name);
  }

  apply({ event }: TraceEvent): void {
    switch (event.type) {
      case 'Began':
        this.#begin(event);
        break;
      case 'ProtocolChosen':
        this.isRaft = event.protocol === 'raft';
        break;
      case 'Partitioned':
      case 'Healed':
        this.lastGroups = this.groups;
        this.groups = event.type === 'Healed' ? [] : event.groups;
        break;
      case 'Crashed':
        this.server(event.server).isUp = false;
        break;
      case 'PoweredOff': {
        const server = this.server(event.server);
        server.isUp = false;
        // What was written later is lost.
        const last = (server.writes[event.through] ?? server.syncedIndex) + event.entries;
        server.log.length = Math.min(server.log.length, last + 1);
        break;
      }
      case 'Wiped': {
        this.failureOfDisk = 'A disk was wiped.';
        const configuration = this.#firstConfiguration;
        Object.assign(this.server(event.server), { term: 0, log: [{ term: 0, text: '' }], configuration });
        break;
      }
      case 'BackupRestored': {
        this.failureOfDisk = 'A disk is an older copy of itself.';
        const configuration = this.#firstConfiguration;
        const server = this.server(event.server);
        Object.assign(server, { term: 0, log: [{ term: 0, text: '' }], configuration });
        write(server, event.write);
        break;
      }
      case 'BeganWith': {
        const server = this.server(event.server);
        write(server, event.write);
        server.term = event.write.hardState?.term ?? 0;
        server.syncedIndex = server.log.length - 1;
        break;
      }
      case 'Restarted': {
        const server = this.server(event.server);
        Object.assign(server, { isUp: true, role: 'follower', votes: new Set(), writes: [], commitIndex: 0 });
        server.syncedIndex = server.log.length - 1;
        break;
      }
      case 'Written':
        write(this.server(event.server), event.write);
        break;
      case 'SyncClaimed':
        this.failureOfDisk = 'A disk has lied.';
        break;
      case 'SyncPostponed':
        this.failureOfDisk = 'Servers rely on copies that are not synced.';
        break;
      case 'Synced': {
        const server = this.server(event.server);
        // The first sync after a restart is about writes of the process before.
        const index = server.writes[event.through] ?? server.syncedIndex;
        server.syncedIndex = Math.min(index, server.log.length - 1);
        break;
      }
      case 'Committed':
      case 'Restored':
        this.#commit(this.server(event.server), event.through);
        break;
      case 'Noted':
        this.#note(this.server(event.server), event.note);
        break;
    }
  }

  #commit(server: FollowedServer, through: number): void {
    server.commitIndex = through;
    const committed = this.#committed;
    while (committed.length <= through) committed.push(server.log[committed.length]?.term);
  }

  #begin({ servers, voters }: Extract<Event, { type: 'Began' }>): void {
    const names = Array.from({ length: servers }, (_, i) => serverName(i + 1));
    this.configuration = { voters: names.slice(0, voters), outgoing: [], learners: [] };
    this.#firstConfiguration = this.configuration;
    this.servers = names.map((name) => ({
      name,
      isUp: true,
      role: 'follower',
      lastRole: 'follower',
      term: 0,
      votes: new Set(),
      log: [{ term: 0, text: '' }],
      commitIndex: 0,
      syncedIndex: 0,
      configuration: this.configuration,
      writes: [],
    }));
  }

  #note(server: FollowedServer, note: Extract<Event, { type: 'Noted' }>['note']): void {
    if (note.type === 'VoteCounted') server.votes.add(serverName(note.voter));
    if (note.type === 'ConfigurationChanged') {
      const { voters, outgoing, learners } = note.configuration;
      server.configuration = {
        voters: voters.map(serverName),
        outgoing: outgoing.map(serverName),
        learners: learners.map(serverName),
      };
    }
    if (note.type === 'Became') {
      if (note.term !== server.term) server.votes = new Set();
      Object.assign(server, { lastRole: server.role, role: note.role, term: note.term });
    }
    if (server.role === 'leader') this.configuration = server.configuration;
  }
}

function write(server: FollowedServer, { id, hardState, append, snapshot }: Write): void {
  if (!server.isUp && hardState) server.term = hardState.term; // the operator changes the disk of a stopped server
  if (append) {
    server.log.length = append.first;
    for (const { term, payload } of append.entries) server.log.push({ term, text: entryText(payload) });
    server.syncedIndex = Math.min(server.syncedIndex, append.first - 1);
  }
  if (snapshot && server.log.length <= snapshot.lastIndex) server.log.length = snapshot.lastIndex + 1;
  server.writes[id] = server.log.length - 1;
}
