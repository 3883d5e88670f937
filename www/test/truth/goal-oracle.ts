// Decides the conditions of a goal from the trace alone. It shares no code with the judge, and asks the engine nothing but the events.
// It keeps each server's log from index 1, and learns what a snapshot contains from the server that took or sent it.

import type { Entry, Event, Role, TraceEvent, Write } from '../../generated/engine.ts';

interface Stored {
  readonly term: number;
  readonly log: readonly Entry[];
  readonly hasSnapshot: boolean;
}

export interface OracleServer extends Stored {
  readonly isUp: boolean;
  readonly role: Role;
  /** The applied value of each key. */
  readonly state: ReadonlyMap<string, string>;
}

/** The state after all events of one time. */
export interface OracleMoment {
  readonly atUs: number;
  readonly servers: readonly OracleServer[];
  /** Writes such as `x=1`, since the run began. */
  readonly acknowledged: readonly string[];
  /** How often each has happened since the run began. */
  readonly truncations: number;
  readonly snapshotsSent: number;
}

const EMPTY: Stored = { term: 0, log: [], hasSnapshot: false };

export function writeOf({ payload }: Entry): string | undefined {
  return payload.type === 'command' ? /put (\S+=\S+)/.exec(payload.text)?.[1] : undefined;
}

/** `covered` are the entries in the write's snapshot, if it has one. */
interface PendingWrite {
  readonly write: Write;
  readonly covered: readonly Entry[];
}

function withWrite(
  before: Stored,
  { write: { hardState, snapshot, append }, covered }: PendingWrite,
): Stored {
  let { log } = before;
  if (snapshot) {
    const continues = log[snapshot.lastIndex - 1]?.term === snapshot.lastTerm;
    log = [...covered, ...(continues ? log.slice(snapshot.lastIndex) : [])];
  }
  if (append) log = [...log.slice(0, append.first - 1), ...append.entries];
  return { term: hardState?.term ?? before.term, log, hasSnapshot: before.hasSnapshot || snapshot !== null };
}

class Machine {
  isUp = true;
  role: Role = 'follower';
  state = new Map<string, string>();
  synced = EMPTY;
  pending: PendingWrite[] = [];
  /** The entries of the snapshot that the server got last. `null` if it was told to take its own since. */
  received: readonly Entry[] | null = null;

  get stored(): Stored {
    return this.pending.reduce(withWrite, this.synced);
  }

  sync(through: number): void {
    while (this.pending[0] && this.pending[0].write.id <= through) {
      this.synced = withWrite(this.synced, this.pending[0]);
      this.pending.shift();
    }
  }

  stop(): void {
    this.isUp = false;
    this.role = 'follower';
    this.state = new Map();
  }

  apply(entries: readonly Entry[]): void {
    this.state = new Map(this.state);
    for (const entry of entries) {
      const [key, value] = writeOf(entry)?.split('=') ?? [];
      if (key && value) this.state.set(key, value);
    }
  }

  observe(event: Event): void {
    switch (event.type) {
      case 'BeganWith':
        this.synced = withWrite(EMPTY, { write: event.write, covered: [] });
        break;
      case 'Written': {
        const covered = (this.received ?? this.stored.log).slice(0, event.write.snapshot?.lastIndex ?? 0);
        this.pending.push({ write: event.write, covered });
        break;
      }
      case 'Synced':
        this.sync(event.through);
        break;
      case 'PoweredOff':
        if (event.entries > 0) throw new Error('The oracle does not model torn writes.');
        this.sync(event.through);
        this.pending = [];
        this.stop();
        break;
      case 'Crashed':
        this.stop();
        break;
      case 'Wiped':
        this.synced = EMPTY;
        this.pending = [];
        break;
      case 'Restarted':
        this.isUp = true;
        break;
      case 'Ordered':
        if (event.order.type === 'Snapshot') this.received = null;
        break;
      case 'Noted':
        if (event.note.type === 'Became') this.role = event.note.role;
        break;
      case 'Restored':
        this.state = new Map();
        this.apply(this.stored.log.slice(0, event.through));
        break;
      case 'Applied':
        this.apply(this.stored.log.slice(event.index - 1, event.index));
        break;
    }
  }
}

