// Follows the events since a step of a lesson began, for conditions that depend on more than the current state.

import type { Event, Frame, NodeId, Operation, TraceEvent } from '../../generated/engine.ts';

/** A write of a client that has ended. */
export interface EndedWrite {
  /** The pair that a put stores, such as `x=1`; `null` for a deletion. */
  readonly pair: string | null;
  readonly outcome: 'Ok' | 'Failed' | 'Unknown';
  readonly tookUs: number;
  /** How many servers were unavailable when it ended. */
  readonly unavailable: number;
}

export class Since {
  /** The names of the events, each also with its server: `Truncated`, `Truncated S5`. */
  readonly names = new Set<string>();
  /** The writes that began and ended. */
  readonly writes: EndedWrite[] = [];
  /** For each server that asked for pre-votes: the term in which it last did so. */
  readonly preVoteTerms = new Map<string, number>();
  /** The entries that servers have removed from their logs. */
  readonly removals: { readonly server: string; readonly from: number; readonly through: number }[] = [];
  /** The latest term that had a leader. */
  leaderTerm: number;
  /** The index of the latest configuration in a log. */
  configurationIndex = 0;
  /** The number of the first event that may have taken entries from a log. */
  firstRemoval: number | null = null;
  readonly #servers: readonly string[];
  readonly #stopped: Set<string>;
  #groups: readonly (readonly string[])[] | null;
  readonly #running = new Map<number, { readonly operation: Operation; readonly atUs: number }>();

  /** `start` is the state in which the step began. */
  constructor({ servers, groups }: Frame) {
    this.#servers = servers.map(({ id }) => id);
    this.#stopped = new Set(servers.filter(({ up, paused }) => !up || paused).map(({ id }) => id));
    this.#groups = groups;
    this.leaderTerm = Math.max(0, ...servers.filter(({ role }) => role === 'leader').map(({ term }) => term));
  }

  add({ seq, event, atUs }: TraceEvent): void {
    for (const name of eventNames(event)) this.names.add(name);
    if (this.names.has('Truncated') || event.type === 'PoweredOff') this.firstRemoval ??= seq;
    switch (event.type) {
      case 'Invoked':
        this.#running.set(event.op, { operation: event.operation, atUs });
        break;
      case 'Returned':
        this.#returned(event.op, event.outcome.type, atUs);
        break;
      case 'Noted':
        if (event.note.type === 'Became' && event.note.role === 'leader')
          this.leaderTerm = Math.max(this.leaderTerm, event.note.term);
        if (event.note.type === 'Truncated')
          this.removals.push({
            server: nameOf(event.server),
            from: event.note.from,
            through: event.note.through,
          });
        if (event.note.type === 'ConfigurationChanged')
          this.configurationIndex = Math.max(this.configurationIndex, event.note.index);
        break;
      case 'Sent':
        if (event.packet.type === 'Raft' && event.packet.message.body.type === 'PreVote')
          this.preVoteTerms.set(nameOf(event.packet.message.from), event.packet.message.term);
        break;
      default:
        this.#followFaults(event);
    }
  }

  #followFaults(event: Event): void {
    switch (event.type) {
      case 'Crashed':
      case 'PoweredOff':
      case 'Paused':
        this.#stopped.add(nameOf(event.server));
        break;
      case 'Restarted':
      case 'Resumed':
        this.#stopped.delete(nameOf(event.server));
        break;
      case 'Partitioned':
        this.#groups = event.groups;
        break;
      case 'Healed':
        this.#groups = null;
    }
  }

  #returned(op: number, outcome: EndedWrite['outcome'], atUs: number): void {
    const begun = this.#running.get(op);
    this.#running.delete(op);
    if (!begun || begun.operation.type === 'Get' || begun.operation.type === 'Read') return;
    const { operation } = begun;
    this.writes.push({
      pair: 'value' in operation && operation.value !== null ? `${operation.key}=${operation.value}` : null,
      outcome,
      tookUs: atUs - begun.atUs,
      unavailable: this.unavailable(),
    });
  }

  /** How many servers are down, paused, or not in the largest part of a partitioned network. */
  unavailable(): number {
    const running = this.#servers.filter((id) => !this.#stopped.has(id));
    const groups = this.#groups ?? [this.#servers];
    const isInNoGroup = (id: string) => !groups.some((group) => group.includes(id)); // it reaches all groups
    const parts = groups.map((group) => running.filter((id) => group.includes(id) || isInNoGroup(id)).length);
    return this.#servers.length - Math.max(...parts);
  }
}

const nameOf = (server: NodeId): string => `S${server}`;

/** The names of an event in the clause `seen`: its type, its note, and the kind of the message that it sends. */
export function eventNames(event: Event): string[] {
  const names: string[] = [event.type];
  let actor = 'server' in event ? nameOf(event.server) : '';
  if (event.type === 'Noted' || event.type === 'TwoPhaseNoted') names.push(event.note.type);
  if (event.type === 'Sent') {
    const { name, from } = messageOf(event);
    names.push(name);
    actor = from;
  }
  return actor === '' ? names : names.flatMap((name) => [name, `${name} ${actor}`]);
}

/** The kind and the sender of the message that an event sends. */
function messageOf({ packet }: Extract<Event, { type: 'Sent' }>): { name: string; from: string } {
  if (packet.type === 'Raft' || packet.type === 'TwoPhase')
    return { name: packet.message.body.type, from: nameOf(packet.message.from) };
  return {
    name: packet.type,
    from: packet.type === 'Response' || packet.type === 'Forwarded' ? nameOf(packet.from) : `C${packet.from}`,
  };
}
