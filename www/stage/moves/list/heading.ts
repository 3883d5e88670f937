// Words a move in a situation: “Crash the leader, S3”. The verbs that also have a button are in verbs.ts.

import { commandText } from '../../../base/engine/engine.ts';
import { isSameValue } from '../../../base/engine/settings.ts';
import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Command, Procedure, ReadMode, Setting } from '../../../generated/engine.ts';
import { DEFAULTS } from '../../../generated/settings.ts';
import { isServer } from '../../../run/explain/format.ts';
import { isRead, operationLabel, writtenValue } from '../../../run/explain/operation.ts';
import { verbatim } from '../../../run/explain/phrases.ts';
import {
  disksOf,
  settingChanges,
  slowsDisk,
  subjectOf,
  valueWords,
} from '../../../run/explain/setting-text.ts';
import { VERBS, type Verb } from '../../../run/explain/verbs.ts';
import { preparesWrite } from '../../../run/scenario/direct-write.ts';
import { hasAll, systemPresets } from '../../../run/scenario/system-presets.ts';
import type { RunMove } from '../run-moves.ts';
import { type Groups, sideChanges } from '../sides.ts';
import { captionClause, statedMove } from '../stated-move.ts';
import { clauseOf, type Move, printed } from '../typed/kinds.ts';
import { commandsFor } from '../typed/to-commands.ts';
import { joined, length, listed, named, phrase } from './phrases.ts';
import { leadersStep, moveOfStep } from './step-heading.ts';

/** The cluster just before a move. */
export interface Situation {
  readonly servers: number;
  readonly leader: Name | null;
  /** The sides of the network; `null` if they are not known. */
  readonly groups: Groups | null;
  withRole(server: Name): Phrase;
  message(id: number): Phrase;
  /** The region whose servers these are, if they are all of them. */
  regionOf?(servers: readonly Name[]): string | undefined;
}

/** Commands with the same verb share it: “write x=2 and x=3”. Only a verb with one value can be shared. */
type Part = readonly [verb: ListLabel, ...values: Phrase[]];

const say = (verb: Verb, ...values: Phrase[]): Part => [VERBS[verb][0], ...values];

const MOST_OBJECTS = 3;
const UNKNOWN_MESSAGE = phrase('a message');
const PLURALS: Partial<Record<ListLabel, ListLabel>> = {
  'let # time out': 'let # time out together',
  'cut the link #': 'cut the links #',
  'restore the link #': 'restore the links #',
};

export const withoutRoles = (servers: number, groups: Groups | null): Situation => ({
  servers,
  leader: null,
  groups,
  withRole: named,
  message: () => UNKNOWN_MESSAGE,
});

export function headingOf({ commands, typed }: RunMove, situation: Situation): Phrase {
  if (!typed) return timedHeading(commands, situation);
  if (typed.caption) return captionClause(typed.caption);
  const move = statedMove(typed);
  if (move) return typedHeading(move, situation);
  return joined(
    '#; #',
    typed.steps.map(({ text }) => stepHeading(text.replace(/^try /, ''), situation)),
  );
}

function stepHeading(step: string, situation: Situation): Phrase {
  const move = moveOfStep(step) ?? moveOfStep(`C1 ${step}`);
  return move ? typedHeading(move, situation) : (leadersStep(step) ?? printed(step));
}

/** A move that is also possible while time runs has the same name as there. */
export function typedHeading(move: Move, situation: Situation): Phrase {
  const commands = commandsFor(move);
  if (!commands) return clauseOf(move);
  const heading = timedHeading(commands, situation);
  return move[0] === 'regroup' ? phrase('# instead', heading) : heading;
}

function timedHeading(commands: readonly Command[], situation: Situation): Phrase {
  const settings = commands.flatMap((command) => (command.type === 'set' ? command.setting : []));
  const system = settings.length > 2 && systemPresets().find((one) => hasAll(settings, one.settings));
  if (system) return phrase('run like #', [system.name, []]);
  const setsTimeout = settings.some(({ name, scope }) => name === 'election-timeout' && !scope);
  if (setsTimeout && settings.length > 1 && settings.every(isDefault))
    return phrase('restore the default timeouts');
  const shared = settings.length === commands.length && settingsPart(settings);
  if (shared) return phrase(...shared);

  const script = commands.map((command) => ({ atUs: 0, latestUs: 0, command }));
  const main = script.filter(
    (line) => !preparesWrite(line, script) && !isIncidental(line.command, commands, situation),
  );
  if (
    writesOnEachSide(
      main.map(({ command }) => command),
      commands,
      situation,
    )
  )
    return phrase(...say('writeOnEachSide'));
  const namesServers = commands.some(
    (command) => command.type === 'operation' && command.via !== situation.leader,
  );
  const clauses: { verb: ListLabel; objects: Phrase[]; rest: Phrase[] }[] = [];
  for (const { command } of main.length > 0 ? main : script) {
    const [verb, object = '', ...rest] = partOf(command, situation, namesServers) ?? [];
    const last = clauses.at(-1);
    if (last && last.verb === verb && rest.length === 0) last.objects.push(object);
    else if (verb) clauses.push({ verb, objects: [object], rest });
  }
  return joined(
    '#; #',
    clauses.map(({ verb, objects, rest }) =>
      phrase((objects.length > 1 && PLURALS[verb]) || verb, objectList(objects), ...rest),
    ),
  );
}

