// The faults and commands that a search finds, each with the words that people use for it.

import { html, type TemplateResult } from 'lit-html';
import { sideOf } from '../../diagrams/cluster/partition-sides.ts';
import { namesOrCount } from '../../diagrams/large-clusters.ts';
import { isMoveByMove } from '../../engine/scenario.ts';
import { givenFor, settingValue } from '../../engine/settings.ts';
import { duration } from '../../explain/format.ts';
import { currentConfiguration, hasMajority } from '../../explain/quorum.ts';
import { SLOW_SYNC_US } from '../../explain/setting-text.ts';
import {
  type Command,
  type Frame,
  type Handling,
  MESSAGES,
  type PacketKind,
} from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { addServer } from '../../scenario/add-server.ts';
import { set } from '../../scenario/commands.ts';
import { clientsOn, mainServer, splitCommand } from '../../scenario/instructive.ts';
import { COMMANDS } from '../../scenario/language.ts';
import { moveCommand } from '../../scenario/partition.ts';
import { type PossibleActions, possibleActions } from '../../scenario/possible-actions.ts';
import { findCommand } from '../../scenario/vocabulary.ts';
import { canChangeMembers, type Fields } from '../../state/state.ts';
import { t, translatable, withLabels } from '../../translations/t.ts';
import { addClient, CONFIRMATIONS, clientOf, load, noClients, singleOperation } from '../controls/clients.ts';
import {
  affectedBy,
  faultControl,
  idsOf,
  isLeading,
  noLeader,
  type ServerFault,
  timeoutControl,
  transferForm,
} from '../controls/faults.ts';
import { BOTH, linkRow } from '../controls/links.ts';
import { cutButtons, healControl, messageButtons, partitions, presetButtons } from '../controls/network.ts';
import { type ControlsProps, commandWithHelp, targetRow } from '../controls/panel.ts';
import { diskControl, jumpForm, memberControl, snapshotControl, stallForm } from '../controls/servers.ts';
import { commandControl } from '../controls/setting.ts';
import { captionForm, endControl } from '../controls/start.ts';
import { actionButton, explained } from './buttons.ts';
import type { Findable, ServerRule } from './findable.ts';

type Rest = Pick<Findable, 'draw' | 'servers' | 'fields' | 'weight'>;

/** A command of the scenario language, which has its description and its other names. */
function command(name: string, title: string, words: string, rest: Rest): Findable {
  const { label, description, protocol } = findCommand(name, COMMANDS);
  return { title, names: [name, label || name], words, description, protocol, ...rest };
}

const those = (action: keyof PossibleActions, usual: ServerRule['usual']): ServerRule => ({
  usual,
  fits: (server, frame) => possibleActions(server, frame)[action],
});

/** A result offers the end of a fault that its servers already have. */
const ENDED_BY: Partial<Record<ServerFault, ServerFault>> = {
  crash: 'restart',
  'power-off': 'power-on',
  pause: 'resume',
  freeze: 'resume',
};

/** Why no server can have a fault, unless it is because none runs. */
const NOBODY: Partial<Record<ServerFault, string>> = {
  restart: translatable('No server is down.'),
  'power-on': translatable('No server is down.'),
  'power-off': translatable('No server has power.'),
  resume: translatable('No server is paused.'),
};

function serverFault(name: ServerFault, servers: ServerRule, weight = 1): Rest {
  function draw(panel: ControlsProps): TemplateResult {
    if (panel.state.targets.length === 0)
      return commandControl(name, [], panel, { obstacle: t(NOBODY[name] ?? 'No server is running.') });
    const end = ENDED_BY[name];
    const isOver = end && affectedBy(name, panel).length === 0 && affectedBy(end, panel).length > 0;
    const shown = isOver ? end : name;
    const text = `${t(findCommand(shown, COMMANDS).label)} ${namesOrCount(affectedBy(shown, panel))}`.trim();
    return faultControl(shown, panel, { id: name, text });
  }
  return { servers, weight, draw };
}

/** A button for commands that have no word of their own. */
function button(
  label: string,
  description: string,
  commands: readonly Command[],
  panel: ControlsProps,
  obstacle: string | null,
) {
  const word = {
    name: label.replace(/\W/g, ''),
    label,
    description,
    example: '',
    group: '',
    protocol: '',
  } as const;
  return commandWithHelp(word, commands, panel, { obstacle });
}

