// The field `allow`: which kinds of moves a puzzle has, for which servers, with which value, and how often.

import { parseValue, valueText } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import type { ReadMode } from '../../generated/engine.ts';
import { type ServerNames, serverId } from '../../run/scenario/server-names.ts';

/** Named after their steps, except that `write` is `put` and `read` is `get`. */
// biome-ignore format: a list of words
export const ALLOWED_KINDS = [
  'elect', 'timeout', 'replicate', 'write', 'read', 'retry', 'crash', 'power-off', 'wipe', 'restart', 'pause', 'freeze', 'resume',
  'isolate', 'cut', 'heal', 'hold', 'deliver', 'add', 'remove', 'transfer', 'snapshot', 'wait',
] as const;

export type AllowedKind = (typeof ALLOWED_KINDS)[number];

export interface Allowance {
  readonly kind: AllowedKind;
  /** The servers that can make the move, or to which it can happen. `null` for all. */
  readonly servers: readonly string[] | null;
  readonly isOnce: boolean;
  /** The length of a `wait` or the mode of a `read`, as in a canonical step. `null` for the default. */
  readonly value: string | null;
  /** Whether no election timer fires during a `wait`. */
  readonly holdsElections?: boolean;
}

export const READ_MODES: readonly ReadMode[] = ['stale', 'leader-local', 'read-index', 'lease'];

/** The page simulates a move at once, so a longer wait would freeze it. */
const LONGEST_WAIT_US = 60_000_000;

const WITHOUT_SERVERS: readonly AllowedKind[] = ['retry', 'heal'];

/** The servers of a puzzle's position. */
export interface PuzzleCluster {
  readonly ids: readonly string[];
  readonly names: ServerNames;
}

/** Throws a refusal if the cluster has no such server. */
export function serverIn({ ids, names }: PuzzleCluster, word: string): string {
  const id = serverId(word, names);
  if (ids.includes(id)) return id;
  throw new Refusal(`Expected a server such as ${names[0] ?? 'S1'}, found “${word}”.`);
}

/** Parses `elect, crash A B once, wait 1s`. Throws a refusal. */
export function parseAllowed(text: string, cluster: PuzzleCluster): Allowance[] {
  const allowed: Allowance[] = [];
  for (const item of text.split(/[,，、\n]/)) {
    const [word = '', ...words] = item.trim().split(/\s+/);
    if (word === '') continue;
    const kind = ALLOWED_KINDS.find((one) => one === word);
    if (!kind) throw new Refusal(`There is no move “${word}”. Expected one of ${ALLOWED_KINDS.join(', ')}.`);
    if (allowed.some((other) => other.kind === kind))
      throw new Refusal(`“${kind}” is there twice. List all its servers in one place.`);
    allowed.push(parseAllowance(kind, words, cluster));
  }
  if (allowed.length === 0) throw new Refusal('Expected the allowed moves, such as “elect, replicate”.');
  return allowed;
}

function parseAllowance(kind: AllowedKind, words: readonly string[], cluster: PuzzleCluster): Allowance {
  const isOnce = words.includes('once');
  const rest = words.filter((word) => word !== 'once');
  if (kind === 'wait' && rest.length > 0)
    return { kind, servers: null, isOnce, ...parseWait(rest.join(' ')) };
  if (rest.length > 0 && WITHOUT_SERVERS.includes(kind)) throw new Refusal(`“${kind}” takes no servers.`);
  const servers: string[] = [];
  let value: string | null = null;
  for (const word of rest) {
    const isServer = cluster.ids.includes(serverId(word, cluster.names));
    if (isServer || kind !== 'read') servers.push(serverIn(cluster, word));
    else if (value === null && READ_MODES.some((mode) => mode === word)) value = word;
    else
      throw new Refusal(`Expected servers and one of the modes ${READ_MODES.join(', ')}, found “${word}”.`);
  }
  const named = cluster.ids.filter((id) => servers.includes(id));
  return { kind, servers: named.length > 0 ? named : null, isOnce, value };
}

function parseWait(text: string): Pick<Allowance, 'value' | 'holdsElections'> {
  const length = text.replace(/ without elections$/, '');
  const us = parseValue('time', length);
  if (typeof us !== 'number' || us <= 0 || us > LONGEST_WAIT_US)
    throw new Refusal(`Expected a wait of up to 60s, such as “wait 1s”, found “${text}”.`);
  return { value: valueText('time', us), holdsElections: length !== text };
}

/** The canonical text of the allowed moves, however they were written. The puzzle's ID depends on this text. */
export const allowedText = (allowed: readonly Allowance[]): string =>
  allowed.map(allowanceText).sort().join(', ');

function allowanceText({ kind, servers, isOnce, value, holdsElections }: Allowance): string {
  const words = [kind, value, holdsElections && 'without elections', ...(servers ?? []), isOnce && 'once'];
  return words.filter(Boolean).join(' ');
}
