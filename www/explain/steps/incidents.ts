// Tells what fails, what is changed from outside, and how the servers repair their logs afterwards.

import type { Event, Note, TraceEvent, Write } from '../../generated/engine.ts';
import { describeEvent } from '../events.ts';
import { entries, list, serverName } from '../format.ts';
import type { Groups, Server } from './cluster.ts';
import type { Narration, Say } from './narration.ts';
import { sayChanges } from './settings.ts';

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

export class Incidents {
  readonly #story: Narration;
  /** Whether the scenario duplicates a message on purpose. */
  #isDuplicating = false;

  constructor(story: Narration) {
    this.#story = story;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    switch (event.type) {
      case 'Crashed':
      case 'PoweredOff':
        // A server that restarts in the same moment is told by what happens to it in between.
        if ([...this.#story.rest(traceEvent)].some(restarts(event.server))) break;
        this.#describe(traceEvent, serverName(event.server), this.#afterLossOf(event.server));
        break;
      case 'Restarted':
        if (traceEvent.cause === null) this.#describe(traceEvent, serverName(event.server));
        break;
      case 'Paused':
        if (traceEvent.cause === null) this.#describe(traceEvent, serverName(event.server)); // otherwise its machine froze
        break;
      case 'Frozen':
      case 'BackedUp':
      case 'BackupRestored':
      case 'Resumed':
      case 'ClockJumped':
      case 'DiskFull':
      case 'DiskStalled':
      case 'Wiped':
        this.#describe(traceEvent, serverName(event.server));
        break;
      case 'Restored':
        if (this.#story.isNew(`S${event.server} restored ${event.through}`))
          this.#describe(traceEvent, serverName(event.server));
        break;
      case 'Ordered':
        // A change of the voters that begins at once is told as such.
        if (event.order.type !== 'Change' || ![...this.#story.rest(traceEvent)].some(isReconfiguration))
          this.#describe(traceEvent, serverName(event.server));
        break;
      case 'LinkCut':
      case 'LinkMended':
        this.#describe(traceEvent, `${event.from} to ${event.to}`);
        break;
      case 'SettingChanged':
        this.#tell(traceEvent, [event.setting], sayChanges, 'settings');
        break;
      case 'OrderLost':
      case 'Recovered':
      case 'Healed':
      case 'Held':
      case 'Hastened':
        this.#describe(traceEvent, '');
        break;
      case 'Partitioned':
        this.#partitioned(traceEvent);
        break;
      case 'ClientsAdded':
        // Otherwise the story tells what the new client is for.
        if (![...this.#story.rest(traceEvent)].some(concernsClients)) this.#describe(traceEvent, '');
        break;
      case 'Planned':
        this.#isDuplicating ||= event.handling === 'duplicate';
        break;
      case 'Duplicated':
        if (this.#isDuplicating) this.#describe(traceEvent, '');
        break;
      case 'Lost':
        this.#lost(traceEvent, event);
        break;
      case 'Written':
        this.#caughtUp(traceEvent, this.#story.cluster.server(event.server), event.write);
        break;
      case 'Noted':
        this.#note(traceEvent, this.#story.cluster.server(event.server), event.note);
        break;
    }
  }

  #tell(traceEvent: TraceEvent, names: readonly string[], say: Say, topic: string, once?: string): void {
    this.#story.tell(traceEvent, 'incident', names, say, once === undefined ? { topic } : { topic, once });
  }

  /** Tells an event in the words of the event list. The same event of several servers or links becomes one step. */
  #describe(traceEvent: TraceEvent, name: string, aside: string | null = null): void {
    const what = describeEvent(traceEvent, this.#story.lookup).what.replace(/ during a write: .*/, '.');
    const say: Say = (names) =>
      names.length > 1
        ? [plural(what.replace(name, list(names))), aside]
        : [what, aside?.replace(name, 'It') ?? null];
    this.#tell(traceEvent, [name], say, what.replace(name, ''));
  }

  /** What the loss of a server means for the others. */
  #afterLossOf(id: number): string | null {
    const { cluster } = this.#story;
    const left = cluster.servers.filter(({ isUp }) => isUp).map(({ name }) => name);
    const { name, role, term } = cluster.server(id);
    if (left.length === 0 || !cluster.isRaft) return null;
    if (!cluster.canDecide(left)) return `Only ${cluster.share(left)} are left: no majority.`;
    const isReplaced = cluster.servers.some((other) => other.role === 'leader' && other.term > term);
    if (role === 'leader' && !isReplaced) return `${name} was the leader.`;
    const isNews = this.#story.script.isOpen && cluster.groups.length === 0;
    return isNews ? 'The others are still a majority.' : null;
  }

  #partitioned(traceEvent: TraceEvent): void {
    const { cluster } = this.#story;
    const sides = sidesOf(cluster.groups);
    if (sides.join('|') === sidesOf(cluster.lastGroups).join('|') && this.#movedClient(traceEvent)) return;
    const [small, large] = sides;
    if (!small || !large || sides.length > 2) {
      this.#describe(traceEvent, '');
      return;
    }
    // As in the picture, a side counts the running servers that it reaches.
    const grouped = cluster.groups.flat();
    const reached = (side: readonly string[]) =>
      cluster.servers
        .filter(({ name, isUp }) => isUp && (side.includes(name) || !grouped.includes(name)))
        .map(({ name }) => name);
    const deciding = sides.filter((side) => cluster.canDecide(reached(side)));
    const [leader, rival] = cluster.servers.filter(({ isUp, role }) => isUp && role === 'leader');
    const isInMinority =
      leader && !rival && sides.some((side) => side.includes(leader.name) && !deciding.includes(side));
    const one = isInMinority ? 'The leader has no majority.' : 'One side has a majority.';
    // After a recovery, the old and the new cluster have different voters.
    const aside = ['Neither side has a majority.', one][deciding.length] ?? 'Each side has a majority.';
    this.#tell(
      traceEvent,
      [],
      () => [`${list(small)} can no longer reach ${list(large)}.`, cluster.isRaft ? aside : null],
      'partition',
    );
  }

  /** Tells that a client has changed sides, unless it has done so for a request. Returns false if none has. */
  #movedClient(traceEvent: TraceEvent): boolean {
    const { groups, lastGroups } = this.#story.cluster;
    const sideOf = (name: string, all: Groups) => all.find((group) => group.includes(name))?.filter(isServer);
    const client = [...groups, ...lastGroups]
      .flat()
      .find((name) => !isServer(name) && String(sideOf(name, groups)) !== String(sideOf(name, lastGroups)));
    if (client === undefined) return false;
    const side = sideOf(client, groups);
    const where = side ? `on the side of ${list(side) || 'no server'}` : 'between the sides';
    if (![...this.#story.rest(traceEvent)].some(concernsClients))
      this.#tell(traceEvent, [], () => [`${client} is now ${where}.`], 'partition');
    return true;
  }

  /** Tells messages that the scenario drops, and answers that never reach their client. */
  #lost(traceEvent: TraceEvent, { because }: Extract<Event, { type: 'Lost' }>): void {
    const packet = because === 'dropped' || because === 'cut' ? this.#story.packetOf(traceEvent) : null;
    if (packet === null || (because === 'cut' && packet.type !== 'Response')) return;
    const once = packet.type === 'Response' ? `lost ${packet.op}` : `lost ${traceEvent.seq}`;
    const { what } = describeEvent(traceEvent, this.#story.lookup);
    this.#tell(traceEvent, [], () => [what], once, once);
  }

  #note(traceEvent: TraceEvent, server: Server, note: Note): void {
    switch (note.type) {
      case 'Truncated':
        this.#truncated(traceEvent, server, note);
        break;
      case 'AppendRefused':
        this.#refused(traceEvent, server, note);
        break;
      case 'ConfigurationChanged':
        if (server.role === 'leader' && note.index > 0) this.#reconfigured(traceEvent, server, note);
        break;
      case 'ChangeRefused':
      case 'TransferStarted':
      case 'TransferRefused':
      case 'TransferAborted':
        this.#describe(traceEvent, server.name);
        break;
    }
  }

  /** Tells when a server receives entries that were committed without it. */
  #caughtUp(traceEvent: TraceEvent, { name, term }: Server, { append }: Write): void {
    if (!append || append.entries.length === 0) return;
    const packet = this.#story.packetOf(traceEvent);
    const body = packet?.type === 'Raft' ? packet.message.body : null;
    if (body?.type !== 'AppendEntries' || body.leaderCommit < append.first) return;
    const say: Say = (names) => [
      `${list(names)} ${names.length > 1 ? 'receive' : 'receives'} committed entries that ${names.length > 1 ? 'they' : 'it'} missed.`,
    ];
    this.#story.tell(traceEvent, 'learned', [name], say, { topic: 'missed', once: `${name} ${term} missed` });
  }

  #truncated(traceEvent: TraceEvent, { name, log }: Server, { from, through }: NoteOf<'Truncated'>): void {
    const removed = log.slice(from, through + 1).map(({ text }) => text);
    // The leader can have the same command at another index.
    const isNamed = through - from < 2 && removed.filter(Boolean).length > through - from;
    const what = isNamed ? `${list(removed)} from index ${from}` : entries(from, through);
    const say: Say = ([first, ...more]) => [
      `${list([first ?? name, ...more])} ${more.length > 0 ? 'remove' : 'removes'} ${what} to match the leader’s log.`,
    ];
    this.#tell(traceEvent, [name], say, `removed ${what}`);
  }

  #refused(traceEvent: TraceEvent, { name }: Server, { leader, because }: NoteOf<'AppendRefused'>): void {
    const sender = this.#story.cluster.server(leader);
    const once = `${name} ${because.type} ${sender.name} ${sender.term}`;
    if (because.type === 'StaleTerm') {
      const text = `${name} refuses a message from ${sender.name}, because it is from term ${because.theirs}.`;
      this.#tell(traceEvent, [name], () => [text], once, `${sender.name} is old in ${because.theirs}`);
      return;
    }
    if (because.type !== 'LogTooShort' && because.type !== 'TermMismatch') return;
    const entry = `entry ${because.prevLogIndex}`;
    const why = because.type === 'LogTooShort' ? `it lacks ${entry}` : `its ${entry} is different`;
    const say: Say = () => [
      `${name} refuses ${sender.name}’s message: ${why}.`,
      `${sender.name} continues from an earlier entry.`,
    ];
    this.#tell(traceEvent, [name], say, once, once);
  }

  #reconfigured(
    traceEvent: TraceEvent,
    { name }: Server,
    { index, configuration }: NoteOf<'ConfigurationChanged'>,
  ): void {
    const { voters, outgoing, learners } = configuration;
    const named = (ids: readonly number[]) => list(ids.map(serverName));
    const text =
      learners.length > 0
        ? `${named(learners)} ${learners.length > 1 ? 'receive' : 'receives'} the log, but cannot vote.`
        : outgoing.length > 0
          ? `The change to ${named(voters)} begins: both groups of voters must agree.`
          : `The voters are now ${named(voters)}.`;
    this.#tell(traceEvent, [name], () => [text], `configuration ${index}`);
  }
}

const isServer = (name: string): boolean => name.startsWith('S');

/** The servers of each group, the fewest first. None if all servers are together. */
function sidesOf(groups: Groups): Groups {
  const sides = groups.map((group) => group.filter(isServer)).filter((side) => side.length > 0);
  return sides.length > 1 ? sides.sort((a, b) => a.length - b.length) : [];
}

const concernsClients = ({ type }: Event): boolean => type === 'Partitioned' || type === 'Invoked';

const restarts =
  (id: number) =>
  (event: Event): boolean =>
    event.type === 'Restarted' && event.server === id;

const isReconfiguration = (event: Event): boolean =>
  event.type === 'Noted' && event.note.type === 'ConfigurationChanged';

/** The sentence of the event list about one server or link, for more of them. */
const plural = (sentence: string): string =>
  sentence
    .replace(/^The link /, 'The links ')
    .replace(' is ', ' are ')
    .replace(' gets ', ' get ')
    .replace(' works ', ' work ');
