// Where a click on a band of the timeline leads: to the moment that caused it.

import type { Window } from '../diagrams/geometry.ts';
import type { SessionView } from '../engine/engine.ts';

/**
 * A leader comes from its timeout. An election, a crash and an outage go to their own start. `server` is the clicked lane, or `null` for
 * the lane of all servers. Returns `null` where there is no band.
 */
export function causeUs(session: SessionView, atUs: number, server: string | null): number | null {
  const at = (us: number) => {
    const { lanes, terms, outages } = session.timelineLanes(us, us + 1, false);
    const holds = ({ fromUs, toUs }: Window) => fromUs <= us && us < toUs;
    return { spans: lanes.spans.filter(holds), term: terms.find(holds), outage: outages.find(holds) };
  };
  const { spans, term, outage } = at(atUs);
  const span = spans.find((one) => one.server === (server ?? term?.leader));
  if (span?.up && span.role === 'leader' && span.outage === null) {
    const before = at(Math.max(0, span.fromUs - 1)).spans.find((one) => one.server === span.server);
    return before?.role === 'candidate' ? before.fromUs : span.fromUs;
  }
  if (span && (!span.up || span.outage !== null || span.role !== 'follower')) return span.fromUs;
  if (server === null && term && outage) return Math.max(term.fromUs, outage.fromUs);
  return outage?.fromUs ?? null;
}
