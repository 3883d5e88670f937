// Formats the run as JSON Lines, in exactly the format of `raft run --trace` and `--history`.

import type { TraceEvent } from '../../../generated/engine.ts';
import { clientName } from '../../../run/explain/format.ts';
import { isRead, writtenValue } from '../../../run/explain/operation.ts';

/** An operation as its client saw it. */
interface Line {
  readonly client: string;
  readonly op: 'put' | 'del' | 'get';
  readonly key: string;
  /** The value that a put writes. */
  readonly value: string | null;
  readonly invoke_us: number;
  /** Null for an operation of unknown outcome: it may still take effect at any later time. */
  return_us: number | null;
  outcome: 'ok' | 'failed' | 'unknown';
  /** The value that a get returned. */
  result: string | null;
}

/** Collects the operations of all clients, in the order of invocation. */
export class History {
  readonly #lines = new Map<number, Line>();

  observe({ event, atUs }: TraceEvent): void {
    if (event.type === 'Invoked') {
      const { client, op, operation } = event;
      this.#lines.set(op, {
        client: clientName(client),
        op: isRead(operation) ? 'get' : writtenValue(operation) === null ? 'del' : 'put',
        key: operation.key,
        value: writtenValue(operation),
        invoke_us: atUs,
        return_us: null,
        outcome: 'unknown',
        result: null,
      });
    }
    const line = event.type === 'Returned' ? this.#lines.get(event.op) : undefined;
    if (event.type !== 'Returned' || line === undefined || event.outcome.type === 'Unknown') return;
    line.return_us = atUs;
    line.outcome = event.outcome.type === 'Ok' ? 'ok' : 'failed';
    if (event.outcome.type === 'Ok') line.result = event.outcome.value;
  }

  lines(): string[] {
    return [...this.#lines.values()].map((line) => JSON.stringify(line));
  }
}
