// Tells what clients want, how their writes become committed, and what they learn. The first write is told in more detail. Requests
// that a client sends one after another are one step. After an incident, one request of a slow load is told, to show what has changed.

import type { Event, Operation, TraceEvent } from '../../generated/engine.ts';
import { clientName, list, serverName } from '../format.ts';
import { isRead, writtenValue } from '../operation.ts';
import { inWords } from './cluster.ts';
import type { Narration } from './narration.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

/** Requests that follow each other this quickly are one stream. */
const STREAM_US = 150_000;
/** If an entry is not committed after this time, something prevents it. */
const STUCK_US = 120_000;
/** An answer that takes longer than this is worth telling. */
const LATE_US = 300_000;

interface Request {
  readonly client: string;
  readonly operation: Operation;
  readonly atUs: number;
  readonly seq: number;
  readonly isOfLoad: boolean;
  /** Whether it continues a stream, so that it is not told. */
  readonly isRepetition: boolean;
  /** The latest write of its key that was confirmed before this request. */
  readonly confirmed: Request | null;
  /** The servers that were asked, the last one at the end. */
  readonly asked: string[];
  /** If the last one has refused: what it is not. */
  refusal: 'leader' | 'coordinator' | null;
  isCommitted: boolean;
  /** The event with which the client learned that it is done. */
  doneSeq: number | null;
}

/** A write whose entry is in a leader's log and not committed yet. */
interface OpenEntry {
  readonly request: Request;
  readonly leader: number;
  readonly index: number;
  readonly term: number;
  readonly atUs: number;
  isStuck: boolean;
}

/** What an operation does, after "to": `write x=1`. */
function wish(operation: Operation): string {
  const { key } = operation;
  if (isRead(operation)) return `read ${key}`;
  const value = writtenValue(operation);
  return value === null ? `delete ${key}` : `write ${key}=${value}`;
}

/** A write as the text of its log entry: `x=1`. */
function entryName(operation: Operation): string {
  const value = writtenValue(operation);
  return value === null ? `del ${operation.key}` : `${operation.key}=${value}`;
}

export class Operations {
  readonly #story: Narration;
  readonly #requests = new Map<number, Request>();
  /** The last request of each client. */
  readonly #last = new Map<number, Request>();
  /** The latest confirmed write of each key. */
  readonly #confirmed = new Map<string, Request>();
  #open: OpenEntry[] = [];
  /** The write that is told in detail. */
  #example: Request | null = null;
  #exampleEntry: OpenEntry | null = null;

  constructor(story: Narration) {
    this.#story = story;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    if (event.type === 'Invoked') this.#invoked(traceEvent, event);
    else if (event.type === 'Queued') this.#queued(traceEvent, event);
    else if (event.type === 'Sent') this.#sent(traceEvent, event);
    else if (event.type === 'Written') this.#appended(traceEvent, event.server);
    else if (event.type === 'Synced') this.#synced(traceEvent);
    else if (event.type === 'Committed') this.#committed(traceEvent, event);
    else if (event.type === 'Returned') this.#returned(traceEvent, event);
    const stuck = this.#open.find((entry) => !entry.isStuck && traceEvent.atUs - entry.atUs > STUCK_US);
    if (stuck) this.#stuck(traceEvent, stuck);
  }

  #invoked({ seq, atUs }: TraceEvent, { client, op, operation }: Of<'Invoked'>): void {
    const last = this.#last.get(client);
    const isOfLoad = this.#story.loads.claims(clientName(client), atUs);
    const isQuick =
      (isOfLoad || !this.#story.script.isOpen) &&
      last !== undefined &&
      atUs - last.atUs <= STREAM_US &&
      isRead(last.operation) === isRead(operation);
    const followsIncident = last?.isOfLoad === true && last.atUs < this.#story.incidentUs;
    const request: Request = {
      client: clientName(client),
      operation,
      atUs,
      seq,
      isOfLoad,
      isRepetition: isQuick || (isOfLoad && !followsIncident),
      confirmed: this.#confirmed.get(operation.key) ?? null,
      asked: [],
      refusal: null,
      isCommitted: false,
      doneSeq: null,
    };
    this.#requests.set(op, request);
    this.#last.set(client, request);
    if (!isRead(operation) && !isOfLoad) this.#example ??= request;
  }