/** One moment for each time that has events. */
export function momentsOf(events: readonly TraceEvent[], servers: number): OracleMoment[] {
  const machines = Array.from({ length: servers }, () => new Machine());
  const snapshots = new Map<number, { to: number; log: readonly Entry[] }>();
  const writes = new Map<number, string>();
  const moments: OracleMoment[] = [];
  let acknowledged: readonly string[] = [];
  let truncations = 0;
  for (const [i, { atUs, event }] of events.entries()) {
    if ('server' in event) machines[event.server - 1]?.observe(event);
    if (event.type === 'Noted' && event.note.type === 'Truncated') truncations++;
    if (event.type === 'Sent' && event.packet.type === 'Raft') {
      const { from, to, body } = event.packet.message;
      if (body.type === 'InstallSnapshot')
        snapshots.set(event.message, { to, log: machines[from - 1]?.stored.log ?? [] });
    }
    const snapshot = event.type === 'Delivered' ? snapshots.get(event.message) : undefined;
    const receiver = snapshot && machines[snapshot.to - 1];
    if (receiver) receiver.received = snapshot.log;
    if (event.type === 'Invoked' && event.operation.type === 'Put')
      writes.set(event.op, `${event.operation.key}=${event.operation.value}`);
    const write = event.type === 'Returned' && event.outcome.type === 'Ok' && writes.get(event.op);
    if (write) acknowledged = [...acknowledged, write];

    if (events[i + 1]?.atUs === atUs) continue;
    const states = machines.map(({ stored, isUp, role, state }) => ({
      ...stored,
      isUp,
      role,
      state,
    }));
    moments.push({ atUs, servers: states, acknowledged, truncations, snapshotsSent: snapshots.size });
  }
  return moments;
}

/** `null` if neither the condition nor its `not` holds. `start` is the puzzle's position. */
export function decide(condition: string, now: OracleMoment, start: OracleMoment): boolean | null {
  const [name, value = '', amount = ''] = condition.split(' ');
  const fits = (n: number, count: string) =>
    count.endsWith('+') ? n >= Number(count.slice(0, -1)) : n === Number(count);
  const has = (write: string) => (server: OracleServer) =>
    server.log.some((entry) => writeOf(entry) === write);
  const named = now.servers.filter((_, i) => condition.split(' on ')[1]?.includes(`S${i + 1}`));
  const leaders = now.servers.filter(({ role }) => role === 'leader');
  switch (name) {
    case 'copies':
      return fits(now.servers.filter(has(value)).length, amount);
    case 'entry':
      return named.every(has(value));
    case 'some': // `some entry x=1`
      return now.servers.filter(({ isUp }) => isUp).some(has(amount));
    case 'log':
      return named.every(({ log }) =>
        condition.startsWith(`log ${log.map(({ term }) => term).join(' ') || 'empty'} on`),
      );
    case 'lost-write':
      return now.acknowledged.some((write) => !now.servers.some(has(write)));
    case 'written':
      return now.acknowledged.length > start.acknowledged.length;
    case 'state': {
      const [key = '', wanted] = value.split('=');
      return named.every(({ isUp }) => isUp) ? named.every(({ state }) => state.get(key) === wanted) : null;
    }
    case 'snapshot': // `snapshot 1+`
      return named.every(({ hasSnapshot }) => hasSnapshot);
    case 'leaders':
      return fits(leaders.length, value);
    case 'role':
      return named.every(({ isUp, role }) => isUp && role === value);
    case 'term':
      return named.every(({ term }) => fits(term, value));
    case 'crashed':
      return fits(now.servers.filter(({ isUp }) => !isUp).length, value);
    case 'seen':
      return value === 'Truncated'
        ? now.truncations > start.truncations
        : now.snapshotsSent > start.snapshotsSent;
  }
  throw new Error(`The oracle does not know “${condition}”.`);
}
