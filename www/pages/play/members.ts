// Adds a server to the running cluster, or removes one. Each takes two steps, and a copy of the run shows when the second one is due.

import type { Session, SessionView } from '../../engine/engine.ts';
import { serverName } from '../../explain/format.ts';
import { currentConfiguration, leaderOf } from '../../explain/quorum.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { fault, partition } from '../../scenario/commands.ts';
import type { Problem } from '../../state/problems.ts';
import { firstFrame, longestWaitUs } from './differing-reads.ts';

const change = (kind: 'learner' | 'add' | 'remove', server: string): Command => ({
  type: 'change',
  change: kind,
  servers: [server],
});

/** An uncommitted configuration is looked for among this many entries at the end of the leader's log. */
const LAST_ENTRIES = 64;

/** Raft changes one member at a time. So this advances the run until the change that has begun is complete. */
export function finishEarlierChange(session: Session): void {
  const { script } = session.scenario();
  const nowUs = session.atUs();
  const begun = script.findLast(({ atUs, command }) => atUs <= nowUs && command.type === 'change');
  if (!begun) return;
  const next = script.find(({ atUs }) => atUs > nowUs);
  // `inTwoSteps` never waits longer. A later line is part of the scenario's own story.
  const latestUs = begun.atUs + longestWaitUs(session.frame(1, 0, true)) + 1;
  if (next && next.atUs <= latestUs && isSecondStep(begun.command, next.command)) session.seek(next.atUs);
  const leader = leaderOf(session.frame(0, LAST_ENTRIES, true));
  const index = leader?.log.findLast(({ kind }) => kind === 'configuration')?.index ?? 0;
  const isCommitted = (later: Frame) => (leaderOf(later)?.commitIndex ?? 0) >= index;
  const done = firstFrame(session, [], isCommitted, LOOKS_PER_ELECTION);
  if (done && done.atUs > session.atUs()) session.seek(done.atUs);
}

function isSecondStep(first: Command, second: Command): boolean {
  if (first.type !== 'change' || !('servers' in second) || second.servers[0] !== first.servers[0])
    return false;
  if (first.change === 'learner') return second.type === 'change' && second.change === 'add';
  return first.change === 'remove' && second.type === 'fault' && second.fault === 'crash';
}

/** A learner catches up, and then becomes a voter. It is a running server that has no vote yet, or else a new one. */
export function addition(session: SessionView): readonly Command[] | Problem {
  const frame = session.frame(1, 0, true);
  const leader = leaderOf(frame);
  if (!leader) return { type: 'membersNeedLeader' };
  const { voters, learners } = currentConfiguration(frame);
  const count = frame.servers.length + 1;
  const spare = frame.servers.find(({ id, up }) => up && !voters.includes(id))?.id;
  const id = spare ?? serverName(count);
  const first: Command[] = spare ? [] : [{ type: 'servers', count }];
  // A server in no group would reach both sides of a split.
  if (!spare && frame.groups)
    first.push(
      partition(...frame.groups.map((group) => (group.includes(leader.id) ? [...group, id] : group))),
    );
  if (!learners.includes(id)) first.push(change('learner', id));
  const hasCaughtUp = (later: Frame) => {
    const now = leaderOf(later);
    const progress = now?.progress.find(({ server }) => server === id);
    return (
      !!now &&
      !!progress &&
      Math.min(progress.matchIndex, now.commitIndex) >= Math.max(now.commitIndex, leader.lastIndex + 1)
    );
  };
  if (first.length === 0) return [change('add', id)];
  return inTwoSteps(session, first, hasCaughtUp, change('add', id));
}

/** The server stops once its removal is committed. Nobody tells it, so it would otherwise start election after election. */
export function removal(session: SessionView, id: string): readonly Command[] | Problem {
  const frame = session.frame(1, 0, true);
  const leader = leaderOf(frame);
  if (!leader) return { type: 'membersNeedLeader' };
  const first = [change('remove', id)];
  if (!frame.servers.some((server) => server.id === id && server.up)) return first;
  const isCommitted = (later: Frame) => {
    const { commitIndex = 0, configuration } = later.servers.find((one) => one.id === leader.id) ?? {};
    return (
      commitIndex > leader.lastIndex && ![configuration?.voters, configuration?.learners].flat().includes(id)
    );
  };
  return inTwoSteps(session, first, isCommitted, fault('crash', [id]));
}

/** A removed server can time out after the shortest election timeout, so the copy looks much more often than that. */
const LOOKS_PER_ELECTION = 30;

function inTwoSteps(
  session: SessionView,
  first: readonly Command[],
  isDone: (frame: Frame) => boolean,
  second: Command,
): readonly Command[] | Problem {
  const done = firstFrame(session, first, isDone, LOOKS_PER_ELECTION);
  if (done === null) return { type: 'membersDoNotChange' };
  return [...first, { type: 'wait', us: done.atUs - session.atUs() + 1 }, second];
}