const SERVERS: readonly Findable[] = [
  command(
    'crash',
    'Crash a server',
    'kill the leader, kill a follower, leader goes away, take the leader down, take two servers down, leader disappears, lose a server, lose the leader, break a server, server stops working, murder, nuke, who takes over, switch off, halt, exit, panic, stop a server, shut down, take down a server, bring down, knock out, turn off a server, terminate, process dies, kill -9, SIGKILL, OOM, failover, crash a majority, lose quorum, crash several servers, crash all, server outage',
    serverFault('crash', those('crash', 'leader'), 1.3),
  ),
  command(
    'restart',
    'Restart a server',
    'bring back, bring a crashed server back, restart the leader, crashed server returns, bring it up again, turn on, reanimate, respawn, bounce, flapping, rolling upgrade, crash and restart, revive, resurrect, start again, back online, back up, rejoin, old leader returns, restart all, rolling restart, turn back on',
    serverFault('restart', those('restart', 'all'), 1.2),
  ),
  command(
    'power-off',
    'Cut the power',
    'power failure, pull the plug, pull the power cable, electricity, hard reset, lose unsynced data, lose unflushed writes, crash before fsync, data center outage',
    serverFault('power-off', those('powerOff', 'leader')),
  ),
  command(
    'power-on',
    'Power a server on',
    'power returns, power back, plug in, switch on, boot',
    serverFault('power-on', those('restart', 'all')),
  ),
  command(
    'pause',
    'Pause a server',
    'long GC pause, pause the leader, leader hangs, leader goes silent, stop the heartbeats, for a few seconds, then wakes up, process hangs, server hangs, unresponsive, not responding, sleep, stop without crashing, zombie leader, hiccup',
    serverFault('pause', those('pause', 'leader'), 1.2),
  ),
  command(
    'freeze',
    'Freeze a machine and its clock',
    'VM migration, virtual machine, hibernate, clock stops, laptop sleeps, hypervisor',
    serverFault('freeze', those('pause', 'leader')),
  ),
  command(
    'resume',
    'Resume a paused server',
    'wake up, unpause, unfreeze, thaw, continue, SIGCONT',
    serverFault('resume', those('resume', 'all')),
  ),
  command(
    'timeout',
    'Start an election',
    'force an election, trigger an election, call an election, hold an election, start a vote, time out now, time out early, time out first, time out together, tie, challenge the leader, candidate, new election, make a follower time out, become a candidate, run for leader, expire the timer, new term, increase the term, split vote, two candidates at the same time, disruptive server',
    { servers: those('timeout', 'follower'), draw: timeoutControl, weight: 1.1 },
  ),
  command(
    'transfer',
    'Transfer the leadership',
    'make a server the leader, choose the leader, hand leadership to another server, give the leadership to, who is in charge, take over, promote a follower to leader, become the leader, win, appoint, set the leader, new leader without a crash, change the leader, switch leader, move the leader, leader steps down, specific leader, graceful, maintenance, switchover, drain',
    { fields: ([successor = '']) => ({ successor }), draw: transferForm },
  ),
];

/** The time that a query names, as a field takes it. */
function timeIn(query: string): string | undefined {
  const [, number, unit = ''] = /\b(\d+(?:\.\d+)?) ?(ms|milliseconds?|s|secs?|seconds?)\b/i.exec(query) ?? [];
  return number && number + (/^m/i.test(unit) ? 'ms' : 's');
}

/** Sets the fsync time of the chosen servers, or takes that back. */
function slowDisk(panel: ControlsProps): TemplateResult {
  const { targets } = panel.state;
  const { settings } = panel.viewModel.frame;
  const usual = settingValue(settings, 'fsync');
  const us = Math.max(SLOW_SYNC_US, 2 * usual.maxUs);
  const isSlow = targets.every((id) => settingValue(settings, 'fsync', id).minUs >= us);
  const value = isSlow ? usual : { minUs: us, maxUs: us, rare: null };
  const commands = targets.map(
    (scope): Command => ({ type: 'set', setting: { name: 'fsync', scope, value } }),
  );
  const disks = targets.length === 1 ? t('#’s disk', targets[0] ?? '') : t('# disks', targets.length);
  const description = isSlow
    ? t('Saving then takes the usual time again.')
    : t('Saving an entry or a vote then takes #.', duration(us));
  const text = t(isSlow ? 'Make # normal' : 'Make # slow', disks);
  return commandControl('stall', commands, panel, { id: 'slow-disk', text, description });
}

