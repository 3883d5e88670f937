// Short labels for client operations in diagrams.

import type { OpFrame } from '../../generated/engine.ts';
import { isRead } from './operation.ts';

/** An operation with its result: `get x → 1`, `put x=1 ✓`, `del x ✗`. */
export const operationResult = (op: OpFrame, none = 'none'): string => {
  if (op.outcome === 'waiting') return `${op.text} …`;
  if (op.outcome === 'failed') return `${op.text} ✗`;
  if (op.outcome === 'unknown') return `${op.text} ?`;
  return isRead(op.operation) ? `${op.text} → ${op.value ?? none}` : `${op.text} ✓`;
};

/** Shortens a text to a number of characters. The last one is then an ellipsis. */
export const shortened = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, Math.max(1, length - 1))}…`;
