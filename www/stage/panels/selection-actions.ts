// What the reader can do with the cluster, a server or a client: the label, key and effect of each action. The
// footer and the menus of the stage, the inspector, the controls for faults, the keys and the help read this file.

import { t } from '../../base/translations/t.ts';
import { sideOf } from '../../diagrams/cluster/partition-sides.ts';
import { siteWith } from '../../diagrams/cluster/sites.ts';
import { namesOrCount } from '../../diagrams/large-clusters.ts';
import type { Name } from '../../diagrams/types.ts';
import type { Command, Frame, Operation, ServerFrame } from '../../generated/engine.ts';
import type { FaultName } from '../../generated/faults.ts';
import { isInitialEntry } from '../../run/explain/operation.ts';
import { isPartitioned, leaderOf } from '../../run/explain/quorum.ts';
import { suggestWrite } from '../../run/explain/suggested-operations.ts';
import { uncommittedEntry } from '../../run/explain/uncommitted-entry.ts';
import { buttonLabel, type Verb } from '../../run/explain/verbs.ts';
import { ask, fault, HEAL } from '../../run/scenario/commands.ts';
import { clientsOn, mainServer, splitCommand, writeCommand } from '../../run/scenario/instructive.ts';
import { join, retire } from '../../run/scenario/members.ts';
import { type Destination, moveCommand } from '../../run/scenario/partition.ts';
import { isOutsideCluster, possibleActions } from '../../run/scenario/possible-actions.ts';
import type { Action } from '../state/actions.ts';

/** Something that the reader can do now. */
export interface Item {
  readonly label: string;
  /** The label in two parts, if a small page shows only the first. */
  readonly parts?: readonly [verb: string, detail: string];
  readonly key?: string;
  readonly kind?: 'danger' | 'cut' | 'primary';
  /** Whether it has an effect now. If this is missing, it has. */
  readonly can?: boolean;
  /** Whether the commands are a client's write or read. */
  readonly isRequest?: true;
  /** Commands, or another action of the page. */
  readonly does: readonly Command[] | Action;
}

export const actionOf = ({ does, isRequest }: Item): Action =>
  'type' in does ? does : { type: 'commandGiven', commands: does, ...(isRequest && { isRequest }) };

export const isPossible = ({ can }: Item): boolean => can !== false;

const shows = (commands: readonly Command[]): Action => ({ type: 'commandGiven', commands, plays: true });

/** The five controls of the stage, and *Restart* while a server is down. Each does what is most instructive now, and its label names that. */
export function mainActions(frame: Frame) {
  const down = frame.servers.filter(({ up, removed }) => !up && !removed).map(({ id }) => id);
  const [write, main] = [writeCommand(frame), mainServer(frame)?.id];
  const labelled = (verb: Verb, detail?: string): Pick<Item, 'label' | 'parts'> => ({
    label: buttonLabel(verb, detail),
    ...(detail && { parts: [buttonLabel(verb), detail] }),
  });
  return {
    write: {
      ...labelled('write', write.what),
      key: 'A',
      does: { type: 'commandGiven', commands: write.commands, plays: true, isRequest: true },
    },
    crash: {
      ...labelled('crash', main),
      key: 'C',
      can: main !== undefined,
      does: shows([fault('crash', [main ?? 'leader'])]),
    },
    restart: {
      ...labelled('restart', down.length > 2 ? t('# servers', down.length) : down.join(', ')),
      key: 'U',
      kind: 'cut',
      can: down.length > 0,
      does: shows([fault('restart', down)]),
    },
    split: isPartitioned(frame)
      ? { label: buttonLabel('heal'), key: 'H', kind: 'cut', does: shows([HEAL]) }
      : {
          label: buttonLabel('split'),
          key: 'I',
          does: shows(splitCommand(frame)),
        },
    timeouts: { label: t('Timeouts'), key: 'T', does: { type: 'stagePanelToggled', panel: 'timeouts' } },
    reads: { label: t('Compare reads'), key: 'M', does: { type: 'stagePanelToggled', panel: 'reads' } },
  } satisfies Readonly<Record<string, Item>>;
}

export type MainAction = keyof ReturnType<typeof mainActions>;

