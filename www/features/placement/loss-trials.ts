// Crashes the servers of a region in an idle cluster, and measures what is left.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { SessionView } from '../../base/engine/engine.ts';
import { type Sliced, seekInSlices } from '../../base/engine/sliced.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { hasMajority, leaderOf } from '../../run/explain/quorum.ts';
import { WAYS, type Way } from '../../run/explain/ways-to-read.ts';
import { ask } from '../../run/scenario/commands.ts';
import { clientSetup, readCommands } from '../../run/scenario/read-question.ts';
import { type IdleCluster, startOf } from './idle-cluster.ts';
import { inSession, medianOf, sortedByTime, type Trial, trialOf } from './latency-trials.ts';

export const LOSS_SEEDS = 20;
/** For how many election timeouts a copy waits for a leader: with a majority, and without one. */
const PATIENCE = { hopeful: 20, hopeless: 2 };

export interface Loss {
  readonly survives: boolean;
  /** Until the next commit. It is 0 if the leader goes on. */
  readonly outage: { readonly median: Trial; readonly worst: Trial };
  /** A write afterwards, by a client beside the leader. */
  readonly write: { readonly median: Trial; readonly worst: Trial };
  /** The modes that some running server still answers. */
  readonly reads: readonly Way[];
  /** The terms of all copies, other than the first and one for a successor. */
  readonly needlessElections: number;
}

interface LossRun {
  readonly outage: Trial;
  readonly write: Trial;
  readonly reads: readonly Way[];
  readonly needlessElections: number;
}

export const leavesMajority = ({ voters }: IdleCluster, lost: readonly string[]): boolean =>
  2 * voters.filter((id) => !lost.includes(id)).length > voters.length;

export function* lossTrials(cluster: IdleCluster, leader: string, lost: readonly string[]): Sliced<Loss> {
  const runs: LossRun[] = [];
  // Without a majority, all seeds end alike.
  const seeds = leavesMajority(cluster, lost) ? LOSS_SEEDS : 1;
  for (let seed = 1; seed <= seeds; seed++) {
    runs.push(yield* lossRun(cluster, leader, lost, seed));
    yield 0;
  }
  const summary = (trials: readonly Trial[]) => ({
    median: medianOf(trials) as Trial,
    worst: sortedByTime(trials).at(-1) as Trial,
  });
  const write = summary(runs.map((run) => run.write));
  return {
    survives: Number.isFinite(write.median.us),
    outage: summary(runs.map((run) => run.outage)),
    write,
    reads: runs[0]?.reads ?? [],
    needlessElections: runs.reduce((sum, run) => sum + run.needlessElections, 0),
  };
}

function* lossRun(
  cluster: IdleCluster,
  leader: string,
  lost: readonly string[],
  seed: number,
): Sliced<LossRun> {
  const { lines, readyUs } = startOf(cluster, leader, [`seed ${seed}`]);
  const crashUs = readyUs + Math.round((cluster.heartbeatUs * seed) / (LOSS_SEEDS + 1));
  const text = [...lines, `@${crashUs}us crash ${lost.join(' ')}`, ''].join('\n');
  return yield* inSession(text, function* (session) {
    const patience = leavesMajority(cluster, lost) ? PATIENCE.hopeful : PATIENCE.hopeless;
    const frame = yield* untilCommitted(session, crashUs, patience, cluster);
    const successor = committingLeader(frame);
    const terms = Math.max(...frame.servers.map(({ term }) => term));
    // Without a majority, no timeout would help.
    const needlessElections = leavesMajority(cluster, lost)
      ? Math.max(0, terms - (lost.includes(leader) ? 2 : 1))
      : 0;
    const reads = seed === 1 ? yield* answeredReads(session, frame, cluster) : [];
    const never = { text, fromUs: crashUs, us: Infinity };
    if (!successor) return { outage: never, write: never, reads, needlessElections };

    const seq = session.committed(serverNumber(successor.id), successor.lastIndex) ?? 0;
    const outage = { ...never, us: Math.max(0, (session.events(seq, 1)[0]?.atUs ?? 0) - crashUs) };
    const question = { client: clientBeside(successor.id, frame), server: successor.id, key: 'x' };
    const put = ask(question.client, { type: 'Put', key: 'x', value: '2' }, successor.id);
    const write = yield* trialOf(session, [...clientSetup(frame, question), put], cluster);
    return { outage, write, reads, needlessElections };
  });
}

/** In an idle cluster, a new leader's last entry is its no-op. A write would have been committed with it. */
function committingLeader(frame: Frame): ServerFrame | undefined {
  const leader = leaderOf(frame);
  return leader && hasMajority(frame, leader.id) && leader.commitIndex >= leader.lastIndex
    ? leader
    : undefined;
}

/** The first look comes after a whole timeout, so that a leader that will step down has done so. */
function* untilCommitted(
  session: SessionView,
  crashUs: number,
  patience: number,
  { timeout }: IdleCluster,
): Sliced<Frame> {
  for (let waitedUs = timeout.maxUs; ; waitedUs += Math.ceil(timeout.maxUs / 2)) {
    yield* seekInSlices(session, crashUs + waitedUs);
    const frame = clusterState(session);
    if (committingLeader(frame) || waitedUs >= patience * timeout.maxUs) return frame;
  }
}

/** A client of the server's region, or else a new one. */
function clientBeside(server: string, { regions = [], clients }: Frame): string {
  const members = regions.find((region) => region.members.includes(server))?.members ?? [];
  return clients.find(({ id }) => members.includes(id))?.id ?? `C${clients.length + 1}`;
}

function* answeredReads(session: SessionView, frame: Frame, cluster: IdleCluster): Sliced<Way[]> {
  const server = (leaderOf(frame) ?? frame.servers.find(({ up }) => up))?.id;
  if (!server) return [];
  const question = { client: clientBeside(server, frame), server, key: 'x' };
  const answered: Way[] = [];
  for (const way of WAYS) {
    const { us } = yield* trialOf(session, readCommands(frame, question, way), cluster);
    if (Number.isFinite(us)) answered.push(way);
  }
  return answered;
}
