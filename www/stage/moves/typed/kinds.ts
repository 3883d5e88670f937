// The kinds of moves that a reader can make: the step that each writes, and its sentence.

import { commandText } from '../../../base/engine/engine.ts';
import { Refusal } from '../../../base/engine/refusal.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import type { Frame } from '../../../generated/engine.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { grow } from '../../../run/scenario/regions.ts';
import {
  allMessagesLine,
  clause,
  getLine,
  putLine,
  replicateLine,
} from '../../../run/scenario/step-lines.ts';

/** Its values are servers and clients by their ids, and other single words. They fill the label in order. */
export type Move = readonly [kind: MoveKind, ...values: string[]];
export type MoveKind = keyof typeof MOVES;

/** The scenario in which further moves follow a certain moment, of a story or of the stage. Throws a refusal. */
export type Continued = (moves: readonly Move[]) => string;

const VALUE_FORMS = {
  server: /^S\d+$/,
  servers: /^S\d+(\.S\d+)*$/,
  /** `S1.S2.C1-S3` */
  sides: /^[SC]\d+([.-][SC]\d+)+$/,
  client: /^C\d$/,
  key: /^[\w.-]+$/,
  write: /^[\w.-]+=[\w.-]+$/,
  message: /^\w+$/,
  time: /^[\w.]+$/,
};
type MoveValue = keyof typeof VALUE_FORMS;

/** A set of servers as one word, such as `S1.S2.S5`, because each move has a fixed number of values. It must not be empty. */
export const serverSet = (ids: readonly string[]): string =>
  ids.toSorted((a, b) => Number(a.slice(1)) - Number(b.slice(1))).join('.');

export const serversIn = (set: string): string[] => set.split('.');

const spaced = (set: string): string => serversIn(set).join(' ');

const spacedSides = (sides: string): string => sides.split('-').map(spaced).join(' | ');

type Preparation = (frame: Frame, ...values: string[]) => string[];

interface MoveDefinition {
  readonly label: WhatIfLabel;
  /** Replaces `label` if the move's set has only one server. */
  readonly singular?: WhatIfLabel;
  /** What follows its key in a URL. */
  readonly values: readonly MoveValue[];
  readonly line: (...values: string[]) => string;
  /** Steps that come before `line`, and that the caption leaves out. They depend on the moment at which the move is made. */
  readonly preparation?: Preparation;
  /** A fault or a repair takes no time, so its effects show only when the cluster runs on. */
  readonly isFault?: boolean;
}

function step(label: WhatIfLabel, values: MoveValue[], line: MoveDefinition['line']): MoveDefinition {
  return { label, values, line };
}
const fault: typeof step = (label, values, line) => ({ label, values, line, isFault: true });
const faultOfSet = (label: WhatIfLabel, singular: WhatIfLabel, verb: string): MoveDefinition => ({
  ...fault(label, ['servers'], (set) => `${verb} ${spaced(set)}`),
  singular,
});
const writeLine = (client: string, write: string, via = ''): string => `${client} ${putLine(write, via)}`;
const lostReplyLine = (server: string, client: string): string => `drop Response ${server}->${client}`;
const read = (label: WhatIfLabel, mode: string): MoveDefinition =>
  step(label, ['client', 'key', 'server'], (client, key, via) => `${client} ${getLine(key, mode, via)}`);
const unfinishedWrite = (label: WhatIfLabel, until: string): MoveDefinition =>
  step(
    label,
    ['client', 'write', 'server'],
    (client, write, via) => `${client} ${putLine(write, via)} until ${until}`,
  );

const prepared = (preparation: Preparation, move: MoveDefinition): MoveDefinition => ({
  ...move,
  preparation,
});

/** A server on no side of a partition would reach all sides. So it starts on the leader's, or else on the largest. */
function startServer(frame: Frame): string[] {
  const { servers, groups } = frame;
  const count = servers.length + 1;
  const leader = leaderOf(frame);
  const start = commandText(grow('servers', count, frame, leader?.id));
  if (!groups) return [start];
  const [largest] = groups.toSorted((a, b) => b.length - a.length);
  const side = leader ? groups.find((group) => group.includes(leader.id)) : largest;
  const sides = groups.map((group) => (group === side ? [...group, `S${count}`] : group).join(' '));
  return [start, `partition ${sides.join(' | ')}`];
}