const DISKS_AND_CLOCKS: readonly Findable[] = [
  {
    title: 'Make a disk slow',
    names: ['slow disk'],
    words: 'slow disk, slow down a disk, disk is slow, slow storage, slow IO, bad SSD, degraded disk',
    description: 'Saving an entry or a vote takes much longer.',
    weight: 1.2,
    servers: { usual: 'leader' },
    draw: slowDisk,
  },
  command(
    'stall',
    'Stall a disk',
    'slow disk, disk hangs, disk stalls for seconds, disk blocks, disk freezes, disk stops responding, fsync stall, fsync hangs, IO stall, I/O hiccup, disk latency spike, blocked disk, EBS',
    {
      servers: { usual: 'leader' },
      fields: (_named, _frame, query) => ({ stall: timeIn(query) ?? '300ms' }),
      draw: stallForm,
    },
  ),
  command(
    'wipe',
    'Wipe a disk',
    'lose the disk, disk failure, disk dies, lose its log, forget everything, comes back empty, blank, clear the storage, reset a server, lose durable state, erase the data, delete the log, data loss, lose all state, amnesia, forget its vote, empty disk, replace the disk, format, corrupt disk, corrupt log, data directory, destroy',
    { servers: { usual: 'follower' }, draw: (panel) => diskControl('wipe', panel) },
  ),
  command('backup', 'Back up a disk', 'take a backup, copy the disk, disk image, VM snapshot', {
    servers: { usual: 'all' },
    draw: (panel) => diskControl('backup', panel),
  }),
  command(
    'restore-backup',
    'Restore a backup',
    'restore from an old backup, roll back the disk, old disk image, stale disk',
    { servers: { usual: 'follower' }, draw: (panel) => diskControl('restore-backup', panel) },
  ),
  command(
    'clock-jump',
    'Make a clock jump',
    'clock, clock jumps forward, clock is wrong, time jumps, time travel, shift the clock, clock goes backwards, set the clock back, ahead, wrong time, NTP step, leap second, change the system time, clock offset, clock skew',
    {
      servers: { usual: 'leader' },
      fields: (_named, _frame, query) => ({
        jump: `${/back/i.test(query) ? '-' : '+'}${timeIn(query) ?? '500ms'}`,
      }),
      draw: jumpForm,
    },
  ),
  command(
    'snapshot',
    'Take a snapshot',
    'compact the log, log compaction, follower needs a snapshot, catch up by snapshot, send a snapshot, force a snapshot, InstallSnapshot, shrink the log, truncate the log',
    { servers: { usual: 'all' }, draw: snapshotControl, weight: 1.2 },
  ),
];

const leaderIn = (frame: Frame): string => mainServer(frame)?.id ?? 'S1';

/** The link between the servers that the query names. The leader and a follower stand in for missing ones. */
function linkFields(named: readonly string[], frame: Frame): Fields {
  const leader = leaderIn(frame);
  const all = idsOf(frame.servers);
  const onItsSide = all.filter((id) => sideOf(id, frame) === sideOf(leader, frame));
  const ends = named.length > 1 ? named : [leader, ...named, ...onItsSide, ...all];
  const [from = '', to = ''] = new Set(ends);
  return { from, to };
}

/** The kinds of Raft's messages that a query can name. The first that it has counts. */
const KIND_WORDS: readonly (readonly [RegExp, PacketKind])[] = [
  [/\b(repl(y|ies)|response|ack\w*)\b/i, 'AppendEntriesReply'],
  [/heartbeat/i, 'Heartbeat'],
  [/append|entr(y|ies)/i, 'AppendEntries'],
];

function messageFields(named: readonly string[], frame: Frame, query: string): Fields {
  const { from = '', to = '' } = linkFields(named, frame);
  const [, kind] = KIND_WORDS.find(([words]) => words.test(query)) ?? [];
  if (kind === undefined) return { from, to };
  // A reply goes to the leader.
  return MESSAGES[kind].isReply && named.length < 2 ? { from: to, to: from, kind } : { from, to, kind };
}

const nextMessage = (handling: Handling): Rest => ({
  fields: messageFields,
  draw: (panel) => html`${linkRow(panel)}${messageButtons(panel, [handling])}`,
});

