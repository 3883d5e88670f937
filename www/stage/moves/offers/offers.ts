// Turns a moment of a story or of the stage into the moves that a reader can make, the most interesting ones first.

import { isMoveByMove } from '../../../base/engine/scenario.ts';
import type { Command, Frame, ReadMode, Scenario, ServerFrame } from '../../../generated/engine.ts';
import { clientName, serverName } from '../../../run/explain/format.ts';
import { writtenValue } from '../../../run/explain/operation.ts';
import { isMajority, isPartitioned, leaderOf, majorities, reachedBy } from '../../../run/explain/quorum.ts';
import { suggestWrite } from '../../../run/explain/suggested-operations.ts';
import { MOST_CLIENTS } from '../../../run/scenario/instructive.ts';
import { possibleActions } from '../../../run/scenario/possible-actions.ts';
import { freeValue } from '../../../run/scenario/step-lines.ts';
import { letItRun } from '../typed/append.ts';
import type { Move } from '../typed/kinds.ts';

export interface MoveOffer {
  readonly move: Move;
  /** The server whose menu has it. */
  readonly server: string | null;
  /** Only a move with a rank above 0 is suggested. */
  readonly rank: number;
}

export interface Situation {
  readonly frame: Frame;
  /** It ends at that frame. */
  readonly scenario: Scenario;
  /** Those to offer besides the scenario's own. */
  readonly readModes: readonly ReadMode[];
}

/** What is pending comes first, then the usual next questions. */
const RANK = { run: 100, inFlight: 90, pending: 70, likely: 50, usual: 40, possible: 25, rare: 0 };
/** Added for the server that was last touched. It lifts a usual move above the likely ones. */
const TOUCHED = 11;
const MOST_SUGGESTED = 6;
/** Pictures group the servers of a larger cluster, so a reader could not click them. */
const MOST_SERVERS = 9;

export const SECOND_CLIENT = 'C2';

type Add = (rank: number, ...move: Move) => void;

export function offersFor(situation: Situation): MoveOffer[] {
  const { frame, scenario } = situation;
  const touched = lastTouched(scenario);
  const offers: MoveOffer[] = [];
  const adderFor =
    (server: string | null): Add =>
    (rank, ...move) =>
      offers.push({ move, server, rank: rank > 0 && server === touched ? rank + TOUCHED : rank });
  const operands = operandsOf(situation);
  addForCluster(adderFor(null), situation, operands);
  for (const server of frame.servers) {
    const add = adderFor(server.id);
    addFaults(add, server, frame, server.id === touched);
    if (frame.protocol !== 'raft') continue;
    addRaftSteps(add, server, situation);
    if (server.up) addRequests(add, server, situation, operands);
  }
  return offers.sort((a, b) => b.rank - a.rank);
}

/** The best move of each kind. */
export function suggested(offers: readonly MoveOffer[]): MoveOffer[] {
  const best = new Map<Move[0], MoveOffer>();
  for (const offer of offers) if (offer.rank > 0 && !best.has(offer.move[0])) best.set(offer.move[0], offer);
  return [...best.values()].slice(0, MOST_SUGGESTED);
}

type LinkPlan = Extract<Command, { type: 'planAll' }>;

/** The `hold all` and `drop all` that are still in force, one for each link. */
export function blockedLinks({ script }: Scenario): LinkPlan[] {
  let plans: LinkPlan[] = [];
  for (const { command } of script) {
    if (command.type !== 'planAll') continue;
    const { from, to, kind, handling } = command;
    plans = plans.filter((old) => old.from !== from || old.to !== to || (kind !== null && old.kind !== kind));
    if (handling === 'hold' || handling === 'drop') plans.push(command);
  }
  return [...new Map(plans.map((plan) => [`${plan.from} ${plan.to}`, plan])).values()];
}

function lastTouched({ script }: Scenario): string | undefined {
  for (const { command } of script.toReversed()) {
    if (command.type === 'fault') return command.servers[0];
    if (command.type === 'timeout') return command.server;
    if (command.type === 'partition') return command.groups.find(({ length }) => length === 1)?.[0];
    if ('via' in command && command.via) return command.via;
  }
  return undefined;
}

