// Writes a client's operation as in the scenario language.

import type { EventLookup } from '../../base/engine/causes.ts';
import type { Event, LogCell, Operation, OpFrame, WordedOperation } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { clientName } from './format.ts';

/** What a client wants, after "to": `put x=1`, or `write “Ann takes the lock”`. */
export const wanted = (op: WordedOperation): string =>
  op.words ? `${isRead(op) ? 'run' : 'write'} ${operation(op)}` : operation(op);

/** An operation as text: `put x=1`, or the author's words in quotes. */
export function operation(op: WordedOperation): string {
  if (op.words) return `“${op.words}”`;
  switch (op.type) {
    case 'Put':
      return `put ${op.key}=${op.value}`;
    case 'Del':
      return `del ${op.key}`;
    case 'LeaderWrite':
      return `${op.value === null ? `del ${op.key}` : `put ${op.key}=${op.value}`} acknowledged-by leader`;
    case 'Get':
      return `get ${op.key}`;
    case 'Read':
      return `get ${op.key} ${op.mode}`;
    default:
      return undescribed(op);
  }
}

/** What an operation writes: a value, or `null` if it deletes or reads. */
export const writtenValue = (op: Operation): string | null => ('value' in op ? op.value : null);

export const isRead = ({ type }: Operation): boolean => type === 'Get' || type === 'Read';

/** An operation in as few characters as possible: `x=1`, `del x`, `get x`, or the author's words in quotes. */
export function operationLabel(op: WordedOperation): string {
  if (op.words) return operation(op);
  if (isRead(op)) return `get ${op.key}`;
  const value = writtenValue(op);
  return value === null ? `del ${op.key}` : `${op.key}=${value}`;
}

/** Whether an entry comes from a `begin` line. Such an entry only repeats its index and term: `k8=6`. */
export const isInitialEntry = ({ operation: op, index, term }: LogCell): boolean =>
  op?.type === 'Put' && op.key === `k${index}` && op.value === String(term);

/** A queued operation has no number yet, so its words come from the command that has queued it. */
export function queuedOperation(
  { client, operation: op }: Extract<Event, { type: 'Queued' }>,
  atUs: number,
  lookup: EventLookup,
): WordedOperation {
  for (const { command, atUs: fromUs, latestUs } of lookup.scenario().script.toReversed()) {
    if (command.type !== 'operation' || command.client !== clientName(client)) continue;
    if (fromUs <= atUs && atUs <= latestUs && operation(command.operation) === operation(op))
      return command.words ? { ...op, words: command.words } : op;
  }
  return op;
}

/** The engine also flags a read that misses a lost write, which "stale" would understate. Beside a value, "write lost" would seem to mean that value. */
export const staleWord = (read: OpFrame, lost: readonly Pick<OpFrame, 'op' | 'operation'>[] = []) =>
  read.value === null &&
  lost.some(({ op, operation }) => op < read.op && operation.key === read.operation.key)
    ? 'write lost'
    : 'stale';

/** A command without its client and its number, which the log stores with it: `C1.7 put x=1` becomes `put x=1`. */
export const plainCommand = (command: string): string => command.replace(/^C\d+\.\d+(\+\d+)? /, '');
