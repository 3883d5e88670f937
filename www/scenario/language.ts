// The scenario language as tables. The controls, the editor's completion and the tooltips are made from them. The engine's table of
// settings has those of the settings (raft-scenario/src/setting.rs). A test compares the other names with those of the parser.
//
// Each word takes two lines: its columns, separated by at least two spaces, and its description. `-` stands for an empty column.

import { MEASURES, SETTINGS as SETTING_ROWS } from '../generated/language.ts';
import {
  type Command,
  FAULTS,
  type Group,
  type ProtocolTag,
  parseCommands,
  parseTable,
} from './vocabulary.ts';

export { type Command, GROUPS, type Group, isAvailable, parseTable } from './vocabulary.ts';

export interface Setting {
  readonly name: string;
  /** What the setting can be limited to: one link or one server. Without brackets, the limit is required. */
  readonly scope: '' | '[link]' | '[server]' | 'server';
  readonly kind: 'range' | 'time' | 'share' | 'drift' | 'rate' | 'number' | 'choice';
  /** For a choice, all its values. Otherwise the minimum, the maximum and a word that can replace the number, such as `never`. */
  readonly values: readonly string[];
  /** The default. */
  readonly initial: string;
  readonly group: Group;
  readonly protocol: ProtocolTag;
  readonly label: string;
  readonly description: string;
}

export interface Header {
  readonly name: string;
  readonly values: readonly string[];
  readonly initial: string;
  readonly label: string;
  readonly description: string;
}

const COMMAND_TABLE = `
snapshot    S1                      log      raft  Take a snapshot
    A snapshot replaces all applied entries of the server’s log (§7).
stall       S1 300ms                disk     -     Stall
    The current disk operation, or else the next one, takes this much longer.
clock-jump  S1 +500ms               clocks   -     Jump
    The server’s clock jumps forward, or back with a minus sign. Its timers expire earlier or later.
add         S6                      members  raft  Add
    The leader makes the server a voter. It is a spare server, or a learner that has caught up (thesis 4.1).
learner     S6                      members  raft  Add as learner
    The leader sends the log to the server, but the server has no vote (thesis 4.2.1).
remove      S2                      members  raft  Remove
    The leader removes the server from the cluster. The server gets no notice and continues to run (thesis 4.1).
voters      S1 S2 S6                members  raft  Make these the voters
    The leader makes these servers the only voters, by joint consensus (§6).
recover     S1 S2                   members  raft  Recover
    After a majority is lost for good, these servers become the only voters of a new cluster. Committed entries that only the others had are lost.
partition   S1 S2 | S3 S4 S5        network  -     Split
    Messages travel only within a group. A server or client that is in no group reaches all others.
heal        -                       network  -     Heal
    Ends the partition and all cuts.
cut         S1->S2                  network  -     Cut
    Messages in this direction are lost. The other direction still works.
mend        S1->S2                  network  -     Mend
    Messages in this direction arrive again.
drop        AppendEntries S1->S2    network  -     Drop
    The next message of this kind on this link is lost.
hold        AppendEntries S1->S2    network  -     Hold
    The next message of this kind on this link waits until it is delivered or dropped.
deliver     AppendEntries S1->S2    network  -     Deliver
    The oldest held message of this kind on this link arrives now. If none is held, the next one arrives at once.
duplicate   AppendEntries S1->S2    network  -     Duplicate
    The next message of this kind on this link arrives twice.
clients     2                       clients  -     Add clients
    Adds clients until there are this many.
load        C1 put every 50ms       clients  -     Start
    The client starts operations continuously.
set         loss 10%                -        -     -
    Changes a setting.
off         own-term-commit         rules    raft  -
    Switches a rule of the protocol off.
on          own-term-commit         rules    raft  -
    Switches a rule of the protocol on again.
say         "Who times out first?"  start    -     Say
    Shows a caption to the reader.
end         -                       start    -     End the run
    Ends the run. No command can follow.`;

const HEADER_TABLE = `
title     text 1 80                      -     Title
    The name of the scenario.
protocol  raft two-phase-commit          raft  Protocol
    The protocol of the servers.
servers   number 1 101                   5     Servers
    The number of servers.
voters    number 1 101                   -     Voters
    How many servers form the cluster at first. The others are spare: they join only when a command adds them.
clients   number 0 9                     1     Clients
    The number of clients.
seed      number 0 18446744073709551615  1     Seed
    The source of all random values. The same seed gives the same run.
region    text 1 80                      -     Region
    A name and the servers and clients at one place, such as europe S1 S2 C1. Then "set latency europe<->us 45ms" sets the latency between two regions.
begin     <disks>                        -     Begin
    What servers have on their disks when the run begins: S1 S2 term 8 voted-for S1 log 1 1 4. The numbers after log are the terms of the entries.`;

/** The lines of an experiment. */
const EXPERIMENT_TABLE = `
vary     text                                   -
    Tries several values of a setting, or of servers or clients: vary latency 1ms, 10ms. There can be two such lines.
runs     number 1 1000000                       1000
    How often each case of the experiment runs, each time with another seed.
measure  ${MEASURES.join(' ')}  -
    What the experiment measures in each run.`;

/** The operations of a client. They follow its name. */
const OPERATION_TABLE = `
put  x=1
    The client writes a value. With "acknowledged-by leader" it is answered before a majority has the write, so the write can be lost.
del  x
    The client deletes a key.
get  x read-index
    The client reads a value: stale, leader-local, read-index or lease. Without a mode, the setting "reads" decides.`;

/** Whether a disk or link with this setting can sometimes be slower: `set fsync 1ms..3ms sometimes 2s..5s 0.1%`. */
export const canBeRare = ({ kind, scope, group }: Pick<Setting, 'kind' | 'scope' | 'group'>): boolean =>
  kind === 'range' && scope !== '' && group !== 'timing';

export const SETTINGS: readonly Setting[] = SETTING_ROWS;

export const COMMANDS: readonly Command[] = [...FAULTS, ...parseCommands(COMMAND_TABLE)];

const parseHeaders = (table: string): readonly Header[] =>
  parseTable(table).map(({ columns, description }) => {
    const [name = '', values = '', initial = '', label = ''] = columns;
    return { name, values: values.split(' '), initial, label, description };
  });

export const HEADERS = parseHeaders(HEADER_TABLE);
export const EXPERIMENT_WORDS = parseHeaders(EXPERIMENT_TABLE);

export const OPERATIONS = parseTable(OPERATION_TABLE).map(({ columns, description }) => {
  const [name = '', example = ''] = columns;
  return { name, example, description };
});
