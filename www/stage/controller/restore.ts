// Restores the parts of a link that live in the session, and checks that they exist in this run.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { simulate } from '../../base/engine/sliced.ts';
import type { Selection } from '../../diagrams/types.ts';
import { type Run, SEARCH_BUDGET_MS } from './run.ts';

/** Simulates what the sender knew beyond the playhead. That only extends the diagrams, so it is not worth a long wait. */
export async function restoreFuture(knownUs: number, run: Run): Promise<void> {
  const deadline = performance.now() + SEARCH_BUDGET_MS;
  if (run.session) await run.inSlices(simulate(run.session, knownUs, () => performance.now() > deadline));
}

export function existsIn(session: Session, selection: Selection): boolean {
  const { servers } = clusterState(session);
  // A client can join later in the run.
  const has = (name: string) => /^C[1-9]$/.test(name) || servers.some(({ id }) => id === name);
  switch (selection.type) {
    case 'server':
    case 'client':
      return has(selection.id);
    case 'entry':
      return has(selection.server);
    case 'link':
      return has(selection.from) && has(selection.to) && selection.from !== selection.to;
    case 'event':
      return selection.seq < session.eventCount();
    case 'round':
    case 'message': {
      const type = session.events(selection.seq, 1)[0]?.event.type;
      return type === 'Sent' || type === 'Duplicated';
    }
  }
}
