// What the reader can do with the cluster, a server, a client, a link or a message: the label, key, condition and effect of each action. The
// footer and the menus of the stage, the inspector, the controls for faults, the keys and the help read this file.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isPartitioned, sideOf } from '../diagrams/cluster/partition-sides.ts';
import { siteWith } from '../diagrams/cluster/sites.ts';
import { namesOrCount } from '../diagrams/large-clusters.ts';
import type { Name } from '../diagrams/types.ts';
import { currentConfiguration, leaderOf } from '../explain/quorum.ts';
import { suggestWrite } from '../explain/suggested-operations.ts';
import { uncommittedEntry } from '../explain/uncommitted-entry.ts';
import type { Frame, MessageFrame, ServerFrame } from '../generated/engine.ts';
import { clientsOn, isElecting, mainServer, splitCommand, writeCommand } from '../scenario/instructive.ts';
import { type Destination, moveCommand } from '../scenario/partition.ts';
import { FAULTS } from '../scenario/vocabulary.ts';
import type { Action, Dispatch } from '../state/actions.ts';
import { findCommand } from './controls/panel.ts';

/** Something that the reader can do now. */
export interface Item {
  readonly label: string;
  readonly key?: string;
  readonly kind?: 'danger' | 'cut' | 'question' | 'primary';
  /** Whether it has an effect now. If this is missing, it has. */
  readonly can?: boolean;
  /** A command of the scenario language, or another action of the page. */
  readonly does: string | Action;
}

export const actionOf = ({ does }: Item): Action =>
  typeof does === 'string' ? { type: 'commandGiven', line: does } : does;

export const isPossible = ({ can }: Item): boolean => can !== false;

/** The items as buttons. Those that have no effect now are disabled. */
export const itemButtons = (items: readonly Item[], dispatch: Dispatch): readonly TemplateResult[] =>
  items.map(
    (
      item,
    ) => html`<button type="button" class="button ${item.kind ?? ''}" title=${typeof item.does === 'string' ? item.does : nothing}
      ?disabled=${!isPossible(item)} @click=${() => dispatch(actionOf(item))}>${item.label}</button>`,
  );

/** The five controls of the stage, and *Restart* while a server is down. Each does what is most instructive now, and its label names that. */
export function mainActions(frame: Frame) {
  const down = frame.servers.filter(({ up }) => !up).map(({ id }) => id);
  const [write, main] = [writeCommand(frame), mainServer(frame)?.id];
  const shows = (line: string): Action => ({ type: 'commandGiven', line, plays: true });
  const restart = `Restart ${down.length === 1 ? down[0] : 'all'}`;
  return {
    write: { label: `Write ${write.what}`, key: 'A', does: shows(write.line) },
    crash: {
      label: `Crash ${main ?? ''}`.trim(),
      key: 'C',
      can: main !== undefined,
      does: shows(`crash ${main}`),
    },
    restart: {
      label: restart,
      key: 'U',
      kind: 'cut',
      can: down.length > 0,
      does: shows(`restart ${down.join(' ')}`),
    },
    split: isPartitioned(frame)
      ? { label: 'Heal', key: 'H', kind: 'cut', does: shows('heal') }
      : {
          label: 'Split',
          key: 'I',
          does: isElecting(frame) ? { type: 'splitAfterElection' } : shows(splitCommand(frame)),
        },
    timeouts: { label: 'Timeouts', key: 'T', does: { type: 'stagePanelToggled', panel: 'timeouts' } },
    reads: { label: 'Compare reads', key: 'M', does: { type: 'stagePanelToggled', panel: 'reads' } },
  } satisfies Readonly<Record<string, Item>>;
}

export type MainAction = keyof ReturnType<typeof mainActions>;

