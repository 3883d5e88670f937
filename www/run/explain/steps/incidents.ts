// Tells what happens to the network, what is changed from outside, and how the servers repair their logs afterwards.

import { sendingOf } from '../../../base/engine/causes.ts';
import type { Event, Note, ServerRole, TraceEvent, Write } from '../../../generated/engine.ts';
import { REFUSAL_ANSWERS } from '../answer-slugs.ts';
import { narrated } from '../caption.ts';
import { type Claim, hasRole, mentions, type Statement } from '../claims.ts';
import { isServer, serverName, verb } from '../format.ts';
import {
  type Delivery,
  deliveryClause,
  type Intervention,
  interventionClause,
  orderNoteClause,
} from '../interventions.ts';
import { messageNoun } from '../message-names.ts';
import { listOf, named, phraseOf } from '../phrases.ts';
import { appendRefusal } from '../refusals.ts';
import { englishName, entriesOf, entryName, namesOf, sentence } from '../wording.ts';
import type { Groups } from './cluster.ts';
import type { NarrationWriter, Say } from './narration.ts';
import { SettingChanges } from './settings.ts';

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

/** With more receivers of a lost message, the step would have no room to add that the sender crashed. */
const MOST_RECEIVERS = 4;

export class Incidents {
  readonly #narration: NarrationWriter;
  readonly #settings = new SettingChanges();
  /** Whether the scenario duplicates a message on purpose. */
  #isDuplicating = false;

  constructor(narration: NarrationWriter) {
    this.#narration = narration;
  }