export function readModesIn(script: Scenario['script']): ReadMode[] {
  const modes = new Set<ReadMode>();
  for (const { command } of script)
    if (command.type === 'operation' && command.operation.type === 'Read') modes.add(command.operation.mode);
  return [...modes];
}

/** The id for a server that joins, if there is room for one. */
export const nextServer = ({ servers }: Frame): string | undefined =>
  servers.length < MOST_SERVERS ? serverName(servers.length + 1) : undefined;

/** Whether the network carries a message in this direction, and its receiver runs. */
export function canArrive({ servers, groups, cuts }: Frame, from: string, to: string): boolean {
  if (servers.some(({ id, up, paused }) => id === to && (!up || paused))) return false;
  return areTogether(groups, from, to) && !cuts.some((cut) => cut.from === from && cut.to === to);
}

function areTogether(groups: Frame['groups'], a: string, b: string): boolean {
  const [here, there] = [a, b].map((id) => groups?.find((group) => group.includes(id)));
  return !here || !there || here === there;
}

/** Whether anything but heartbeats is about to arrive, or waits only for its sender's disk. */
export function hasTraffic(frame: Frame): boolean {
  const { messages, servers } = frame;
  return (
    messages.some(
      ({ from, to, isHeartbeat, heldUs }) => !isHeartbeat && heldUs === null && canArrive(frame, from, to),
    ) ||
    servers.some(
      ({ id, up, paused, unsynced }) => up && !paused && unsynced > 0 && reachedBy(frame, id).length > 1,
    )
  );
}

interface Operands {
  readonly key: string;
  /** `x=3` */
  readonly write: string;
}

/** The run's first key, and a new value for it. */
export function operandsOf({ frame, scenario }: Pick<Situation, 'frame' | 'scenario'>): Operands {
  const operations = scenario.script.flatMap(({ command }) =>
    'operation' in command ? command.operation : [],
  );
  const key = operations[0]?.key ?? 'x';
  const written = [
    ...scenario.steps.map(({ text }) => text),
    ...operations.map((one) => `=${writtenValue(one)}`),
  ];
  // The stage's cards count on from the latest value, which a load may have written.
  const least = isMoveByMove(scenario) ? suggestWrite(frame, key).value : 1;
  return { key, write: `${key}=${freeValue(written.join(), least)}` };
}

/** Clients that reach this server. If none does, a new one starts between the sides. */
export function clientsFor(frame: Frame, server: string | undefined): { writer: string; reader: string } {
  const near = frame.clients
    .map(({ id }) => id)
    .filter((id) => !server || areTogether(frame.groups, id, server));
  const [writer = clientName(Math.min(frame.clients.length + 1, MOST_CLIENTS)), reader = writer] = near;
  return { writer, reader };
}

function addForCluster(add: Add, { frame, scenario }: Situation, { key, write }: Operands): void {
  add(RANK.run, ...letItRun(frame.settings, frame.servers.length));
  const lastStep = scenario.steps.findLast(({ kind }) => kind === 'action' || kind === 'wait');
  const isUnfinished = lastStep?.endsEarly && !lastStep.result?.failed;
  if (isMoveByMove(scenario) && hasTraffic(frame)) add(RANK.inFlight, 'continue');
  else if (isUnfinished) add(RANK.pending, 'continue');
  if (isPartitioned(frame)) add(RANK.pending, 'heal');

  const links = new Set<string>();
  for (const { from, to } of blockedLinks(scenario)) {
    add(RANK.pending, 'release', from, to);
    links.add(`${from} ${to}`);
  }
  for (const { from, to, kind, heldUs } of frame.messages) {
    if (heldUs === null || links.has(`${from} ${to}`)) continue;
    add(RANK.pending, 'deliver', from, to, kind);
    links.add(`${from} ${to}`);
  }

  const leader = leaderOf(frame);
  const { writer, reader } = clientsFor(frame, leader?.id);
  const isServed = frame.protocol !== 'raft' || leader !== undefined;
  add(isServed ? RANK.usual : RANK.rare, 'write', writer, write);
  add(isServed ? RANK.possible : RANK.rare, 'read', reader, key);
  for (const { id, current, last } of frame.clients) {
    const canAsk = isServed && (!leader || reachedBy(frame, id).includes(leader.id));
    const rank = current && hasLostReply(scenario, id) ? RANK.pending : RANK.possible;
    if (current || last?.outcome === 'failed') add(canAsk ? rank : RANK.rare, 'retry', id);
  }
  if (leader) addLostReplies(add, leader, { frame, scenario }, write);

  const joiner = nextServer(frame);
  if (frame.protocol !== 'raft' || !joiner) return;
  add(RANK.rare, 'join', joiner);
  add(RANK.rare, 'joinLearner', joiner);
}