/** By the position in `partitions`. */
const PARTITION_WORDS = [
  'isolate the leader, partition the leader, leader alone, cut the leader off from the others, deposed leader',
  'minority partition, leader on the minority side, put the leader on the smaller side, trap the leader, strand, leader with one follower, write on the minority side, split brain, two leaders, majority and minority, leader loses quorum, 2 and 3',
  'asymmetric partition, one-way partition, deaf leader, leader can send but not receive, leader hears nothing, inbound, incoming, firewall',
  'asymmetric partition, one-way partition, mute leader, leader can receive but not send, outbound, outgoing, block the heartbeats',
  'partial partition, partial connectivity, non-transitive, overlapping, Cloudflare outage, Jepsen',
  'ring topology, partial partition, chain, neighbours, majorities ring, Jepsen',
];

const SPLIT_OFF = translatable('They can no longer reach the other servers.');
const DISTANCE = 'Choose the servers of another site, and the latency to it.';
const LOST_REPLY = 'The next reply to the client is lost, so it sends its operation again.';

/** Drops the leader's next reply to the client that *Write* would use. */
function lostReply(panel: ControlsProps): TemplateResult {
  const { frame, scenario } = panel.viewModel;
  const from = leaderIn(frame);
  const { clients, setup } = clientsOn([sideOf(from, frame)], frame);
  const [to = ''] = clients;
  const commands: Command[] = [...setup, { type: 'plan', handling: 'drop', kind: 'Response', from, to }];
  const isStuck = frame.protocol === 'raft' && !hasMajority(frame, from);
  const obstacle = noLeader(frame) ?? (isStuck ? t('# cannot reach a majority.', from) : null);
  let description = t('#’s next reply to # is lost.', from, to);
  // Move by move holds the retries. While time runs, *Write* would turn them off unless they are set.
  if (!isMoveByMove(scenario)) {
    const given = givenFor(frame.settings, 'client-retry')?.value;
    const timeoutUs = settingValue(frame.settings, 'client-timeout');
    const retries = typeof given === 'number' && given < timeoutUs;
    const retryUs = retries ? given : Math.min(Number(DEFAULTS['client-retry']), Math.ceil(timeoutUs / 2));
    if (!retries) commands.unshift(set('client-retry', retryUs));
    description = t(
      '#’s next reply to # is lost. From now on, a client without a reply retries after #.',
      from,
      to,
      duration(retryUs),
    );
  }
  const look = { id: 'lost-reply', text: t('Drop the reply'), description, obstacle };
  return commandControl('drop', commands, panel, look);
}