  read(traceEvent: TraceEvent): void {
    const { event } = traceEvent;
    switch (event.type) {
      case 'Restored':
        if (this.#narration.isNew(`S${event.server} restored ${event.through}`))
          this.#describe(traceEvent, event);
        break;
      case 'Ordered':
        // A change of the voters that begins at once is told as such.
        if (event.order.type !== 'Change' || ![...this.#narration.rest(traceEvent)].some(isReconfiguration))
          this.#describe(traceEvent, event);
        break;
      case 'LinkCut':
      case 'LinkMended':
        this.#tell(traceEvent, [`${event.from} to ${event.to}`], sayLinks(event.type), event.type);
        break;
      case 'SettingChanged':
        this.#settingChanged(traceEvent, event.setting);
        break;
      case 'ServersAdded':
        // Otherwise the narration tells what the new server becomes.
        if (![...this.#narration.rest(traceEvent)].some(isReconfiguration)) this.#describe(traceEvent, event);
        break;
      case 'OrderLost':
      case 'Recovered':
      case 'ClockJumped':
      case 'DiskStalled':
        this.#describe(traceEvent, event);
        break;
      case 'Held':
      case 'Hastened':
        this.#delivery(traceEvent, event);
        break;
      case 'Healed':
        this.#describe(traceEvent, event, [{ type: 'apart', names: [] }]);
        break;
      case 'Partitioned':
        this.#partitioned(traceEvent, event);
        break;
      case 'ClientsAdded':
        // Otherwise the narration tells what the new client is for.
        if (![...this.#narration.rest(traceEvent)].some(concernsClients)) this.#describe(traceEvent, event);
        break;
      case 'Planned':
        this.#isDuplicating ||= event.handling === 'duplicate';
        break;
      case 'Duplicated':
        if (this.#isDuplicating) this.#delivery(traceEvent, event);
        break;
      case 'Lost':
        this.#lost(traceEvent, event);
        break;
      case 'Written':
        this.#caughtUp(traceEvent, this.#narration.cluster.server(event.server), event.write);
        break;
      case 'Noted':
        this.#note(traceEvent, this.#narration.cluster.server(event.server), event.note);
        break;
    }
  }

  #tell(traceEvent: TraceEvent, names: readonly string[], say: Say, topic: string, once?: string): void {
    this.#narration.tell(
      traceEvent,
      'incident',
      names,
      say,
      once === undefined ? { topic } : { topic, once },
    );
  }

  #settingChanged(traceEvent: TraceEvent, words: string): void {
    if (this.#narration.preparesWrite(traceEvent)) return;
    this.#settings.add(words, this.#narration.changedSetting(traceEvent.seq));
    this.#tell(traceEvent, [words], this.#settings.say, 'settings');
  }

  /** Tells an event in the words of the event list. */
  #describe(traceEvent: TraceEvent, event: Intervention, claims: readonly Claim[] = []): void {
    const said = narrated(interventionClause(event, traceEvent.cause !== null));
    this.#tell(traceEvent, [], () => ({ ...said, claims }), said.text);
  }

  #delivery(traceEvent: TraceEvent, event: Delivery, once?: string): void {
    const said = narrated(deliveryClause(event, traceEvent.cause, this.#narration.lookup));
    this.#tell(traceEvent, [], () => said, once ?? said.text, once);
  }

  #partitioned(traceEvent: TraceEvent, event: Intervention): void {
    const { cluster } = this.#narration;
    const sides = sidesOf(cluster.groups);
    if (sides.join('|') === sidesOf(cluster.lastGroups).join('|') && this.#movedClient(traceEvent)) return;
    // A new server only joins one side.
    if (
      this.#narration.lookup.event(traceEvent.seq - 1)?.event.type === 'ServersAdded' &&
      cluster.lastGroups.length > 0
    )
      return;
    const [small, large] = sides;
    if (!small || !large || sides.length > 2) {
      this.#describe(traceEvent, event);
      return;
    }
    const deciding = sides.filter((side) => side.some((name) => cluster.sideOf(name).canElect));
    const [leader, rival] = cluster.servers.filter(({ isUp, role }) => isUp && role === 'leader');
    const isInMinority =
      leader && !rival && sides.some((side) => side.includes(leader.name) && !deciding.includes(side));
    const one = phraseOf(isInMinority ? 'the leader has no majority' : 'one side has a majority');
    // After a recovery, the old and the new cluster have different voters.
    let aside =
      [phraseOf('neither side has a majority'), one][deciding.length] ?? phraseOf('each side has a majority');
    // A server in no group counts for both sides, but they cannot decide independently.
    const between = cluster.servers.map(({ name }) => name).filter((name) => !sides.flat().includes(name));
    if (deciding.length > 1 && between.length > 0)
      aside = phraseOf(
        verb(between, '# is between the two sides', '# are between the two sides'),
        namesOf(between),
      );
    this.#tell(
      traceEvent,
      [],
      () => ({
        ...narrated(
          phraseOf('# can no longer reach #', namesOf(small), namesOf(large)),
          cluster.isRaft ? aside : null,
        ),
        claims: [{ type: 'apart', names: small }, mentions(...large)],
      }),
      'partition',
    );
  }

  /** Tells that a client has changed sides, unless it has done so for a request. Returns false if none has. */
  #movedClient(traceEvent: TraceEvent): boolean {
    const { groups, lastGroups } = this.#narration.cluster;
    const sideOf = (name: string, all: Groups) => all.find((group) => group.includes(name))?.filter(isServer);
    const client = [...groups, ...lastGroups]
      .flat()
      .find((name) => !isServer(name) && String(sideOf(name, groups)) !== String(sideOf(name, lastGroups)));
    if (client === undefined) return false;
    const side = sideOf(client, groups);
    const clause = side
      ? phraseOf('# is now on the side of #', named(client), namesOf(side) || phraseOf('no server|side'))
      : phraseOf('# is now between the sides', named(client));
    if (![...this.#narration.rest(traceEvent)].some(concernsClients))
      this.#tell(
        traceEvent,
        [],
        () => ({ ...narrated(clause), claims: [mentions(client, ...(side ?? []))] }),
        'partition',
      );
    return true;
  }

  /** Tells messages that the scenario drops, and answers that never reach their client. */
  #lost(traceEvent: TraceEvent, event: Extract<Event, { type: 'Lost' }>): void {
    const { because } = event;
    const packet = because === 'dropped' || because === 'cut' ? this.#narration.packetOf(traceEvent) : null;
    if (packet === null || (because === 'cut' && packet.type !== 'Response')) return;
    if (packet.type !== 'Raft') {
      this.#delivery(
        traceEvent,
        event,
        packet.type === 'Response' ? `lost ${packet.op}` : `lost ${traceEvent.seq}`,
      );
      return;
    }
    const { lookup } = this.#narration;
    const sent = sendingOf(traceEvent.cause, lookup);
    const { the: message, to } = messageNoun(packet, lookup, sent ? lookup.purpose(sent.seq) : undefined);
    const say: Say = (names) => {
      const receivers = names.length > MOST_RECEIVERS ? phraseOf('# servers', names.length) : namesOf(names);
      return narrated(phraseOf('# was lost', phraseOf('# to #|message', message, receivers)));
    };
    this.#tell(traceEvent, [to], say, `lost ${englishName(message)}`);
  }

  #note(traceEvent: TraceEvent, server: ServerRole, note: Note): void {
    if (this.#narration.isRestless) return;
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
      case 'TransferAborted': {
        const said = narrated(orderNoteClause(server.name, note));
        this.#tell(traceEvent, [], () => ({ ...said, actors: [server.name] }), said.text);
        break;
      }
    }
  }

  /** Tells when a server receives entries that were committed without it. */
  #caughtUp(traceEvent: TraceEvent, { name, term }: ServerRole, { append }: Write): void {
    if (!append || append.entries.length === 0 || this.#narration.isRestless) return;
    const packet = this.#narration.packetOf(traceEvent);
    const body = packet?.type === 'Raft' ? packet.message.body : null;
    if (body?.type !== 'AppendEntries' || body.leaderCommit < append.first) return;
    const say: Say = (names) => ({
      ...sentence(
        names,
        phraseOf(
          verb(
            names,
            '# receives committed entries that it missed',
            '# receive committed entries that they missed',
          ),
          namesOf(names),
        ),
      ),
      claims: [{ type: 'entry', names, index: append.first + append.entries.length - 1, is: 'present' }],
    });
    this.#narration.tell(traceEvent, 'learned', [name], say, {
      topic: `missed ${append.first + append.entries.length}`,
      once: `${name} ${term} missed`,
    });
  }

