// Tells what befalls servers: they crash, pause, lose their disks, and come back.

import type { Event, ServerRole, TraceEvent } from '../../generated/engine.ts';
import { mentions, type Statement, stateSentence } from '../claims.ts';
import { capitalized, list, serverName, verb } from '../format.ts';
import { isMajority, shareOf } from '../quorum.ts';
import type { NarrationWriter, Say } from './narration.ts';

/** What a server does, or what happens to a part of it. */
type Predicate = string | { readonly its: string };
type Words = readonly [afterOneName: Predicate, afterSeveral: string, isThen?: 'up' | 'down' | 'paused'];

const MISHAPS = {
  Crashed: ['crashed', 'crashed', 'down'],
  PoweredOff: ['lost power', 'lost power', 'down'],
  Restarted: ['restarted', 'restarted', 'up'],
  PowerCycled: ['lost power and restarted', 'lost power and restarted', 'up'],
  Paused: ['is paused', 'are paused', 'paused'],
  Frozen: [{ its: 'machine freezes, and its clock with it' }, 'freeze, and their clocks with them', 'paused'],
  Resumed: ['resumed', 'resumed', 'up'],
  DiskFull: [{ its: 'disk is full, so a write failed' }, 'have full disks, so their writes failed'],
  Wiped: ['gets an empty disk', 'get empty disks'],
  BackedUp: [{ its: 'disk is backed up' }, 'have their disks backed up'],
  BackupRestored: ['gets an older copy of its disk', 'get older copies of their disks'],
} as const satisfies Readonly<Record<string, Words>>;

/** The commit index is not on disk. */
const FORGOTTEN_COMMITS = 'Committed entries look dashed until a leader confirms them.';

type Mishap = keyof typeof MISHAPS;

export class Mishaps {
  readonly #narration: NarrationWriter;
  /** The servers that were leaders when they stopped, as they were then. */
  readonly #stoppedLeaders = new Map<number, ServerRole>();
  /** When each server last lost power. */
  readonly #poweredOffUs = new Map<number, number>();

  constructor(narration: NarrationWriter) {
    this.#narration = narration;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    const { previous } = this.#narration.cluster;
    switch (event.type) {
      case 'Crashed':
      case 'PoweredOff':
        if (previous?.role === 'leader') this.#stoppedLeaders.set(event.server, previous);
        if (event.type === 'PoweredOff') this.#poweredOffUs.set(event.server, traceEvent.atUs);
        // A server that restarts in the same moment is told by what happens to it in between.
        if (![...this.#narration.rest(traceEvent)].some(restarts(event.server)))
          this.#befalls(traceEvent, event);
        break;
      case 'Restarted':
      case 'Paused': // with a cause, its machine froze
        this.#stoppedLeaders.delete(event.server);
        if (traceEvent.cause === null) this.#befalls(traceEvent, event);
        break;
      case 'Frozen':
      case 'BackedUp':
      case 'BackupRestored':
      case 'Resumed':
      case 'DiskFull':
      case 'Wiped':
        this.#befalls(traceEvent, event);
        break;
    }
  }

  /** Tells what befalls a server. The same for several servers becomes one step. */
  #befalls(traceEvent: TraceEvent, { type, server }: Extract<Event, { type: Mishap }>): void {
    if (type === 'Crashed' && this.#retired(traceEvent, serverName(server))) return;
    const isPowerCycle = type === 'Restarted' && this.#poweredOffUs.get(server) === traceEvent.atUs;
    const topic = isPowerCycle ? 'PowerCycled' : type;
    const [ofOne, ofSeveral, is] = MISHAPS[topic];
    const left = this.#narration.cluster.servers.filter(({ isUp }) => isUp).map(({ name }) => name);
    const forgets = type === 'Restarted' && this.#narration.cluster.isRaft && this.#narration.hadLeader;
    const say: Say = (names) => ({
      ...mishapSentence(names, names.length === 1 ? ofOne : ofSeveral),
      aside: is === 'down' ? this.#afterLossOf(names, left) : forgets ? FORGOTTEN_COMMITS : null,
      claims: [
        is ? { type: 'process', names, is } : mentions(...names),
        mentions(...(is === 'down' ? left : [])),
      ],
    });
    this.#narration.tell(traceEvent, 'incident', [serverName(server)], say, { topic });
  }

  /** Tells that a removed server stops. Returns false if this is an ordinary crash. */
  #retired(traceEvent: TraceEvent, name: string): boolean {
    const { cluster, script } = this.#narration;
    if (!script.changesMembers || !cluster.stopsAsRemoved(name, traceEvent.atUs)) return false;
    const say: Say = (names) => ({
      ...stateSentence(names, 'stops, because its removal is committed.'),
      claims: [{ type: 'process', names, is: 'down' }],
    });
    // A leader's stop has been told together with its stepping down.
    this.#narration.tell(traceEvent, 'incident', [name], say, { once: `${name} ${traceEvent.atUs}` });
    return true;
  }

  /** What the loss of these servers means for those that are left. */
  #afterLossOf(names: readonly string[], left: readonly string[]): string | null {
    const { cluster, script } = this.#narration;
    if (left.length === 0 || !cluster.isRaft) return null;
    const sets = cluster.count(left);
    const are = `${shareOf(sets)} ${verb(
      sets.flatMap(({ counted }) => counted),
      'is',
      'are',
    )} left`;
    // During a change of members, the servers may count differently. Then no single share explains the outcome.
    const [areEnough, canElect] = [isMajority(sets), cluster.canElect(left)];
    if (!areEnough && !canElect) return `Only ${are}: no majority.`;
    const hadNoVote =
      sets.length > 0 && sets.every(({ voters }) => !names.some((name) => voters.includes(name)));
    const leaders = [
      ...this.#stoppedLeaders.values(),
      ...cluster.servers.filter(({ role }) => role === 'leader'),
    ];
    const newest = Math.max(...leaders.map(({ term }) => term));
    const leader = leaders.find(({ name, term }) => names.includes(name) && term === newest);
    const led = leader && `${verb(names, 'It', leader.name)} was the leader.`;
    if (!led && hadNoVote && script.isOpen)
      return `${verb(names, 'It is not a voter', 'They are not voters')}.`;
    const isNews = areEnough && canElect && script.isOpen && cluster.groups.length === 0;
    return [led, isNews && `${capitalized(are)}: still a majority.`].filter(Boolean).join(' ') || null;
  }
}

function mishapSentence(names: readonly string[], predicate: Predicate): Statement {
  if (typeof predicate === 'string') return stateSentence(names, `${predicate}.`);
  const name = list(names);
  return { text: `${name}’s ${predicate.its}.`, subject: { name, withPronoun: `Its ${predicate.its}.` } };
}

const restarts =
  (id: number) =>
  (event: Event): boolean =>
    event.type === 'Restarted' && event.server === id;
