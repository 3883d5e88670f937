// Leads from the end of a variation to *Ask the logs*.

import { clusterState } from '../../base/engine/cluster-state.ts';
import { openSession } from '../../base/engine/engine.ts';
import { logsInAddress } from '../ask/logs/write.ts';
import { joinAddress } from '../ask/state/query.ts';

/** The voters' synced logs at the end of a text, for a link to *Ask the logs*. */
export function logsAfter(text: string): string {
  const session = openSession(text);
  try {
    session.seek(session.scenario().endUs);
    const { logs, learners } = session.diskLogs().question;
    const isVoter = (_: unknown, i: number) => !learners.includes(i + 1);
    const voters = clusterState(session).servers.filter(isVoter);
    return joinAddress(logsInAddress({ logs: logs.filter(isVoter) }), {
      names: session.scenario().names.filter(isVoter),
      down: voters.flatMap(({ up }, i) => (up ? [] : i + 1)),
    });
  } finally {
    session.free();
  }
}
