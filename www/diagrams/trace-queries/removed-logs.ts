// A server takes a snapshot when it is removed, which is only bookkeeping. A step's result says so, but an author's caption is about the entries.

import type { SessionView } from '../../base/engine/engine.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { lastIndexOf, STAGE_COLUMNS } from '../logs/layout.ts';

const isCompacted = ({ id, snapshot, configuration: { voters, outgoing, learners } }: ServerFrame): boolean =>
  snapshot !== null && ![...voters, ...outgoing, ...learners].includes(id);

/** Under an author's caption, removed servers get their entries back. */
export function withRemovedLogs(session: SessionView, frame: Frame): Frame {
  if (!frame.said || !frame.servers.some(isCompacted) || lastIndexOf(frame) > STAGE_COLUMNS) return frame;
  if (!hasSteps(session.scenario())) return frame;
  const { marks } = session.lanes(0, frame.atUs);
  const servers = frame.servers.map((server) => {
    const taken = marks.findLast(
      (one) => one.kind === 'snapshot' && one.server === server.id && one.seq < frame.seq,
    );
    if (!taken || !isCompacted(server)) return server;
    const log = session.logAt(taken.seq, serverNumber(server.id), 1, server.lastIndex);
    return log.length === server.lastIndex ? { ...server, log, snapshot: null } : server;
  });
  return { ...frame, servers };
}
