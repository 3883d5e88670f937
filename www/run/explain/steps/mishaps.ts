// Tells what befalls servers: they crash, pause, lose their disks, and come back.

import type { Phrase } from '../../../base/translations/phrase.ts';
import { translatable } from '../../../base/translations/t.ts';
import type { Event, ServerRole, TraceEvent } from '../../../generated/engine.ts';
import { narrated } from '../caption.ts';
import { mentions, type Statement } from '../claims.ts';
import { serverName, verb } from '../format.ts';
import { named, phraseOf } from '../phrases.ts';
import { isMajority } from '../quorum.ts';
import { namesOf, shareOf, stateSentence } from '../wording.ts';
import type { NarrationWriter, Say } from './narration.ts';

type Words = readonly [ofOne: string, ofSeveral: string, isThen?: 'up' | 'down' | 'paused'];

/** The labels. In those of {@link OF_A_PART}, one server is named as an owner: “S1’s” or “its”. */
const MISHAPS = {
  Crashed: [translatable('# crashed'), '# crashed', 'down'],
  PoweredOff: [translatable('# lost power'), '# lost power', 'down'],
  Restarted: [translatable('# restarted'), '# restarted', 'up'],
  PowerCycled: [translatable('# lost power and restarted'), '# lost power and restarted', 'up'],
  Paused: [translatable('# is paused'), translatable('# are paused'), 'paused'],
  Frozen: [
    translatable('# machine freezes, and its clock with it'),
    translatable('# freeze, and their clocks with them'),
    'paused',
  ],
  Resumed: [translatable('# resumed'), '# resumed', 'up'],
  DiskFull: [
    translatable('# disk is full, so a write failed'),
    translatable('# have full disks, so their writes failed'),
  ],
  Wiped: [translatable('# gets an empty disk'), translatable('# get empty disks')],
  BackedUp: [translatable('# disk is backed up'), translatable('# have their disks backed up')],
  BackupRestored: [
    translatable('# gets an older copy of its disk'),
    translatable('# get older copies of their disks'),
  ],
} as const satisfies Readonly<Record<string, Words>>;

const OF_A_PART: readonly Mishap[] = ['Frozen', 'DiskFull', 'BackedUp'];

/** The commit index is not on disk. */
const FORGOTTEN_COMMITS = phraseOf('committed entries look dashed until a leader confirms them');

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
    const [, , is] = MISHAPS[topic];
    const left = this.#narration.cluster.servers.filter(({ isUp }) => isUp).map(({ name }) => name);
    const forgets = type === 'Restarted' && this.#narration.cluster.isRaft && this.#narration.hadLeader;
    const say: Say = (names) => ({
      ...mishapSentence(
        topic,
        names,
        is === 'down' ? this.#afterLossOf(names, left) : forgets ? [FORGOTTEN_COMMITS] : [],
      ),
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
      ...stateSentence(names, phraseOf('# stops, because its removal is committed', namesOf(names))),
      claims: [{ type: 'process', names, is: 'down' }],
    });
    // A leader's stop has been told together with its stepping down.
    this.#narration.tell(traceEvent, 'incident', [name], say, { once: `${name} ${traceEvent.atUs}` });
    return true;
  }

  /** What the loss of these servers means for those that are left. */
  #afterLossOf(names: readonly string[], left: readonly string[]): Phrase[] {
    const { cluster, script } = this.#narration;
    if (left.length === 0 || !cluster.isRaft) return [];
    const sets = cluster.count(left);
    const counted = sets.flatMap((set) => set.counted);
    const are = phraseOf(verb(counted, '# is left', '# are left'), shareOf(sets));
    // During a change of members, the servers may count differently. Then no single share explains the outcome.
    const [areEnough, canElect] = [isMajority(sets), cluster.canElect(left)];
    if (!areEnough && !canElect) return [phraseOf('only #: no majority', are)];
    const hadNoVote =
      sets.length > 0 && sets.every(({ voters }) => !names.some((name) => voters.includes(name)));
    const leaders = [
      ...this.#stoppedLeaders.values(),
      ...cluster.servers.filter(({ role }) => role === 'leader'),
    ];
    const newest = Math.max(...leaders.map(({ term }) => term));
    const leader = leaders.find(({ name, term }) => names.includes(name) && term === newest);
    if (!leader && hadNoVote && script.isOpen)
      return [phraseOf(verb(names, 'it is not a voter', 'they are not voters'))];
    const asides: Phrase[] = [];
    if (leader)
      asides.push(
        phraseOf('# was the leader', names.length > 1 ? named(leader.name) : phraseOf('it|server')),
      );
    if (areEnough && canElect && script.isOpen && cluster.groups.length === 0)
      asides.push(phraseOf('#: still a majority', are));
    return asides;
  }
}

function mishapSentence(mishap: Mishap, names: readonly string[], asides: readonly Phrase[]): Statement {
  const [name = ''] = names;
  const [ofOne, ofSeveral] = MISHAPS[mishap];
  if (names.length > 1 || !OF_A_PART.includes(mishap))
    return stateSentence(names, phraseOf(verb(names, ofOne, ofSeveral), namesOf(names)), ...asides);
  return {
    ...narrated(phraseOf(ofOne, phraseOf('#’s|owner', named(name))), ...asides),
    subject: { name, withPronoun: phraseOf(ofOne, phraseOf('its|owner')) },
  };
}

const restarts =
  (id: number) =>
  (event: Event): boolean =>
    event.type === 'Restarted' && event.server === id;