/** What can be done with a server. */
export function serverActions(server: ServerFrame, frame: Frame) {
  const { id, up, paused, role } = server;
  const [leader, entry] = [leaderOf(frame), uncommittedEntry(server)];
  const hasOthers = frame.servers.length > 1;
  /** A command that needs only the name of the server. */
  const fault = (name: string, can: boolean) => ({
    label: findCommand(name, FAULTS).label,
    can,
    does: `${name} ${id}`,
  });
  return {
    crash: { ...fault('crash', up), key: 'C', kind: 'danger' },
    restart: { ...fault('restart', !up), key: 'C', kind: 'primary' },
    'power-off': { ...fault('power-off', !server.unpowered), kind: 'danger' },
    'power-on': fault('power-on', !up),
    pause: fault('pause', up && !paused),
    freeze: fault('freeze', up && !paused),
    resume: { ...fault('resume', up && paused), kind: 'primary' },
    timeout: {
      ...fault('timeout', up && !paused && role !== 'leader' && server.twoPhase === null),
      label: 'Time out now',
      key: 'T',
    },
    transfer: {
      label: 'Hand over to it',
      can: up && role === 'follower' && !!leader && currentConfiguration(frame).voters.includes(id),
      does: `transfer ${leader?.id}->${id}`,
    },
    splitOff: splitOff(id, frame),
    heal: { label: 'Heal', key: 'H', can: isPartitioned(frame), does: 'heal' },
    moveAway: {
      label: 'Move far away…',
      key: 'D',
      can: hasOthers,
      does: { type: 'siteChosen', names: siteWith(id, frame) },
    },
    askWhy: {
      label: `Why is ${entry?.text} not known to be committed?`,
      key: 'W',
      kind: 'question',
      can: up && entry !== undefined && frame.protocol === 'raft',
      does: { type: 'entrySelected', server: id, index: entry?.index ?? 0 },
    },
  } satisfies Readonly<Record<string, Item>>;
}

function moveItem(label: string, name: Name, to: Destination, frame: Frame) {
  const line = moveCommand(frame, [name], to);
  return { label, can: line !== null, does: line ?? '' };
}

/** Gives a server or client a side of its own. */
const splitOff = (name: Name, frame: Frame) =>
  ({ ...moveItem('Split off', name, 'alone', frame), key: 'I', kind: 'cut' }) satisfies Item;

/** Moves a server or client to each other side of the split. A client can also stand between the sides and reach all of them. */
export const moveItems = (name: Name, frame: Frame): readonly Item[] =>
  [
    ...(frame.groups ?? []).map((group, side) =>
      moveItem(`Move to ${namesOrCount(group)}`, name, side, frame),
    ),
    ...(frame.groups && name.startsWith('C')
      ? [moveItem('Move between the sides', name, 'between', frame)]
      : []),
  ].filter(isPossible);

/** A write and a read, at this server or by this client. In a split, the client that asks a server is on its side. */
export function operationItems(frame: Frame, server?: Name, client?: Name): readonly Item[] {
  const { key, value } = suggestWrite(frame);
  const { clients, setup } = client
    ? { clients: [client], setup: [] }
    : clientsOn([server ? sideOf(server, frame) : -1], frame);
  const [here, via] = server ? [' here', ` via ${server}`] : ['', ''];
  const asks = (operation: string) => [...setup, `${clients[0]} ${operation}${via}`].join('\n');
  // A reader who asks one particular server wants to see what that server has.
  const [note, mode] = server && frame.protocol === 'raft' ? [', even if stale', ' stale'] : ['', ''];
  return [
    { label: `Write ${key}=${value}${here}`, key: 'A', does: asks(`put ${key}=${value}`) },
    { label: `Read ${key}${here}${note}`, key: 'R', does: asks(`get ${key}${mode}`) },
  ];
}

/** What can be done with a client. */
export const clientItems = (id: Name, frame: Frame): readonly Item[] =>
  [...operationItems(frame, undefined, id), splitOff(id, frame), ...moveItems(id, frame)].filter(isPossible);

/** Cuts each direction of a link, or mends it. */
export const linkItems = (a: Name, b: Name, { cuts }: Frame): readonly Item[] =>
  [[a, b] as const, [b, a] as const].map(([from, to]) =>
    cuts.some((cut) => cut.from === from && cut.to === to)
      ? { label: `Mend ${from} → ${to}`, does: `mend ${from}->${to}` }
      : { label: `Cut ${from} → ${to}`, does: `cut ${from}->${to}`, kind: 'cut' },
  );

/** Changes the fate of a message in flight. */
export const messageItems = ({ id, heldUs }: MessageFrame): readonly Item[] => [
  { label: 'Drop', does: `drop m${id}`, kind: 'danger' },
  ...(heldUs === null ? [{ label: 'Hold', does: `hold m${id}` }] : []),
  { label: 'Deliver now', does: `deliver m${id}` },
  { label: 'Duplicate', does: `duplicate m${id}` },
];
