// Tells a run as a list of steps: the moments that matter, each in one or two short sentences. These are the author's captions, and sentences
// that follow from the events, so they are true whatever the reader has done. Heartbeats and other repetition are no steps.

import { TraceReader, type TraceSource } from '../engine/trace-reader.ts';
import type { Lanes, TraceEvent } from '../generated/engine.ts';
import { capitalized } from './format.ts';
import { inWords } from './steps/cluster.ts';
import { Elections } from './steps/elections.ts';
import { Incidents } from './steps/incidents.ts';
import { type Flight, Narration, type Step } from './steps/narration.ts';
import { Operations } from './steps/operations.ts';
import { Transactions } from './steps/transactions.ts';
import { withSpaces } from './violations.ts';

export { type Flight, type Step, type StepKind, wordCount } from './steps/narration.ts';

/** The story of a run: its steps, and the messages that they are about. */
export interface Story {
  readonly steps: readonly Step[];
  readonly flights: readonly Flight[];
}

/** The part of a session that a story is made from. */
type Run = TraceSource & { outline(): Lanes; text(): string };

/** Reads a run and tells its story so far. When more of the run is known, it reads on. */
export class StoryTeller implements Story {
  readonly #run: Run;
  readonly #trace: TraceReader;
  readonly #narration: Narration;
  readonly #tellers: readonly { read(event: TraceEvent): void }[];
  /** The number of events that have been read. */
  #count = 0;

  constructor(run: Run) {
    this.#run = run;
    this.#trace = new TraceReader(run);
    this.#narration = new Narration(this.#trace);
    this.#tellers = [Incidents, Elections, Operations, Transactions].map(
      (Teller) => new Teller(this.#narration),
    );
  }

  get steps(): readonly Step[] {
    return this.#narration.steps;
  }

  get flights(): readonly Flight[] {
    return this.#narration.flights.filter(({ sentUs, arrivesUs }) => arrivesUs > sentUs); // without those held at once
  }

  /** Reads the events that have become known. `knownUs` is the time until which the run is known. */
  readOn(knownUs: number): void {
    const { steps } = this.#narration;
    if (this.#count < this.#run.eventCount()) {
      this.#narration.loads.follow(this.#run.text());
      const violations = this.#run.outline().marks.filter(({ kind }) => kind === 'violation');
      const violated = new Map(violations.map(({ seq, text }) => [seq, text]));
      for (
        let event = this.#trace.event(this.#count);
        event !== null;
        event = this.#trace.event(this.#count)
      ) {
        this.#read(event, violated.get(event.seq));
        this.#count += 1;
      }
    }
    const last = steps.at(-1);
    if (last) last.untilUs = Math.max(last.atUs, knownUs);
  }

  #read(event: TraceEvent, violated: string | undefined): void {
    this.#narration.apply(event);
    if (event.event.type === 'Began') this.#begin(event);
    for (const teller of this.#tellers) teller.read(event);
    if (event.event.type === 'Said' && event.event.text !== '')
      this.#narration.caption(event, event.event.text);
    if (violated !== undefined)
      this.#narration.tell(event, 'violation', [], () => [
        violated === 'not linearizable'
          ? 'What the clients saw is no longer linearizable.'
          : `This violates ${withSpaces(violated)}.`,
      ]);
  }

  #begin(event: TraceEvent): void {
    const { servers } = this.#narration.cluster;
    const names = `${inWords(servers.length)} server${servers.length === 1 ? '' : 's'}`;
    const isRaft = this.#narration.lookup.event(1)?.event.type !== 'ProtocolChosen';
    this.#narration.tell(event, 'start', [], () => [
      `${capitalized(names)} start${servers.length === 1 ? 's' : ''}${isRaft ? ' without a leader' : ''}.`,
      isRaft ? 'Each waits for a random time.' : 'S1 coordinates all writes.',
    ]);
  }
}
