// Writes a client's operation as in the scenario language.

import type { LogCell, Operation } from '../generated/engine.ts';
import { undescribed } from './explanation.ts';

/** An operation as text: `put x=1`. */
export function operation(op: Operation): string {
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

/** An operation in as few characters as possible: `x=1`, `del x`, `get x`. */
export function operationLabel(op: Operation): string {
  if (isRead(op)) return `get ${op.key}`;
  const value = writtenValue(op);
  return value === null ? `del ${op.key}` : `${op.key}=${value}`;
}

/** Whether an entry comes from a `begin` line. Such an entry only repeats its index and term: `k8=6`. */
export const isInitialEntry = ({ operation: op, index, term }: LogCell): boolean =>
  op?.type === 'Put' && op.key === `k${index}` && op.value === String(term);
