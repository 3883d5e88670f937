// Finds the commands after which the ways to read differ: a server is cut off, and a client writes a new value on the other side.
// Also finds the write that gives an empty cluster something to read, the moment at which a lease answers without a majority, and the
// moves that make a lease read stale.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Command, Frame, ServerFrame } from '../../generated/engine.ts';
import {
  currentConfiguration,
  hasMajority,
  isMajority,
  isPartitioned,
  leaderOf,
  majorities,
  reachedBy,
} from '../../run/explain/quorum.ts';
import { type ReadQuestion, valueOn } from '../../run/explain/read-reasons.ts';
import { suggestWrite } from '../../run/explain/suggested-operations.ts';
import { ask, fault, HEAL } from '../../run/scenario/commands.ts';
import { clientsOn, mainServer, splitCommand } from '../../run/scenario/instructive.ts';
import { moveCommand } from '../../run/scenario/partition.ts';
import { clientSetup, questionAt, readCommands, roundUs } from '../../run/scenario/read-question.ts';
import { movesOf } from '../../stage/moves/run-moves.ts';
import { inCopy } from './five-ways.ts';

/** For how many election timeouts a copy waits for something, and how often it looks within each. */
const ELECTIONS = 8;
const LOOKS_PER_ELECTION = 5;

export interface Difference {
  readonly commands: readonly Command[];
  /** When the server that is cut off first answers with an old value. */
  readonly atUs: number;
  /** The question to ask then. It is complete, because a link cannot name a server without a client. */
  readonly question: ReadQuestion;
}

/** A network in which one side can commit a write that a server on another side does not get. */
interface Sides {
  /** The commands that bring it about. */
  readonly setup: readonly Command[];
  readonly majority: readonly string[];
  readonly writer: string;
  readonly cutOff: string;
}

/** `null` if the majority elects no leader, or commits no write. The session does not change. */
export function differenceAt(session: SessionView, key: string): Difference | null {
  const sides = sidesAt(session);
  if (sides === null) return null;
  const { setup, majority, writer, cutOff } = sides;
  const running = ({ servers }: Frame) => servers.filter(({ id, up }) => up && majority.includes(id));
  const leaderIn = (frame: Frame) => leaderOf({ ...frame, servers: running(frame) })?.id;
  const elected = firstFrame(session, setup, (frame) => leaderIn(frame) !== undefined);
  if (elected === null) return null;
  const value = String(suggestWrite(elected, key).value);
  const write = ask(writer, { type: 'Put', key, value }, leaderIn(elected));
  const waitUs = elected.atUs - session.atUs();
  // A wait cannot come first, so a command without effect may have to precede it.
  const first: readonly Command[] =
    setup.length > 0 ? setup : [{ type: 'clients', count: elected.clients.length }];
  const isReady = setup.length === 0 && waitUs <= 1;
  const commands: Command[] = isReady ? [write] : [...first, { type: 'wait', us: waitUs }, write];
  const wish = { server: cutOff, key };
  // Other clients may write the key too, so any newer value will do.
  const isDone = (frame: Frame, copy: SessionView) => {
    const old = valueOn(frame.servers.find(({ id }) => id === cutOff) as ServerFrame, key);
    if (frame.atUs <= elected.atUs || running(frame).some((server) => valueOn(server, key) === old))
      return false;
    return copy.tryRead(readCommands(frame, questionAt(frame, wish), 'stale')).missed !== null;
  };
  const written = firstFrame(session, commands, isDone);
  return written && { commands, atUs: written.atUs, question: questionAt(written, wish) };
}

/** A write of the question's key, and when all servers that the leader reaches have applied it. `null` if that takes too long. */
export function firstWriteAt(
  session: SessionView,
  question: ReadQuestion,
): { label: string; commands: readonly Command[]; atUs: number } | null {
  const { client, key } = question;
  const now = clusterState(session);
  const leader = leaderOf(now)?.id;
  if (leader === undefined) return null;
  const value = String(suggestWrite(now, key).value);
  const commands = [...clientSetup(now, question), ask(client, { type: 'Put', key, value }, leader)];
  const reached = reachedBy(now, leader);
  const isDone = ({ servers, clients }: Frame) =>
    clients.some(({ id, current }) => id === client && current === null) &&
    servers.every((server) => !reached.includes(server.id) || valueOn(server, key) !== null);
  const written = firstFrame(session, commands, isDone);
  return written && { label: `${key}=${value}`, commands, atUs: written.atUs };
}

