// The words of the scenario language, for the controls, the editor's completion and the tooltips. The settings come from the engine's table
// (raft-scenario/src/setting.rs). A test compares the other names with those of the parser.

import type { SettingName } from '../../base/engine/settings.ts';
import { MEASURES, SETTINGS as SETTING_ROWS } from '../../generated/language.ts';
import type { Group } from './control-groups.ts';
import { type CommandWord, FAULTS, type ProtocolTag, type Word } from './vocabulary.ts';

export interface SettingWord {
  readonly name: SettingName;
  /** What the setting can be limited to: one link or one server. Without brackets, the limit is required. */
  readonly scope: '' | '[link]' | '[server]' | 'server';
  readonly kind: 'range' | 'time' | 'share' | 'drift' | 'rate' | 'number' | 'choice';
  /** For a choice, all its values. Otherwise the minimum, the maximum and a word that can replace the number, such as `never`. */
  readonly values: readonly string[];
  /** The minimum and the maximum as numbers. Empty for a choice. */
  readonly limits: readonly number[];
  /** The default, as the editor offers it. */
  readonly initial: string;
  readonly group: Group;
  readonly protocol: ProtocolTag;
  readonly label: string;
  readonly description: string;
}

/** The first word of a line in the header. */
export interface HeaderWord {
  readonly name: string;
  /** The words that can follow, or else the kind of value and its limits. */
  readonly values: readonly string[];
  readonly initial: string;
  readonly label?: string;
  readonly description: string;
}

/** Whether a disk or link with this setting can sometimes be slower: `set fsync 1ms..3ms sometimes 2s..5s 0.1%`. */
export const canBeRare = ({ kind, scope, group }: Pick<SettingWord, 'kind' | 'scope' | 'group'>): boolean =>
  kind === 'range' && scope !== '' && group !== 'timing';

export const SETTINGS: readonly SettingWord[] = SETTING_ROWS;

export const COMMANDS: readonly CommandWord[] = [
  ...FAULTS,
  {
    name: 'snapshot',
    example: 'S1',
    group: 'log',
    protocol: 'raft',
    label: 'Take a snapshot',
    description: 'A snapshot replaces all applied entries of the server’s log (§7).',
  },
  {
    name: 'stall',
    example: 'S1 300ms',
    group: 'disk',
    protocol: '',
    label: 'Stall',
    description: 'The current disk operation, or else the next one, takes this much longer.',
  },
  {
    name: 'clock-jump',
    example: 'S1 +500ms',
    group: 'clocks',
    protocol: '',
    label: 'Jump',
    description:
      'The server’s clock jumps forward, or back with a minus sign. Its timers expire earlier or later.',
  },
  {
    name: 'add',
    example: 'S6',
    group: 'members',
    protocol: 'raft',
    label: 'Add',
    description:
      'The leader makes the server a voter. It is a spare server, or a learner that has caught up (thesis 4.1).',
  },
  {
    name: 'learner',
    example: 'S6',
    group: 'members',
    protocol: 'raft',
    label: 'Add as learner',
    description: 'The leader sends the log to the server, but the server has no vote (thesis 4.2.1).',
  },
  {
    name: 'remove',
    example: 'S2',
    group: 'members',
    protocol: 'raft',
    label: 'Remove',
    description:
      'The leader removes the server from the cluster. The server is not notified and keeps running (thesis 4.1).',
  },
  {
    name: 'voters',
    example: 'S1 S2 S6',
    group: 'members',
    protocol: 'raft',
    label: 'Make these the voters',
    description: 'The leader makes these servers the only voters, by joint consensus (§6).',
  },
  {
    name: 'join',
    example: 'S6',
    group: '',
    protocol: 'raft',
    label: '',
    description: 'Adds the server as a learner, and promotes it once it has caught up.',
  },
  {
    name: 'retire',
    example: 'S2',
    group: '',
    protocol: 'raft',
    label: '',
    description: 'Removes the server, and stops it once that is committed.',
  },
  {
    name: 'failover',
    example: '',
    group: '',
    protocol: 'raft',
    label: '',
    description: 'Crashes the leader once the other voters have restarted their election timers.',
  },
  {
    name: 'cancel',
    example: 'failover',
    group: '',
    protocol: 'raft',
    label: '',
    description: 'Abandons a join, retire or failover that is still waiting.',
  },
  {
    name: 'recover',
    example: 'S1 S2',
    group: 'members',
    protocol: 'raft',
    label: 'Recover',
    description:
      'After a majority is lost for good, these servers become the only voters of a new cluster. Committed entries that only the others had are lost.',
  },
  {
    name: 'partition',
    example: 'S1 S2 | S3 S4 S5',
    group: 'network',
    protocol: '',
    label: 'Split',
    description:
      'Messages travel only within a group. A server or client not in any group can reach all others.',
  },
  {
    name: 'isolate',
    example: 'S1',
    group: '',
    protocol: '',
    label: '',
    description: 'Cuts these servers off from the other servers. An earlier partition stays.',
  },
  {
    name: 'heal',
    example: '',
    group: 'network',
    protocol: '',
    label: 'Heal',
    description: 'Ends the partition and all cuts.',
  },
  {
    name: 'cut',
    example: 'S1->S2',
    group: 'network',
    protocol: '',
    label: 'Cut',
    description: 'Messages in this direction are lost. The other direction still works.',
  },
  {
    name: 'mend',
    example: 'S1->S2',
    group: 'network',
    protocol: '',
    label: 'Mend',
    description: 'Messages in this direction arrive again.',
  },
  {
    name: 'drop',
    example: 'AppendEntries S1->S2',
    group: 'network',
    protocol: '',
    label: 'Drop',
    description: 'The next message of this kind on this link is lost. With “all”, every one is.',
  },
  {
    name: 'hold',
    example: 'AppendEntries S1->S2',
    group: 'network',
    protocol: '',
    label: 'Hold',
    description:
      'The next message of this kind on this link waits until it is delivered or dropped. With “all”, every one does.',
  },
  {
    name: 'deliver',
    example: 'AppendEntries S1->S2',
    group: 'network',
    protocol: '',
    label: 'Deliver',
    description:
      'The oldest held message of this kind on this link arrives now. If none is held, the next one arrives at once. With “all”, it ends “hold all” and “drop all”.',
  },
  {
    name: 'duplicate',
    example: 'AppendEntries S1->S2',
    group: 'network',
    protocol: '',
    label: 'Duplicate',
    description: 'The next message of this kind on this link arrives twice.',
  },
  {
    name: 'servers',
    example: '6',
    group: 'members',
    protocol: 'raft',
    label: 'Start spare servers',
    description:
      'Starts servers with empty disks until there are this many. They are spare until a command adds them.',
  },
  {
    name: 'clients',
    example: '2',
    group: 'clients',
    protocol: '',
    label: 'Add clients',
    description: 'Adds clients until there are this many.',
  },
  {
    name: 'load',
    example: 'C1 put every 50ms',
    group: 'clients',
    protocol: '',
    label: 'Start',
    description: 'The client starts operations continuously.',
  },
  { name: 'set', example: 'loss 10%', group: '', protocol: '', label: '', description: 'Changes a setting.' },
  {
    name: 'off',
    example: 'own-term-commit',
    group: 'rules',
    protocol: 'raft',
    label: '',
    description: 'Switches a rule of the protocol off.',
  },
  {
    name: 'on',
    example: 'own-term-commit',
    group: 'rules',
    protocol: 'raft',
    label: '',
    description: 'Switches a rule of the protocol on again.',
  },
  {
    name: 'say',
    example: '"Who times out first?"',
    group: 'start',
    protocol: '',
    label: 'Say',
    description:
      'Shows a caption to the reader. Among steps, “say” alone shows their results. To highlight servers, write “about S2 S4” after the text.',
  },
  {
    name: 'note',
    example: 'S1 "about to time out"',
    group: '',
    protocol: '',
    label: '',
    description:
      'Shows a few words in the picture, beside a server, a client, a link (S1->S2) or entries (S1:4..5).',
  },
  {
    name: 'end',
    example: '',
    group: 'start',
    protocol: '',
    label: 'End the run',
    description: 'Ends the run. No command can follow.',
  },
];