const NETWORK: readonly Findable[] = [
  command(
    'partition',
    'Split the network',
    'network partition, split brain, cut the cluster in half, groups cannot talk, wall, islands, 2 and 3, two leaders, split the cluster in two, two halves, two groups, divide, separate, network failure, network outage, break the network, majority and minority, choose sides',
    {
      weight: 1.2,
      draw(panel) {
        const choose = () => {
          panel.dispatch({ type: 'groupChosen', group: 'network' });
          panel.dispatch({ type: 'partitionStarted' });
        };
        return html`${commandControl('partition', splitCommand(panel.viewModel.frame), panel)}
          <div class="row"><button type="button" class="link" @click=${choose}>${t('Choose the sides…')}</button></div>`;
      },
    },
  ),
  command(
    'isolate',
    'Split off a server',
    'isolate a follower, isolate the leader, unplug a server from the network, block a server, server cannot reach anybody, offline but running, alone, miss some writes, catch up later, firewall, disconnect a server, cut off from the network, unplug the network cable, partition one server, partition servers from the rest, lose its connection, fall behind, lagging follower, out of date follower',
    {
      weight: 1.1,
      servers: { usual: 'leader' },
      draw(panel) {
        const commands = moveCommand(panel.viewModel.frame, panel.state.targets, 'alone');
        return button(
          t('Split off'),
          SPLIT_OFF,
          commands ?? [],
          panel,
          commands ? null : t('They have a side of their own already.'),
        );
      },
    },
  ),
  command(
    'heal',
    'Heal the network',
    'reconnect, end the partition, connect again, plug back in, put the network back, unsplit, unblock, restore all links, clear the network faults, remove the partition, undo the split, repair the network, restore the connection, rejoin, merge, reunite, back together, network back to normal',
    { draw: healControl, weight: 1.1 },
  ),
  ...withLabels(undefined, () => partitions([], '')).map(
    ({ name, description }, at): Findable => ({
      title: name,
      words: PARTITION_WORDS[at] ?? '',
      description,
      weight: 0.8,
      draw: (panel) => presetButtons(panel)[at],
    }),
  ),
  {
    ...command(
      'cut',
      'Cut or mend a link',
      'cut the link between two servers, cannot see each other, cannot reach each other, cannot hear, stop reaching one follower, block messages from one server to another, disconnect two servers, disconnect the client, wire, line, break the connection, block traffic, one-way, one direction, asymmetric, two servers cannot talk to each other, can send but not receive, sever, cable, firewall, iptables, restore a link, repair a link, link failure',
      {
        fields: (named, frame) => ({ ...linkFields(named, frame), ways: BOTH }),
        draw: (panel) => html`${linkRow(panel)}${cutButtons(panel)}`,
      },
    ),
    names: ['cut', 'mend'],
  },
  command(
    'drop',
    'Drop the next message',
    'lose one message, single message, throw away a message, kill a message, destroy a packet, delete a message, vote gets lost, skip a heartbeat, specific message, reply lost, lose an acknowledgement, drop a heartbeat, miss a heartbeat, drop a vote, lose AppendEntries, RequestVote, never arrives, intercept',
    nextMessage('drop'),
  ),
  {
    title: 'Lose the reply to a client',
    words:
      'reply lost, client never gets the answer, client does not hear back, client times out, committed but the client does not know, confirmation, response to the client is dropped, client retries, write applied twice, duplicate request, exactly once, idempotent, unknown outcome, lost acknowledgement',
    description: LOST_REPLY,
    draw: lostReply,
  },
  command(
    'hold',
    'Delay the next message',
    'hold back a message, delay one message, wrong order, overtake, pause a message, postpone, shows up much later, late message, arrives late, reorder messages, out of order, old message, stale message, delay a vote, delay a heartbeat, delay a reply, stuck in the network',
    nextMessage('hold'),
  ),
  command(
    'deliver',
    'Deliver a held message',
    'release a delayed message, let it through, arrive now',
    nextMessage('deliver'),
  ),
  command(
    'duplicate',
    'Duplicate the next message',
    'send a message twice, arrives twice, replay a message, repeat, copy',
    nextMessage('duplicate'),
  ),
  {
    title: 'Move servers far away',
    names: ['region'],
    words:
      'another data center, datacenter, other side of the world, across the ocean, Europe, Asia, US, country, far from the others, multi-region, cross-region, geo-distributed, WAN, continent, availability zone, distance, remote site, slow follower, slow server, make one server slow, straggler, latency to one server',
    description: DISTANCE,
    servers: { usual: 'follower' },
    draw: (panel) =>
      explained(
        actionButton(t('Move far away…'), { type: 'siteChosen', names: panel.state.targets }, panel),
        t(DISTANCE),
      ),
  },
];

const JOIN = translatable(
  'A new server gets the log as a learner, and becomes a voter once it has caught up.',
);

const notVoting: ServerRule = {
  usual: 'follower',
  fits: ({ id }, frame) => !currentConfiguration(frame).voters.includes(id),
};

const withSpare = (change: 'add' | 'learner') => (panel: ControlsProps) =>
  html`${memberControl(change, panel)}${panel.state.targets.length === 0 ? spareServer(panel, change) : ''}`;

function spareServer(panel: ControlsProps, id: string) {
  const count = panel.viewModel.frame.servers.length + 1;
  const description = t('Starts a spare server with an empty disk, which you can then add.');
  const look = { id: `spare-${id}`, text: t('Start S#', count), description };
  return commandControl('servers', [{ type: 'servers', count }], panel, look);
}

const MEMBERS: readonly Findable[] = [
  command(
    'join',
    'Add a server',
    'new server joins, grow the cluster, from 3 to 5 servers, without downtime, live, on the fly, spin up, bring in, new member, resize, scale up, scale out, expand, sixth server, one more server, another server, extra server, membership change, while it runs',
    {
      weight: 1.2,
      draw(panel) {
        const { frame, scenario, procedures } = panel.viewModel;
        const obstacle = canChangeMembers(panel.state, scenario)
          ? null
          : t('This run cannot change its members.');
        return button('Add a server', JOIN, addServer(frame, procedures()), panel, obstacle);
      },
    },
  ),
  command(
    'remove',
    'Remove a server',
    'shrink the cluster, scale down, take a server out of the cluster, from 5 to 3 servers, get rid of, drop a member, kick, resize, leave the cluster, remove the leader, permanently, membership change',
    { servers: those('remove', 'follower'), draw: (panel) => memberControl('remove', panel), weight: 1.1 },
  ),
  command(
    'learner',
    'Add a learner',
    'read replica, read-only server, witness, catch up first, without a vote',
    { servers: notVoting, draw: withSpare('learner') },
  ),
  command('add', 'Add a voter', 'promote a learner, voting member, give a vote', {
    servers: notVoting,
    draw: withSpare('add'),
  }),
  command(
    'voters',
    'Change several voters at once',
    'joint consensus, replace a server, swap out a broken machine, swap servers, membership change, new configuration, migrate',
    { draw: (panel) => html`${targetRow(panel, t('None'))}${memberControl('voters', panel)}` },
  ),
  command(
    'recover',
    'Force a new cluster',
    'disaster recovery, quorum lost for good, force-new-cluster, peers.json, unsafe recovery, survivors',
    { draw: (panel) => html`${targetRow(panel, t('None'))}${memberControl('recover', panel)}`, weight: 0.8 },
  ),
  command('servers', 'Start a spare server', 'standby machine, empty server', {
    draw: (panel) => spareServer(panel, 'alone'),
    weight: 0.6,
  }),
];

