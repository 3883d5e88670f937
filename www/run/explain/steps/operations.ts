// Tells what clients want, how their writes become committed, and what they learn. The first write is told in more detail. Requests
// that a client sends one after another are one step. After an incident, one request of a slow load is told, to show what has changed.

import { settingValue } from '../../../base/engine/settings.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { translatable } from '../../../base/translations/t.ts';
import type { Event, Frame, Outcome, TraceEvent, WordedOperation } from '../../../generated/engine.ts';
import { narrated } from '../caption.ts';
import { type Claim, mentions, type Statement } from '../claims.ts';
import { committedClause } from '../commit-reasons.ts';
import { clientName, serverName, verb } from '../format.ts';
import { isRead, operationLabel, queuedOperation, writtenValue } from '../operation.ts';
import { listOf, named, phraseOf, verbatim } from '../phrases.ts';
import { isMajority } from '../quorum.ts';
import { hasSlowDisk, NOTICEABLE_US } from '../server-health.ts';
import { type StaleCause, staleCause } from '../stale-answer.ts';
import { staleSentence } from '../stale-sentence.ts';
import { allServersOf, namesOf, numberOf, sentence, shareOf, stateSentence } from '../wording.ts';
import type { NarrationWriter } from './narration.ts';
import { unsynced, waitsForOwnDisk } from './own-disk.ts';
import { answerSentence, labelOf, SEVERAL_RESULTS, wish } from './request-words.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

/** Requests that follow each other this quickly are one stream. */
const STREAM_US = 150_000;
/** If an entry is not committed after this time, something prevents it. */
const STUCK_US = 120_000;
/** An answer that takes longer than this is worth telling. */
const LATE_US = 300_000;
/** A sentence lists at most this many writes that are stuck. */
const MOST_LISTED = 3;

interface Request {
  readonly client: string;
  readonly operation: WordedOperation;
  readonly atUs: number;
  readonly seq: number;
  readonly isOfLoad: boolean;
  /** Whether it continues a stream, so that it is not told. */
  readonly isRepetition: boolean;
  /** The latest write of its key that was confirmed before this request. */
  readonly confirmed: Request | null;
  /** The servers that were asked, the last one at the end. */
  readonly asked: string[];
  /** Whether the first of them reached a majority at that time. Only known for requests that are told. */
  hadMajority?: boolean;
  isCommitted: boolean;
  /** The event with which the client learned that it is done. */
  doneSeq: number | null;
  /** Why the answer to a read would be old, if its server gave it without asking the others. */
  staleCause: StaleCause | null;
}

/** A write whose entry is in a leader's log and not committed yet. */
interface OpenEntry {
  readonly request: Request;
  readonly leader: number;
  readonly index: number;
  readonly term: number;
  readonly atUs: number;
  /** Since when it has waited for the followers, or else for the leader's disk. */
  sinceUs: number;
  /** Whether the leader sends it only from its disk, which does not have it yet. */
  isUnsent: boolean;
  isStuck: boolean;
  /** The followers that have refused a message of the leader since, because their logs did not match. */
  readonly refusedBy: Set<string>;
}

export class Operations {
  readonly #narration: NarrationWriter;
  readonly #requests = new Map<number, Request>();
  /** The client of each operation that has not ended. */
  readonly #unanswered = new Map<number, string>();
  /** The last request of each client. */
  readonly #last = new Map<number, Request>();
  /** The latest confirmed write of each key. */
  readonly #confirmed = new Map<string, Request>();
  #open: OpenEntry[] = [];
  /** The write that is told in detail. */
  #example: Request | null = null;
  #exampleEntry: OpenEntry | null = null;

