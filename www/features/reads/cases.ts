// The three cases of *Compare reads*. Each continues a copy of the visitor's run: it repairs the cluster and turns leases on, cuts one server
// off, commits a new value without it, and then asks that server. From one case to the next, one more read mode returns the old value.

import { isRefusal, type SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import { type Command, type Frame, ONE_BY_ONE, type ServerFrame } from '../../generated/engine.ts';
import { currentConfiguration, isPartitioned, leaderOf } from '../../run/explain/quorum.ts';
import { type ReadQuestion, valueOn } from '../../run/explain/read-reasons.ts';
import { suggestWrite } from '../../run/explain/suggested-operations.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';
import { ask, fault, HEAL, set } from '../../run/scenario/commands.ts';
import { moveCommand } from '../../run/scenario/partition.ts';
import {
  clientSetup,
  isNewClient,
  questionAt,
  readCommands,
  roundUs,
} from '../../run/scenario/read-question.ts';
import { askFiveWays } from './five-ways.ts';
import { Rehearsal } from './rehearsal.ts';
import type { CaseName, CaseObstacle, ReadCase } from './state.ts';

/** The mode that each case is meant to catch. */
const CAUGHT: Readonly<Record<CaseName, Way>> = {
  follower: 'stale',
  replaced: 'leader-local',
  frozen: 'lease',
};

export const CASE_NAMES = Object.keys(CAUGHT) as readonly CaseName[];

/**
 * Not every moment suits a case: the lease may be nearly over, or the old value may never have been acknowledged. So this many moments are
 * tried. If the mode is not caught at any of them, the last result stands.
 */
const ATTEMPTS = 3;

/** Plays the cases, and reports each as soon as it is known. The session does not change, and is needed only until the first `yield`. */
export function* playCases(
  session: SessionView,
  key: string,
  report: (name: CaseName, result: ReadCase | CaseObstacle) => void,
): Sliced {
  const start = new Rehearsal(session);
  try {
    start.wait(1); // a link returns to the table's moment, which must not contain the first move
    const obstacle = yield* unlessRefused(prepare(start, key));
    for (const name of CASE_NAMES) {
      report(name, obstacle ?? (yield* unlessRefused(playCase(name, start, key))));
      yield 0;
    }
  } finally {
    start.copy.free();
  }
}

/** The engine refuses commands in a run that has reached one of its limits. */
function* unlessRefused<Result>(work: Sliced<Result>): Sliced<Result | 'limit'> {
  try {
    return yield* work;
  } catch (thrown) {
    if (isRefusal(thrown)) return 'limit';
    throw thrown;
  }
}

/** Brings about a healthy cluster with leases, in which the key has a value. Returns what prevents that. */
function* prepare(start: Rehearsal, key: string): Sliced<CaseObstacle | null> {
  const now = start.frame;
  if (currentConfiguration(now).voters.length < 3 || now.servers.length > ONE_BY_ONE) return 'size';
  const repairs = repairsOf(now);
  const hasLeases = settingValue(now.settings, 'stickiness') === 'on';
  start.give(hasLeases ? repairs : [...repairs, set('stickiness', 'on')]);
  // A server that returns with a higher term deposes the leader, so the cluster has to settle first.
  if (repairs.length > 0) start.wait(settingValue(now.settings, 'election-timeout').maxUs);
  const settled = yield* start.waitUntil(isSettled);
  const leader = settled && leaderOf(settled);
  if (!leader) return 'noLeader';
  if (valueOn(leader, key) === null && (yield* write(start, leader.id, key)) === null) return 'noWrite';
  start.wait(roundUs(settled)); // the next heartbeats bring the leader its lease, and the followers the value
  return null;
}

function repairsOf(frame: Frame): Command[] {
  const idsOf = (is: (server: ServerFrame) => boolean) => frame.servers.filter(is).map(({ id }) => id);
  const down = idsOf(({ up, removed }) => !up && !removed);
  const paused = idsOf(({ up, paused }) => up && paused);
  const repairs = isPartitioned(frame) ? [HEAL] : [];
  if (down.length > 0) repairs.push(fault('restart', down));
  if (paused.length > 0) repairs.push(fault('resume', paused));
  return repairs;
}

/** Whether a leader is in office, and no voter is about to depose it. */
function isSettled(frame: Frame): boolean {
  const leader = leaderOf(frame);
  if (!leader) return false;
  const { voters } = leader.configuration;
  return frame.servers.every(({ id, term }) => !voters.includes(id) || term <= leader.term);
}

function* playCase(name: CaseName, start: Rehearsal, key: string): Sliced<ReadCase | CaseObstacle> {
  const healthy = new Rehearsal(start.copy, start.moves);
  try {
    for (let attempt = 1; ; attempt += 1) {
      const settled = yield* healthy.waitUntil(isSettled);
      const leader = settled && leaderOf(settled);
      if (!leader) return 'noLeader';
      const result = yield* tryCase(
        name,
        new Rehearsal(healthy.copy, healthy.moves),
        leader,
        key,
        attempt === ATTEMPTS,
      );
      if (result !== null) return result;
      // The value of a write that was never acknowledged cannot be stale: to the clients, that write may have come last.
      if ((yield* write(healthy, leader.id, key)) === null) return 'noWrite';
      healthy.wait(roundUs(settled));
    }
  } finally {
    healthy.copy.free();
  }
}

/** `null` if another attempt may catch the mode. Frees the trial's copy. */
function* tryCase(
  name: CaseName,
  trial: Rehearsal,
  leader: ServerFrame,
  key: string,
  isLast: boolean,
): Sliced<ReadCase | CaseObstacle | null> {
  try {
    const server = name === 'follower' ? followerOf(leader) : leader.id;
    const cut = moveCommand(trial.frame, [server], 'alone') ?? [];
    trial.give(name === 'frozen' ? [fault('freeze', [server]), ...cut] : cut);
    const led = yield* trial.waitUntil((frame) => (leaderOf(frame)?.id ?? server) !== server);
    const writer = led && leaderOf(led)?.id;
    if (!writer) return isLast ? 'notReplaced' : null;
    const written = yield* write(trial, writer, key);
    if (written === null) return isLast ? 'noWrite' : null;
    trial.wait(roundUs(led)); // so that the picture has the new value on the whole majority
    const question = questionAt(trial.frame, { server, key });
    trial.give([
      ...bringClient(trial.frame, question),
      ...(name === 'frozen' ? [fault('resume', [server])] : []),
    ]);
    if (!isLast && trial.copy.tryRead(readCommands(trial.frame, question, CAUGHT[name])).missed === null)
      return null;
    yield 0;
    const { atUs, rows, hasNewClient } = askFiveWays(trial.copy, question);
    if (rows.length === 0) return 'limit';
    return { moves: trial.moves, atUs, question, rows, hasNewClient, writer, written };
  } finally {
    trial.copy.free();
  }
}

const followerOf = ({ id, configuration }: ServerFrame): string =>
  configuration.voters.findLast((voter) => voter !== id) ?? id;

/** A new client joins on the server's side. If the run has all the clients that it can have, one of them moves there. */
function bringClient(frame: Frame, { client, server }: ReadQuestion): readonly Command[] {
  const side = frame.groups?.findIndex((group) => group.includes(server)) ?? -1;
  if (side < 0 || isNewClient(frame, client)) return [];
  return moveCommand(frame, [client], side) ?? [];
}

/** Writes a new value at a leader. Returns it, such as `x=2`, once its client has the acknowledgement, or `null` if that takes too long. */
function* write(trial: Rehearsal, leader: string, key: string): Sliced<string | null> {
  const now = trial.frame;
  const writer = questionAt(now, { server: leader, key });
  const value = String(suggestWrite(now, key).value);
  const put = ask(writer.client, { type: 'Put', key, value }, leader);
  trial.give([...clientSetup(now, writer), ...bringClient(now, writer), put]);
  const acknowledged = yield* trial.waitUntil(({ clients }) => {
    const last = clients.find(({ id }) => id === writer.client)?.last;
    return last?.outcome === 'ok' && last.seq >= now.seq;
  });
  return acknowledged && `${key}=${value}`;
}
