// Keeps the rows of a long step readable. Repeated heartbeats share a row, and so does what many servers of a large cluster do alike.

import type { Selection } from '../../diagrams/types.ts';
import type { LostBecause } from '../../generated/engine.ts';

export interface StepRow {
  /** `A`, or `A → B`. */
  readonly who: string;
  readonly text: string;
  /** What becomes of a message. */
  readonly detail: string;
  readonly look: 'change' | 'message' | 'refusal' | 'undelivered' | 'repeats';
  /** The moment that shows it. */
  readonly atUs: number;
  /** What its card is about. Of several messages, it is the first. */
  readonly selection: Selection | null;
  /** Why that message is lost. It can be more precise than the trace. */
  readonly lostBecause?: LostBecause | null;
  /** How many messages it stands for. */
  readonly messages: number;
}

/** One message, or one change. A change has no `to`. */
export interface Happening extends Pick<StepRow, 'text' | 'look' | 'atUs' | 'selection' | 'lostBecause'> {
  readonly from: string;
  readonly to?: string;
  readonly isReply?: boolean;
  /** A heartbeat without an effect, or the reply to a heartbeat. */
  readonly isRoutine?: boolean;
  readonly detail?: (receiver: string) => string;
}

interface Fold {
  readonly first: Happening;
  readonly isRepeats: boolean;
  /** The servers at the end that differs. */
  readonly servers: Set<string>;
  count: number;
  lost: number;
}

export class FoldedRows {
  readonly #isLarge: boolean;
  readonly #folds: Fold[] = [];
  /** The heartbeats that have had a row. */
  readonly #seen = new Set<string>();
  /** The rows that more servers can join, by what they have in common. */
  readonly #open = new Map<string, Fold>();

  constructor(isLarge: boolean) {
    this.#isLarge = isLarge;
  }

  add(one: Happening): void {
    // A request goes to many servers, and their replies come from many.
    const [server, shared] = one.to && !one.isReply ? [one.to, one.from] : [one.from, one.to];
    const fold = this.#repeats(one) ? this.#foldOfRepeats(one) : this.#foldOfAlike(one, server, shared);
    fold.servers.add(server);
    fold.count += 1;
    if (one.look === 'undelivered') fold.lost += 1;
  }

  finish(): StepRow[] {
    return this.#folds.map(rowOf);
  }

  #repeats({ isRoutine, from, to, detail }: Happening): boolean {
    if (!isRoutine) return false;
    const key = [from, to, detail?.('')].join('\n');
    const isSeen = this.#seen.has(key);
    this.#seen.add(key);
    return isSeen;
  }

  #foldOfRepeats(one: Happening): Fold {
    const last = this.#folds.at(-1);
    return last?.isRepeats ? last : this.#begin(one, true);
  }

  #foldOfAlike(one: Happening, server: string, shared: string | undefined): Fold {
    const key = this.#isLarge ? [shared, one.isReply, one.text, one.detail?.('')].join('\n') : null;
    const alike = key === null ? undefined : this.#open.get(key);
    if (alike && !alike.servers.has(server)) return alike;
    if (one.look === 'change') this.#open.clear();
    const fold = this.#begin(one, false);
    if (key !== null) this.#open.set(key, fold);
    return fold;
  }

  #begin(first: Happening, isRepeats: boolean): Fold {
    const fold = { first, isRepeats, servers: new Set<string>(), count: 0, lost: 0 };
    this.#folds.push(fold);
    return fold;
  }
}

function rowOf({ first, isRepeats, count, lost }: Fold): StepRow {
  const { from, to, isReply, text, look, atUs, selection, lostBecause = null } = first;
  const row = { text, look, atUs, selection, lostBecause, messages: to ? count : 0 };
  if (isRepeats && count > 1) {
    const repeats = `${count.toLocaleString('en')} more heartbeats and replies`;
    const detail = lost > 0 ? `${lost.toLocaleString('en')} lost` : '';
    return { ...row, who: '', text: repeats, detail, look: 'repeats' };
  }
  const many = count > 1 ? `${count} servers` : null;
  if (!to) return { ...row, who: many ?? from, detail: '' };
  if (isReply) return { ...row, who: `${many ?? from} → ${to}`, detail: first.detail?.(to) ?? '' };
  return { ...row, who: `${from} → ${many ?? to}`, detail: first.detail?.(many ? 'each' : to) ?? '' };
}
