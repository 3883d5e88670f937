// Plays scenarios and lessons, steers each run at random, and checks every sentence that the page shows against the state.
//
// By default, it plays a sample of them once. SWEEP=20 plays all of them with 20 seeds, and prints how often each kind of sentence occurred.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { sendingOf } from '../../../base/engine/causes.ts';
import type { Session } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { Command, Frame } from '../../../generated/engine.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { serverNumber } from '../../../run/explain/format.ts';
import { summary } from '../../../run/explain/summary.ts';
import { whyNotCommitted, whyNotDone, whyRefused } from '../../../run/explain/why-not.ts';
import { captionOf } from '../../../run/scenario/shown-caption.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { ELECTION_KINDS, MESSAGE_KINDS, NETWORK_KINDS, SERVER_KINDS } from '../../truth/event-kinds.ts';
import { RAFT_KINDS, TWO_PHASE_KINDS } from '../../truth/general-kinds.ts';
import { randomCommand, randomOf, tryToGive } from '../../truth/interventions.ts';
import { SentenceChecker } from '../../truth/sentences.ts';
import { ENTRY_KINDS, OPERATION_KINDS, SUMMARY_KINDS, subject } from '../../truth/state-kinds.ts';

const SWEEP = Number(process.env.SWEEP ?? 1);
vi.setConfig({ testTimeout: 60_000 * SWEEP });

/** How often a run is steered, and how many moments are checked after each command. */
const COMMANDS = 3;
const MOMENTS = 12;

beforeAll(startEngine);

const EVENT_KINDS = [ELECTION_KINDS, SERVER_KINDS, MESSAGE_KINDS, NETWORK_KINDS, RAFT_KINDS, TWO_PHASE_KINDS];
const ofState = new SentenceChecker(SUMMARY_KINDS);
const ofEvents = new SentenceChecker(...EVENT_KINDS);
const ofEntries = new SentenceChecker(...[ENTRY_KINDS, RAFT_KINDS].reverse());
const ofOperations = new SentenceChecker(OPERATION_KINDS, ...EVENT_KINDS);

const scenarios = (folder: string): [string, string][] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.raft'))
    .map((name) => [`${folder}/${name}`, readFileSync(`${folder}/${name}`, 'utf8')]);
const lessons = readdirSync('lessons')
  .filter((name) => /^\d/.test(name))
  .map((name): [string, string] => [name, readFileSync(`lessons/${name}/scenario.raft`, 'utf8')]);
const TEXTS = [...scenarios('scenarios'), ...scenarios('scenarios/broken'), ...lessons];

/** How many of the last entries of a log are checked. */
const ENTRIES = 6;

/** A run with everything that its checks need. */
class Run {
  readonly #text: string;
  readonly #session: Session;
  readonly #commands: string[] = [];
  #trace: TraceReader;
  #frame: Frame;

  constructor(text: string) {
    this.#text = text;
    this.#session = ENGINE.open(text);
    this.#trace = new TraceReader(this.#session);
    this.#frame = this.#session.frame(1, 64);
  }

  get frame(): Frame {
    return this.#frame;
  }

  playTo(atUs: number): void {
    this.#session.playTo(atUs, 1e6);
    this.#frame = this.#session.frame(1, 64);
  }