/** Each move costs two seeks, so {@link majorityLostUs} looks no further back than this. */
const RECENT_MOVES = 20;

/** The time of the latest move that took a leader's majority, if that server still runs without one. A lease outlasts that move only briefly. */
export function majorityLostUs(session: SessionView): number | null {
  const now = clusterState(session);
  const stranded = idsOf(now.servers, ({ id, up }) => up && !hasMajority(now, id));
  if (stranded.length === 0) return null;
  const faults = movesOf(session.scenario()).moves.filter(
    ({ atUs, commands }) => atUs <= session.atUs() && !commands.some(({ type }) => type === 'operation'),
  );
  return inCopy(session, (copy) => {
    for (const { atUs } of faults.slice(-RECENT_MOVES).reverse()) {
      copy.seek(atUs - 1);
      const before = clusterState(copy);
      copy.seek(atUs);
      const after = clusterState(copy);
      const leader = after.servers.find(({ id }) => id === leaderOf(before)?.id);
      if (!leader?.up || leader.paused || !stranded.includes(leader.id)) continue;
      if (hasMajority(before, leader.id) && !hasMajority(after, leader.id)) return atUs;
    }
    return null;
  });
}

export interface BrokenLease {
  /** The scenario with the added moves. */
  readonly text: string;
  /** When the old leader resumes, and the question that it then answers with an old value. */
  readonly atUs: number;
  readonly question: ReadQuestion;
}

/** Why a lease cannot be broken. Each is the name of a notice. */
export type LeaseObstacle = 'noLease' | 'leaseholderNotReplaced' | 'leaseTooShort' | 'leaseReadNotStale';

/**
 * Freezes the leader and cuts it off, lets the others elect a leader and write, and resumes it. Its clock has stood still, so it still
 * trusts its lease (thesis 6.4.1). If the present faults prevent that, they are repaired first. The session does not change.
 */
export function brokenLeaseAt(session: SessionView, key: string): BrokenLease | LeaseObstacle {
  const direct = inCopy(session, (copy) => breakLease(copy, key));
  const repairs = repairsOf(clusterState(session));
  if (typeof direct !== 'string' || repairs.length === 0) return direct;
  return inCopy(session, (copy) => {
    copy.branchWith(repairs);
    // A server that returns with a higher term deposes the leader, so the cluster has to settle first.
    copy.seek(copy.atUs() + settingValue(clusterState(copy).settings, 'election-timeout').maxUs);
    return breakLease(copy, key);
  });
}

function repairsOf(frame: Frame): Command[] {
  const down = idsOf(frame.servers, ({ up, removed }) => !up && !removed);
  const paused = idsOf(frame.servers, ({ up, paused }) => up && paused);
  const repairs = isPartitioned(frame) ? [HEAL] : [];
  if (down.length > 0) repairs.push(fault('restart', down));
  if (paused.length > 0) repairs.push(fault('resume', paused));
  return repairs;
}

/**
 * Not every moment suits the freeze: the lease may be nearly over, a new leader may not have committed its no-op, or CheckQuorum may be
 * about to depose it. So this many moments are tried, one round of heartbeats apart.
 */
const FREEZE_ATTEMPTS = 4;

function leaseholderIn(frame: Frame): string | undefined {
  const leader = leaderOf(frame);
  return leader?.leaseLeft && !leader.paused ? leader.id : undefined;
}

function breakLease(copy: SessionView, key: string): BrokenLease | LeaseObstacle {
  for (let attempt = 1; ; attempt += 1) {
    const leased = runUntil(copy, (frame) => leaseholderIn(frame) !== undefined);
    const holder = leased && leaseholderIn(leased);
    if (!leased || !holder) return 'noLease';
    const result = inCopy(copy, (trial) => replaceFrozen(trial, holder, key));
    if (typeof result !== 'string' || attempt === FREEZE_ATTEMPTS) return result;
    // The value of a write that was never acknowledged cannot be stale: to the clients, that write may have come last.
    if (result === 'leaseReadNotStale') writeAndWait(copy, holder, key);
    else copy.seek(leased.atUs + roundUs(leased));
  }
}