export const HEADERS: readonly HeaderWord[] = [
  {
    name: 'title',
    values: ['text', '1', '80'],
    initial: '',
    label: 'Title',
    description: 'The name of the scenario.',
  },
  {
    name: 'protocol',
    values: ['raft', 'two-phase-commit'],
    initial: 'raft',
    label: 'Protocol',
    description: 'The protocol that the servers run.',
  },
  {
    name: 'servers',
    values: ['number', '1', '101'],
    initial: '5',
    label: 'Servers',
    description: 'The number of servers.',
  },
  {
    name: 'voters',
    values: ['number', '1', '101'],
    initial: '',
    label: 'Voters',
    description:
      'How many servers form the cluster at first. The others are spare: they join only when a command adds them.',
  },
  {
    name: 'clients',
    values: ['number', '0', '9'],
    initial: '1',
    label: 'Clients',
    description: 'The number of clients.',
  },
  {
    name: 'seed',
    values: ['number', '0', '18446744073709551615'],
    initial: '1',
    label: 'Seed',
    description: 'The source of all random values. The same seed gives the same run.',
  },
  {
    name: 'region',
    values: ['text', '1', '80'],
    initial: '',
    label: 'Region',
    description:
      'A name and the servers and clients at one place, such as europe S1 S2 C1. Then "set latency europe<->us 45ms" sets the latency between two regions.',
  },
  {
    name: 'begin',
    values: ['<disks>'],
    initial: '',
    label: 'Begin',
    description:
      'What servers have on their disks when the run begins: S1 S2 term 8 voted-for S1 log 1 1 4. The numbers after log are the terms of the entries.',
  },
];

/** The lines of an experiment. */
export const EXPERIMENT_WORDS: readonly HeaderWord[] = [
  {
    name: 'vary',
    values: ['text'],
    initial: '',
    description:
      'Tries several values of a setting, or of servers or clients: vary latency 1ms, 10ms. There can be two such lines.',
  },
  {
    name: 'runs',
    values: ['number', '1', '1000000'],
    initial: '1000',
    description: 'How many times each case of the experiment runs, each with a different seed.',
  },
  {
    name: 'measure',
    values: MEASURES,
    initial: '',
    description: 'What the experiment measures in each run.',
  },
];

/** The operations of a client. They follow its name. */
export const OPERATIONS: readonly Word[] = [
  {
    name: 'put',
    example: 'x=1',
    description:
      'The client writes a value. With "acknowledged-by leader" it is answered before a majority has the write, so the write can be lost.',
  },
  { name: 'del', example: 'x', description: 'The client deletes a key.' },
  {
    name: 'get',
    example: 'x read-index',
    description:
      'The client reads a value: stale, leader-local, read-index or lease. Without a mode, the setting "reads" decides.',
  },
];