  /** `from` is the first frame of a narration that begins in the middle of a run. */
  constructor(narration: NarrationWriter, from?: Frame) {
    this.#narration = narration;
    for (const { id, current } of from?.clients ?? []) if (current) this.#unanswered.set(current.op, id);
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    if (event.type === 'Invoked') this.#invoked(traceEvent, event);
    else if (event.type === 'Queued') this.#queued(traceEvent, event);
    else if (event.type === 'Sent') this.#sent(traceEvent, event);
    else if (event.type === 'Written') this.#appended(traceEvent, event);
    else if (event.type === 'Synced') this.#synced(traceEvent, event);
    else if (event.type === 'Committed') this.#committed(traceEvent, event);
    else if (event.type === 'Returned') this.#returned(traceEvent, event);
    else if (event.type === 'Noted') this.#noted(event);
    const stuck = this.#open.find((entry) => !entry.isStuck && traceEvent.atUs - entry.sinceUs > STUCK_US);
    if (stuck) this.#stuck(traceEvent, stuck);
  }

  #noted({ server, note }: Of<'Noted'>): void {
    if (note.type !== 'AppendRefused' || note.because.type === 'StaleTerm') return;
    for (const { leader, refusedBy } of this.#open)
      if (leader === note.leader) refusedBy.add(serverName(server));
  }

  #invoked({ seq, atUs }: TraceEvent, { client, op, operation }: Of<'Invoked'>): void {
    const last = this.#last.get(client);
    const isOfLoad = this.#narration.loads.claims(clientName(client), atUs);
    const isQuick =
      (isOfLoad || !this.#narration.script.isOpen) &&
      last !== undefined &&
      atUs - last.atUs <= STREAM_US &&
      isRead(last.operation) === isRead(operation);
    const followsIncident = last?.isOfLoad === true && last.atUs < this.#narration.incidentUs;
    const request: Request = {
      client: clientName(client),
      operation: this.#narration.lookup.operation(op) ?? operation,
      atUs,
      seq,
      isOfLoad,
      isRepetition: isQuick || (isOfLoad && !followsIncident),
      confirmed: this.#confirmed.get(operation.key) ?? null,
      asked: [],
      isCommitted: false,
      doneSeq: null,
      staleCause: null,
    };
    this.#requests.set(op, request);
    this.#unanswered.set(op, request.client);
    this.#last.set(client, request);
    if (!isRead(operation) && !isOfLoad) this.#example ??= request;
  }

