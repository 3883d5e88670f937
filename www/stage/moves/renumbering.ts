// A write in the past takes the value that the first dropped write had. Two writes of x=2 could not be told apart, so the writes that
// are played again get the next free values.

import type { Command, TimedCommand } from '../../generated/engine.ts';
import type { RequestCommand } from './requests.ts';
import type { RunMove } from './run-moves.ts';

/** From a write, such as `x=2`, to the one that takes its place. */
export type Renumbering = ReadonlyMap<string, string>;

type PutCommand = RequestCommand & { operation: { type: 'Put' } };

export const isWrite = (command: Command): command is PutCommand =>
  command.type === 'operation' && command.operation.type === 'Put';

const nameOf = ({ operation: { key, value } }: PutCommand): string => `${key}=${value}`;

export const writesIn = (script: readonly TimedCommand[]): Set<string> =>
  new Set(script.flatMap(({ command }) => (isWrite(command) ? nameOf(command) : [])));

export function renumberingOf(moves: readonly RunMove[], script: readonly TimedCommand[]): Renumbering {
  const used = writesIn(script);
  const writes = moves.flatMap(({ commands }) => commands.filter(isWrite));
  const changes = new Map<string, string>();
  for (const [name, { operation }] of new Map(writes.map((write) => [nameOf(write), write]))) {
    if (!/^\d{1,9}$/.test(operation.value)) continue;
    let free = name;
    for (let value = Number(operation.value) + 1; used.has(free); value++) free = `${operation.key}=${value}`;
    used.add(free);
    if (free !== name) changes.set(name, free);
  }
  return changes;
}

export function renumbered(commands: readonly Command[], changes: Renumbering): Command[] {
  return commands.map((command) => {
    if (!isWrite(command)) return command;
    const value = changes.get(nameOf(command))?.split('=').at(-1);
    return value ? { ...command, operation: { ...command.operation, value } } : command;
  });
}