  #queued(traceEvent: TraceEvent, { client, operation }: Of<'Queued'>): void {
    if (!this.#story.script.isByHand(traceEvent.atUs)) return;
    const name = clientName(client);
    this.#story.tell(traceEvent, 'requested', [], () => [
      `${name} will ${wish(operation)} after its earlier request.`,
    ]);
  }

  #sent(traceEvent: TraceEvent, event: Of<'Sent'>): void {
    const { packet } = event;
    if (packet.type === 'Request' || packet.type === 'Query') {
      const request = this.#requests.get(packet.op);
      if (request) this.#asked(traceEvent, event, request, serverName(packet.to));
    } else if (packet.type === 'Response') {
      const request = this.#requests.get(packet.op);
      if (!request) return;
      const { type } = packet.reply;
      request.refusal = type === 'NotLeader' ? 'leader' : type === 'NotCoordinator' ? 'coordinator' : null;
      if (!request.isRepetition) this.#story.watch(traceEvent.atUs, event);
    } else if (packet.type === 'Raft' && this.#isAboutOpenEntry(packet.message))
      this.#story.watch(traceEvent.atUs, event);
  }

  /** Whether a message carries or acknowledges the entry of a told write for the first time. */
  #isAboutOpenEntry({ from, to, body }: Extract<Of<'Sent'>['packet'], { type: 'Raft' }>['message']): boolean {
    const carries = (index: number): boolean =>
      body.type === 'AppendEntries'
        ? body.prevLogIndex < index && index <= body.prevLogIndex + body.entries.length
        : body.type === 'AppendEntriesReply' && body.success && body.index >= index;
    return this.#open.some(
      ({ index, term }) => carries(index) && this.#story.isNew(`${from} ${to} ${index} ${term}`),
    );
  }

  #asked(traceEvent: TraceEvent, event: Of<'Sent'>, request: Request, server: string): void {
    const { client, operation, asked, refusal } = request;
    request.refusal = null;
    const last = asked.at(-1);
    const isRepeated = asked.includes(server);
    asked.push(server);
    // After that, the client goes on in the same way.
    if (isRepeated || asked.length > (refusal === null ? 2 : 3)) return;
    if (request.isRepetition) {
      if (traceEvent.atUs === this.#story.incidentUs) return; // the incident has this moment, and the next request will do
      this.#story.tell(
        traceEvent,
        'requested',
        [client],
        (names) => [`${list(names)} ${names.length > 1 ? 'send' : 'sends'} one request after another.`],
        { topic: 'stream', once: `stream ${client}` },
      );
      return;
    }
    const givesUp = (next: Event): boolean => next.type === 'Returned' && clientName(next.client) === client;
    if ([...this.#story.rest(traceEvent)].some(givesUp)) return;
    this.#story.watch(traceEvent.atUs, event);
    const asks = `${client} asks ${server} to ${wish(operation)}.`;
    const before = this.#story.steps.at(-1);
    this.#story.tell(
      traceEvent,
      'requested',
      [client],
      (names) => {
        if (names.length === 2 && last === undefined && before?.kind === 'requested')
          return [before.text, asks];
        if (names.length > 1)
          return [`${list(names)} ${last === undefined ? 'send requests' : 'ask another server'}.`];
        const isStale = operation.type === 'Read' && operation.mode === 'stale';
        if (last === undefined)
          return [asks, isStale ? 'Any server may answer, even with a stale value.' : null];
        return [
          `${last} ${refusal === null ? 'has not answered' : `is not the ${refusal}`}, so ${client} asks ${server}.`,
        ];
      },
      { topic: last === undefined ? 'requested' : 'requested again' },
    );
  }

  /** A server has written something. If it is a leader and a request led to it, that is the entry of the request. */
  #appended(traceEvent: TraceEvent, id: number): void {
    const leader = this.#story.cluster.server(id);
    const packet = leader.role === 'leader' ? this.#story.packetOf(traceEvent) : null;
    const request = packet?.type === 'Request' ? this.#requests.get(packet.op) : undefined;
    if (!request || request.isRepetition || request.isCommitted || isRead(request.operation)) return;
    const index = leader.log.length - 1;
    const { atUs } = traceEvent;
    const entry: OpenEntry = { request, leader: id, index, term: leader.term, atUs, isStuck: false };
    this.#open.push(entry);
    if (request !== this.#example || this.#exampleEntry !== null) return;
    this.#exampleEntry = entry;
    this.#story.tell(traceEvent, 'appended', [leader.name], () => [
      `${leader.name} adds ${entryName(request.operation)} to its log and sends it on.`,
      'It is not committed yet.',
    ]);
  }

  /** Tells the example when a majority has it on disk. */
  #synced(traceEvent: TraceEvent): void {
    const entry = this.#exampleEntry;
    if (entry === null || !this.#open.includes(entry)) return;
    const { cluster } = this.#story;
    const holders = cluster.holders(entry.index, entry.term, true);
    const leader = serverName(entry.leader);
    const others = holders.filter((name) => name !== leader);
    if (others.length === 0 || !cluster.isMajority(holders) || !this.#story.isNew('written')) return;
    const [have, answer] = others.length > 1 ? ['have', 'are answering'] : ['has', 'is answering'];
    this.#story.tell(traceEvent, 'written', others, () => [
      `${list(others)} ${have} written ${entryName(entry.request.operation)} and ${answer}.`,
      holders.includes(leader)
        ? `With ${leader}, ${cluster.share(holders)}: a majority.`
        : `That is a majority, even without ${leader}.`,
    ]);
  }

  #committed(traceEvent: TraceEvent, { server: id, through }: Of<'Committed'>): void {
    const { cluster } = this.#story;
    const server = cluster.server(id);
    if (server.role !== 'leader') {
      this.#learned(traceEvent);
      return;
    }
    const done = this.#open.filter(({ index, term }) => index <= through && server.log[index]?.term === term);
    const last = done.at(-1);
    if (last === undefined) return;
    // A request that was sent twice can have two entries. The second one changes nothing.
    const requests = new Set(done.map(({ request }) => request));
    for (const request of requests) request.isCommitted = true;
    this.#open = this.#open.filter(({ request }) => !requests.has(request));
    const holders = cluster.holders(last.index, last.term, true);
    const names = done.map(({ request }) => entryName(request.operation));
    const answers = [...this.#story.rest(traceEvent)].flatMap((event) =>
      event.type === 'Sent' && event.packet.type === 'Response' ? [clientName(event.packet.to)] : [],
    );
    const aside = answers.length > 0 ? `${server.name} answers ${list(answers)}.` : null;
    this.#story.tell(
      traceEvent,
      'committed',
      names,
      (all) => {
        if (!cluster.isMajority(holders))
          return [
            `${server.name} commits ${list(all)} with ${cluster.share(holders)} copies on disk.`,
            cluster.failureOfDisk ?? (cluster.knowsAll ? 'A rule is off.' : null),
          ];
        const [are, them] = all.length > 1 ? ['are', 'them'] : ['is', 'it'];
        return [`${list(all)} ${are} committed: a majority has ${them} on disk.`, aside];
      },
      { topic: 'committed' },
    );
  }

  /** Tells when all servers know that the example is committed. */
  #learned(traceEvent: TraceEvent): void {
    const entry = this.#exampleEntry;
    if (entry === null || this.#open.includes(entry)) return;
    const { servers } = this.#story.cluster;
    const know = servers.filter(
      ({ isUp, commitIndex, log }) =>
        isUp && commitIndex >= entry.index && log[entry.index]?.term === entry.term,
    );
    if (know.length < servers.length) return;
    this.#story.tell(
      traceEvent,
      'learned',
      [],
      () => [
        `All ${inWords(servers.length)} servers know that ${entryName(entry.request.operation)} is committed.`,
        'The leader’s next message told the others.',
      ],
      { once: 'learned' },
    );
  }

  /** Tells why an entry is not committed. */
  #stuck(traceEvent: TraceEvent, entry: OpenEntry): void {
    entry.isStuck = true;
    const { cluster } = this.#story;
    const { name, isUp, role, term } = cluster.server(entry.leader);
    if (!isUp || role !== 'leader' || term !== entry.term) return;
    const holders = cluster.holders(entry.index, entry.term, true);
    this.#story.tell(
      traceEvent,
      'written',
      [entryName(entry.request.operation)],
      (names) => [
        `${name} cannot commit ${list(names)}.`,
        cluster.isMajority(holders)
          ? 'It has not heard from a majority.'
          : `${names.length > 1 ? 'They are' : 'It is'} on only ${cluster.share(holders)} disks.`,
      ],
      { topic: `${name} is stuck` },
    );
  }

  #returned(traceEvent: TraceEvent, { op, outcome }: Of<'Returned'>): void {
    const request = this.#requests.get(op);
    if (!request) return;
    const { client, operation, isRepetition, atUs } = request;
    const isWrite = !isRead(operation);
    if (!isWrite) this.#requests.delete(op);
    else if (outcome.type === 'Ok') {
      request.doneSeq = traceEvent.seq;
      this.#confirmed.set(operation.key, request);
    }
    const isLate = traceEvent.atUs - atUs > LATE_US;
    const isUsual = isWrite && outcome.type === 'Ok' && request !== this.#example && !isLate;
    if (isRepetition || (isUsual && operation.type !== 'LeaderWrite')) return;
    this.#story.tell(traceEvent, 'answered', [client], () => {
      if (outcome.type === 'Failed') return [`${client} learns that it could not ${wish(operation)}.`];
      if (outcome.type === 'Unknown')
        return [
          `${client} stops waiting for an answer.`,
          isWrite ? `It cannot know whether ${entryName(operation)} will be written.` : null,
        ];
      if (isWrite)
        return [
          `${client} has its answer: ${writtenValue(operation) === null ? `${operation.key} is deleted` : `${entryName(operation)} is written`}.`,
          operation.type === 'LeaderWrite' ? 'It did not wait for a majority.' : null,
        ];
      return [
        `${client} reads ${operation.key} and ${outcome.value === null ? 'finds no value' : `gets ${outcome.value}`}.`,
        this.#aboutRead(request, outcome.tag),
      ];
    });
  }

  /** What is special about the result of a read. `tag` is the write whose value it returned. */
  #aboutRead({ operation, confirmed, asked }: Request, tag: number | null): string | null {
    const source = tag === null ? undefined : this.#requests.get(tag);
    // It is old if its write was done before the confirmed one began, or if it knows of no write at all.
    const isOld = tag === null || (source?.doneSeq ?? Number.POSITIVE_INFINITY) < (confirmed?.seq ?? 0);
    if (confirmed !== null && isOld)
      return `That is stale: ${entryName(confirmed.operation)} was confirmed before.`;
    const isAlone = operation.type === 'Read' && operation.mode !== 'read-index';
    return isAlone ? `${asked.at(-1)} has answered without asking the others.` : null;
  }
}