  #queued(traceEvent: TraceEvent, event: Of<'Queued'>): void {
    if (!this.#narration.script.isByHand(traceEvent.atUs)) return;
    const name = clientName(event.client);
    const operation = queuedOperation(event, traceEvent.atUs, this.#narration.lookup);
    this.#narration.tell(traceEvent, 'requested', [], () => ({
      ...narrated(phraseOf('# will # after its earlier request', named(name), wish(operation))),
      claims: [mentions(name)],
    }));
  }

  #sent(traceEvent: TraceEvent, event: Of<'Sent'>): void {
    const { packet } = event;
    if (packet.type === 'Request' || packet.type === 'Query') {
      const request = this.#requests.get(packet.op);
      if (request) this.#asked(traceEvent, event, request, serverName(packet.to));
    } else if (packet.type === 'Response') {
      const request = this.#requests.get(packet.op);
      if (!request || request.isRepetition) return;
      this.#narration.watch(traceEvent.atUs, event);
      request.staleCause = this.#staleCause(traceEvent, serverName(packet.from));
    } else if (packet.type === 'Forwarded' && 'op' in packet.packet) {
      const request = this.#requests.get(packet.packet.op);
      if (request && !request.isRepetition) this.#narration.watch(traceEvent.atUs, event);
    } else if (packet.type === 'Raft' && this.#isAboutOpenEntry(packet.message))
      this.#narration.watch(traceEvent.atUs, event);
  }

  #staleCause(response: TraceEvent, server: string): StaleCause | null {
    const query = this.#narration.packetOf(response);
    if (query?.type !== 'Query') return null;
    const { servers, groups } = this.#narration.cluster;
    const standing = servers.map(({ name, isUp, role, term }) => ({ id: name, up: isUp, role, term }));
    return staleCause(server, query.mode, { servers: standing, groups }, (ids) =>
      isMajority(this.#narration.cluster.count(ids, server)),
    );
  }

  /** Whether a message carries or acknowledges the entry of a told write for the first time. */
  #isAboutOpenEntry({ from, to, body }: Extract<Of<'Sent'>['packet'], { type: 'Raft' }>['message']): boolean {
    const carries = (index: number): boolean =>
      body.type === 'AppendEntries'
        ? body.prevLogIndex < index && index <= body.prevLogIndex + body.entries.length
        : body.type === 'AppendEntriesReply' && body.success && body.index >= index;
    return this.#open.some(
      ({ index, term }) => carries(index) && this.#narration.isNew(`${from} ${to} ${index} ${term}`),
    );
  }

  #asked(traceEvent: TraceEvent, event: Of<'Sent'>, request: Request, server: string): void {
    const { client, operation, asked } = request;
    const isAgain = asked.length > 0;
    const givesUp = (next: Event): boolean => next.type === 'Returned' && clientName(next.client) === client;
    if (request.isRepetition) this.#stream(traceEvent, client);
    else if ([...this.#narration.rest(traceEvent)].some(givesUp)) return;
    else if (isAgain) this.#askedAgain(traceEvent, event, request, server);
    else {
      this.#narration.watch(traceEvent.atUs, event);
      request.hadMajority = this.#narration.cluster.sideOf(server).canCommit;
      const asks = phraseOf('# asks # to #', named(client), named(server), wish(operation));
      const before = this.#narration.steps.at(-1);
      const say = (names: readonly string[]): Statement => {
        const claims = [...(names.length > 1 ? (before?.claims ?? []) : []), waits(client), mentions(server)];
        if (names.length > 2) return { ...narrated(phraseOf('# send requests', namesOf(names))), claims };
        const [first] = before?.phrases?.clauses ?? [];
        if (names.length > 1 && first) return { ...narrated(first, asks), claims };
        return { ...sentence([client], asks, this.#aboutRequest(request, server)), claims };
      };
      const kind = isRead(operation) ? 'readRequested' : 'requested';
      this.#narration.tell(traceEvent, kind, [client], say, { topic: 'requested' });
    }
    asked.push(server);
  }

  /** What the user should know when a client first asks. */
  #aboutRequest({ client, operation, atUs }: Request, server: string): Phrase | null {
    const { cluster, script } = this.#narration;
    if (operation.type === 'Read' && operation.mode === 'stale')
      return phraseOf('any server may answer, even with a stale value');
    if (!cluster.isRaft || !script.isByHand(atUs) || isRead(operation)) return null;
    if (settingValue(script.settingsAt(atUs), 'client-retry') !== 'never') return null;
    const leaders = cluster.servers.filter(({ isUp, role }) => isUp && role === 'leader');
    if (leaders.length === 0) return phraseOf('but there is no leader to accept it');
    const { unreachable } = cluster.sideOf(client);
    if (leaders.every(({ name }) => unreachable.includes(name))) return phraseOf('but it reaches no leader');
    return leaders.some(({ name }) => name === server)
      ? null
      : phraseOf('but # is not the leader', named(server));
  }

  #stream(traceEvent: TraceEvent, client: string): void {
    if (traceEvent.atUs === this.#narration.incidentUs) return; // the incident has this moment, and the next request will do
    const say = (names: readonly string[]): Statement => ({
      ...sentence(
        names,
        phraseOf(
          verb(names, '# sends one request after another', '# send one request after another'),
          namesOf(names),
        ),
      ),
      claims: [mentions(...names)],
    });
    this.#narration.tell(traceEvent, 'requested', [client], say, {
      topic: 'stream',
      once: `stream ${client}`,
    });
  }

  /** A client tries one server after another. The narration is about its request: that it has to wait, and that it finds a leader. */
  #askedAgain(traceEvent: TraceEvent, event: Of<'Sent'>, request: Request, server: string): void {
    const { cluster, isRestless } = this.#narration;
    const { client, operation, asked, seq } = request;
    const leaders = cluster
      .reachedBy(client)
      .filter(({ role, name }) => (cluster.isRaft ? role === 'leader' : name === 'S1'))
      .map(({ name }) => name);
    const hasIt =
      server === asked.at(-1) ||
      this.#open.some((entry) => entry.request === request && serverName(entry.leader) === server);
    const tell = (once: string, clause: Phrase, ...others: string[]) => {
      if (!this.#narration.isNew(`${seq} ${once}`)) return;
      this.#narration.watch(traceEvent.atUs, event);
      const claims = [waits(client), mentions(...others)];
      this.#narration.tell(traceEvent, 'requested', [client], () => ({
        ...sentence([client], clause),
        claims,
      }));
    };
    const boss = phraseOf(cluster.isRaft ? 'leader' : 'coordinator');
    if (leaders.length === 0)
      tell('waits', phraseOf('# finds no #, so it cannot # yet', named(client), boss, wish(operation)));
    else if (leaders.includes(server) && !hasIt && !isRestless)
      tell(
        server,
        phraseOf('# finds the # #, and asks it to #', named(client), boss, named(server), wish(operation)),
        server,
      );
  }

  /** A server has written something. If it is a leader and a request led to it, that is the entry of the request. */
  #appended(traceEvent: TraceEvent, { server: id, write: { append } }: Of<'Written'>): void {
    if (append === null) return;
    const leader = this.#narration.cluster.server(id);
    const arrived = leader.role === 'leader' ? this.#narration.packetOf(traceEvent) : null;
    const packet = arrived?.type === 'Forwarded' ? arrived.packet : arrived;
    const request = packet?.type === 'Request' ? this.#requests.get(packet.op) : undefined;
    if (!request || request.isRepetition || request.isCommitted || isRead(request.operation)) return;
    const index = append.first + append.entries.length - 1;
    const { atUs } = traceEvent;
    const settings = this.#narration.script.settingsAt(atUs);
    const entry: OpenEntry = {
      request,
      leader: id,
      index,
      term: leader.term,
      atUs,
      sinceUs: atUs,
      isUnsent:
        settingValue(settings, 'storage') !== 'parallel' &&
        ![...this.#narration.rest(traceEvent)].some(sendsEntries),
      isStuck: false,
      refusedBy: new Set(),
    };
    this.#open.push(entry);
    const isExample = request === this.#example && this.#exampleEntry === null;
    if (isExample) this.#exampleEntry = entry;
    else if (
      !this.#narration.script.isByHand(request.atUs) ||
      !this.#narration.isNew(`${request.seq} appended by ${id}`)
    )
      return;
    if (this.#isHealedSince(request.atUs)) return;
    const isDelayed = entry.isUnsent && hasSlowDisk(leader.name, settings);
    const [label, aside] = isDelayed
      ? [translatable('# adds # to its log'), phraseOf('it waits for its own disk')]
      : this.#aboutEntry(traceEvent, isExample);
    this.#narration.tell(traceEvent, 'appended', [leader.name], () => ({
      ...sentence([leader.name], phraseOf(label, named(leader.name), labelOf(request.operation)), aside),
      claims: [
        { type: 'entry', names: [leader.name], index, is: 'open' },
        ...(isDelayed ? [unsynced(entry)] : []),
      ],
    }));
  }

  /** A user who has healed the network waits for the effect of that. The progress of earlier writes is old news then. */
  #isHealedSince(atUs: number): boolean {
    const { healedUs, script } = this.#narration;
    return healedUs > atUs && script.isByHand(healedUs);
  }

  /** A user who has paused here wants to know whether a crash can still lose the entry. */
  #aboutEntry(traceEvent: TraceEvent, isExample: boolean): [label: string, aside: Phrase | null] {
    const { script } = this.#narration;
    const isWriteFirst = settingValue(script.settingsAt(traceEvent.atUs), 'storage') === 'write-first';
    if (isWriteFirst && script.isOpen)
      return [translatable('# adds # to its log'), phraseOf('it is not committed yet')];
    if (isExample)
      return [translatable('# adds # to its log and sends it out'), phraseOf('it is not committed yet')];
    const haveLeft = [...this.#narration.rest(traceEvent)].some(sendsEntries);
    return [
      translatable('# waits for a majority to confirm #'),
      haveLeft ? phraseOf('copies have already left') : null,
    ];
  }

  #isOnOwnDisk(entry: OpenEntry): boolean {
    return this.#narration.cluster.copies(entry).onDisk.includes(serverName(entry.leader));
  }

  /** Tells the example when a majority has it on disk. */
  #synced(traceEvent: TraceEvent, { server }: Of<'Synced'>): void {
    for (const open of this.#open) {
      if (!open.isUnsent || open.leader !== server || !this.#isOnOwnDisk(open)) continue;
      open.isUnsent = false;
      // The followers are not to blame for the time that a slow disk has taken.
      if (traceEvent.atUs - open.atUs < NOTICEABLE_US) continue;
      open.sinceUs = traceEvent.atUs;
      open.isStuck = false;
    }
    const entry = this.#exampleEntry;
    if (entry === null || !this.#open.includes(entry) || this.#narration.hasTold('written')) return;
    const { cluster } = this.#narration;
    const { index, request } = entry;
    const leader = serverName(entry.leader);
    const { holders, onDisk } = cluster.copies(entry);
    const others = holders.filter((name) => name !== leader);
    const isStored = isMajority(cluster.count(onDisk));
    if (others.length === 0 || !isStored || !this.#narration.isNew('written')) return;
    this.#narration.tell(traceEvent, 'written', others, () => ({
      ...stateSentence(
        others,
        phraseOf(verb(others, '# has # too', '# have # too'), namesOf(others), labelOf(request.operation)),
        phraseOf('# waits until a majority has answered', named(leader)),
      ),
      asideActors: [leader],
      claims: [{ type: 'entry', names: holders, index, is: 'present' }, mentions(leader)],
    }));
  }

  #committed(traceEvent: TraceEvent, { server: id, through }: Of<'Committed'>): void {
    const { cluster } = this.#narration;
    const server = cluster.server(id);
    if (server.role !== 'leader') {
      this.#learned(traceEvent, id, through);
      return;
    }
    const done = this.#open.filter(
      (entry) => entry.index <= through && cluster.whyCommitted(id, entry) !== null,
    );
    const last = done.at(-1);
    if (last === undefined) return;
    // A request that was sent twice can have two entries. The second one changes nothing.
    const requests = new Set(done.map(({ request }) => request));
    for (const request of requests) request.isCommitted = true;
    this.#open = this.#open.filter(({ request }) => !requests.has(request));
    if (done.every(({ request }) => request.hadMajority && this.#isHealedSince(request.atUs))) return;
    const names = done.map(({ request }) => operationLabel(request.operation));
    const answers = [...this.#narration.rest(traceEvent)].flatMap((event) =>
      event.type === 'Sent' && event.packet.type === 'Response' ? [clientName(event.packet.to)] : [],
    );
    const claims = done.flatMap(({ index, term }): Claim[] => [
      { type: 'entry', names: [server.name], index, is: 'committed' },
      { type: 'entry', names: cluster.copies({ index, term }).holders, index, is: 'present' },
    ]);
    const before = this.#narration.steps.at(-1)?.claims ?? [];
    // One sentence tells all entries, so an unusual reason of any of them comes first.
    const reason =
      done.map((entry) => cluster.whyCommitted(id, entry)).findLast((one) => one !== 'majority') ??
      'majority';
    const copies = cluster.count(cluster.copies(last).onDisk, server.name);
    let aside =
      answers.length > 0 ? phraseOf('# has answered #', named(server.name), namesOf(answers)) : null;
    if (reason === 'earlierTermCounted') aside = phraseOf('a rule is off');
    if (reason === 'tooFewCopies')
      aside = cluster.failureOfDisk ?? (cluster.knowsAll ? phraseOf('a rule is off') : null);
    const say = (all: readonly string[]): Statement => ({
      ...narrated(committedClause(reason, server.name, all.map(verbatim), copies), aside),
      actors: reason === 'earlierTermCounted' || reason === 'tooFewCopies' ? [server.name] : [],
      claims: [...(all.length > names.length ? before : []), ...claims, mentions(...answers)],
    });
    this.#narration.tell(traceEvent, 'committed', names, say, {
      topic: `committed ${reason}`,
      ...this.#narration.oneRound,
    });
  }

  /** Tells when all servers know that the example is committed. */
  #learned(traceEvent: TraceEvent, id: number, through: number): void {
    const entry = this.#exampleEntry;
    if (entry === null || this.#open.includes(entry) || through < entry.index) return;
    // Later commits of this server add nothing, unless it has restarted.
    if (!this.#narration.isNew(`${id} has learned ${this.#narration.changes}`)) return;
    const { servers } = this.#narration.cluster;
    const { informed } = this.#narration.cluster.copies(entry);
    if (informed.length < servers.length) return;
    // `failover` can crash the leader at this very instant.
    if ([...this.#narration.rest(traceEvent)].some(({ type }) => type === 'Crashed')) return;
    this.#narration.tell(
      traceEvent,
      'learned',
      [],
      () => ({
        ...narrated(
          phraseOf(
            '# know that # is committed',
            allServersOf(servers.length),
            labelOf(entry.request.operation),
          ),
          phraseOf('the leader’s next message told the others'),
        ),
        claims: [{ type: 'entry', names: informed, index: entry.index, is: 'committed' }],
      }),
      { once: 'learned' },
    );
  }

  /** Tells why an entry is not committed, together with the leader's later ones. */
  #stuck(traceEvent: TraceEvent, entry: OpenEntry): void {
    const waiting = this.#open.filter(
      ({ leader, term, isStuck }) => leader === entry.leader && term === entry.term && !isStuck,
    );
    for (const one of waiting) one.isStuck = true;
    const { cluster } = this.#narration;
    const { name, isUp, role, term } = cluster.server(entry.leader);
    if (!isUp || role !== 'leader' || term !== entry.term) return;
    if (this.#isHealedSince(entry.atUs) && cluster.sideOf(name).canCommit) return;
    const holders = cluster.copies(entry).onDisk;
    const sets = cluster.count(holders, name);
    const labels = [...new Set(waiting.map(({ request }) => operationLabel(request.operation)))];
    const first = verbatim(labels[0] ?? '');
    const isEven = waiting.every((one) => cluster.copies(one).onDisk.length === holders.length);
    const isListed = labels.length <= MOST_LISTED;
    const what = isListed
      ? listOf(labels.map(verbatim))
      : phraseOf('# and # more|writes', first, numberOf(labels.length - 1));
    const disks = shareOf(sets, 'disks');
    const tooFew = isEven
      ? phraseOf(verb(labels, 'it is on only #', 'they are on only #'), disks)
      : phraseOf('# is on only #', first, disks);
    const unacknowledged = holders.some((holder) => entry.refusedBy.has(holder))
      ? phraseOf('it has retried after a refusal, and is waiting for acknowledgements')
      : phraseOf('it is waiting for acknowledgements from a majority');
    const waitsForDisk = waitsForOwnDisk(this.#narration, entry, holders, traceEvent.atUs);
    let why = isMajority(sets) ? unacknowledged : tooFew;
    if (waitsForDisk) why = phraseOf('it waits for its own disk');
    this.#narration.tell(traceEvent, 'written', labels, () => ({
      ...narrated(phraseOf('# cannot commit #', named(name), what), why),
      actors: [name],
      claims: [
        ...(isListed ? waiting : [entry]).map(
          ({ index }): Claim => ({ type: 'entry', names: [name], index, is: 'open' }),
        ),
        { type: 'entry', names: holders, index: entry.index, is: 'present' },
        ...(waitsForDisk ? [unsynced(entry)] : []),
      ],
    }));
  }

  #returned(traceEvent: TraceEvent, { op, outcome }: Of<'Returned'>): void {
    const request = this.#requests.get(op);
    this.#unanswered.delete(op);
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
    // The picture of a client that goes on at once shows its next request.
    const goesOn =
      [...this.#unanswered.values()].includes(client) ||
      [...this.#narration.rest(traceEvent)].some(
        (next) => next.type === 'Invoked' && clientName(next.client) === client,
      );
    const { claims = [], ...words } =
      outcome.type === 'Ok' && isRead(request.operation)
        ? this.#aboutRead(request, outcome)
        : answerSentence(client, request.operation, outcome.type, goesOn);
    const result: Claim = goesOn
      ? mentions(client)
      : { type: 'client', names: [client], is: RESULTS[outcome.type] };
    const say = ({ length }: readonly string[]): Statement => ({
      ...(length > 1
        ? sentence([client], phraseOf(SEVERAL_RESULTS[outcome.type], named(client), numberOf(length)))
        : words),
      claims: [result, ...claims],
    });
    const shared =
      isWrite && this.#narration.script.isOpen
        ? { topic: `${client} ${outcome.type}`, withinUs: Infinity }
        : {};
    this.#narration.tell(
      traceEvent,
      outcome.type === 'Unknown' ? 'gaveUp' : 'answered',
      [String(op)],
      say,
      shared,
    );
  }

  /** The result of a read. `tag` is the write whose value it returned. */
  #aboutRead(request: Request, { value, tag }: Extract<Outcome, { type: 'Ok' }>): Statement {
    const { client, operation, confirmed, asked, staleCause: cause } = request;
    const [{ key }, server = ''] = [operation, asked.at(-1)];
    const source = tag === null ? undefined : this.#requests.get(tag);
    const mode = operation.type === 'Read' ? operation.mode : null;
    const way = mode ?? 'log';
    const claims: Claim[] = [{ type: 'value', names: [server], key }];
    if (mode === 'lease') claims.push({ type: 'lease', names: [server] });
    // It is old if its write was done before the confirmed one began, or if it knows of no write at all.
    const isOld = tag === null || (source?.doneSeq ?? Number.POSITIVE_INFINITY) < (confirmed?.seq ?? 0);
    const current = confirmed && isOld ? writtenValue(confirmed.operation) : value;
    if (confirmed && current !== value) {
      const knowers = mentions(confirmed.client, ...confirmed.asked.slice(-1));
      return {
        ...staleSentence(
          { client, server, key, way, value, current, cause },
          this.#narration.cluster.isStopped(server),
        ),
        claims: [...claims, knowers],
      };
    }
    const isAlone = mode !== null && mode !== 'read-index';
    return {
      ...sentence(
        [client],
        value === null
          ? phraseOf('# reads # and finds no value', named(client), verbatim(key))
          : phraseOf('# reads # and gets #', named(client), verbatim(key), verbatim(value)),
        isAlone ? phraseOf('# has answered without asking the others', named(server)) : null,
      ),
      claims,
      way,
    };
  }
}

function sendsEntries(event: Event): boolean {
  const body = event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message.body : null;
  return body?.type === 'AppendEntries' && body.entries.length > 0;
}

const RESULTS = { Ok: 'ok', Failed: 'failed', Unknown: 'unknown' } as const;

const waits = (client: string): Claim => ({ type: 'client', names: [client], is: 'waiting' });
