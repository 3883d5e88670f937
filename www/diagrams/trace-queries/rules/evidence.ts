// What the search for a rule reads of a run. All of it is by the number of an event, so the playhead can be anywhere.

import type { SessionView } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { RuleLabel } from '../../../base/translations/rules.ts';
import type { LogCell, TraceEvent } from '../../../generated/engine.ts';
import { isInitialEntry } from '../../../run/explain/operation.ts';
import { writeName } from '../../../run/explain/phrases.ts';
import type { NamedEntry, VoterSet } from '../../../run/explain/rule-fact.ts';
import { rulesOffAt } from '../../../run/explain/rule-history.ts';
import type { RuleName } from '../../../run/explain/rules-off.ts';
import { firstSeqAt } from '../excerpt.ts';

/** A search reads at most this many events. What lies further away counts as unknown. */
export const MOST_EVENTS = 20_000;
/** The configuration is looked for among this many entries. */
const MOST_ENTRIES = 500;
const CHUNK = 128;

/** The events from `fromSeq` up to `endSeq`, without it. */
export interface RuleStretch {
  readonly fromUs: number;
  readonly toUs: number;
  readonly fromSeq: number;
  readonly endSeq: number;
}

export class RuleEvidence {
  readonly session: SessionView;
  readonly trace: TraceReader;

  constructor(session: SessionView) {
    this.session = session;
    this.trace = new TraceReader(session, CHUNK);
  }

  /** From one time through another. */
  stretch(fromUs: number, toUs: number): RuleStretch {
    const { session } = this;
    // The playhead can be between two events of one time.
    const endSeq = toUs === session.atUs() ? session.seq() : firstSeqAt(session, toUs + 1);
    return { fromUs: Math.max(0, fromUs), toUs, fromSeq: firstSeqAt(session, fromUs), endSeq };
  }

  /** The events from `fromSeq` up to `endSeq`, without it. */
  *between(fromSeq: number, endSeq: number): Generator<TraceEvent> {
    for (let seq = fromSeq; seq < Math.min(endSeq, fromSeq + MOST_EVENTS); seq++) {
      const event = this.trace.event(seq);
      if (!event) return;
      yield event;
    }
  }

  /** The events before `endSeq`, the latest first. */
  *before(endSeq: number): Generator<TraceEvent> {
    for (let seq = endSeq - 1; seq >= Math.max(0, endSeq - MOST_EVENTS); seq--) {
      const event = this.trace.event(seq);
      if (event) yield event;
    }
  }

  /** A sentence must not state a rule that is switched off. */
  isAnyOff(atUs: number, ...rules: RuleName[]): boolean {
    const off = rulesOffAt({ atUs }, this.trace);
    return rules.some((rule) => off.has(rule));
  }

  cell(seq: number, server: number, index: number): LogCell | undefined {
    return this.session.logAt(seq, server, index, 1).find((cell) => cell.index === index);
  }

  /** By the configuration of this server. */
  voterSets(seq: number, server: number): VoterSet[] {
    return this.session
      .majoritiesAt(seq, new Uint32Array(), server)
      .map(({ voters, needed }) => ({ voters, needed }));
  }

  /** The learners in a server's log up to an index. Empty if only its snapshot has the configuration. */
  learners(seq: number, server: number, index: number): string[] {
    const voters = this.voterSets(seq, server).flatMap((set) => set.voters);
    const from = Math.max(1, index - MOST_ENTRIES);
    const cells = this.session.logAt(seq, server, from, index - from + 1);
    const latest = cells.findLast((cell) => cell.index <= index && cell.configuration);
    return latest?.configuration?.learners.filter((name) => !voters.includes(name)) ?? [];
  }
}

export function namedEntry(cell: LogCell): NamedEntry {
  const { index, term, operation } = cell;
  if (operation && operation.type !== 'Get' && !isInitialEntry(cell))
    return { index, term, name: writeName(operation) };
  return { index, term, name: ['entry #' satisfies RuleLabel, [String(index)]] };
}