  give(commands: string | readonly Command[]): void {
    const line = tryToGive(this.#session, commands);
    if (line === null) return;
    this.#frame = this.#session.frame(1, 64);
    this.#commands.push(`${this.#frame.atUs} µs ${line}`);
    this.#trace = new TraceReader(this.#session);
    this.#checkState();
  }

  /** Moves over the next moment and checks everything that the page says about it. */
  step(): void {
    const from = this.#frame.seq;
    if (!this.#session.stepForward()) return;
    this.#frame = this.#session.frame(1, 64);
    this.#checkState();
    for (let seq = from; seq < this.#frame.seq; seq += 1) this.#checkEvent(seq);
  }

  free(): void {
    this.#session.free();
  }

  /** Checks a text of the page. `seq` is the event that it explains; `null` if it explains the state. */
  #check(checker: SentenceChecker, text: string | null | undefined, seq: number | null): void {
    if (!text) return;
    const event = seq === null ? null : this.#trace.event(seq);
    const mistake = checker.mistakeIn(text, { frame: this.#frame, event, trace: this.#trace });
    if (mistake !== null) this.#fail(mistake, text);
  }

  #fail(mistake: string, text: string): void {
    const commands = this.#commands.join('; ') || 'no command';
    expect.fail(`${mistake}\n  in: ${text}\n  at ${this.#frame.atUs} µs after: ${commands}`);
  }

  #checkState(): void {
    const frame = this.#frame;
    this.#check(ofState, summary(frame), null);
    this.#checkCaption();
    for (const server of frame.protocol === 'raft' ? frame.servers : [])
      for (const cell of server.log.slice(-ENTRIES)) {
        Object.assign(subject, cell);
        const why = this.#session.whyUncommitted(serverNumber(server.id), cell.index);
        this.#check(ofEntries, whyNotCommitted(why, frame, server, cell), null);
      }
  }

  /** An author's caption may appear only in the author's run. */
  #checkCaption(): void {
    const { said, saidHolds, atUs } = this.#frame;
    const caption = captionOf(this.#frame);
    if (caption === null || caption !== said || saidHolds !== null) return;
    if (this.#commands.length > 0) this.#fail('a caption of another run', caption);
    expect(this.#text, `at ${atUs} µs`).toContain(caption.replace(/"/g, '\\"'));
  }

  #checkEvent(seq: number): void {
    const event = this.#trace.event(seq);
    if (event === null) return;
    const { what, why } = describeEvent(event, this.#trace);
    if (event.event.type === 'Said' && event.event.text !== '') expect(what).toBe(event.event.text);
    else this.#check(ofEvents, what, seq);
    this.#check(ofEvents, why, seq);
    const refused = whyRefused(event, this.#trace);
    this.#check(ofEvents, refused?.text, refused?.seq ?? seq);
    const { clients, seq: now, protocol } = this.#frame;
    for (const { current, last } of event.event.type === 'Returned' ? clients : []) {
      const op = current ?? last;
      const answer = op && whyNotDone(op, now, this.#trace, protocol);
      if (!answer) continue;
      const wasLost = answer.seq !== null && this.#trace.event(answer.seq)?.event.type === 'Lost';
      const about = wasLost ? answer.seq : (sendingOf(answer.seq, this.#trace)?.seq ?? seq);
      this.#check(ofOperations, answer.text, about);
    }
  }
}

/** Plays a scenario with random commands of a reader. */
function play(text: string, seed: number): void {
  const run = new Run(text);
  const random = randomOf(seed);
  const endUs = run.frame.scenarioEndUs ?? 5_000_000;
  const times = Array.from({ length: COMMANDS }, () => random(endUs)).sort((a, b) => a - b);
  for (let i = 0; i < MOMENTS; i += 1) run.step();
  for (const atUs of times) {
    run.playTo(atUs);
    for (let i = 0; i < MOMENTS; i += 1) run.step();
    run.give(randomCommand(run.frame, random));
    for (let i = 0; i < 2 * MOMENTS; i += 1) run.step();
  }
  run.free();
}

test.each(sample(TEXTS, 5))('every sentence is true in %s, whatever the reader does', (name, text) => {
  for (let seed = 0; seed < SWEEP; seed += 1) play(text, seed + name.length);
});

test.each([
  ['only then adopts a membership change', 'off effective-when-appended'],
  ['has yet to apply a membership change', 'set membership when-applied; @90ms set apply 1s'],
])('every sentence is true of a voter that times out and %s', (_, lines) => {
  const script =
    '@10ms timeout S1; @100ms voters S1 S4 S5; @250ms crash S1; @320ms timeout S2; @320ms timeout S5';
  const run = new Run(`raft 1; servers 5; voters 3; ${lines}; ${script}`);
  run.playTo(310_000);
  while (run.frame.atUs <= 320_000) run.step();
  run.free();
});

afterAll(() => {
  if (SWEEP > 1)
    for (const checker of [ofState, ofEvents, ofEntries, ofOperations])
      console.log([...checker.counts].map(([form, count]) => `${count} ${form}`).join('\n'));
});