/** Messages of which nothing is known are counted. */
function objectList(objects: readonly Phrase[]): Phrase {
  const areUnknown = objects.length > 1 && objects.every((object) => object === UNKNOWN_MESSAGE);
  return areUnknown ? phrase('# messages', objects.length) : listed(objects, MOST_OBJECTS);
}

/** `main` is what the visitor has asked for. The other commands may have put the clients on their sides. */
function writesOnEachSide(main: readonly Command[], all: readonly Command[], situation: Situation): boolean {
  const groups = all.findLast((command) => command.type === 'partition')?.groups ?? situation.groups ?? [];
  const sides = new Set<number>();
  for (const command of main) {
    if (command.type !== 'operation' || command.operation.type !== 'Put') return false;
    sides.add(groups.findIndex((group) => group.includes(command.client)));
  }
  return main.length > 1 && sides.size === main.length && !sides.has(-1);
}

/** Whether a command only comes along with what the visitor has asked for. */
function isIncidental(command: Command, all: readonly Command[], { groups }: Situation): boolean {
  switch (command.type) {
    case 'clients':
    case 'servers':
    case 'cancel':
      return true;
    case 'partition': {
      if (all.some(({ type }) => type === 'servers')) return true; // it puts a new server on a side
      const placesClient = all.some(({ type }) => type === 'operation' || type === 'load');
      return placesClient && (groups === null || sidesKey(groups) === sidesKey(command.groups));
    }
    case 'set': {
      // A choice of timeouts resets other settings.
      const { name, value } = command.setting;
      const setsTimeout = all.some((one) => one.type === 'set' && one.setting.name === 'election-timeout');
      return setsTimeout && name === 'heartbeat' && value === DEFAULTS.heartbeat;
    }
    default:
      return false;
  }
}

const sidesOf = (groups: Groups): Name[][] =>
  groups
    .map((group) => group.filter((id) => isServer(id) || id === 'leader'))
    .filter((side) => side.length > 0);

const sidesKey = (groups: Groups): string =>
  sidesOf(groups)
    .map((side) => side.sort().join())
    .sort()
    .join('|');

const PROCEDURE_VERBS = { join: 'add', retire: 'remove', failover: 'crash' } as const;
const READ_MODES: Readonly<Record<ReadMode, ListLabel>> = {
  stale: '# (Any server)',
  'leader-local': '# (Leader alone)',
  lease: '# with a lease',
  'read-index': '# with ReadIndex',
};

/** `null` for what is never part of a move. */
function partOf(command: Command, situation: Situation, namesServers: boolean): Part | null {
  switch (command.type) {
    case 'fault':
      // “Restart the leader” would suggest that it stops first.
      if (['restart', 'power-on'].includes(command.fault))
        return say(command.fault, listed(command.servers.map(named)));
      return say(command.fault, targets(command.servers, situation));
    case 'stall':
      return ['stall #’s disk for #', named(command.server), length(command.us)];
    case 'clockJump':
      return say(
        command.us < 0 ? 'clockBack' : 'clockForward',
        named(command.server),
        length(Math.abs(command.us)),
      );
    case 'timeout':
      return say('timeout', named(command.server));
    case 'transfer':
      return say('transfer', named(command.to));
    case 'change':
      if (command.change === 'remove') return say('remove', targets(command.servers, situation));
      return say(command.change, listed(command.servers.map(named)));
    case 'procedure':
      return procedurePart(command.procedure);
    case 'cancel':
      return ['cancel “#”', phrase(...procedurePart(command.procedure))];
    case 'recover':
      return say('recover', listed(command.servers.map(named)));
    case 'snapshot':
      return ['take a snapshot on #', named(command.server)];
    case 'partition':
      return partitionPart(command.groups, situation);
    case 'isolate':
      return say('splitOff', targets(command.servers, situation));
    case 'heal':
      return say('heal');
    case 'cut':
    case 'mend':
      return say(command.type, link(command));
    case 'plan':
    case 'planAll':
      return say(command.handling, plannedMessage(command, command.type === 'plan'));
    case 'handle':
      return say(command.handling, situation.message(command.message));
    case 'servers':
      return ['start more servers'];
    case 'clients':
      return ['add a client'];
    case 'operation':
      return operationPart(command, namesServers);
    case 'retry':
      return ['let # retry', named(command.client)];
    case 'load':
      return ['start a load on #', named(command.client)];
    case 'stopLoad':
      return ['stop the load on #', named(command.client)];
    case 'set':
      return settingsPart([command.setting]);
    case 'steer':
    case 'say':
    case 'note':
    case 'wait':
    case 'end':
      return null;
  }
}

