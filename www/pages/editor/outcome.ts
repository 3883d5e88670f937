// What happens in a run, without its times. It tells whether steps retell a timed run.

import { openSession } from '../../engine/engine.ts';
import { identityOf } from '../../engine/scenario.ts';

/** Equal for runs with the same faults and elections in the same order, the same answers to clients, and the same logs in the end. */
export function outcomeOf(text: string, untilUs: number): string {
  const session = openSession(text);
  try {
    session.seek(untilUs);
    const { marks, ops } = session.lanes(0, untilUs + 1);
    return identityOf({
      marks: marks
        .filter(({ kind }) => kind !== 'said' && kind !== 'setting')
        .map(({ kind, server }) => [kind, server]),
      operations: ops.map(({ client, operation, outcome, value }) => [client, operation, outcome, value]),
      servers: session
        .frame(1, 0)
        .servers.map(({ up, role, term, lastIndex, lastTerm }) => [up, role, term, lastIndex, lastTerm]),
    });
  } finally {
    session.free();
  }
}
