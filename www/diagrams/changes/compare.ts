// Compares two frames: a stop with the one before it, or with the same stop of another case.

import type { Frame, LogCell, OpFrame, ServerFrame } from '../../generated/engine.ts';
import { isInitialEntry, isRead } from '../../run/explain/operation.ts';
import { membership } from '../../run/explain/quorum.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { shownOp } from '../cluster/client.ts';
import { asKnownTo } from '../cluster/islands.ts';
import { entryText } from '../logs/entries.ts';
import type { RemovedEntry, ServerSign } from '../spotlight.ts';

export interface FrameDifference {
  /** A server or a client. */
  readonly id: string;
  /** A place in that server's log. Without one, the server or client itself differs. */
  readonly index?: number;
  /** Whether it usually only accompanies another one, as a voter's new term does. */
  readonly isMinor: boolean;
  /** If only a layer shows the difference: that layer, and what it shows. */
  readonly detail?: { readonly layer: string; readonly text: string };
}

/** What a figure with steps points out at one stop. */
export interface StopChanges {
  readonly marked: readonly FrameDifference[];
  /** Since the previous stop. */
  readonly deleted: readonly RemovedEntry[];
  /** The same stop of another case, if the marks compare with that. */
  readonly otherCase: Frame | undefined;
  readonly signs: ReadonlyMap<string, ServerSign>;
  /** The clients that get no answer. */
  readonly stuck: readonly string[];
}

export const committedIn = (server: ServerFrame): number => server.committedAtStop ?? server.commitIndex;

export const serverIn = ({ servers }: Frame, id: string): ServerFrame | undefined =>
  servers.find((server) => server.id === id);

export const entryAt = (server: ServerFrame | undefined, index: number): LogCell | undefined =>
  server?.log.find((cell) => cell.index === index);

/** If a rule is off, two entries can have the same index and term. */
export const isSameEntry = (a: LogCell, b: LogCell): boolean => a.term === b.term && a.text === b.text;

/** The servers and clients of `frame` that differ. Beside its log, a server shows only its term and whether it runs or leads. */
export function participantDifferences(other: Frame, frame: Frame, hasCluster: boolean): FrameDifference[] {
  const look = hasCluster ? statusOf : ({ up, role }: ServerFrame) => `${up} ${role === 'leader'}`;
  const found: FrameDifference[] = [];
  for (const server of frame.servers) {
    const { id, term, role } = server;
    const old = serverIn(other, id);
    if (!old || look(old) !== look(server)) found.push({ id, isMinor: false });
    else if (old.term !== term) found.push({ id, isMinor: role === 'follower' });
    else if (hasCluster && membership(old, asKnownTo(id, other)) !== membership(server, asKnownTo(id, frame)))
      found.push({ id, isMinor: true });
  }
  for (const client of hasCluster ? frame.clients : []) {
    const old = other.clients.find(({ id }) => id === client.id);
    const [op, oldOp] = [shownOp(client), old && shownOp(old)];
    // A new request is no answer yet.
    if (op && answerOf(op) !== (oldOp && answerOf(oldOp)))
      found.push({ id: client.id, isMinor: op.outcome === 'waiting' && op.nth !== oldOp?.nth });
  }
  return found;
}

/** The servers whose lease or saved vote differs, if one of the cluster's `layers` draws it. */
export function layerDifferences(
  other: Frame,
  frame: Frame,
  layers: readonly string[],
  ui: Styled,
): FrameDifference[] {
  const found: FrameDifference[] = [];
  for (const layer of layers)
    for (const server of frame.servers) {
      const old = serverIn(other, server.id);
      const text = layerText(layer, server, ui);
      if (old && text && text !== layerText(layer, old, ui))
        found.push({ id: server.id, isMinor: false, detail: { layer, text } });
    }
  return found;
}

function layerText(layer: string, server: ServerFrame, ui: Styled): string {
  if (layer === 'leases' && server.up && server.role === 'leader')
    return labelOf(ui, server.leaseLeft ? 'lease' : 'no lease');
  if (layer !== 'disks') return '';
  const { term, votedFor } = server.onDisk ?? server;
  const vote = votedFor ? `, ${labelOf(ui, 'voted for #', nameOf(ui, votedFor))}` : '';
  return labelOf(ui, '# (#)', labelOf(ui, 'term #', term) + vote, labelOf(ui, 'on disk'));
}

const statusOf = ({ up, unpowered, paused, role }: ServerFrame): string =>
  [up, unpowered, paused, role].join();

const answerOf = ({ text, outcome, value, stale }: OpFrame): string => [text, outcome, value, stale].join();

/** The entries and snapshots of `frame` that `other` lacks, or that only one of the two knows to be committed. */
export function entryDifferences(other: Frame, frame: Frame): FrameDifference[] {
  const committed = [other, frame].map(({ servers }) => Math.max(...servers.map(committedIn)));
  const found: FrameDifference[] = [];
  for (const server of frame.servers) {
    const { id, snapshot, log } = server;
    const old = serverIn(other, id);
    if (snapshot && snapshot.lastIndex !== old?.snapshot?.lastIndex)
      found.push({ id, index: snapshot.lastIndex, isMinor: false });
    for (const cell of log) {
      const { index, operation } = cell;
      const former = entryAt(old, index);
      // The client shows what a read has found.
      const isMinor = operation !== undefined && isRead(operation);
      if (!old || index > old.lastIndex || (former && !isSameEntry(former, cell)))
        found.push({ id, index, isMinor });
      else if (index <= committedIn(old) !== index <= committedIn(server))
        found.push({ id, index, isMinor: isMinor || index <= Math.min(...committed) });
    }
  }
  return found;
}

/** The entries of `before` that their servers no longer have. A snapshot keeps those that it covers. */
export function deletedEntries(before: Frame, after: Frame, ui: Styled): RemovedEntry[] {
  const deleted: RemovedEntry[] = [];
  for (const { id, snapshot, log } of before.servers) {
    const now = serverIn(after, id);
    if (!now) continue;
    if (snapshot && snapshot.lastIndex > now.lastIndex)
      deleted.push({ server: id, index: snapshot.lastIndex, term: snapshot.lastTerm, text: 'snapshot' });
    for (const cell of log.filter((one) => isGone(one, now))) {
      const text = isInitialEntry(cell) ? '' : entryText(cell, ui);
      deleted.push({ server: id, index: cell.index, term: cell.term, text });
    }
  }
  return deleted;
}

function isGone(cell: LogCell, server: ServerFrame): boolean {
  const { snapshot, lastIndex } = server;
  const successor = entryAt(server, cell.index);
  if (successor) return !isSameEntry(cell, successor);
  return cell.index > lastIndex || (cell.index === snapshot?.lastIndex && cell.term !== snapshot.lastTerm);
}
