// The faults and commands that a search finds.

import { html, type TemplateResult } from 'lit-html';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { givenFor, settingValue } from '../../../base/engine/settings.ts';
import { t, translatable, withLabels } from '../../../base/translations/t.ts';
import { sideOf } from '../../../diagrams/cluster/partition-sides.ts';
import { namesOrCount } from '../../../diagrams/large-clusters.ts';
import { type Command, type Frame, type Handling, MESSAGES } from '../../../generated/engine.ts';
import { DEFAULTS } from '../../../generated/settings.ts';
import { duration } from '../../../run/explain/format.ts';
import { currentConfiguration, hasMajority } from '../../../run/explain/quorum.ts';
import { SLOW_SYNC_US } from '../../../run/explain/setting-text.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { set } from '../../../run/scenario/commands.ts';
import { clientsOn, mainServer, splitCommand } from '../../../run/scenario/instructive.ts';
import { COMMANDS } from '../../../run/scenario/language.ts';
import { moveCommand } from '../../../run/scenario/partition.ts';
import { type PossibleActions, possibleActions } from '../../../run/scenario/possible-actions.ts';
import { grow } from '../../../run/scenario/regions.ts';
import { findCommand } from '../../../run/scenario/vocabulary.ts';
import { canChangeMembers, type Fields } from '../../state/state.ts';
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
import { KIND_WORDS } from './words.ts';

type Rest = Pick<Findable, 'draw' | 'servers' | 'fields' | 'weight'>;

/** A command of the scenario language, which has its description and its other names. */
function command(name: string, title: string, rest: Rest): Findable {
  const { label, description, protocol } = findCommand(name, COMMANDS);
  return { title, names: [name, label || name], description, protocol, ...rest };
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
  command('crash', 'Crash a server', serverFault('crash', those('crash', 'leader'), 1.3)),
  command('restart', 'Restart a server', serverFault('restart', those('restart', 'all'), 1.2)),
  command('power-off', 'Cut the power', serverFault('power-off', those('powerOff', 'leader'))),
  command('power-on', 'Power a server on', serverFault('power-on', those('restart', 'all'))),
  command('pause', 'Pause a server', serverFault('pause', those('pause', 'leader'), 1.2)),
  command('freeze', 'Freeze a machine and its clock', serverFault('freeze', those('pause', 'leader'))),
  command('resume', 'Resume a paused server', serverFault('resume', those('resume', 'all'))),
  command('timeout', 'Start an election', {
    servers: those('timeout', 'follower'),
    draw: timeoutControl,
    weight: 1.1,
  }),
  command('transfer', 'Transfer the leadership', {
    fields: ([successor = '']) => ({ successor }),
    draw: transferForm,
  }),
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
    description: 'Saving an entry or a vote takes much longer.',
    weight: 1.2,
    servers: { usual: 'leader' },
    draw: slowDisk,
  },
  command('stall', 'Stall a disk', {
    servers: { usual: 'leader' },
    fields: (_named, _frame, query) => ({ stall: timeIn(query) ?? '300ms' }),
    draw: stallForm,
  }),
  command('wipe', 'Wipe a disk', {
    servers: { usual: 'follower' },
    draw: (panel) => diskControl('wipe', panel),
  }),
  command('backup', 'Back up a disk', {
    servers: { usual: 'all' },
    draw: (panel) => diskControl('backup', panel),
  }),
  command('restore-backup', 'Restore a backup', {
    servers: { usual: 'follower' },
    draw: (panel) => diskControl('restore-backup', panel),
  }),
  command('clock-jump', 'Make a clock jump', {
    servers: { usual: 'leader' },
    fields: (_named, _frame, query) => ({
      jump: `${/back/i.test(query) ? '-' : '+'}${timeIn(query) ?? '500ms'}`,
    }),
    draw: jumpForm,
  }),
  command('snapshot', 'Take a snapshot', { servers: { usual: 'all' }, draw: snapshotControl, weight: 1.2 }),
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
  command('partition', 'Split the network', {
    weight: 1.2,
    draw(panel) {
      const choose = () => {
        panel.dispatch({ type: 'groupChosen', group: 'network' });
        panel.dispatch({ type: 'partitionStarted' });
      };
      return html`${commandControl('partition', splitCommand(panel.viewModel.frame), panel)}
          <div class="row"><button type="button" class="link" @click=${choose}>${t('Choose the sides…')}</button></div>`;
    },
  }),
  command('isolate', 'Split off a server', {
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
  }),
  command('heal', 'Heal the network', { draw: healControl, weight: 1.1 }),
  ...withLabels(undefined, () => partitions([], '')).map(
    ({ name, description }, at): Findable => ({
      title: name,
      description,
      weight: 0.8,
      draw: (panel) => presetButtons(panel)[at],
    }),
  ),
  {
    ...command('cut', 'Cut or mend a link', {
      fields: (named, frame) => ({ ...linkFields(named, frame), ways: BOTH }),
      draw: (panel) => html`${linkRow(panel)}${cutButtons(panel)}`,
    }),
    names: ['cut', 'mend'],
  },
  command('drop', 'Drop the next message', nextMessage('drop')),
  {
    title: 'Lose the reply to a client',
    description: LOST_REPLY,
    draw: lostReply,
  },
  command('hold', 'Delay the next message', nextMessage('hold')),
  command('deliver', 'Deliver a held message', nextMessage('deliver')),
  command('duplicate', 'Duplicate the next message', nextMessage('duplicate')),
  {
    title: 'Move servers far away',
    names: ['region'],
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
  return commandControl('servers', [grow('servers', count, panel.viewModel.frame)], panel, look);
}