/** The step lists all voters, so in another cluster it would change more than its label says. */
function prepareReplacement(frame: Frame, old: string, successor: string, voters: string): string[] {
  const staying = frame.configuration.voters.filter((id) => id !== old);
  if (serverSet([...staying, successor]) !== voters) throw new Refusal('This cluster has other voters.');
  return frame.servers.some(({ id }) => id === successor) ? [] : startServer(frame);
}

const replacement = (label: WhatIfLabel, until: string): MoveDefinition =>
  prepared(
    prepareReplacement,
    step(
      label,
      ['server', 'server', 'servers'],
      (_old, _successor, voters) => `voters ${spaced(voters)}${clause('until', until)}`,
    ),
  );

/** `heal` also mends the links that were cut one by one. */
const endPartition = ({ cuts }: Frame): string[] => [
  'heal',
  ...cuts.map(({ from, to }) => `cut ${from}->${to}`),
];

/** A command makes the same move while time runs, and the stage uses that command's name for both. */
export const TIMED_MOVES = {
  crash: fault('# crashes', ['server'], (id) => `crash ${id}`),
  crashAll: faultOfSet('# crash', '# crashes', 'crash'),
  powerOff: fault('# loses power', ['server'], (id) => `power-off ${id}`),
  wipe: fault('# loses its disk', ['server'], (id) => `wipe ${id}`),
  restart: fault('# restarts', ['server'], (id) => `restart ${id}`),
  restartAll: faultOfSet('# restart', '# restarts', 'restart'),
  pause: fault('# pauses', ['server'], (id) => `pause ${id}`),
  freeze: fault('# freezes, and its clock stops', ['server'], (id) => `freeze ${id}`),
  resume: fault('# resumes', ['server'], (id) => `resume ${id}`),
  isolate: fault('# is cut off', ['server'], (id) => `isolate ${id}`),
  isolateTwo: fault('# and # are cut off', ['server', 'server'], (a, b) => `isolate ${a} ${b}`),
  // It names only one side, so that it still fits when the cluster gets another size.
  split: faultOfSet('# are cut off', '# is cut off', 'isolate'),
  regroup: prepared(endPartition, faultOfSet('# are cut off instead', '# is cut off instead', 'isolate')),
  sides: fault('the network splits into #', ['sides'], (sides) => `partition ${spacedSides(sides)}`),
  cut: fault('the link between # and # fails', ['server', 'server'], (a, b) => `cut ${a}<->${b}`),
  cutOneWay: fault('#’s messages to # are lost', ['server', 'server'], (from, to) => `cut ${from}->${to}`),
  mend: fault('the link between # and # is repaired', ['server', 'server'], (a, b) => `mend ${a}<->${b}`),
  mendOneWay: fault(
    'the link from # to # is repaired',
    ['server', 'server'],
    (from, to) => `mend ${from}->${to}`,
  ),
  heal: fault('the network heals', [], () => 'heal'),
  timeout: step('# misses the heartbeats and times out', ['server'], (id) => `timeout ${id}`),
  timeoutAll: {
    ...step('# time out together', ['servers'], (set) => `timeout ${spaced(set)}`),
    singular: '# misses the heartbeats and times out',
  },
  transfer: step('# hands over to #', ['server', 'server'], (from, to) => `transfer ${from}->${to}`),
  snapshot: step('# takes a snapshot', ['server'], (id) => `snapshot ${id}`),
  add: step('# becomes a voter', ['server'], (id) => `add ${id}`),
  join: prepared(
    startServer,
    step('# joins as a voter', ['server'], (id) => `add ${id}`),
  ),
  joinLearner: prepared(
    startServer,
    step('# joins as a learner', ['server'], (id) => `learner ${id}`),
  ),
  remove: step('# is removed', ['server'], (id) => `remove ${id}`),
  retire: step('# is removed and shut down', ['server'], (id) => `retire ${id}`),
  write: step('# writes #', ['client', 'write'], writeLine),
  writeTo: step('# sends # to #', ['client', 'write', 'server'], writeLine),
  retry: step('# retries', ['client'], (client) => `${client} retry`),
  read: step('# reads #', ['client', 'key'], (client, key) => `${client} ${getLine(key)}`),
  readFrom: read('# reads # from #', ''),
  stale: read('# reads # from # (Any server)', 'stale'),
  'leader-local': read('# reads # from # (Leader alone)', 'leader-local'),
  'read-index': read('# reads # from # with ReadIndex', 'read-index'),
  lease: read('# reads # under #’s lease', 'lease'),
};

