// The questions that the oracle of the brief answer asks of its traces. answer-clauses.ts says which sentence needs which.

import type { Configuration, TraceEvent } from '../../generated/engine.ts';
import { type Evidence, effectiveWrites, type LeaderStop, type TracedOperation } from './answer-evidence.ts';
import { type TracedServer, voterLists } from './traced-cluster.ts';

export const idsIn = (words = ''): number[] =>
  Array.from(words.matchAll(/[SC](\d+)/g), ([, id]) => Number(id));
export const idOf = (words?: string): number => idsIn(words)[0] ?? 0;
export const isVoter = ({ id }: TracedServer, configuration: Configuration): boolean =>
  voterLists(configuration).flat().includes(id);

/** Reads the sentences of one line in order, because "it" is the write that was named last. */
export class Reader {
  readonly evidence: Evidence;
  readonly past: Evidence['past'];
  readonly cluster: Evidence['past']['cluster'];
  it: TracedOperation | undefined;

  constructor(evidence: Evidence) {
    [this.evidence, this.past, this.cluster] = [evidence, evidence.past, evidence.past.cluster];
  }

  /** Each write of the positions has a value of its own. */
  write(name?: string): TracedOperation {
    if (name !== undefined)
      this.it = this.past.operations.findLast(
        (one) => one && 'value' in one.operation && `${one.operation.key}=${one.operation.value}` === name,
      );
    if (!this.it) throw new Error(`No client has written ${name}.`);
    return this.it;
  }

  writes(names: string): TracedOperation[] {
    return (names.match(/\w+=\d+/g) ?? []).map((name) => this.write(name));
  }

  /** The last stop, if it is this leader's. */
  stopOf(name?: string): LeaderStop | undefined {
    const stop = this.past.stops.at(-1);
    return stop?.leader === idOf(name) ? stop : undefined;
  }

  /** The event with which the leader of the last stop gave up its role. */
  stepDownOf(name?: string): TraceEvent | undefined {
    const stop = this.stopOf(name);
    const isChange = ({ event }: TraceEvent) =>
      'server' in event &&
      event.server === stop?.leader &&
      (event.type === 'Restarted' || (event.type === 'Noted' && event.note.type === 'Became'));
    return stop && this.past.events.slice(stop.events[0]?.seq).find(isChange);
  }

  /** Servers disagree on the configuration while nobody leads. */
  configurations(): Configuration[] {
    const leader = this.cluster.workingLeader();
    if (leader) return [leader.configuration];
    const last = this.past.lastConfiguration;
    return [...(last ? [last] : []), ...this.cluster.servers.map(({ configuration }) => configuration)];
  }

  /** Whether some list of voters has this size, and so many of its servers count. */
  hasCount(count?: string, size?: string, counts: (server: TracedServer) => boolean = () => true): boolean {
    const known = [
      ...this.configurations(),
      ...this.cluster.servers.map(({ configuration }) => configuration),
    ];
    const fits = (list: number[]) =>
      list.length === Number(size) &&
      list.filter((id) => counts(this.cluster.server(id))).length === Number(count);
    return known.flatMap(voterLists).some(fits);
  }

  leads(name?: string): boolean {
    const { runs, role } = this.cluster.server(idOf(name));
    return runs && role === 'leader';
  }

  isAcknowledged = ({ end }: TracedOperation): boolean => end?.outcome.type === 'Ok';
  isCommitted = ({ op }: TracedOperation): boolean => effectiveWrites(this.cluster.committed).includes(op);
  holders = ({ op }: TracedOperation): TracedServer[] =>
    this.cluster.servers.filter(({ log }) => log.some((entry) => entry.op === op));

  isSafe = (write: TracedOperation): boolean =>
    this.evidence
      .endings()
      .every(
        ({ cluster, probeCommits }) =>
          probeCommits.length === 0 || effectiveWrites(cluster.committed).includes(write.op),
      );

  /** A request that the client sends after the position is a new attempt, which may succeed. */
  isDoomed = (write: TracedOperation): boolean =>
    this.evidence.endings().every(({ cluster, events }) => {
      const isRetry = ({ event }: TraceEvent) =>
        event.type === 'Sent' && event.packet.type === 'Request' && event.packet.op === write.op;
      return (
        events.slice(this.past.events.length).some(isRetry) ||
        !effectiveWrites(cluster.committed).includes(write.op)
      );
    });

  isUndecided = (write: TracedOperation): boolean => {
    const hasSynced = ({ syncedLog }: TracedServer) => syncedLog.some(({ op }) => op === write.op);
    const { servers } = this.cluster;
    return (
      !this.isCommitted(write) &&
      (this.holders(write).length > 0 || servers.some(hasSynced)) &&
      !servers.every(hasSynced)
    );
  };

  commitOf({ op }: TracedOperation) {
    const place = this.cluster.committed.findIndex((entry) => entry.op === op);
    const commit = this.past.commits[place];
    return commit && { ...commit, entryTerm: this.cluster.committed[place]?.term };
  }

  /** The leader of the highest term. */
  latestLeader(): TracedServer | undefined {
    return this.cluster.servers.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0];
  }

  /** Whether the first new leader that commits is one of these, and there is one. `null` stands for any server. */
  isSucceededBy(names: string | null, crashed?: string): boolean {
    const commands = crashed ? [`crash ${crashed}`] : [];
    const { newWins, probeCommits } = this.evidence.after(commands);
    const [first] = newWins;
    const hasCommitted = probeCommits.some(({ term }) => term === first?.term);
    if (names !== null && first && hasCommitted) return idsIn(names).includes(first.server);
    return first !== undefined || this.evidence.after(commands, 100).newWins.length > 0;
  }

  hasSuccessor(crashed?: string): boolean {
    const { newWins, probeCommits } = this.evidence.after(crashed ? [`crash ${crashed}`] : []);
    return probeCommits.some(({ term }) => newWins.some((win) => win.term === term));
  }

  /** The write whose value a local read of this key returns. */
  storedAt({ applied }: TracedServer, key: string): TracedOperation | undefined {
    const writes = effectiveWrites(this.cluster.committed.slice(0, applied)).map(
      (op) => this.past.operations[op],
    );
    return writes.findLast((write) => write?.operation.key === key);
  }

  /** `value` is `x=1` or `no value for x`. */
  returns(server: TracedServer, value: string): boolean {
    const key = keyOf(value);
    return (
      server.runs && this.storedAt(server, key) === (value.includes('=') ? this.write(value) : undefined)
    );
  }

  /** Whether a write to the key began after the source of the value had ended, and was acknowledged before an event. */
  isStale(key: string, source: TracedOperation | undefined, beforeSeq = Infinity): boolean {
    if (source && !this.isAcknowledged(source)) return false;
    return this.past.operations.some(
      (one) =>
        'value' in one.operation &&
        one.operation.key === key &&
        one.seq > (source?.end?.seq ?? -1) &&
        this.isAcknowledged(one) &&
        (one.end?.seq ?? Infinity) < beforeSeq,
    );
  }

  /** The running servers, without those that have no data, and those that wait for a stalled disk. */
  answering(): TracedServer[] {
    const isBlocked = ({ isStalled, unsynced }: TracedServer) => isStalled && unsynced.length > 0;
    return this.cluster.servers.filter((one) => one.runs && one.log.length > 0 && !isBlocked(one));
  }

  lastRead(client?: string): TracedOperation | undefined {
    const read = this.past.operations.findLast((one) => one && !('value' in one.operation));
    return read?.client === idOf(client) ? read : undefined;
  }
}

export const keyOf = (value: string): string => value.replace('no value for ', '').split('=')[0] ?? '';
