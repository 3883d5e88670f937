// Finds what a figure with steps spells out at a stop, because the cluster would otherwise show it only by what is missing.

import type { SessionView } from '../../../base/engine/engine.ts';
import { serverIn } from '../../../diagrams/changes/compare.ts';
import { shownOp } from '../../../diagrams/cluster/client.ts';
import type { ServerSign } from '../../../diagrams/spotlight.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { leadersOf } from '../../../run/explain/quorum.ts';
import { isReported } from '../../../run/explain/steps/results.ts';

/** A shorter step, such as a crash, gives no message the time to arrive. */
const INSTANT_US = 1000;

/** `before` is the previous stop. */
export function serverSigns(session: SessionView, before: Frame, frame: Frame): Map<string, ServerSign> {
  const signs = new Map<string, ServerSign>();
  // A server can crash and restart between two stops, so the frames do not tell.
  const restarts = session
    .lanes(before.atUs, frame.atUs)
    .marks.filter(({ kind, atUs }) => kind === 'restarted' && before.atUs < atUs && atUs <= frame.atUs);
  for (const { id, up, paused, role, term, twoPhase } of frame.servers) {
    if (!up || paused || twoPhase) continue;
    if (role === 'leader' && leadersOf(frame).some((other) => other.id !== id && other.term === term))
      signs.set(id, 'two leaders');
    if (role !== 'follower') continue;
    if (restarts.some(({ server }) => server === id)) signs.set(id, 'restarted');
    else if (serverIn(before, id)?.role === 'leader') signs.set(id, 'steps down');
  }
  return signs;
}

/** The clients that have no answer, although a step has run to its end since they asked. */
export function stuckClients({ steps }: Scenario, before: Frame, frame: Frame): string[] {
  let settledUs = 0;
  for (const { kind, endsEarly, result } of steps) {
    if (!isReported(result) || result.toUs > frame.atUs) continue;
    if (endsEarly || result.toUs - result.fromUs < INSTANT_US) continue;
    // A `wait` can end in the middle of a new operation that is going well.
    settledUs = Math.max(settledUs, kind === 'wait' ? Math.min(before.atUs, result.fromUs) : result.toUs);
  }
  const stuck: string[] = [];
  for (const client of frame.clients) {
    const op = shownOp(client);
    if (op?.outcome !== 'waiting' || op.invokedUs >= settledUs) continue;
    if (!frame.messages.some(({ from, to }) => from === client.id || to === client.id)) stuck.push(client.id);
  }
  return stuck;
}