/** Only steps can make these moves, for example because they decide who gets a message. The stage names them by their labels. */
const STEP_MOVES = {
  run: step('let it run', ['time'], (time) => `wait ${time}`),
  runWithoutElections: step('wait # without elections', ['time'], (time) => `wait ${time} without elections`),
  delay: fault('#’s messages to # are delayed', ['server', 'server'], (from, to) =>
    allMessagesLine('hold', from, to),
  ),
  release: step('#’s messages reach # again', ['server', 'server'], (from, to) =>
    allMessagesLine('deliver', from, to),
  ),
  deliver: step(
    '#’s delayed message reaches #',
    ['server', 'server', 'message'],
    (from, to, kind) => `deliver ${kind} ${from}->${to}`,
  ),
  continue: step('the messages in flight arrive', [], () => 'continue'),
  elect: step('# runs for leader', ['server'], (id) => `elect ${id}`),
  electBy: step(
    '# runs for leader and asks only #',
    ['server', 'servers'],
    (id, voters) => `elect ${id} by ${spaced(voters)}`,
  ),
  forceElection: step(
    '# runs for leader while all of #’s heartbeats are lost',
    ['server', 'server'],
    (id) => `elect ${id}`,
  ),
  replicate: step('# replicates its log', ['server'], (via) => replicateLine(via)),
  replicateTo: step(
    '# replicates its log only to #',
    ['server', 'servers'],
    (via, followers) => replicateLine(via) + clause('to', spaced(followers)),
  ),
  sendLog: step(
    '#’s log reaches #',
    ['server', 'server'],
    (via, to) => replicateLine(via) + clause('to', to),
  ),
  sendEntry: step(
    '# reaches #',
    ['write', 'server', 'server'],
    (_write, to, via) => replicateLine(via) + clause('to', to),
  ),
  replace: replacement('# is replaced by #', ''),
  beginReplacing: replacement('replacing # by # stops in the joint phase', 'stored'),
  append: step(
    '#’s # reaches only #',
    ['client', 'write', 'server'],
    (client, write, via) => `${client} ${putLine(write, via)} to nobody`,
  ),
  writeReaching: step(
    '# sends # to #, which replicates it only to #',
    ['client', 'write', 'server', 'servers'],
    (client, write, via, followers) => `${client} ${putLine(write, via)} to ${spaced(followers)}`,
  ),
  writeReachingOne: step(
    '#’s # reaches only # and #',
    ['client', 'write', 'server', 'server'],
    (client, write, via, follower) => `${client} ${putLine(write, via)} to ${follower}`,
  ),
  writeStored: unfinishedWrite('# writes #, and # still waits for the replies', 'stored'),
  writeCommitted: unfinishedWrite('# writes #, and only # knows it is committed', 'committed'),
  writeUnanswered: prepared(
    (_frame, client, _write, via) => [lostReplyLine(via, client)],
    step('# writes #, and #’s reply is lost', ['client', 'write', 'server'], writeLine),
  ),
  loseReply: fault('#’s reply to # is lost', ['server', 'client'], lostReplyLine),
  // The name of a plain write on the stage leaves out the client.
  otherWrite: step('another client, #, writes #', ['client', 'write'], writeLine),
  logRead: prepared(() => ['set reads log'], read('# reads # from # through the log', '')),
};

