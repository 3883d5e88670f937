// Tells what a scenario itself says about its run: the results of its steps, and the author's captions. That is the whole narration of
// most figures, so they do not download the sentences about events, which steps.ts adds.

import type { SessionView } from '../../base/engine/engine.ts';
import { TraceReader } from '../../base/engine/trace-reader.ts';
import type { Event, Frame, Property, TraceEvent } from '../../generated/engine.ts';
import { narrated } from './caption.ts';
import type { Statement } from './claims.ts';
import { verb } from './format.ts';
import { outcome } from './outcome.ts';
import { named, phraseOf } from './phrases.ts';
import { shownCaption } from './say-lines.ts';
import { type Flight, type NarrationStep, NarrationWriter } from './steps/narration.ts';
import { Procedures } from './steps/procedures.ts';
import { type StepSentence, stepSentences } from './steps/results.ts';
import { withSpaces } from './violations.ts';
import { numberOf } from './wording.ts';

/** Adds the sentences about one kind of event. */
export type TellerClass = new (narration: NarrationWriter, from?: Frame) => { read(event: TraceEvent): void };

/** Reads a run and tells its narration so far. When more of the run is known, it reads on. After a command, another teller is needed. */
export class ScriptedNarrator {
  readonly #run: SessionView;
  protected readonly trace: TraceReader;
  readonly #narration: NarrationWriter;
  readonly #tellers: readonly InstanceType<TellerClass>[];
  readonly #procedures: Procedures;
  /** The sentences of the scenario's steps that are still to come. */
  readonly #untold: StepSentence[];
  /** Where the narration begins. Its first step can be later, if a caption has replaced the start. */
  readonly start: Pick<Frame, 'seq' | 'atUs'>;
  /** The next event to read. */
  seq: number;
  /** Until when the run has been read. */
  knownUs: number;
  /** When a log, a commit index, a role or a client changed last. */
  changedUs = 0;
  /** Without captions, the narration also tells the moments that an author has described. */
  tellsCaptions = true;

  /** Without a frame, the narration begins with the run. */
  constructor(run: SessionView, from?: Frame, omitsClients = false) {
    this.#run = run;
    this.trace = new TraceReader(run, 128);
    this.#narration = new NarrationWriter(this.trace, run, from?.servers.length);
    this.start = { seq: from?.seq ?? 0, atUs: from?.atUs ?? 0 };
    this.seq = this.start.seq;
    this.knownUs = this.start.atUs;
    this.#procedures = new Procedures(this.#narration, this.start.atUs);
    this.#untold = stepSentences(this.trace.scenario()).filter(({ atUs }) => atUs >= this.start.atUs);
    if (from) this.#resume(from);
    this.#tellers = this.tellerClasses(omitsClients).map((Teller) => new Teller(this.#narration, from));
  }

  protected tellerClasses(_omitsClients: boolean): TellerClass[] {
    return [];
  }

  get steps(): readonly NarrationStep[] {
    return this.#narration.steps;
  }

  get flights(): readonly Flight[] {
    return this.#narration.flights.filter(({ sentUs, arrivesUs }) => arrivesUs > sentUs); // without those held at once
  }

  /** The time of the scenario's last command. */
  get commandedUs(): number {
    return this.#narration.script.lastUs;
  }

  /** What a crash has done to the latest write. A step's result says that itself. */
  failoverIn(_frame: Frame, _session: SessionView): Statement | null {
    return null;
  }

  /** Reads on until a time that has been simulated. It stops earlier at the first moment that begins after `mostEvents`. */
  readOn(untilUs: number, mostEvents = Number.POSITIVE_INFINITY): void {
    const marks = this.#run.violationMarks(this.knownUs, untilUs);
    const violated = new Map(marks.flatMap(({ seq, property }) => (property ? [[seq, property]] : [])));
    const last = this.seq + mostEvents;
    let event = this.trace.event(this.seq);
    while (event !== null && event.atUs <= untilUs && (this.seq < last || event.atUs === this.knownUs)) {
      this.#tellUntil(event.atUs - 1);
      this.#read(event, violated.get(event.seq));
      this.knownUs = event.atUs;
      this.seq += 1;
      event = this.trace.event(this.seq);
    }
    if (event === null || event.atUs > untilUs) this.knownUs = Math.max(this.knownUs, untilUs);
    this.#tellUntil(this.knownUs);
    const step = this.#narration.steps.at(-1);
    if (step) step.untilUs = Math.max(step.atUs, this.knownUs);
  }

  /** Tells what has no event of its own. All events until this time have been read. */
  #tellUntil(untilUs: number): void {
    const seq = this.seq - 1;
    this.#procedures.tellUntil(untilUs, seq);
    for (let next = this.#untold[0]; next && next.atUs <= untilUs; next = this.#untold[0]) {
      this.#narration.add({ ...next, seq, claims: [] });
      this.#untold.shift();
    }
  }

  #resume(frame: Frame): void {
    const { cluster } = this.#narration;
    cluster.knowsAll = false;
    cluster.groups = frame.groups ?? [];
    for (const { id, paused } of frame.servers) if (paused) cluster.paused.add(id);
    this.#narration.hadLeader = frame.servers.some(({ lastIndex }) => lastIndex > 0);
    this.#narration.isNew('heartbeats');
    this.#narration.tell({ seq: frame.seq - 1, atUs: frame.atUs }, 'start', [], () => outcome(frame));
  }

  #read(event: TraceEvent, violated: Property | undefined): void {
    this.#narration.apply(event);
    if (isChange(event.event)) this.changedUs = event.atUs;
    if (event.event.type === 'Began') this.#begin(event);
    for (const teller of this.#tellers) teller.read(event);
    if (event.event.type === 'Said' && this.tellsCaptions) {
      const caption = shownCaption(this.trace.scenario(), { atUs: event.atUs, said: event.event.text });
      if (caption.text !== '') this.#narration.caption(event, caption);
    }
    if (violated !== undefined)
      this.#narration.tell(event, 'violation', [], () =>
        narrated(
          violated === 'Linearizability'
            ? phraseOf('what the clients saw is no longer linearizable')
            : phraseOf('this violates #', phraseOf(withSpaces(violated))),
        ),
      );
  }

  #begin(event: TraceEvent): void {
    const { servers, isRaft } = this.#narration.cluster;
    const count = numberOf(servers.length);
    const clause = isRaft
      ? phraseOf(
          verb(
            servers,
            '# server starts without a leader|narrated',
            '# servers start without a leader|narrated',
          ),
          count,
        )
      : phraseOf(verb(servers, '# server starts', '# servers start'), count);
    const { lookup, script } = this.#narration;
    const isStarted = lookup
      .scenario()
      .script.some(({ latestUs, command }) => latestUs === 0 && command.type === 'timeout');
    const waiting = phraseOf(isStarted ? 'each has an election timer' : 'each waits for a random time');
    const aside = isRaft ? waiting : phraseOf('# coordinates all writes', named('S1'));
    this.#narration.tell(event, 'start', [], () => ({
      ...narrated(clause, script.isSteered(0) ? null : aside),
      asideActors: isRaft ? servers.map(({ name }) => name) : ['S1'],
    }));
  }
}

const isChange = (event: Event): boolean =>
  event.type === 'Committed' ||
  event.type === 'Returned' ||
  (event.type === 'Noted' && event.note.type === 'Became') ||
  (event.type === 'Written' && event.write.append !== null);
