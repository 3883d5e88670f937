// Translates the commands of a card, a drag or a key into typed moves.

import type { Command, Frame } from '../../../generated/engine.ts';
import type { FaultName } from '../../../generated/faults.ts';
import { isServer } from '../../../run/explain/format.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { serverFor } from '../../../run/scenario/direct-write.ts';
import { type Move, type MoveKind, readMove, serverSet } from './kinds.ts';

type CommandOf<Type> = Extract<Command, { type: Type }>;

const FAULT_KINDS: Partial<Record<FaultName, readonly [one: MoveKind, several?: MoveKind]>> = {
  crash: ['crash', 'crashAll'],
  restart: ['restart', 'restartAll'],
  'power-on': ['restart', 'restartAll'],
  'power-off': ['powerOff'],
  wipe: ['wipe'],
  pause: ['pause'],
  freeze: ['freeze'],
  resume: ['resume'],
};

/** `null` unless moves can do all that these commands do. */
export function movesFor(commands: readonly Command[], frame: Frame): Move[] | null {
  const moves: Move[] = [];
  for (const command of commands) {
    if (isPreparation(command, commands)) continue;
    const own = translated(command, commands, frame);
    // A command can name `leader` or a client where a move needs a server.
    if (!own?.every(readMove)) return null;
    moves.push(...own);
  }
  return moves.length > 0 ? moves : null;
}

/** Whether a command only sets up another one, whose move does that in its own way. */
function isPreparation(command: Command, all: readonly Command[]): boolean {
  const has = (type: Command['type']) => all.some((other) => other.type === type);
  switch (command.type) {
    case 'clients':
      return has('operation') || has('partition');
    case 'servers':
      return has('procedure');
    case 'partition':
      return has('operation') || has('servers');
    case 'set':
      return has('operation') && command.setting.name === 'reads' && command.setting.value === 'log';
    default:
      return false;
  }
}

function translated(command: Command, all: readonly Command[], frame: Frame): Move[] | null {
  switch (command.type) {
    case 'fault': {
      const [one, several] = FAULT_KINDS[command.fault] ?? [];
      if (several && command.servers.length > 1) return [[several, serverSet(command.servers)]];
      return one ? command.servers.map((id) => [one, id]) : null;
    }
    case 'timeout':
      return timeoutMoves(command, all);
    case 'snapshot':
      return [['snapshot', command.server]];
    case 'plan': {
      const { handling, kind, from, to } = command;
      return handling === 'drop' && kind === 'Response' ? [['loseReply', from, to]] : null;
    }
    case 'transfer':
      return [['transfer', command.from, command.to]];
    case 'heal':
      return [['heal']];
    case 'isolate':
      return [['split', serverSet(command.servers)]];
    case 'partition':
      return [partitionMove(command, frame)];
    case 'cut':
    case 'mend':
      return linkMoves(command, all);
    case 'change':
    case 'procedure':
      return membershipMoves(command, frame);
    case 'operation':
      return requestMoves(command, all, frame);
    case 'retry':
      return command.via ? null : [['retry', command.client]];
    default:
      return null;
  }
}

/** A first split in two leaves the clients between the sides, as *Split…* does, so that later moves can ask any server. */
function partitionMove({ groups }: CommandOf<'partition'>, frame: Frame): Move {
  const sides = groups.map((group) => group.filter(isServer)).sort((a, b) => a.length - b.length);
  const [smaller = [], larger = []] = sides;
  const isInTwo =
    sides.length === 2 && smaller.length > 0 && smaller.length + larger.length === frame.servers.length;
  if (isInTwo && !frame.groups) return ['split', serverSet(smaller)];
  return ['sides', groups.map((group) => group.join('.')).join('-')];
}

/** Timeouts of one instant are one move. As separate moves, the first election would be over before the second timeout. */
function timeoutMoves(command: CommandOf<'timeout'>, all: readonly Command[]): Move[] {
  const servers = all.flatMap((other) => (other.type === 'timeout' ? other.server : []));
  if (servers.length === 1) return [['timeout', command.server]];
  return command.server === servers[0] ? [['timeoutAll', serverSet(servers)]] : [];
}

/** Both directions of a link are one move. */
function linkMoves(command: CommandOf<'cut' | 'mend'>, all: readonly Command[]): Move[] {
  const { type, from, to } = command;
  const back = all.findIndex((other) => other.type === type && other.from === to && other.to === from);
  if (back < 0) return [[`${type}OneWay`, from, to]];
  return back > all.indexOf(command) ? [[type, from, to]] : [];
}

function membershipMoves(command: CommandOf<'change' | 'procedure'>, frame: Frame): Move[] | null {
  if (command.type === 'change') {
    const { change, servers, via } = command;
    return !via && (change === 'add' || change === 'remove') ? servers.map((id) => [change, id]) : null;
  }
  const { kind, server } = command.procedure;
  if (!server) return null;
  if (kind === 'retire') return [['retire', server]];
  return [[frame.servers.some(({ id }) => id === server) ? 'add' : 'join', server]];
}

function requestMoves(command: CommandOf<'operation'>, all: readonly Command[], frame: Frame): Move[] | null {
  const { client, operation } = command;
  const via = command.via ?? serverFor(client, frame);
  const leader = leaderOf(frame);
  const isForLeader = via === null || (!command.via && via === leader?.id && !leader.paused);
  const { key } = operation;
  switch (operation.type) {
    case 'Put': {
      const write = `${key}=${operation.value}`;
      return [isForLeader ? ['write', client, write] : ['writeTo', client, write, via]];
    }
    case 'Get':
      if (via && all.some(({ type }) => type === 'set')) return [['logRead', client, key, via]];
      return [isForLeader ? ['read', client, key] : ['readFrom', client, key, via]];
    case 'Read':
      return via ? [[operation.mode, client, key, via]] : null;
    default:
      return null;
  }
}