const withClients = (draw: (panel: ControlsProps) => unknown) => (panel: ControlsProps) =>
  panel.viewModel.frame.clients.length > 0 ? draw(panel) : noClients(panel);

/** The form for one operation, which begins with these fields and with the client and the server that the query names. */
const operation = (fields: (frame: Frame) => Fields): Rest => ({
  fields(named, frame) {
    const [server, client] = ['S', 'C'].map((kind) => named.find((id) => id.startsWith(kind)));
    // A client that does not retry gives up at the first server that is not the leader.
    const { via = leaderIn(frame), ...others } = { ...fields(frame), ...(server && { via: server }) };
    return { ...others, via, client: client ?? clientOf(via, frame) };
  },
  draw: withClients(singleOperation),
});

const followerIn = ({ servers }: Frame): string =>
  servers.find((one) => one.up && !isLeading(one))?.id ?? 'S1';

const CLIENTS: readonly Findable[] = [
  {
    title: 'Write a value',
    names: ['put', 'write', 'send'],
    words:
      'client request, send a command, write something, set x to 5, commit a value, replicate an entry, client talks to the wrong server, send a request to a follower, redirect, submit, set a key, store a value, my own key and value, append an entry, new log entry, write to a follower, write to the deposed leader, insert data',
    description: 'A client writes a value.',
    ...operation(() => ({})),
    weight: 1.1,
  },
  {
    title: 'Read a value',
    names: ['get', 'read'],
    words: 'client reads a key, query, fetch, look up, linearizable read, ReadIndex, lease read',
    description: 'A client reads a value, in one of the read modes.',
    ...operation(() => ({ verb: 'get' })),
  },
  {
    title: 'Read from a follower',
    words:
      'stale read, follower read, local read, read from a specific server, read from the deposed leader, eventual consistency',
    description: 'The server answers from its own state, which may be out of date.',
    protocol: 'raft',
    ...operation((frame) => ({ verb: 'get', mode: 'stale', via: followerIn(frame) })),
  },
  {
    title: 'Delete a key',
    names: ['del', 'delete'],
    words: 'delete a value',
    description: 'A client deletes a key.',
    ...operation(() => ({ verb: 'del' })),
    weight: 0.7,
  },
  {
    title: 'Write without waiting for a majority',
    names: ['acknowledged by'],
    words: 'asynchronous replication, acks=1, w:1, write concern, lose an acknowledged write',
    description: 'The leader answers before a majority has the write.',
    protocol: 'raft',
    ...operation(() => ({ confirmed: CONFIRMATIONS[1] ?? '' })),
    weight: 0.6,
  },
  command(
    'load',
    'Start or stop a load',
    'many writes, lots of requests, keep the cluster busy, a bunch of writes, hundreds of entries, generate traffic, long log, overload, continuous writes, keep writing, constant stream, traffic, workload, heavy load, stress test, benchmark, throughput, requests per second, flood, burst, spam, hammer, automatic writes, fill the log',
    { draw: withClients(load) },
  ),
  command(
    'clients',
    'Add a client',
    'second client, another client, two clients, more clients, concurrent clients, multiple clients',
    { draw: addClient },
  ),
  command('say', 'Show a caption', 'add a note, annotate, comment, label, text, subtitle, narration', {
    draw: captionForm,
  }),
  command('end', 'End the run', 'finish the scenario, stop here', { draw: endControl, weight: 0.7 }),
];

export const COMMAND_ITEMS: readonly Findable[] = [
  ...SERVERS,
  ...DISKS_AND_CLOCKS,
  ...NETWORK,
  ...MEMBERS,
  ...CLIENTS,
];