const hasLostReply = ({ script }: Scenario, client: string): boolean =>
  script.some(
    ({ command }) => command.type === 'plan' && command.handling === 'drop' && command.to === client,
  );

/** The moves of a retry's story: a reply is lost, and another client writes before the first one tries again. */
function addLostReplies(
  add: Add,
  leader: ServerFrame,
  { frame, scenario }: Pick<Situation, 'frame' | 'scenario'>,
  write: string,
): void {
  const { id, configuration, paused, commitIndex, lastIndex } = leader;
  const { writer } = clientsFor(frame, id);
  const isWaiting = frame.clients.some((client) => client.id === writer && client.current);
  const canCommit = !paused && isMajority(majorities(configuration, reachedBy(frame, id)));
  // The step loses the next reply, so no earlier one may be due.
  const isReplyDue = isWaiting && (commitIndex < lastIndex || hasTraffic(frame));
  if (isReplyDue) add(RANK.rare, 'loseReply', id, writer);
  else if (canCommit) add(RANK.rare, 'writeUnanswered', writer, write, id);

  const others = frame.clients.filter((client) => client.id !== writer);
  const near = others.find((client) => areTogether(frame.groups, client.id, id));
  const other = near?.id ?? clientName(frame.clients.length + 1);
  if (other === writer || (!near && frame.clients.length >= MOST_CLIENTS)) return;
  const isNext = canCommit && isWaiting && hasLostReply(scenario, writer);
  add(isNext ? RANK.pending : RANK.rare, 'otherWrite', other, write);
}

function addFaults(add: Add, server: ServerFrame, frame: Frame, isTouched: boolean): void {
  const { id, up, unsynced, syncedIndex, writtenIndex } = server;
  const can = possibleActions(server, frame);
  const leader = leaderOf(frame)?.id;
  if (can.restart) add(isTouched ? RANK.possible : RANK.likely, 'restart', id); // at once, it would only undo the crash
  if (can.crash) add(id === leader ? RANK.pending : RANK.possible, 'crash', id);
  if (can.resume) add(RANK.likely, 'resume', id);
  if (can.pause) add(RANK.rare, 'pause', id);
  if (can.pause) add(RANK.rare, 'freeze', id);
  if (can.powerOff && up && unsynced > 0) add(RANK.usual, 'powerOff', id);
  // `unsynced` leaves out what a server has acknowledged without a sync, as with `sync-every` or a disk that lies.
  else if (can.powerOff && syncedIndex < writtenIndex) add(RANK.rare, 'powerOff', id);
  if (can.wipe) add(RANK.rare, 'wipe', id);
  for (const { from, to } of frame.cuts) if (from === id) add(RANK.rare, 'mend', from, to);

  const peers = up ? reachedBy(frame, id).filter((other) => other !== id) : [];
  if (can.isolate && peers.length > 0)
    add(id === leader && !frame.groups ? RANK.possible : RANK.rare, 'isolate', id);
  if (!leader || !peers.includes(leader)) return;
  // With fewer peers, this is the same as cutting off one server.
  if (peers.length > 2) add(RANK.rare, 'isolateTwo', leader, id);
  add(RANK.rare, 'cut', leader, id);
}

const isBehind = (server: ServerFrame, leader: ServerFrame): boolean =>
  server.lastIndex !== leader.lastIndex || server.lastTerm !== leader.lastTerm;