/** What can be done with a server. */
export function serverActions(server: ServerFrame, frame: Frame) {
  const { id, up } = server;
  const [leader, entry] = [leaderOf(frame), uncommittedEntry(server)];
  const possible = possibleActions(server, frame);
  const isOutside = isOutsideCluster(server, frame);
  const hasOthers = frame.servers.length > 1;
  const item = (name: FaultName, can: boolean) => ({
    label: buttonLabel(name),
    can,
    does: [fault(name, [id])],
  });
  return {
    crash: { ...item('crash', possible.crash), key: 'C', kind: 'danger' },
    restart: { ...item('restart', possible.restart), key: 'C', kind: 'primary' },
    'power-off': { ...item('power-off', possible.powerOff), kind: 'danger' },
    'power-on': item('power-on', possible.restart),
    pause: item('pause', possible.pause),
    freeze: item('freeze', possible.pause),
    resume: { ...item('resume', possible.resume), kind: 'primary' },
    timeout: {
      label: buttonLabel('timeout'),
      can: possible.timeout,
      does: [{ type: 'timeout', server: id }],
      key: 'T',
    },
    transfer: {
      label: buttonLabel('transfer'),
      can: possible.transferTo,
      does: [{ type: 'transfer', from: leader?.id ?? 'leader', to: id }],
    },
    remove: {
      label: buttonLabel('remove'),
      can: possible.remove,
      does: shows([retire(id)]),
    },
    join: {
      label: buttonLabel('add'),
      can: possible.add && (up || isOutside), // for a learner, the label does not suggest a restart
      does: shows(up ? [join(id)] : [fault('restart', [id]), join(id)]),
    },
    splitOff: splitOff(id, frame),
    heal: { label: buttonLabel('heal'), key: 'H', can: isPartitioned(frame), does: [HEAL] },
    moveAway: {
      label: t('Move far away…'),
      key: 'D',
      can: hasOthers,
      does: { type: 'siteChosen', names: siteWith(id, frame) },
    },
    askWhy: {
      // The picture shows only the term of an entry that a `begin` line has made.
      label:
        entry && isInitialEntry(entry)
          ? t('Why is entry # not known to be committed?', entry.index)
          : t('Why is # not known to be committed?', entry?.text ?? ''),
      key: 'W',
      can: up && entry !== undefined && frame.protocol === 'raft',
      does: { type: 'entrySelected', server: id, index: entry?.index ?? 0 },
    },
  } satisfies Readonly<Record<string, Item>>;
}

function moveItem(label: string, name: Name, to: Destination, frame: Frame) {
  const commands = moveCommand(frame, [name], to);
  return { label, can: commands !== null, does: commands ?? [] };
}

/** Gives a server or client a side of its own. */
const splitOff = (name: Name, frame: Frame) =>
  ({ ...moveItem(buttonLabel('splitOff'), name, 'alone', frame), key: 'I', kind: 'cut' }) satisfies Item;

/** Moves a server or client to each other side of the split. A client can also stand between the sides and reach all of them. */
export const moveItems = (name: Name, frame: Frame): readonly Item[] => [
  ...(frame.groups ?? []).map((group, side) =>
    moveItem(buttonLabel('moveTo', namesOrCount(group)), name, side, frame),
  ),
  ...(frame.groups && name.startsWith('C')
    ? [moveItem(buttonLabel('moveBetween'), name, 'between', frame)]
    : []),
];

/** A write and a read, at this server or by this client. In a split, the client that asks a server is on its side. */
export function operationItems(
  frame: Frame,
  server?: Name,
  client?: Name,
): readonly [write: Item, read: Item] {
  const { key, value } = suggestWrite(frame);
  const { clients, setup } = client
    ? { clients: [client], setup: [] }
    : clientsOn([server ? sideOf(server, frame) : -1], frame);
  const here = (what: string) => (server ? t('# here', what) : what);
  const asks = (operation: Operation) => [...setup, ask(clients[0] ?? '', operation, server)];
  // A reader who asks one particular server wants to see what that server has.
  const isStale = server !== undefined && frame.protocol === 'raft';
  return [
    {
      label: buttonLabel('write', here(`${key}=${value}`)),
      key: 'A',
      isRequest: true,
      does: asks({ type: 'Put', key, value: String(value) }),
    },
    {
      label: buttonLabel('read', isStale ? t('# here, even if stale', key) : here(key)),
      key: 'R',
      isRequest: true,
      does: asks(isStale ? { type: 'Read', key, mode: 'stale' } : { type: 'Get', key }),
    },
  ];
}

/** What can be done with a client. */
export const clientItems = (id: Name, frame: Frame): readonly Item[] => [
  ...operationItems(frame, undefined, id),
  splitOff(id, frame),
  ...moveItems(id, frame),
];
