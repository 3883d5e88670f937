// The journal of a run: who has led, what each server has been, and what has become of each operation, all indexed by time.
//
// The journal sees each event once, together with the message flow, and keeps only the few that matter. It knows nothing of moves, so
// one reading answers for any period and any playhead. `stage/moves/list/outcome.ts` asks the questions.
//
// The engine decides who the working leader is, which reads are stale, and which acknowledged writes are lost. So an outcome cannot
// disagree with the timeline.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Configuration, Event, Note, Role, TraceEvent } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { reachOf } from '../../../run/explain/quorum.ts';
import type { Name } from '../../types.ts';
import { lostOperations } from '../lost-writes.ts';
import { OperationJournal } from './operations.ts';
import { Series } from './series.ts';

/** A period with one working leader, or without any. */
export interface Reign {
  readonly leader: Name | null;
  readonly term: number;
  /** False before the first leader, and while steps hold the timers. */
  readonly isOutage: boolean;
}

export class ServerJournal {
  readonly roles = new Series<Role | 'down'>();
  readonly paused = new Series<boolean>();
  /** The terms in which the server has been a candidate. */
  readonly candidacies = new Series<number>();
  /** What the server has asked for since it last knew a leader. */
  readonly campaigns = new Series<'votes' | 'pre-votes' | null>();
  /** When the server was back after a fault, and whether it had missed committed entries. */
  readonly returns = new Series<'rejoins' | 'catches-up'>();
  /** Each commit index that the server has learned. */
  readonly commits = new Series<number>();
  lastIndex = 0;
  /** After a repair: the committed index that the server lacks, or 0 if it only has to hear from a leader. */
  awaitedIndex: number | null = null;
}

// biome-ignore format: a list of names
const TOPOLOGY: ReadonlySet<Event['type']> = new Set([
  'Crashed', 'PoweredOff', 'Restarted', 'Paused', 'Resumed', 'Recovered', 'Partitioned', 'Healed',
  'LinkCut', 'LinkMended', 'SettingChanged', 'Steered',
]);
const WITHOUT_EFFECT: ReadonlySet<Event['type']> = new Set(['Said', 'Ended', 'Steered', 'OrderLost']);
const DATA_LOSS: ReadonlySet<Event['type']> = new Set(['PoweredOff', 'Wiped', 'BackupRestored', 'Recovered']);

const ROUTINE: ReadonlySet<Event['type']> = new Set(['Sent', 'Delivered', 'Lost', 'TimerSet', 'TimerFired']);

/** An idle cluster has only such events. */
const isRoutine = (event: Event): boolean =>
  event.type === 'Noted'
    ? event.note.type === 'Ignored' || event.note.type === 'Progress'
    : ROUTINE.has(event.type);

export class Journal {
  readonly source: SessionView;
  readonly reigns = new Series<Reign>();
  /** While no leader works: whether one side of the network has enough running servers to elect one. */
  readonly majorities = new Series<boolean>();
  readonly servers = new Map<Name, ServerJournal>();
  readonly sizes = new Series<number>();
  readonly operations: OperationJournal;
  /** The kinds of events that commands have caused directly. */
  readonly effects = new Series<Event['type']>();
  readonly partitions = new Series<readonly (readonly Name[])[]>();
  /** The servers that have refused a transfer or a membership change. */
  readonly refusals = new Series<Name>();
  /** The configurations that were committed, except joint ones. */
  readonly members = new Series<Configuration>();
  /** The last event that may have changed anything here. */
  changedSeq = -1;
  changedUs = -1;
  /** Each server's latest configuration, until it is committed. */
  readonly #proposed = new Map<Name, { readonly index: number; readonly configuration: Configuration }>();
  #commitIndex = 0;
  #membersIndex = 0;
  #mayLoseWrites = false;
  /** An instant that may have changed the working leader. */
  #unsettledUs: number | null = null;

  constructor(source: SessionView) {
    this.source = source;
    this.operations = new OperationJournal(source);
  }

