// The journal's part on the clients' operations. A client's answer does not tell what has become of a write: one without an answer can be
// committed, overwritten, or still in some logs. So this follows each write's entries until it is committed.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Append, Outcome, TraceEvent } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { idOf } from '../excerpt.ts';
import { Series } from './series.ts';

/** A write is `erased` if its last copy went with a disk or the power, and `lost` if a leader lacks it although it was acknowledged. */
export type OperationStatus =
  | { readonly is: 'unanswered' | 'refused' | 'committed' | 'overwritten' | 'erased' | 'lost' }
  /** `onlyOn` names the servers if there are at most two. */
  | { readonly is: 'stored'; readonly copies: number; readonly onlyOn: readonly string[] }
  | { readonly is: 'read' | 'stale'; readonly value: string | null };

export interface FollowedOperation {
  readonly op: number;
  readonly isRead: boolean;
  readonly statuses: Series<OperationStatus>;
  /** The server of each uncommitted copy. After a retry, one log can have several. */
  readonly holders: number[];
}

interface Copy {
  readonly index: number;
  readonly term: number;
  readonly write: FollowedOperation;
}

export class OperationJournal {
  readonly begun = new Series<FollowedOperation>();
  /** When operations have got each status. */
  readonly changes = new Map<OperationStatus['is'], Series<FollowedOperation>>();
  readonly #source: SessionView;
  readonly #operations = new Map<number, FollowedOperation>();
  /** For each server, the writes above its commit index, in the order of its log. */
  readonly #copies = new Map<number, Copy[]>();
  #atUs = 0;

  constructor(source: SessionView) {
    this.#source = source;
  }

  follow({ event, atUs, seq }: TraceEvent): void {
    this.#atUs = atUs;
    switch (event.type) {
      case 'Invoked': {
        const statuses = new Series<OperationStatus>();
        const operation = { op: event.op, isRead: isRead(event.operation), statuses, holders: [] };
        this.#operations.set(event.op, operation);
        this.begun.add(atUs, operation);
        this.#set(operation, { is: 'unanswered' });
        break;
      }
      case 'Returned': {
        const operation = this.#operations.get(event.op);
        if (operation) this.#end(operation, event.outcome);
        break;
      }
      case 'Written':
        if (event.write.snapshot) this.#compareWithLog(event.server, seq + 1, 'overwritten');
        if (event.write.append) this.#append(event.server, event.write.append);
        break;
      case 'Committed': {
        const copies = this.#copiesOn(event.server);
        const open = copies.findIndex(({ index }) => index > event.through);
        for (const { write } of copies.splice(0, open < 0 ? copies.length : open))
          if (write.statuses.latest?.is !== 'committed') this.#set(write, { is: 'committed' });
        break;
      }
      case 'Crashed':
      case 'PoweredOff':
      case 'Restarted':
        this.#compareWithLog(event.server, seq + 1, 'erased');
        break;
    }
  }

  markLost(op: number): void {
    const write = this.#operations.get(op);
    if (write && write.statuses.latest?.is !== 'lost') this.#set(write, { is: 'lost' });
  }

  #end(operation: FollowedOperation, outcome: Outcome): void {
    if (operation.statuses.latest?.is !== 'unanswered') return;
    if (outcome.type === 'Failed') this.#set(operation, { is: 'refused' });
    if (outcome.type !== 'Ok' || !operation.isRead) return;
    const { ops } = this.#source.lanes(this.#atUs, this.#atUs);
    const isStale = ops.some(({ op, stale }) => op === operation.op && stale);
    this.#set(operation, { is: isStale ? 'stale' : 'read', value: outcome.value ?? null });
  }

  #append(server: number, { first, entries }: Append): void {
    const copies = this.#copiesOn(server);
    const replaced = copies.splice(copies.findLastIndex(({ index }) => index < first) + 1);
    for (const [i, { term, payload }] of entries.entries()) {
      const write = payload.type === 'command' && this.#operations.get(opOfCommand(payload.text));
      if (!write || write.isRead || isDecided(write)) continue;
      copies.push({ index: first + i, term, write });
      write.holders.push(server);
      this.#set(write, storedStatus(write));
    }
    for (const { write } of replaced) this.#removeCopy(write, server, 'overwritten');
  }

  /** The engine knows what a snapshot, a power failure or another disk leaves of a log. */
  #compareWithLog(server: number, seq: number, ending: 'overwritten' | 'erased'): void {
    const copies = this.#copiesOn(server);
    for (const copy of copies.splice(0)) {
      const [cell] = this.#source.logAt(seq, server, copy.index, 1);
      if (cell?.index === copy.index && cell.term === copy.term) copies.push(copy);
      else this.#removeCopy(copy.write, server, ending);
    }
  }

  #removeCopy(write: FollowedOperation, server: number, ending: 'overwritten' | 'erased'): void {
    if (isDecided(write)) return;
    write.holders.splice(write.holders.indexOf(server), 1);
    this.#set(write, write.holders.length > 0 ? storedStatus(write) : { is: ending });
  }

  #set(operation: FollowedOperation, status: OperationStatus): void {
    operation.statuses.add(this.#atUs, status);
    const changes = this.changes.get(status.is) ?? new Series();
    this.changes.set(status.is, changes);
    changes.add(this.#atUs, operation);
  }

  #copiesOn(server: number): Copy[] {
    const copies = this.#copies.get(server) ?? [];
    this.#copies.set(server, copies);
    return copies;
  }
}

/** Only the number in `C1.7` identifies an operation, because a client with several open writes has several sessions. */
const opOfCommand = (command: string): number => Number(idOf(command)?.split('.')[1]);

const isDecided = ({ statuses: { latest } }: FollowedOperation): boolean =>
  latest?.is === 'committed' || latest?.is === 'lost';

function storedStatus({ holders }: FollowedOperation): OperationStatus {
  const servers = [...new Set(holders)];
  const onlyOn = servers.length > 2 ? [] : servers.sort((a, b) => a - b).map(serverName);
  return { is: 'stored', copies: servers.length, onlyOn };
}