  #truncated(traceEvent: TraceEvent, server: ServerRole, { from, through }: NoteOf<'Truncated'>): void {
    const { cluster } = this.#narration;
    const { removed } = cluster;
    const isNamed = through - from < 2 && removed.length > through - from;
    const texts = removed.map(({ text }) => text);
    const what = isNamed ? listOf(texts.map(entryName)) : entriesOf(from, through);
    const isHarmless = removed.length > 0 && !removed.some((entry) => cluster.wasCommitted(entry));
    const packet = this.#narration.packetOf(traceEvent);
    const leader = packet?.type === 'Raft' ? [serverName(packet.message.from)] : [];
    const claim = (names: readonly string[]): Claim => ({ type: 'removed', names, entries: removed });
    const say: Say = (names) => ({
      ...sentence(
        names,
        phraseOf(
          verb(names, '# removes # to match the leader’s log', '# remove # to match the leader’s log'),
          namesOf(names),
          what,
        ),
        isHarmless ? phraseOf(verb(texts, 'it was never committed', 'they were never committed')) : null,
      ),
      claims: [claim(names), mentions(...leader)],
      explainedIn: 'log-repair',
    });
    const topic = `removed ${from} ${removed.map(({ term }) => term)}`;
    this.#narration.tell(traceEvent, 'incident', [server.name], say, { topic, ...this.#narration.oneRound });
  }

  #refused(traceEvent: TraceEvent, { name }: ServerRole, { leader, because }: NoteOf<'AppendRefused'>): void {
    const sender = this.#narration.cluster.server(leader);
    const once = `${name} ${because.type} ${sender.name} ${sender.term}`;
    if (because.type === 'StaleTerm') {
      // The narration has already said that the sender has stepped down.
      if (this.#narration.script.isOpen && sender.term > because.theirs) return;
      const said = sentence(
        [name],
        phraseOf(
          '# refuses a message from #, because #',
          named(name),
          named(sender.name),
          appendRefusal(because),
        ),
      );
      const claims = [mentions(name, sender.name)];
      this.#tell(
        traceEvent,
        [name],
        () => ({ ...said, claims }),
        once,
        `${sender.name} is old in ${because.theirs}`,
      );
      return;
    }
    if (because.type !== 'LogTooShort' && because.type !== 'TermMismatch') return;
    const index = because.prevLogIndex;
    if (!this.#narration.isNew(once)) return;
    // The message can outlive its sender's leadership.
    const retries = sender.role === 'leader';
    const say: Say = (names) => ({
      ...sentence(
        names,
        phraseOf(
          verb(names, '# refuses #’s message: #', '# refuse #’s message: #'),
          namesOf(names),
          named(sender.name),
          appendRefusal(because, names),
        ),
        retries ? phraseOf('# retries from an earlier entry', named(sender.name)) : null,
      ),
      asideActors: [sender.name],
      explainedIn: REFUSAL_ANSWERS[because.type],
      claims: [
        ...(retries ? hasRole([sender.name], 'leader') : []),
        because.type === 'LogTooShort'
          ? { type: 'lacks', names, index }
          : { type: 'entry', names, index, is: 'present' },
        { type: 'entry', names: [sender.name], index, is: 'present' },
      ],
    });
    const topic = `${because.type} ${sender.name} ${sender.term} ${index}`;
    this.#tell(traceEvent, [name], say, topic, `${topic} ${this.#narration.changes}`);
  }

  #reconfigured(
    traceEvent: TraceEvent,
    { name }: ServerRole,
    { index, configuration }: NoteOf<'ConfigurationChanged'>,
  ): void {
    const { voters, outgoing, learners } = configuration;
    const cause = traceEvent.cause === null ? null : this.#narration.lookup.event(traceEvent.cause)?.event;
    const change = cause?.type === 'Ordered' && cause.order.type === 'Change' ? cause.order.change : null;
    if (change?.type === 'remove') {
      const removed = serverName(change.servers);
      const said = sentence(
        [name],
        removed === name
          ? phraseOf('# begins to remove itself from the cluster', named(name))
          : phraseOf('# begins to remove # from the cluster', named(name), named(removed)),
      );
      this.#tell(
        traceEvent,
        [name],
        () => ({ ...said, claims: [mentions(name, removed)] }),
        `configuration ${index}`,
      );
      return;
    }
    const all = namesOf(voters.map(serverName));
    let said: Statement = narrated(phraseOf('the voters are now #', all));
    if (learners.length > 0 && change?.type !== 'addVoter')
      said = this.#aboutLearners(learners.map(serverName));
    else if (outgoing.length > 0)
      said = narrated(phraseOf('the change to # begins: both groups of voters must agree', all));
    this.#tell(traceEvent, [name], () => said, `configuration ${index}`);
  }

  #aboutLearners(names: readonly string[]): Statement {
    if (names.some((name) => this.#narration.cluster.isStopped(name)))
      return narrated(
        phraseOf(
          verb(names, '# is a learner, and cannot vote', '# are learners, and cannot vote'),
          namesOf(names),
        ),
      );
    return {
      ...narrated(
        phraseOf(
          verb(names, '# receives the log, but cannot vote', '# receive the log, but cannot vote'),
          namesOf(names),
        ),
      ),
      actors: names,
    };
  }
}

/** The servers of each group, the fewest first. None if all servers are together. */
function sidesOf(groups: Groups): Groups {
  const sides = groups.map((group) => group.filter(isServer)).filter((side) => side.length > 0);
  return sides.length > 1 ? sides.sort((a, b) => a.length - b.length) : [];
}

const concernsClients = ({ type }: Event): boolean => type === 'Partitioned' || type === 'Invoked';

const isReconfiguration = (event: Event): boolean =>
  event.type === 'Noted' && event.note.type === 'ConfigurationChanged';

const sayLinks =
  (type: 'LinkCut' | 'LinkMended'): Say =>
  (links) => {
    const all = listOf(links.map((link) => phraseOf('# to #|link', ...link.split(' to ').map(named))));
    return narrated(
      type === 'LinkCut'
        ? phraseOf(verb(links, 'the link from # is cut', 'the links from # are cut'), all)
        : phraseOf(verb(links, 'the link from # works again', 'the links from # work again'), all),
    );
  };
