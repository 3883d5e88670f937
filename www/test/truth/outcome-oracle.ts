// Checks the outcomes of moves against the raw events of the trace, and against the logs in the engine's frames. It shares no code with
// the journal, and works out the working leader and stale reads by itself.

import type { Session } from '../../base/engine/engine.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { finish } from '../../base/engine/sliced.ts';
import type { Event, Frame, TraceEvent } from '../../generated/engine.ts';
import type { MoveOutcome, OperationFact, OutcomeFact } from '../../stage/moves/list/outcome.ts';
import { readOutcomes } from '../../stage/moves/list/read-outcomes.ts';
import type { RunMove } from '../../stage/moves/run-moves.ts';
import { TracedCluster, type TracedEntry } from './traced-cluster.ts';

/** Each disagreement as a sentence. The playhead returns to its time. */
export function outcomeErrors(
  session: Session,
  moves: readonly RunMove[],
  seenUs: number,
  outcomes = finish(readOutcomes(session, moves, seenUs)),
): string[] {
  const playheadUs = session.atUs();
  const run = new RawRun(session, seenUs);
  const errors: string[] = [];
  for (const [number, fromUs] of [0, ...moves.map(({ atUs }) => atUs)].entries()) {
    const outcome = outcomes[number];
    if (fromUs > seenUs !== !outcome)
      errors.push(`Move ${number} must have an outcome exactly if it was seen.`);
    if (!outcome) continue;
    const toUs = Math.min(seenUs, (moves[number]?.atUs ?? Infinity) - 1);
    session.seek(toUs);
    const period = new Period(run, fromUs, toUs, session.frame(1, 10_000));
    for (const fact of outcome.facts)
      if (!period.holds(fact)) errors.push(`Move ${number} says ${JSON.stringify(fact)}.`);
    for (const gap of period.gaps(outcome, moves[number - 1])) errors.push(`Move ${number} misses ${gap}.`);
  }
  session.seek(playheadUs);
  return errors;
}

interface RawReign {
  readonly atUs: number;
  readonly leader: string | null;
  readonly term: number;
  readonly isSteered: boolean;
}

class RawRun {
  readonly events: TraceEvent[] = [];
  /** After each instant at which it changed. */
  readonly reigns: RawReign[] = [];
  /** For each operation, its entries as `index/term`. */
  readonly entries = new Map<number, Set<string>>();
  readonly committedUs = new Map<number, number>();
  /** When a leader gave up its role without stopping. */
  readonly stepDowns: { atUs: number; electedUs: number; server: string }[] = [];
  readonly #cluster = new TracedCluster();
  /** When each server that leads was elected. */
  readonly #electedUs = new Map<number, number>();

  constructor(session: Session, seenUs: number) {
    const losses = timedSettings(session.scenario()).filter(({ setting }) => setting.name === 'loss');
    for (let seq = 0; seq < session.eventCount(); seq += 512)
      this.events.push(...session.events(seq, 512).filter(({ atUs }) => atUs <= seenUs));
    for (const [i, traced] of this.events.entries()) {
      const { event, atUs } = traced;
      this.#cluster.apply(traced);
      if ('server' in event) this.#followServer(event.server, event, atUs);
      if (this.events[i + 1]?.atUs === atUs) continue;
      const inForce = losses.filter((loss) => loss.atUs <= atUs).map(({ setting }) => setting);
      this.#cluster.isDeadLink = (from, to) => settingValue(inForce, 'loss', { from, to }) === 1e6;
      this.#noteReign(atUs);
    }
  }

  #followServer(id: number, event: Event, atUs: number): void {
    const { log } = this.#cluster.server(id);
    if (event.type === 'Crashed' || event.type === 'PoweredOff') this.#electedUs.delete(id);
    if (event.type === 'Written' && event.write.append)
      for (let index = event.write.append.first; index <= log.length; index++) {
        const { op, term } = log[index - 1] as TracedEntry;
        if (op !== null) this.entries.set(op, (this.entries.get(op) ?? new Set()).add(`${index}/${term}`));
      }
    if (event.type === 'Committed')
      for (const { op } of log.slice(0, event.through))
        if (op !== null && !this.committedUs.has(op)) this.committedUs.set(op, atUs);
    if (event.type !== 'Noted' || event.note.type !== 'Became') return;
    const electedUs = this.#electedUs.get(id);
    if (electedUs !== undefined) this.stepDowns.push({ atUs, electedUs, server: `S${id}` });
    if (event.note.role === 'leader') this.#electedUs.set(id, atUs);
    else this.#electedUs.delete(id);
  }

  #noteReign(atUs: number): void {
    const leader = this.#cluster.workingLeader();
    const reign: RawReign = leader
      ? { atUs, leader: `S${leader.id}`, term: leader.term, isSteered: false }
      : { atUs, leader: null, term: 0, isSteered: this.#cluster.isSteered };
    const last = this.reigns.at(-1);
    const isSame = last ? JSON.stringify({ ...last, atUs }) === JSON.stringify(reign) : reign.leader === null;
    if (!isSame) this.reigns.push(reign);
  }

  find<Type extends 'Invoked' | 'Returned'>(type: Type, op: number | null) {
    return this.events.find(
      (one): one is TraceEvent & { event: { type: Type } } =>
        one.event.type === type && 'op' in one.event && one.event.op === op,
    );
  }

  /** Whether a write to the key began after the one that was read had ended, and was acknowledged before the read began. */
  isStale(read: number, tag: number | null): boolean {
    const began = this.find('Invoked', read);
    const source = this.find('Returned', tag);
    if (!began || (tag !== null && source?.event.outcome.type !== 'Ok')) return false;
    return this.events.slice(0, began.seq).some(({ event }) => {
      const write =
        event.type === 'Returned' && event.outcome.type === 'Ok' && this.find('Invoked', event.op);
      if (!write || ['Get', 'Read'].includes(write.event.operation.type)) return false;
      return write.event.operation.key === began.event.operation.key && write.seq > (source?.seq ?? -1);
    });
  }
}

