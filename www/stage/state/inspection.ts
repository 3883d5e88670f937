// Asks the engine for what the card of the selected server, message or entry shows. It loads with the cards.

import type { EventLookup } from '../../base/engine/causes.ts';
import type { Session } from '../../base/engine/engine.ts';
import type { Spotlight } from '../../diagrams/spotlight.ts';
import type { Selection } from '../../diagrams/types.ts';
import type {
  EntryInspection,
  Frame,
  LogCell,
  MessageInspection,
  ServerFrame,
  Uncommitted,
} from '../../generated/engine.ts';
import type { EntryFate } from '../../generated/outlook.ts';
import type { Statement } from '../../run/explain/claims.ts';
import { type CommitFacts, entryConclusion, messageConclusion } from '../../run/explain/conclusions.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { isRefusal } from '../../run/explain/why-not.ts';
import { spotlightOf } from './spotlight.ts';

export interface InspectedMessage {
  readonly type: 'message';
  readonly message: MessageInspection;
  /** The request that it answers. */
  readonly request: MessageInspection | null;
  /** The same request, if a check has refused it. Then the card is mainly about that check. */
  readonly refused: MessageInspection | null;
}

export interface InspectedEntry {
  readonly type: 'entry';
  /** A frame whose logs include the entry's index. */
  readonly frame: Frame;
  readonly owner: ServerFrame;
  readonly cell: LogCell;
  /** `null` for a record of two-phase commit. */
  readonly facts: EntryInspection | null;
  /** For each server, the event by which it learned that the entry is committed. */
  readonly commits: ReadonlyMap<string, number>;
  /** Whether the owner knew that the entry is committed before it went down, and has not learned it again. */
  readonly hasForgotten: boolean;
  readonly fate: EntryFate | null;
  readonly uncommitted: Uncommitted | null;
}

type Inspected =
  | ((InspectedMessage | InspectedEntry) & { readonly conclusion: Statement })
  | { readonly type: 'server'; readonly server: ServerFrame; readonly conclusion: null };

export type Inspection = Inspected & { readonly spotlight: Spotlight };

export class Inspector {
  readonly #session: Session;
  /** The selection and the run that the caches below belong to. The engine replays a part of the run for each answer. */
  #subject = '';
  #message: InspectedMessage | null = null;
  #commits = new Map<string, number>();
  #latest: { moment: string; inspection: Inspection | null } | null = null;

  constructor(session: Session) {
    this.#session = session;
  }

  /** `null` if the selection has no card, or does not exist at the playhead. `text` is the scenario. */
  inspect(selection: Selection, frame: Frame, text: string, trace: EventLookup): Inspection | null {
    const subject = `${JSON.stringify(selection)} ${frame.branch} ${text}`;
    if (subject !== this.#subject) {
      this.#subject = subject;
      this.#message = this.#latest = null;
      this.#commits = new Map();
    }
    const moment = `${frame.seq} ${frame.atUs}`;
    if (this.#latest?.moment !== moment) {
      const found = this.#find(selection, frame, trace);
      this.#latest = {
        moment,
        inspection: found && {
          ...found,
          spotlight: found.type === 'server' ? { names: [found.server.id] } : spotlightOf(found.conclusion),
        },
      };
    }
    return this.#latest.inspection;
  }

  #find(selection: Selection, frame: Frame, trace: EventLookup): Inspected | null {
    if (selection.type === 'entry') return this.#entry(serverNumber(selection.server), selection.index);
    if (selection.type === 'server') {
      const server = frame.servers.find(({ id }) => id === selection.id);
      return server ? { type: 'server', server, conclusion: null } : null;
    }
    if (selection.type !== 'message') return null;
    // The engine looks only so far ahead, so a message that waits may be handled after all.
    if (this.#message?.message.atUs == null) this.#message = this.#fetchMessage(selection.id, selection.seq);
    if (this.#message === null) return null;
    const { message, refused } = this.#message;
    const isFreshRefusal = refused !== null && frame.messages.some(({ id }) => id === message.id);
    const conclusion = messageConclusion(refused ?? message, isFreshRefusal ? null : frame.atUs, trace);
    return { ...this.#message, conclusion };
  }

  #fetchMessage(id: number, seq: number): InspectedMessage | null {
    const message = this.#session.inspectMessage(seq);
    if (message?.id !== id) return null; // it belongs to another branch
    const request = this.#session.inspectRequest(seq);
    const isRefused = isRefusal(message.packet) && request?.checks.some(({ stops }) => stops);
    return { type: 'message', message, request, refused: isRefused ? request : null };
  }

  #entry(server: number, index: number): Inspected | null {
    const session = this.#session;
    const frame = session.frame(index, 1, true);
    const owner = frame.servers[server - 1];
    const cell = owner?.log.find((one) => one.index === index);
    if (!owner || !cell) return null;
    const facts = owner.twoPhase ? null : session.inspectEntry(server, index);
    const committer = facts?.committedUs == null ? null : facts.leader;
    for (const { id, commitIndex } of frame.servers) {
      if (this.#commits.has(id) || (commitIndex < index && id !== committer)) continue;
      const seq = session.committed(serverNumber(id), index);
      if (seq !== undefined) this.#commits.set(id, seq);
    }
    const hasForgotten = owner.commitIndex < index && session.committed(server, index) !== undefined;
    return {
      type: 'entry',
      frame,
      owner,
      cell,
      facts,
      commits: this.#commits,
      hasForgotten,
      fate: session.entryFate(server, index),
      uncommitted: session.whyUncommitted(server, index),
      conclusion: facts
        ? entryConclusion(
            facts,
            committer === null ? null : this.#commitBy(committer, cell),
            owner,
            hasForgotten,
          )
        : { text: `${owner.id} has logged “${cell.text}”.` },
    };
  }

  #commitBy(name: string, { index, term }: LogCell): CommitFacts | null {
    const [session, leader, seq] = [this.#session, serverNumber(name), this.#commits.get(name)];
    if (seq === undefined) return null;
    const reason = session.whyCommittedAt(seq + 1, leader, index, term);
    const { onDisk } = session.copiesAt(seq + 1, index, term);
    return reason && { reason, onDisk: session.majoritiesAt(seq + 1, onDisk.map(serverNumber), leader) };
  }
}