function addRaftSteps(add: Add, server: ServerFrame, { frame, scenario }: Situation): void {
  const { id, up, paused } = server;
  const can = possibleActions(server, frame);
  const leader = leaderOf(frame);
  if (leader && can.add) add(RANK.rare, 'add', id);
  else if (leader && can.remove) add(RANK.rare, 'remove', id);
  if (!up || paused) return;
  if (can.snapshot) add(RANK.rare, 'snapshot', id);
  if (can.replicate) add(server.commitIndex < server.lastIndex ? RANK.possible : RANK.rare, 'replicate', id);
  if (can.timeout) addElections(add, server, frame);

  if (!leader?.progress.some((one) => one.server === id) || !reachedBy(frame, id).includes(leader.id)) return;
  if (can.transferTo) add(RANK.rare, 'transfer', leader.id, id);
  const isBlocked = blockedLinks(scenario).some(({ from, to }) => from === leader.id && to === id);
  if (isBlocked || !isBehind(server, leader) || leader.lastIndex === 0) return;
  const last = leader.log.at(-1)?.operation;
  if (last?.type === 'Put' && !last.words)
    add(RANK.likely, 'sendEntry', `${last.key}=${last.value}`, id, leader.id);
  else add(RANK.likely, 'sendLog', leader.id, id);
}

function addElections(add: Add, { id }: ServerFrame, frame: Frame): void {
  const leader = leaderOf(frame);
  const isVoter = (leader ?? frame).configuration.voters.includes(id);
  if (leader && !leader.paused) {
    // A voter that has lost the leader would really time out, so it comes before the others.
    const reached = reachedBy(frame, leader.id);
    const cutOff = frame.servers.filter(
      (one) => one.up && !one.paused && one.role !== 'leader' && !reached.includes(one.id),
    );
    const rank = cutOff.length > 0 && reached.includes(id) ? RANK.possible : RANK.usual;
    // `elect` silences the leader until the others give up on it too, which defeats PreVote and stickiness.
    add(isVoter ? rank : RANK.rare, 'timeout', id);
    add(RANK.rare, 'forceElection', id, leader.id);
  } else if (isVoter) add(leader ? RANK.usual : RANK.likely, 'elect', id);
  else add(RANK.rare, 'elect', id);
}

/** The stage suggests a write that stops short of a majority, which nobody can time by hand. A story has its own subject. */
function addPartialWrites(
  add: Add,
  leader: ServerFrame,
  { frame, scenario }: Situation,
  writer: string,
  write: string,
): void {
  const { id, configuration, paused, commitIndex, lastIndex } = leader;
  const commits = (...ids: readonly string[]) => isMajority(majorities(configuration, ids));
  const reached = reachedBy(frame, id);
  const isSettled =
    !paused && commitIndex === lastIndex && !hasTraffic(frame) && blockedLinks(scenario).length === 0;
  const isTelling = isMoveByMove(scenario) && isSettled && commits(...reached) && !commits(id);
  const follower = reached.find(
    (other) => other !== id && configuration.voters.includes(other) && !commits(id, other),
  );
  if (isTelling && follower) add(RANK.likely, 'writeReachingOne', writer, write, id, follower);
  add(isTelling && !follower ? RANK.likely : RANK.rare, 'append', writer, write, id);
  if (!isTelling) return;
  add(RANK.rare, 'writeStored', writer, write, id);
  add(RANK.rare, 'writeCommitted', writer, write, id);
}

function addRequests(add: Add, server: ServerFrame, situation: Situation, { key, write }: Operands): void {
  const { frame, readModes } = situation;
  const { id, role, lastIndex } = server;
  const leader = leaderOf(frame);
  const { writer, reader } = clientsFor(frame, id);
  if (server === leader) addPartialWrites(add, server, situation, writer, write);
  else {
    add(RANK.rare, 'writeTo', writer, write, id);
    add(role === 'leader' && leader ? RANK.usual : RANK.rare, 'readFrom', reader, key, id);
  }
  if (!readModes.includes('stale') && !readModes.includes('leader-local'))
    add(RANK.rare, 'stale', reader, key, id);
  // A read is most telling where it could be stale.
  const lags = frame.servers.some((other) => other.lastIndex > lastIndex);
  for (const mode of readModes) {
    if (role !== 'leader' && (mode === 'lease' || mode === 'leader-local')) continue;
    add(lags ? RANK.likely : RANK.possible, mode, reader, key, id);
  }
}