function plannedMessage(
  { kind, from, to }: Extract<Command, { type: 'plan' | 'planAll' }>,
  isNext: boolean,
): Phrase {
  if (isNext && kind === 'Response') return phrase('#’s next reply to #', named(from), named(to));
  const which = isNext ? 'the next' : 'every';
  return kind
    ? phrase(`${which} # #`, [kind, []], link({ from, to }))
    : phrase(`${which} message #`, link({ from, to }));
}

/** Of several servers, only the leader has its role. It comes last, so that its comma ends no item of the list. */
function targets(servers: readonly Name[], { leader, withRole, regionOf }: Situation): Phrase {
  if (servers.length === 1) return listed(servers.map(withRole));
  const region = regionOf?.(servers.filter(isServer));
  if (region) return named(region);
  const others = servers.filter((id) => id !== leader).map(named);
  if (leader === null || others.length === servers.length) return listed(others);
  return phrase('# and #', others.length > 4 ? listed(others, 4) : joined('#, #', others), withRole(leader));
}

export const link = ({ from, to }: { from: Name; to: Name }): Phrase => ['# → #', [named(from), named(to)]];

const procedurePart = ({ kind, server }: Procedure): Part =>
  say(PROCEDURE_VERBS[kind], named(server ?? 'leader'));

function partitionPart(groups: Groups, situation: Situation): Part {
  const sides = sidesOf(groups);
  const [smaller = [], larger = []] = sides.toSorted((a, b) => a.length - b.length);
  // A partition replaces the one before it, which “split off” would not tell.
  const isFirstSplit = !situation.groups?.length && sides.length === 2;
  if (isFirstSplit && smaller.length + larger.length >= situation.servers)
    return say('splitOff', targets(smaller, situation));
  // A whole network has one side, with all servers.
  const before = situation.groups?.length
    ? situation.groups
    : sides.length === 1 && groups.filter((group) => group.some(isServer));
  const [region] =
    sides.length === 2 && !situation.groups?.length
      ? sides.flatMap((side) => situation.regionOf?.(side) ?? [])
      : [];
  if (region) return say('splitOff', named(region));
  const change = before && changePart(before, groups, situation);
  if (change) return change;
  const movesClients = sides.length < 2 || sidesKey(groups) === sidesKey(situation.groups ?? []);
  const lists = (movesClients ? groups : sides).map((side) => listed(side.map(named)));
  return say('split', joined('# | #', lists));
}

/** What a card or a drag does to some servers or clients. `null` if more than that has changed. */
function changePart(before: Groups, after: Groups, situation: Situation): Part | null {
  const between = before.flat().filter((name) => !after.flat().includes(name));
  const [change, ...others] = sideChanges(before, after).filter(({ arrived }) => arrived.length > 0);
  if (!change) return between.length > 0 ? say('moveBetween', listed(between.map(named))) : null;
  if (others.length > 0 || between.length > 0) return null;
  const { arrived, stayed } = change;
  if (stayed.length === 0) return say('splitOff', targets(arrived, situation));
  const [hosts = stayed] = sidesOf([stayed]);
  return say('moveTo', listed(arrived.map(named)), listed(hosts.map(named)));
}

/** A read always names its server. Writes need not if they all go to the leader. */
function operationPart(
  { operation, words, via }: Extract<Command, { type: 'operation' }>,
  namesServer: boolean,
): Part {
  let verb: Verb = 'write';
  if (isRead(operation)) verb = 'read';
  else if (writtenValue(operation) === null && !words) verb = 'delete';
  let object = verbatim(
    verb === 'write' ? operationLabel({ ...operation, ...(words && { words }) }) : operation.key,
  );
  if (operation.type === 'Read') object = phrase(READ_MODES[operation.mode], object);
  if (via && (namesServer || isRead(operation))) object = phrase('# at #', object, named(via));
  return say(verb, object);
}

const isDefault = ({ name, value }: Setting): boolean => isSameValue(value, DEFAULTS[name]);

/** The words of a setting as the trace has them. */
const lineOf = (setting: Setting): string => commandText({ type: 'set', setting }).replace('set ', '');

/** One control can set many servers or links. `null` unless all get the same value. */
function settingsPart(settings: readonly Setting[]): Part | null {
  const [change, other] = settingChanges(settings.map(lineOf));
  if (!change || other) return null;
  const { name, scopes, value } = change;
  if (settings.every(slowsDisk)) return ['make # slow', disksOf(scopes)];
  if (name === 'fsync' && scopes.length > 0 && settings.every(isDefault))
    return ['make # normal', disksOf(scopes)];
  if (value === 'on' || value === 'off') return [`turn ${value} #`, subjectOf(change)];
  return ['set #', phrase('# to #', subjectOf(change), valueWords(change))];
}