const LEADERSHIP = ['stays', 'first-leader', 'takes-over', 're-elected', 'leads-again', 'no-leader'];

/** The time from a move until the next one. */
class Period {
  readonly #run: RawRun;
  readonly #fromUs: number;
  readonly #toUs: number;
  readonly #frame: Frame;
  readonly #events: readonly TraceEvent[];
  readonly #reigns: readonly RawReign[];
  readonly #earlier: readonly RawReign[];

  constructor(run: RawRun, fromUs: number, toUs: number, frameAtEnd: Frame) {
    [this.#run, this.#fromUs, this.#toUs, this.#frame] = [run, fromUs, toUs, frameAtEnd];
    this.#events = run.events.filter(this.#contains);
    this.#reigns = run.reigns.filter(this.#contains);
    this.#earlier = run.reigns.filter(({ atUs }) => atUs < fromUs);
  }

  readonly #contains = ({ atUs }: { atUs: number }): boolean => this.#fromUs <= atUs && atUs <= this.#toUs;

  holds(fact: OutcomeFact): boolean {
    const { leader = null, term = 0 } = this.#reigns.at(-1) ?? this.#earlier.at(-1) ?? {};
    const previous = this.#earlier.findLast((reign) => reign.leader !== null);
    const server = 'server' in fact ? this.#frame.servers.find(({ id }) => id === fact.server) : undefined;
    if (server && LEADERSHIP.includes(fact.kind) && server.id !== leader) return false;
    switch (fact.kind) {
      case 'stays':
        return this.#reigns.length === 0;
      case 'first-leader':
        return !previous;
      case 'takes-over':
        return previous !== undefined && previous.leader !== leader;
      case 're-elected':
        return previous?.leader === leader && previous.term !== term;
      case 'leads-again':
        return previous?.leader === leader && previous.term === term && this.#reigns.length > 0;
      case 'no-leader':
        if (fact.prospect === 'no-majority' && this.#frame.sides.some(({ canElect }) => canElect))
          return false;
        return (
          leader === null &&
          (fact.since === 'now') === [this.#earlier.at(-1), ...this.#reigns].some((reign) => reign?.leader)
        );
      case 'leaders-change':
        return (
          fact.count ===
          new Set([0, previous?.term ?? 0, ...this.#reigns.map((one) => one.term)]).size - (previous ? 2 : 1)
        );
      case 'outage':
        return fact.us === this.#outageUs();
      case 'steps-down':
        return this.#stepsDown(fact.server);
      case 'fails':
        return fact.why.length > 0;
      case 'wins':
      case 'has-won':
      case 'stale-leader':
        return server?.role === 'leader' && server.id !== leader;
      case 'crashes':
        return (
          server?.up === false &&
          this.#has(fact.server, ({ type }) => type === 'Crashed' || type === 'PoweredOff')
        );
      case 'refuses':
        return this.#has(
          fact.server,
          (event) => event.type === 'Noted' && /^(Change|Transfer)Refused/.test(event.note.type),
        );
      case 'campaigns':
      case 'pre-votes': {
        const role = fact.kind === 'campaigns' ? 'candidate' : 'preCandidate';
        const becomes = (event: Event) =>
          event.type === 'Noted' && event.note.type === 'Became' && event.note.role === role;
        return fact.servers.every((id) => id !== leader && this.#has(id, becomes));
      }
      case 'rejoins':
        return fact.servers.every((id) =>
          this.#has(id, (event) => event.type === 'Noted' && event.note.type === 'LeaderKnown'),
        );
      case 'catches-up':
      case 'learns-commit':
        return fact.servers.every((id) =>
          this.#has(id, ({ type }) => type === 'Committed' || type === 'Restored'),
        );
      case 'members':
        return this.#run.events.some(
          ({ event, atUs }) =>
            atUs <= this.#toUs &&
            event.type === 'Noted' &&
            event.note.type === 'ConfigurationChanged' &&
            String(event.note.configuration.voters.map((id) => `S${id}`)) === String(fact.voters),
        );
      case 'no-effect':
        return !this.#hasEffect();
      case 'violation':
        return this.#frame.violations.some((one) => this.#contains(one) && one.property === fact.property);
      case 'operation':
        return this.#holdsOfOperation(fact);
      case 'count':
        return fact.of !== 'committed' || fact.count === this.#committedWrites().length;
    }
  }

  /** What an outcome must say, and does not. */
  *gaps({ facts, leaderBefore }: MoveOutcome, move: RunMove | undefined): Generator<string> {
    const has = (kind: OutcomeFact['kind']) => facts.some((fact) => fact.kind === kind);
    if (leaderBefore !== (this.#earlier.at(-1)?.leader ?? null)) yield 'the leader before it';
    if (facts.filter(({ kind }) => LEADERSHIP.includes(kind)).length !== 1) yield 'who leads';
    if (!has('no-leader') && this.#outageUs() > 0 && !has('outage')) yield 'an outage';
    const stepDowns = this.#run.stepDowns.filter(
      (one) => this.#contains(one) && one.electedUs < this.#fromUs,
    );
    if (facts.filter(({ kind }) => kind === 'steps-down').length < stepDowns.length) yield 'a step down';
    const isRepair = !move?.typed && move?.commands.every(({ type }) => type === 'heal' || type === 'fault');
    if (isRepair && !this.#hasEffect() && !has('no-effect')) yield 'that it has no effect';
    const begun = this.#events.flatMap(({ event }) => (event.type === 'Invoked' ? event.op : []));
    if (has('count') || begun.length > 4) return;
    for (const op of [...begun, ...this.#committedWrites()])
      if (!facts.some((fact) => fact.kind === 'operation' && fact.op === op)) yield `operation ${op}`;
  }

  #holdsOfOperation({ op, operation, status }: OperationFact): boolean {
    const run = this.#run;
    if (run.find('Invoked', op)?.event.operation.key !== operation.key) return false;
    const returned = run.find('Returned', op);
    const answer = returned && returned.atUs <= this.#toUs ? returned.event.outcome : null;
    const isRead = operation.type === 'Get' || operation.type === 'Read';
    const isCommitted = (run.committedUs.get(op) ?? Infinity) <= this.#toUs;
    const holders = this.#frame.servers.filter(({ log }) =>
      log.some(({ index, term }) => run.entries.get(op)?.has(`${index}/${term}`)),
    );
    switch (status.is) {
      case 'committed':
        return isCommitted;
      case 'stored':
        return (
          !isCommitted &&
          holders.length === status.copies &&
          status.onlyOn.every((id, i) => holders[i]?.id === id)
        );
      case 'overwritten':
      case 'erased':
        return !isCommitted && holders.length === 0 && run.entries.has(op);
      case 'lost':
        return answer?.type === 'Ok' && holders.every(({ id }) => id !== this.#reigns.at(-1)?.leader);
      case 'refused':
        return answer?.type === 'Failed';
      case 'unanswered':
        return (answer?.type ?? 'Unknown') === 'Unknown' && (isRead || holders.length === 0);
      case 'read':
      case 'stale':
        return (
          answer?.type === 'Ok' &&
          answer.value === status.value &&
          run.isStale(op, answer.tag) === (status.is === 'stale')
        );
    }
  }

  #committedWrites(): number[] {
    const writes = this.#run.events.flatMap(({ event }) =>
      event.type === 'Invoked' && !['Get', 'Read'].includes(event.operation.type) ? event.op : [],
    );
    return writes.filter((op) => this.#contains({ atUs: this.#run.committedUs.get(op) ?? -1 }));
  }

  #outageUs(): number {
    const { reigns } = this.#run;
    let us = 0;
    for (const [i, { leader, isSteered, atUs }] of reigns.entries()) {
      const next = reigns[i + 1];
      if (leader !== null || isSteered || !next || !this.#contains(next)) continue;
      // An election that was started by hand has no duration.
      const isCandidacy = ({ event }: TraceEvent) =>
        event.type === 'Noted' &&
        `S${event.server}` === next.leader &&
        event.note.type === 'Became' &&
        event.note.term === next.term;
      const beganUs = this.#run.events.find(isCandidacy)?.atUs ?? Infinity;
      if (!(reigns[i - 1]?.isSteered && beganUs <= atUs)) us += next.atUs - atUs;
    }
    return us;
  }

  #stepsDown(server: string): boolean {
    return this.#run.stepDowns.some((one) => one.server === server && this.#contains(one));
  }

  #hasEffect(): boolean {
    return this.#events.some(
      ({ atUs, cause, event }) =>
        atUs === this.#fromUs &&
        cause === null &&
        !['Said', 'Ended', 'Steered', 'OrderLost'].includes(event.type),
    );
  }

  #has(server: string, isIt: (event: Event) => boolean): boolean {
    return this.#events.some(
      ({ event }) => 'server' in event && `S${event.server}` === server && isIt(event),
    );
  }
}
