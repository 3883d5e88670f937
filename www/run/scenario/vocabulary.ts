// The words for faults. The rest of the scenario language is in language.ts.

import { KINDS, MESSAGES, type PacketKind, type Protocol } from '../../generated/engine.ts';
import { FAULTS as SERVER_FAULTS } from '../../generated/faults.ts';
import type { Group } from './control-groups.ts';

/** The protocol that a word of the language belongs to. Empty if it works with both. */
export type ProtocolTag = 'raft' | '2pc' | '';

export interface Word {
  readonly name: string;
  /** Example arguments. */
  readonly example: string;
  readonly description: string;
}

/** The first word of a command, and its control. */
export interface CommandWord extends Word {
  readonly group: Group | '';
  readonly protocol: ProtocolTag;
  readonly label: string;
}

/** The faults of servers, what ends them, and the commands for elections. */
export const FAULTS: readonly CommandWord[] = [
  ...SERVER_FAULTS.map(([name, group, protocol, label, description]) => {
    return { name, example: 'S1 S2', group, protocol, label, description };
  }),
  {
    name: 'timeout',
    example: 'S1',
    group: 'faults',
    protocol: 'raft',
    label: 'Time out',
    description: 'The server’s election timer expires now (§5.2).',
  },
  {
    name: 'transfer',
    example: 'S1->S2',
    group: 'faults',
    protocol: 'raft',
    label: 'Transfer',
    description: 'The leader transfers its leadership to another server (thesis 3.10).',
  },
];

/** The kinds of messages that servers with this protocol send. */
export const kindsOf = (protocol: Protocol): readonly PacketKind[] =>
  KINDS.filter((kind) => (MESSAGES[kind].protocol ?? protocol) === protocol);

/** Whether servers that run this protocol accept a word of the language. */
export const isAvailable = (word: { readonly protocol: ProtocolTag }, protocol: Protocol): boolean =>
  word.protocol !== (protocol === 'raft' ? '2pc' : 'raft');

/** The word of a command. */
export function findCommand(name: string, commands: readonly CommandWord[]): CommandWord {
  const found = commands.find((one) => one.name === name);
  if (!found) throw new Error(`No such command: ${name}`);
  return found;
}