const MEMBERS: readonly Findable[] = [
  command('join', 'Add a server', {
    weight: 1.2,
    draw(panel) {
      const { frame, scenario, procedures } = panel.viewModel;
      const obstacle = canChangeMembers(panel.state, scenario)
        ? null
        : t('This run cannot change its members.');
      return button('Add a server', JOIN, addServer(frame, procedures()), panel, obstacle);
    },
  }),
  command('remove', 'Remove a server', {
    servers: those('remove', 'follower'),
    draw: (panel) => memberControl('remove', panel),
    weight: 1.1,
  }),
  command('learner', 'Add a learner', { servers: notVoting, draw: withSpare('learner') }),
  command('add', 'Add a voter', {
    servers: notVoting,
    draw: withSpare('add'),
  }),
  command('voters', 'Change several voters at once', {
    draw: (panel) => html`${targetRow(panel, t('None'))}${memberControl('voters', panel)}`,
  }),
  command('recover', 'Force a new cluster', {
    draw: (panel) => html`${targetRow(panel, t('None'))}${memberControl('recover', panel)}`,
    weight: 0.8,
  }),
  command('servers', 'Start a spare server', {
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
    description: 'A client writes a value.',
    ...operation(() => ({})),
    weight: 1.1,
  },
  {
    title: 'Read a value',
    names: ['get', 'read'],
    description: 'A client reads a value, in one of the read modes.',
    ...operation(() => ({ verb: 'get' })),
  },
  {
    title: 'Read from a follower',
    description: 'The server answers from its own state, which may be out of date.',
    protocol: 'raft',
    ...operation((frame) => ({ verb: 'get', mode: 'stale', via: followerIn(frame) })),
  },
  {
    title: 'Delete a key',
    names: ['del', 'delete'],
    description: 'A client deletes a key.',
    ...operation(() => ({ verb: 'del' })),
    weight: 0.7,
  },
  {
    title: 'Write without waiting for a majority',
    names: ['acknowledged by'],
    description: 'The leader answers before a majority has the write.',
    protocol: 'raft',
    ...operation(() => ({ confirmed: CONFIRMATIONS[1] ?? '' })),
    weight: 0.6,
  },
  command('load', 'Start or stop a load', { draw: withClients(load) }),
  command('clients', 'Add a client', { draw: addClient }),
  command('say', 'Show a caption', {
    draw: captionForm,
  }),
  command('end', 'End the run', { draw: endControl, weight: 0.7 }),
];

export const COMMAND_ITEMS: readonly Findable[] = [
  ...SERVERS,
  ...DISKS_AND_CLOCKS,
  ...NETWORK,
  ...MEMBERS,
  ...CLIENTS,
];
