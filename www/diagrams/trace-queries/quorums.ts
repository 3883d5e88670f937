// Finds who was counted when the latest write was committed, and when the latest leader won.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Frame, Lanes, Operation } from '../../generated/engine.ts';
import { serverName, serverNumber } from '../../run/explain/format.ts';
import { isRead } from '../../run/explain/operation.ts';
import type { Quorums } from '../past.ts';
import { eventsAt, latest } from './latest.ts';
import { confirmationsOf, countAt } from './sequence/counts.ts';

export function quorumsIn(session: SessionView): (frame: Frame) => Quorums {
  const commit = latest(session, (lanes, seq) => lastCommit(session, lanes, seq));
  const election = latest(session, (lanes, seq) => lastElection(session, lanes, seq));
  return (frame) => ({ commit: commit(frame), election: election(frame) });
}

function lastElection(session: SessionView, { marks }: Lanes, before: number): Quorums['election'] {
  const mark = marks.findLast(({ kind, seq }) => kind === 'elected' && seq < before);
  const winner = mark?.server && session.roleAt(mark.seq, serverNumber(mark.server));
  if (!mark || !winner) return null;
  const sets = countAt({ source: session }, mark.seq, winner.name, winner.votes);
  return { leader: winner.name, term: winner.term, sets, seq: mark.seq };
}

function lastCommit(session: SessionView, { commits, spans }: Lanes, before: number): Quorums['commit'] {
  const reigns = spans.filter(({ role }) => role === 'leader');
  for (const [lane, atUs] of [...commits].reverse()) {
    const leader = serverName(lane + 1);
    const reign = reigns.find((one) => one.server === leader && one.fromUs <= atUs && atUs <= one.toUs);
    if (!reign) continue;
    const trace = eventsAt(session, atUs);
    for (const traced of [...trace.events].reverse()) {
      const { seq, event } = traced;
      if (seq >= before || event.type !== 'Committed' || event.server !== lane + 1) continue;
      const operation = newWrite(session, seq, event.server, event.through);
      const counted = operation && confirmationsOf(trace, traced, event.through);
      if (counted) return { leader, term: reign.term, sets: counted.count, operation, seq };
    }
  }
  return null;
}

/** The last write among the entries that a commit is the first to cover. */
function newWrite(session: SessionView, seq: number, server: number, through: number): Operation | null {
  for (let index = through; index > 0; index--) {
    const [cell] = session.logAt(seq, server, index, 1);
    if (cell?.index !== index || session.wasCommittedAt(seq, index, cell.term)) break;
    if (cell.operation && !isRead(cell.operation)) return cell.operation;
  }
  return null;
}