function replaceFrozen(copy: SessionView, holder: string, key: string): BrokenLease | LeaseObstacle {
  const leased = clusterState(copy);
  const cut = hasMajority(leased, holder) ? moveCommand(leased, [holder], 'alone') : null;
  copy.branchWith([fault('freeze', [holder]), ...(cut ?? [])]);

  const elected = runUntil(copy, (frame) => leaderOf(frame)?.id !== holder);
  const successor = elected && leaderOf(elected)?.id;
  if (!successor || !writeAndWait(copy, successor, key)) return 'leaseholderNotReplaced';
  copy.seek(copy.atUs() + roundUs(leased)); // so that the new leader's followers have the new value too
  copy.branchWith([fault('resume', [holder])]);

  const resumed = clusterState(copy);
  const question = questionAt(resumed, { server: holder, key });
  const read = copy.tryRead(readCommands(resumed, question, 'lease'));
  if (read.outcome?.type !== 'Ok') return 'leaseTooShort';
  if (read.missed === null) return 'leaseReadNotStale';
  return { text: copy.text(), atUs: resumed.atUs, question };
}

/** Writes a new value at a leader, and returns whether its client got the acknowledgement. */
function writeAndWait(copy: SessionView, leader: string, key: string): boolean {
  const now = clusterState(copy);
  const writer = questionAt(now, { server: leader, key });
  const value = String(suggestWrite(now, key).value);
  copy.branchWith([...clientSetup(now, writer), ask(writer.client, { type: 'Put', key, value }, leader)]);
  const isAcknowledged = ({ clients }: Frame) => {
    const last = clients.find(({ id }) => id === writer.client)?.last;
    return last?.outcome === 'ok' && last.seq >= now.seq;
  };
  return runUntil(copy, isAcknowledged) !== null;
}

/** Keeps the reader's own split if it has a majority. Restarts the servers that are needed. */
function sidesAt(session: SessionView): Sides | null {
  const now = clusterState(session);
  const split = majorityIn(now) < 0 ? splitCommand(now) : [];
  const frame = firstFrame(session, split, () => true) ?? now;
  const side = majorityIn(frame);
  const majority = frame.groups?.[side];
  if (majority === undefined) return null;
  const others = outside(majority, frame);
  const cutOff = mainServer(frame, others) ?? (others[0] as ServerFrame);
  const isStuck = !frame.sides[side]?.canElect;
  const down = idsOf(
    frame.servers,
    ({ id, up, removed }) => !up && (id === cutOff.id || (isStuck && !removed && majority.includes(id))),
  );
  const { clients, setup } = clientsOn([side], frame);
  const restart = down.length > 0 ? [fault('restart', down)] : [];
  return { setup: [...split, ...setup, ...restart], majority, writer: clients[0] ?? '', cutOff: cutOff.id };
}

const idsOf = (servers: readonly ServerFrame[], is: (server: ServerFrame) => boolean): string[] =>
  servers.filter(is).map(({ id }) => id);

/** The servers in the other groups of the partition. */
const outside = (group: readonly string[], { servers, groups }: Frame): readonly ServerFrame[] =>
  servers.filter(({ id }) => groups?.some((other) => other !== group && other.includes(id)));

/** The index of the group that has a majority of the voters, but not all servers; -1 if there is none. */
const majorityIn = (frame: Frame): number =>
  (frame.groups ?? []).findIndex(
    (group) => isMajority(majorities(currentConfiguration(frame), group)) && outside(group, frame).length > 0,
  );

/** Gives commands to a copy of the present moment, and runs it until a condition holds. `null` if that takes too long. */
function firstFrame(
  session: SessionView,
  commands: readonly Command[],
  holds: (frame: Frame, copy: SessionView) => boolean,
): Frame | null {
  return inCopy(session, (copy) => {
    if (commands.length > 0) copy.branchWith(commands);
    return runUntil(copy, holds);
  });
}

function runUntil(copy: SessionView, holds: (frame: Frame, copy: SessionView) => boolean): Frame | null {
  let frame = clusterState(copy);
  const stepUs = Math.ceil(settingValue(frame.settings, 'election-timeout').maxUs / LOOKS_PER_ELECTION);
  for (let look = 0; !holds(frame, copy); look += 1) {
    if (look === ELECTIONS * LOOKS_PER_ELECTION) return null;
    copy.seek(frame.atUs + stepUs);
    frame = clusterState(copy);
  }
  return frame;
}