  follow(traced: TraceEvent): void {
    const { event, seq, atUs, cause } = traced;
    if (atUs !== this.#unsettledUs) this.settle();
    if (cause !== null && isRoutine(event)) return;
    [this.changedSeq, this.changedUs] = [seq, atUs];
    this.operations.follow(traced);
    if (cause === null && !WITHOUT_EFFECT.has(event.type)) this.effects.add(atUs, event.type);
    if (TOPOLOGY.has(event.type)) this.#unsettledUs = atUs;
    if (DATA_LOSS.has(event.type)) this.#mayLoseWrites = true;
    switch (event.type) {
      case 'Began':
      case 'ServersAdded':
        this.sizes.add(atUs, event.servers);
        for (let id = this.servers.size + 1; id <= event.servers; id++)
          this.servers.set(serverName(id), new ServerJournal());
        break;
      case 'Invoked':
        if (event.operation.type === 'LeaderWrite') this.#mayLoseWrites = true;
        break;
      case 'Partitioned':
        this.partitions.add(atUs, event.groups);
        break;
      case 'Healed':
      case 'LinkMended':
        if (event.type === 'Healed') this.partitions.add(atUs, []);
        for (const server of this.servers.values())
          if (server.lastIndex < this.#commitIndex) server.awaitedIndex = this.#commitIndex;
        break;
      default:
        if ('server' in event) this.#followServer(serverName(event.server), event, atUs);
    }
  }

  /** Asks the engine who leads after the latest instant. A reader calls this after its last event. */
  settle(): void {
    const atUs = this.#unsettledUs;
    if (atUs === null) return;
    this.#unsettledUs = null;
    const { terms, outages } = this.source.timelineLanes(atUs, atUs, false);
    const { leader = null, term = 0 } = terms.at(-1) ?? {};
    const isOutage = outages.some(({ toUs, continues }) => continues || toUs > atUs);
    this.reigns.retract(atUs);
    const before = this.reigns.latest;
    if (leader === null) {
      this.majorities.add(atUs, this.#hasMajority());
      if (before && (before.leader !== null || before.isOutage !== isOutage))
        this.reigns.add(atUs, { leader, term: 0, isOutage });
    } else if (leader !== before?.leader || term !== before.term) {
      this.reigns.add(atUs, { leader, term, isOutage: false });
      if (this.#mayLoseWrites || this.source.violationMarks(0, atUs).length > 0)
        for (const { op } of lostOperations(this.source, 0, atUs)) this.operations.markLost(op);
    }
  }

  #hasMajority(): boolean {
    const sides = this.source.sidesAt(this.changedSeq + 1);
    return [...this.servers].some(
      ([name, { roles }]) => roles.latest !== 'down' && reachOf(sides, name).canElect,
    );
  }

  #followServer(name: Name, event: Event, atUs: number): void {
    const server = this.servers.get(name);
    if (!server) return;
    switch (event.type) {
      case 'Crashed':
      case 'PoweredOff':
        server.roles.add(atUs, 'down');
        server.paused.add(atUs, false);
        server.campaigns.add(atUs, null);
        this.#proposed.delete(name);
        break;
      case 'Paused':
        server.paused.add(atUs, true);
        break;
      case 'Wiped':
        server.lastIndex = 0;
        break;
      case 'Restarted':
        server.roles.add(atUs, 'follower');
        server.awaitedIndex = server.lastIndex < this.#commitIndex ? this.#commitIndex : 0;
        break;
      case 'Resumed':
        server.paused.add(atUs, false);
        if (server.lastIndex < this.#commitIndex) server.awaitedIndex = this.#commitIndex;
        break;
      case 'BeganWith':
      case 'BackupRestored':
      case 'Written': {
        const { append, snapshot } = event.write;
        if (snapshot) server.lastIndex = Math.max(server.lastIndex, snapshot.lastIndex);
        if (append) server.lastIndex = append.first + append.entries.length - 1;
        break;
      }
      case 'Committed':
      case 'Restored':
        this.#commitIndex = Math.max(this.#commitIndex, event.through);
        server.commits.add(atUs, event.through);
        this.#commitMembers(name, event.through, atUs);
        if (server.awaitedIndex && event.through >= server.awaitedIndex) {
          server.returns.add(atUs, 'catches-up');
          server.awaitedIndex = null;
        }
        break;
      case 'Noted':
        this.#note(name, server, event.note, atUs);
        break;
    }
  }

  #note(name: Name, server: ServerJournal, note: Note, atUs: number): void {
    const leader = this.reigns.latest?.leader;
    switch (note.type) {
      case 'Became':
        server.roles.add(atUs, note.role);
        if (note.role === 'candidate') {
          server.candidacies.add(atUs, note.term);
          if (server.campaigns.latest !== 'votes') server.campaigns.add(atUs, 'votes');
        } else if (note.role === 'preCandidate') {
          if (!server.campaigns.latest) server.campaigns.add(atUs, 'pre-votes');
        } else if (note.role === 'leader') {
          server.campaigns.add(atUs, null);
          server.awaitedIndex = null;
        }
        if (leader || note.role === 'leader') this.#unsettledUs = atUs;
        break;
      case 'LeaderKnown':
        if (server.campaigns.latest) server.campaigns.add(atUs, null);
        if (server.awaitedIndex === 0) {
          server.returns.add(atUs, 'rejoins');
          server.awaitedIndex = null;
        }
        if (serverName(note.leader) !== leader) this.#unsettledUs = atUs;
        break;
      case 'ConfigurationChanged':
        this.#proposed.set(name, note);
        // With `membership when-applied`, the commit has come first.
        if (name === leader) this.#commitMembers(name, this.#commitIndex, atUs);
        this.#unsettledUs = atUs;
        break;
      case 'ChangeRefused':
      case 'TransferRefused':
        this.refusals.add(atUs, name);
        break;
    }
  }

  #commitMembers(name: Name, commitIndex: number, atUs: number): void {
    const proposed = this.#proposed.get(name);
    if (!proposed || proposed.index > commitIndex || proposed.index <= this.#membersIndex) return;
    this.#membersIndex = proposed.index;
    if (proposed.configuration.outgoing.length === 0) this.members.add(atUs, proposed.configuration);
  }
}
