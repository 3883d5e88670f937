// The rows of the message flow in the order of their appearance, with the bands and lifelines of the faults.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Event, TraceEvent } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { isWriteSetting } from '../../../run/scenario/direct-write.ts';
import {
  type FlowAside,
  type FlowLine,
  type FlowRound,
  type FlowRow,
  hasReplies,
  isUnderWay,
  type Lifelines,
  type RoundResult,
} from '../../flow/types.ts';
import type { Name } from '../../types.ts';
import { Folder } from './folder.ts';

// biome-ignore format: a list of names
const BANDS: ReadonlySet<Event['type']> = new Set([
  'Crashed', 'PoweredOff', 'Restarted', 'Wiped', 'BackupRestored', 'Recovered', 'Paused', 'Resumed',
  'ClockJumped', 'DiskStalled', 'Partitioned', 'Healed', 'LinkCut', 'LinkMended', 'SettingChanged',
]);

/** How many rows a bracket reaches back from a new round. */
const BRACKET_REACH = 4;

export class FlowRows {
  /** By their ids, including the folded ones. */
  readonly rounds = new Map<number, FlowRound>();
  servers = 0;
  lifelines: Lifelines = new Map();
  /** The servers that have led or stood for election, the latest last. */
  readonly prominent = new Set<Name>();
  /** The last event that is part of a band. */
  bandSeq = -1;
  /** The last event that changed the picture. */
  changedSeq = -1;
  readonly #source: SessionView;
  readonly #fromUs: number;
  readonly #folder = new Folder();
  #now = { seq: 0, atUs: 0 };
  #last: FlowRow | null = null;

  constructor(source: SessionView, fromUs: number) {
    this.#source = source;
    this.#fromUs = fromUs;
  }

  get lines(): readonly FlowLine[] {
    return this.#folder.lines;
  }

  /** Makes this event the current one, to which the other methods refer. */
  follow({ seq, atUs, event }: TraceEvent): void {
    this.#now = { seq, atUs };
    switch (event.type) {
      case 'Began':
      case 'ServersAdded':
        this.servers = event.servers;
        this.changedSeq = seq;
        break;
      case 'Crashed':
      case 'PoweredOff':
        this.setLifeline(serverName(event.server), 'down');
        break;
      case 'Paused':
        this.setLifeline(serverName(event.server), 'paused');
        break;
      case 'Restarted':
        this.setLifeline(serverName(event.server), null);
        break;
      case 'Resumed': {
        const server = this.#source.roleAt(seq, event.server);
        this.setLifeline(serverName(event.server), server?.role === 'leader' ? server.term : null);
        break;
      }
    }
    if (BANDS.has(event.type)) this.#addToBand(event);
  }

  setLifeline(server: Name, look: number | 'down' | 'paused' | null): void {
    if ((this.lifelines.get(server) ?? null) === look) return;
    // Earlier rows keep the old map.
    const lifelines = new Map(this.lifelines);
    if (look === null) lifelines.delete(server);
    else lifelines.set(server, look);
    this.lifelines = lifelines;
    this.changedSeq = this.#now.seq;
  }

  /** Gives a round its row, unless it has one. */
  show(round: FlowRound): void {
    if (this.isShown(round) || this.#now.atUs < this.#fromUs) return;
    Object.assign(round, this.#now, { lifelines: this.lifelines, isEarlier: round.id < this.bandSeq });
    this.#bracket(round);
    this.rounds.set(round.id, round);
    this.#add(round);
  }

  isShown({ seq }: FlowRound): boolean {
    return seq < Infinity;
  }

  /** Whether a band lies between a round's row and the present. */
  isAboveBand({ seq }: FlowRound): boolean {
    return seq < this.bandSeq;
  }

  touch(round: FlowRound): void {
    round.changedSeq = this.#now.seq;
    if (this.isShown(round)) this.changedSeq = this.#now.seq;
  }

  /** A result stands at its round. If that row is far from the result's time, or there is none, an aside states it too. */
  addResult(round: FlowRound | null, result: RoundResult): void {
    if (round) {
      round.results.push({ ...result, seq: this.#now.seq });
      this.show(round);
      this.touch(round);
    }
    const isFar = !round || this.isAboveBand(round) || this.#folder.isFolded(round);
    if (isFar && 'server' in result && result.kind !== 'withdraws') this.addAside(result);
  }

  addAside(content: FlowAside['content']): void {
    const last = this.#last;
    if (last?.type === 'aside' && JSON.stringify(last.content) === JSON.stringify(content)) return;
    this.#add({ type: 'aside', content, ...this.#place() });
  }

  /** No fold reaches across this moment. */
  divide(): void {
    this.#folder.divide();
  }

  /** Joins a new round to the nearest one that it crosses. Other rounds, such as a client's, may stand between them. */
  #bracket(round: FlowRound): void {
    const below = [round];
    for (const line of this.lines.slice(-BRACKET_REACH).reverse()) {
      if (line.type !== 'round') return;
      if (overlap(line, round)) {
        for (const one of below) one.joinedSeq = Math.min(one.joinedSeq, round.seq);
        return;
      }
      below.push(line);
    }
  }

  #addToBand(event: Event): void {
    const { seq, atUs } = this.#now;
    const setting = event.type === 'SettingChanged' && this.#source.changedSetting(seq);
    if (setting && isWriteSetting(setting)) return;
    this.bandSeq = this.changedSeq = seq;
    const last = this.#last;
    if (last?.type === 'band' && last.atUs === atUs && last.events[0]?.type === event.type) {
      last.events.push(event);
      last.lifelines = this.lifelines;
    } else this.#add({ type: 'band', events: [event], ...this.#place() });
  }

  #place(): Pick<FlowRow, 'id' | 'seq' | 'atUs' | 'lifelines'> {
    return { id: this.#now.seq, ...this.#now, lifelines: this.lifelines };
  }

  #add(row: FlowRow): void {
    if (row.atUs < this.#fromUs) return;
    this.#last = row;
    this.changedSeq = row.seq;
    this.#folder.add(row);
  }
}

/** Whether two rounds cross, so that their order on the page says nothing. A round that is decided crosses no later one. */
function overlap(earlier: FlowRound, later: FlowRound): boolean {
  // A leader's own rounds overlap all the time, but keep their order.
  if (earlier.first.from === later.first.from && (earlier.kind !== 'vote' || later.kind !== 'vote'))
    return false;
  if (!hasReplies(earlier) || !hasReplies(later)) return false;
  // A follower's request for a read index causes the leader's round.
  if (earlier.kind === 'read-index') return false;
  return isUnderWay(earlier, later.id) && earlier.results.every(({ seq }) => seq > later.id);
}