/** URLs contain these keys and the order of the values, so neither can change. `test/released-moves.json` has a link for each. */
export const MOVES = { ...TIMED_MOVES, ...STEP_MOVES };

export const lineOf = ([kind, ...values]: Move): string => MOVES[kind].line(...values);

export const clientOf = ([kind, first]: Move): string | undefined =>
  MOVES[kind].values[0] === 'client' ? first : undefined;

/** The steps that come before a move's own. `frameOf` plays the run up to the move, so it is called only if they depend on that. */
export function preparationOf(move: Move, clients: number, frameOf: () => Frame): string[] {
  const [kind, ...values] = move;
  const { preparation } = MOVES[kind];
  const client = Number(clientOf(move)?.slice(1) ?? 0);
  // In the header, a new client would appear in the earlier pictures too.
  const isNew = client > clients && client > frameOf().clients.length;
  const neighbour = values.find((value) => /^S\d+$/.test(value));
  const start = isNew ? [commandText(grow('clients', client, frameOf(), neighbour))] : [];
  return [...start, ...(preparation?.(frameOf(), ...values) ?? [])];
}

/** `null` if the kind is unknown, or if the values do not fit it. */
export function readMove([word = '', ...values]: readonly string[]): Move | null {
  if (!Object.hasOwn(MOVES, word)) return null;
  const kind = word as MoveKind;
  const types = MOVES[kind].values;
  const fits =
    values.length === types.length && types.every((type, i) => VALUE_FORMS[type].test(values[i] ?? ''));
  return fits ? [kind, ...values] : null;
}

const SERVER = /S\d+/g;
const hasServers = (type?: MoveValue): boolean => type === 'server' || type === 'servers' || type === 'sides';

export const namedIn = ([kind, ...values]: Move): string[] =>
  values.filter((_, i) => hasServers(MOVES[kind].values[i])).flatMap((value) => value.match(SERVER) ?? []);

export function withServers([kind, ...values]: Move, rename: (id: string) => string): Move {
  const renamed = values.map((value, i) => {
    const type = MOVES[kind].values[i];
    if (type === 'servers') return serverSet(serversIn(value).map((id) => rename(id)));
    return hasServers(type) ? value.replace(SERVER, (id) => rename(id)) : value;
  });
  return [kind, ...renamed];
}

/** The server that a move creates in a cluster of this size. */
export function joinerOf([kind, id, successor]: Move, servers: number): string | undefined {
  if (kind === 'join' || kind === 'joinLearner') return id;
  const replaces = kind === 'replace' || kind === 'beginReplacing';
  return replaces && Number(successor?.slice(1)) > servers ? successor : undefined;
}

export const printed = (words: string): Phrase => ({ type: 'printed', words });

/** `A, B and C` */
export function listOf([first = '', ...others]: readonly string[]): Phrase {
  if (others.length === 0) return printed(first);
  return [others.length === 1 ? '# and #' : '#, #', [printed(first), listOf(others)]];
}

/** `the network heals` */
export function clauseOf([kind, ...values]: Move): Phrase {
  const { label, singular = label, values: types } = MOVES[kind];
  const lists = values.map((value, i) => {
    if (types[i] === 'sides') return [spacedSides(value)];
    return types[i] === 'servers' ? serversIn(value) : [value];
  });
  return [lists.some(({ length }) => length > 1) ? label : singular, lists.map(listOf)];
}

/** *Let it run* extends the panel of a fault. */
export const sharePanel = (move?: Move | null, next?: Move | null): boolean =>
  Boolean(move && MOVES[move[0]].isFault) && next?.[0] === 'run';

/** The moves of each panel. */
export function inPanels(moves: readonly Move[]): Move[][] {
  const panels: Move[][] = [];
  for (const [i, move] of moves.entries()) {
    if (sharePanel(moves[i - 1], move)) panels.at(-1)?.push(move);
    else panels.push([move]);
  }
  return panels;
}
